package hosttest

import (
	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
)

// These are the objects that the checks write. A real API server accepts each of them.

const finalizer = "example.com/hosttest"

func (s store) replicaSet(suffix string) *appsv1.ReplicaSet {
	pod := s.pod(suffix)
	return &appsv1.ReplicaSet{
		TypeMeta:   metav1.TypeMeta{APIVersion: "apps/v1", Kind: "ReplicaSet"},
		ObjectMeta: metav1.ObjectMeta{Namespace: pod.Namespace, Name: pod.Name},
		Spec: appsv1.ReplicaSetSpec{
			Replicas: new(int32(0)),
			Selector: &metav1.LabelSelector{MatchLabels: pod.Labels},
			Template: corev1.PodTemplateSpec{ObjectMeta: metav1.ObjectMeta{Labels: pod.Labels}, Spec: pod.Spec},
		},
	}
}

func (s store) pod(suffix string) *corev1.Pod {
	name := s.name + suffix
	return &corev1.Pod{
		TypeMeta:   metav1.TypeMeta{APIVersion: "v1", Kind: "Pod"},
		ObjectMeta: metav1.ObjectMeta{Namespace: metav1.NamespaceDefault, Name: name, Labels: map[string]string{"app": name}},
		Spec:       corev1.PodSpec{Containers: []corev1.Container{{Name: "main", Image: "none"}}},
	}
}

func (s store) boundPod() *corev1.Pod {
	pod := s.pod("-bound")
	pod.Spec.NodeName = "hosttest"
	return pod
}

func (s store) metadata() metav1.ObjectMeta {
	return metav1.ObjectMeta{Namespace: metav1.NamespaceDefault, Name: s.name}
}

func (s store) selector() *metav1.LabelSelector { return s.replicaSet("").Spec.Selector }

func (s store) template() corev1.PodTemplateSpec { return s.replicaSet("").Spec.Template }

func (s store) deployment() *appsv1.Deployment {
	return &appsv1.Deployment{
		TypeMeta:   metav1.TypeMeta{APIVersion: "apps/v1", Kind: "Deployment"},
		ObjectMeta: s.metadata(),
		Spec:       appsv1.DeploymentSpec{Selector: s.selector(), Template: s.template()},
	}
}

func (s store) daemonSet() *appsv1.DaemonSet {
	return &appsv1.DaemonSet{
		TypeMeta:   metav1.TypeMeta{APIVersion: "apps/v1", Kind: "DaemonSet"},
		ObjectMeta: s.metadata(),
		Spec:       appsv1.DaemonSetSpec{Selector: s.selector(), Template: s.template()},
	}
}

func (s store) statefulSet() *appsv1.StatefulSet {
	return &appsv1.StatefulSet{
		TypeMeta:   metav1.TypeMeta{APIVersion: "apps/v1", Kind: "StatefulSet"},
		ObjectMeta: s.metadata(),
		Spec: appsv1.StatefulSetSpec{
			ServiceName:          s.name,
			Selector:             s.selector(),
			Template:             s.template(),
			VolumeClaimTemplates: []corev1.PersistentVolumeClaim{{ObjectMeta: metav1.ObjectMeta{Name: "data"}, Spec: claimSpec("")}},
		},
	}
}

func (s store) job() *batchv1.Job {
	template := s.template()
	template.Spec.RestartPolicy = corev1.RestartPolicyNever
	return &batchv1.Job{
		TypeMeta:   metav1.TypeMeta{APIVersion: "batch/v1", Kind: "Job"},
		ObjectMeta: s.metadata(),
		Spec:       batchv1.JobSpec{Completions: new(int32(6)), Template: template},
	}
}

func (s store) indexedJob() *batchv1.Job {
	job := s.job()
	job.Spec.CompletionMode = new(batchv1.IndexedCompletion)
	return job
}

func (s store) jobWithSelector() *batchv1.Job {
	job := s.job()
	job.Spec.ManualSelector, job.Spec.Selector = new(true), s.selector()
	return job
}

func (s store) cronJob() *batchv1.CronJob {
	return &batchv1.CronJob{
		TypeMeta:   metav1.TypeMeta{APIVersion: "batch/v1", Kind: "CronJob"},
		ObjectMeta: s.metadata(),
		Spec:       batchv1.CronJobSpec{Schedule: "@yearly", JobTemplate: batchv1.JobTemplateSpec{Spec: s.job().Spec}},
	}
}

func (s store) boundClaim() *corev1.PersistentVolumeClaim {
	return &corev1.PersistentVolumeClaim{
		TypeMeta:   metav1.TypeMeta{APIVersion: "v1", Kind: "PersistentVolumeClaim"},
		ObjectMeta: s.metadata(),
		Spec:       claimSpec(s.name),
	}
}

func claimSpec(volume string) corev1.PersistentVolumeClaimSpec {
	return corev1.PersistentVolumeClaimSpec{
		AccessModes: []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce},
		Resources:   corev1.VolumeResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("1Gi")}},
		VolumeName:  volume,
	}
}

func (s store) revision() *appsv1.ControllerRevision {
	return &appsv1.ControllerRevision{
		TypeMeta:   metav1.TypeMeta{APIVersion: "apps/v1", Kind: "ControllerRevision"},
		ObjectMeta: s.metadata(),
		Data:       runtime.RawExtension{Raw: []byte(`{"several":1,"values":2,"x":3}`)}, // JSONB would reorder these keys
		Revision:   1,
	}
}
