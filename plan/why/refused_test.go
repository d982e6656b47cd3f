package why_test

import (
	"errors"
	"regexp"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/forecast"
	"github.com/kubeplan/kubeplan/plan/sim"
	"github.com/kubeplan/kubeplan/plan/sim/components"
	"github.com/kubeplan/kubeplan/plan/why"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// waitingRollout is a workload with four pods, whose planner holds back an action until another
// write has succeeded.
type waitingRollout struct {
	workload plan.Object
	before   func(*world) error // sets up the obstacle
	change   func(plan.Object)
	unready  bool // the old pods fail their probes after the change

	// These are regular expressions for the answer and the forecast, ten minutes later.
	says, foresees string
}

func TestWaitingRollouts(t *testing.T) {
	const overQuota = "^Stuck: ResourceQuota small would be exceeded.*"
	newImage := func(obj plan.Object) { workloads.Template(obj).Spec.Containers[0].Image = "web:2" }
	scale := func(start, replicas int32) func(plan.Object) {
		return func(obj plan.Object) {
			spec := &obj.(*appsv1.StatefulSet).Spec
			spec.Ordinals, spec.Replicas = &appsv1.StatefulSetOrdinals{Start: start}, &replicas
		}
	}
	for name, r := range map[string]waitingRollout{
		"DaemonSet with unready pods": {
			workload: daemons(0), before: limit("pods", "1"), change: newImage, unready: true,
			says: overQuota + "0 of 4 pods are serving", foresees: "^Failed.*QuotaExceeded.*never more than 3 pods",
		},
		"StatefulSet with unready pods": {
			workload: parallelSet(), before: limit("pods", "1"), change: newImage, unready: true,
			says: overQuota + "0 of 4 pods are serving", foresees: "^Failed.*QuotaExceeded.*never more than 3 pods",
		},
		"refused claim": {
			workload: parallelSet(), before: refuse("create", "PersistentVolumeClaim"), unready: true,
			change: func(obj plan.Object) {
				newImage(obj)
				scale(0, 5)(obj)
			},
			says: "^Stuck: the API server refuses the PVC.*not today", foresees: "^Failed.*refuses the PVC",
		},
		"moved ordinals": {
			workload: parallelSet(), before: limit("pods", "4"), change: scale(4, 4),
			says: overQuota + "4 of 4 pods are serving", foresees: "^Failed.*QuotaExceeded.*never below 4 available",
		},
		"moved ordinals without claims": {
			workload: parallelSet(), before: limit("persistentvolumeclaims", "4"), change: scale(4, 4),
			says: overQuota + "quota for persistentvolumeclaims", foresees: "^Failed.*QuotaExceeded.*never below 4 available",
		},
		"scale-down": {
			workload: parallelSet(), change: scale(0, 2),
			before: func(w *world) error {
				first := sim.List[*corev1.Pod](w.Cluster, "")[0]
				return errors.Join(limit("pods", "2")(w), w.Delete(plan.RefTo(first), metav1.DeleteOptions{}))
			},
			says: overQuota + "3 pods are serving", foresees: "^Failed.*QuotaExceeded.*never below 3 available",
		},
		"surge with refused deletions": {
			workload: daemons(1), before: refuse("delete", "Pod"), change: newImage,
			says: "^Stuck.*FailedDelete.*5 pods are serving", foresees: "still refuses deletions",
		},
		"surge on all nodes with refused deletions": {
			workload: daemons(4), before: refuse("delete", "Pod"), change: newImage,
			says: "^Stuck.*FailedDelete.*8 pods are serving", foresees: "still refuses deletions",
		},
		"surge with pending deletions": {
			workload: daemons(1), before: addFinalizers, change: newImage,
			says: "^Done.*finalizer example.com/backup", foresees: "^OK",
		},
	} {
		t.Run(name, r.check)
	}
}

func (r waitingRollout) check(t *testing.T) {
	must := func(_ any, err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	w := &world{Cluster: sim.New(sim.Options{Nodes: 4}), kind: plan.KindOf(r.workload).Kind}
	w.SetImage("", components.Behavior{Ready: 5 * time.Second, Stop: time.Second})
	for _, kind := range workloads.All() {
		w.AddHost(kind)
	}
	r.workload.SetNamespace(metav1.NamespaceDefault)
	r.workload.SetName("web")
	class := metav1.ObjectMeta{Name: "fast", Annotations: map[string]string{"storageclass.kubernetes.io/is-default-class": "true"}}
	must(w.Create(&storagev1.StorageClass{ObjectMeta: class, Provisioner: "disks.example.com"}))
	must(w.Create(r.workload))
	w.Advance(time.Hour)
	must(nil, r.before(w))
	w.Advance(time.Minute)

	changed := w.workload()
	r.change(changed)
	must(w.Update(changed))
	w.Advance(10 * time.Second)
	early := why.Explain(w.snapshot(), plan.RefTo(changed))
	if r.unready {
		for _, pod := range sim.List[*corev1.Pod](w.Cluster, "") {
			must(nil, w.SetPodReady(pod.Namespace, pod.Name, false))
		}
	}
	w.Advance(10 * time.Minute)

	answer := why.Explain(w.snapshot(), plan.RefTo(changed))
	if early.State == why.Stuck && answer.State == why.Done {
		t.Errorf("the rollout has ended by itself, but was %s", early)
	}
	report, err := forecast.Preview(w.snapshot(), forecast.Change{Manifests: []plan.Object{w.workload()}}, forecast.Options{})
	must(report, err)
	untrue := regexp.MustCompile(`delete pod|denies the pod|pod template|kube-controller-manager|next step`)
	for text, want := range map[string]string{answer.String(): r.says, report.String(): r.foresees} {
		if !regexp.MustCompile("(?s)"+want).MatchString(text) || untrue.MatchString(text) {
			t.Errorf("want %q, and not %q:\n%s", want, untrue, text)
		}
	}
}

func daemons(surge int32) plan.Object {
	ds := &appsv1.DaemonSet{Spec: appsv1.DaemonSetSpec{Selector: selector, Template: template("")}}
	if surge > 0 {
		ds.Spec.UpdateStrategy.RollingUpdate = &appsv1.RollingUpdateDaemonSet{
			MaxSurge: new(intstr.FromInt32(surge)), MaxUnavailable: new(intstr.FromInt32(0)),
		}
	}
	return ds
}

// parallelSet returns a StatefulSet that deletes the claims of its surplus pods.
func parallelSet() plan.Object {
	claim := corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{Name: "data"}}
	claim.Spec.AccessModes = []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce}
	claim.Spec.Resources.Requests = corev1.ResourceList{"storage": resource.MustParse("1Gi")}
	return &appsv1.StatefulSet{Spec: appsv1.StatefulSetSpec{
		Replicas: new(int32(4)), Selector: selector, Template: template(""), PodManagementPolicy: appsv1.ParallelPodManagement,
		VolumeClaimTemplates:                 []corev1.PersistentVolumeClaim{claim},
		PersistentVolumeClaimRetentionPolicy: &appsv1.StatefulSetPersistentVolumeClaimRetentionPolicy{WhenScaled: "Delete"},
	}}
}

func limit(name corev1.ResourceName, amount string) func(*world) error {
	return func(w *world) error {
		_, err := w.Create(&corev1.ResourceQuota{
			ObjectMeta: metav1.ObjectMeta{Namespace: metav1.NamespaceDefault, Name: "small"},
			Spec:       corev1.ResourceQuotaSpec{Hard: corev1.ResourceList{name: resource.MustParse(amount)}},
		})
		return err
	}
}

func refuse(verb, kind string) func(*world) error {
	return func(w *world) error {
		w.Fail(sim.Fault{Verb: verb, Kind: kind, Answer: func(plan.Ref) error {
			return apierrors.NewBadRequest(`admission webhook "freeze.example.com" denied the request: not today`)
		}})
		return nil
	}
}

func addFinalizers(w *world) error {
	for _, pod := range sim.List[*corev1.Pod](w.Cluster, "") {
		pod.Finalizers = []string{"example.com/backup"}
		if _, err := w.Update(pod); err != nil {
			return err
		}
	}
	return nil
}
