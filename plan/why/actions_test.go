package why_test

import (
	"maps"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/sim"
	"github.com/kubeplan/kubeplan/plan/why"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// possible returns the actions that matter to a kind.
func possible(kind string) []string {
	return slices.DeleteFunc(sorted(actions), func(name string) bool {
		of, isSpecial := onlyFor[name]
		return isSpecial && !slices.Contains(of, kind)
	})
}

// onlyFor are the kinds of the actions that do not matter to all.
var onlyFor = map[string][]string{
	"scale up": scalable, "scale down": scalable, "scale to 0": scalable, "scale too high": scalable,
	"undo": withHistory, "restart": withHistory,
	"pause": {"Deployment"}, "resume": {"Deployment"},
	"surge": {"Deployment", "DaemonSet"}, "no surge": {"Deployment", "DaemonSet"},
	"suspend": {"Job", "CronJob"}, "go on": {"Job", "CronJob"},
}

var scalable, withHistory = []string{"Deployment", "StatefulSet"}, []string{"Deployment", "StatefulSet", "DaemonSet"}

// actions are what people do, and what happens to nodes. What Kubernetes refuses has no effect.
var actions = map[string]func(*world) error{
	"scale up":       scale(5),
	"scale down":     scale(1),
	"scale to 0":     scale(0),
	"scale too high": blame(scale(20), noRoom...),

	"version 1":      setImage("web:1"),
	"version 2":      setImage("web:2"),
	"missing image":  broken("missing", reasons.ImagePullBackOff, reasons.ImageNotFound),
	"crashing image": broken("crashes", reasons.CrashLoopBackOff, reasons.ContainerFailed),
	"unready image":  broken("unready", reasons.ReadinessProbeFailed),
	"undo":           undo(0),
	"restart": blame(edit(func(w *world, obj plan.Object) (plan.Object, error) {
		return workloads.Restart(obj, w.Now())
	}), reasons.ManualActionRequired),

	"pause":   blame(pause(true), reasons.Paused),
	"resume":  pause(false),
	"suspend": blame(suspend(true), reasons.Suspended),
	"go on":   suspend(false),

	"surge":    surge(intstr.FromInt32(2), intstr.FromInt32(0)),
	"no surge": surge(intstr.FromInt32(0), intstr.FromInt32(1)),

	"delete a pod": func(w *world) error {
		for _, pod := range sim.List[*corev1.Pod](w.Cluster, "") {
			return w.Delete(plan.RefTo(pod), metav1.DeleteOptions{})
		}
		return nil
	},
	"a pod turns unready": blame(func(w *world) error {
		w.surprised = w.Now()
		return w.disturb(func(pod string) error { return w.SetPodReady(metav1.NamespaceDefault, pod, false) })
	}, reasons.ReadinessProbeFailed),
	"a container exits": func(w *world) error {
		return w.disturb(func(pod string) error { return w.Exit(metav1.NamespaceDefault, pod, "web", 3) })
	},
	"a pod is evicted": func(w *world) error {
		return w.disturb(func(pod string) error {
			return w.Evict(metav1.NamespaceDefault, pod, "The node was low on resource: memory.")
		})
	},
	"a node is removed": blame(func(w *world) error {
		if _, err := sim.Get[*corev1.Node](w.Cluster, "", "node1"); err != nil {
			return nil
		}
		return w.Delete(plan.Ref{APIVersion: "v1", Kind: "Node", Name: "node1"}, metav1.DeleteOptions{})
	}, reasons.InsufficientResources, reasons.OldPodBlocksNewPod),
	"cordon a node":   blame(cordon(true), reasons.NodeCordoned, reasons.InsufficientResources, reasons.OldPodBlocksNewPod),
	"uncordon a node": cordon(false),
	"a node dies": blame(func(w *world) error {
		w.died, w.surprised = true, w.Now()
		return w.SetNodeSilent("node2", true)
	}, reasons.NodeNotReady, reasons.InsufficientResources, reasons.OldPodBlocksNewPod, reasons.PodTerminating),
	"it comes back": func(w *world) error { return w.SetNodeSilent("node2", false) },

	"needs a Secret": blame(editTemplate(func(pod *corev1.PodSpec) {
		pod.Containers[0].EnvFrom = []corev1.EnvFromSource{{SecretRef: &corev1.SecretEnvSource{LocalObjectReference: corev1.LocalObjectReference{Name: "login"}}}}
	}), reasons.SecretNotFound),
	"needs no Secret": editTemplate(func(pod *corev1.PodSpec) { pod.Containers[0].EnvFrom = nil }),
	"create the Secret": func(w *world) error {
		if _, err := sim.Get[*corev1.Secret](w.Cluster, "", "login"); err == nil {
			return nil
		}
		_, err := w.Create(&corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: metav1.NamespaceDefault, Name: "login"}})
		return err
	},
	"needs a claim": blame(editTemplate(func(pod *corev1.PodSpec) {
		pod.Volumes = []corev1.Volume{{Name: "files", VolumeSource: corev1.VolumeSource{
			PersistentVolumeClaim: &corev1.PersistentVolumeClaimVolumeSource{ClaimName: "files"},
		}}}
	}), reasons.ClaimNotFound, reasons.StorageClassNotFound, reasons.VolumeInUse, reasons.OldPodBlocksNewPod),
	"needs no claim":        editTemplate(func(pod *corev1.PodSpec) { pod.Volumes = nil }),
	"create the claim":      createClaim(corev1.ReadWriteOnce),
	"create a shared claim": createClaim(corev1.ReadWriteMany),
	"a class appears": func(w *world) error {
		if _, err := sim.Get[*storagev1.StorageClass](w.Cluster, "", "fast"); err == nil {
			return nil
		}
		_, err := w.Create(&storagev1.StorageClass{ObjectMeta: metav1.ObjectMeta{Name: "fast"}, Provisioner: "disks.example.com"})
		return err
	},
	"taint a node":   blame(taint([]corev1.Taint{{Key: "gpu", Effect: corev1.TaintEffectNoSchedule}}), reasons.UntoleratedTaint, reasons.InsufficientResources, reasons.OldPodBlocksNewPod),
	"untaint a node": taint(nil),
	"tolerates it": editTemplate(func(pod *corev1.PodSpec) {
		pod.Tolerations = []corev1.Toleration{{Key: "gpu", Operator: corev1.TolerationOpExists}}
	}),

	"needs 3 CPUs": blame(editTemplate(requests("3")), noRoom...),
	"needs 9 CPUs": blame(editTemplate(requests("9")), noRoom...),
	"needs 1 CPU":  editTemplate(requests("1")),
	"needs an SSD": blame(editTemplate(func(pod *corev1.PodSpec) { pod.NodeSelector = map[string]string{"disk": "ssd"} }), reasons.NodeSelectorMismatch, reasons.InsufficientResources, reasons.OldPodBlocksNewPod),
	"needs no SSD": editTemplate(func(pod *corev1.PodSpec) { pod.NodeSelector = nil }),
	"a node has an SSD": func(w *world) error {
		return sim.Edit(w.Cluster, "", "node3", func(node *corev1.Node) { node.Labels["disk"] = "ssd" })
	},
	"needs a port": blame(editTemplate(func(pod *corev1.PodSpec) {
		pod.Containers[0].Ports = []corev1.ContainerPort{{ContainerPort: 8080, HostPort: 8080, Protocol: corev1.ProtocolTCP}}
	}), reasons.HostPortConflict, reasons.OldPodBlocksNewPod),
	"needs no port": editTemplate(func(pod *corev1.PodSpec) { pod.Containers[0].Ports = nil }),

	"budget of two":     protect("2"),
	"budget of a share": protect("80%"),
	"strict budget":     protect("100%"),

	"full quota": blame(setQuota(func(pods int64) int64 { return pods }), reasons.QuotaExceeded),
	"more quota": setQuota(func(int64) int64 { return 50 }),
}

// blame notes for which reasons an action can hold the workload up.
func blame(action func(*world) error, causes ...why.Reason) func(*world) error {
	return func(w *world) error {
		w.causes = append(w.causes, causes...)
		return action(w)
	}
}

var noRoom = []why.Reason{reasons.InsufficientResources, reasons.RequestsExceedNode, reasons.OldPodBlocksNewPod}

// disturb does something to the first pod that runs.
func (w *world) disturb(harm func(pod string) error) error {
	for _, pod := range sim.List[*corev1.Pod](w.Cluster, "") {
		node, err := sim.Get[*corev1.Node](w.Cluster, "", pod.Spec.NodeName)
		if err == nil && pods.IsReady(pod) && pod.DeletionTimestamp == nil && (node.Name != "node2" || !w.died) {
			return harm(pod.Name)
		}
	}
	return nil
}

// edit changes the workload. A Job gets no other template, so people delete it and create another.
func edit(change func(*world, plan.Object) (plan.Object, error)) func(*world) error {
	return func(w *world) error {
		obj, err := change(w, w.workload())
		if err != nil {
			return nil // kubectl refuses it
		}
		if _, err = w.Update(obj); err == nil || w.kind != "Job" {
			return err
		}
		if err := w.Delete(plan.RefTo(obj), metav1.DeleteOptions{PropagationPolicy: new(metav1.DeletePropagationBackground)}); err != nil {
			return err
		}
		job := kinds["Job"].DeepCopyObject().(*batchv1.Job)
		job.Namespace, job.Name = obj.GetNamespace(), obj.GetName()
		job.Spec.Template.Spec = workloads.Template(obj).Spec
		_, err = w.Create(job)
		return err
	}
}

func undo(revision int64) func(*world) error {
	return edit(func(w *world, obj plan.Object) (plan.Object, error) {
		state := w.State()
		return workloads.Undo(obj, slices.Concat(state.List("ReplicaSet", ""), state.List("ControllerRevision", "")), revision)
	})
}

func scale(replicas int32) func(*world) error {
	return edit(func(_ *world, obj plan.Object) (plan.Object, error) { return workloads.Scale(obj, replicas) })
}

func setImage(image string) func(*world) error {
	return edit(func(_ *world, obj plan.Object) (plan.Object, error) { return workloads.SetImage(obj, "*", image) })
}

// editTemplate changes what the pods of the workload need. A StatefulSet does not replace a pod
// that waits for what it needed before.
func editTemplate(change func(*corev1.PodSpec)) func(*world) error {
	return blame(edit(func(_ *world, obj plan.Object) (plan.Object, error) {
		change(&workloads.Template(obj).Spec)
		return obj, nil
	}), reasons.ManualActionRequired)
}

func createClaim(mode corev1.PersistentVolumeAccessMode) func(*world) error {
	return func(w *world) error {
		if _, err := sim.Get[*corev1.PersistentVolumeClaim](w.Cluster, "", "files"); err == nil {
			return nil
		}
		_, err := w.Create(&corev1.PersistentVolumeClaim{
			ObjectMeta: metav1.ObjectMeta{Namespace: metav1.NamespaceDefault, Name: "files"},
			Spec: corev1.PersistentVolumeClaimSpec{
				StorageClassName: new("fast"),
				AccessModes:      []corev1.PersistentVolumeAccessMode{mode},
				Resources:        corev1.VolumeResourceRequirements{Requests: corev1.ResourceList{"storage": resource.MustParse("1Gi")}},
			},
		})
		return err
	}
}

// taint taints a node. Those of Kubernetes stay.
func taint(taints []corev1.Taint) func(*world) error {
	return func(w *world) error {
		return sim.Edit(w.Cluster, "", "node3", func(node *corev1.Node) {
			node.Spec.Taints = append(slices.DeleteFunc(node.Spec.Taints, func(t corev1.Taint) bool { return t.Key == "gpu" }), taints...)
		})
	}
}

func requests(cpus string) func(*corev1.PodSpec) {
	return func(pod *corev1.PodSpec) {
		pod.Containers[0].Resources.Requests = corev1.ResourceList{"cpu": resource.MustParse(cpus)}
	}
}

// broken sets an image that does not work. Nothing is left of the pods of a failed Job.
func broken(image string, causes ...why.Reason) func(*world) error {
	return blame(setImage(image), append(causes, reasons.ManualActionRequired, reasons.JobFailed)...)
}

func pause(paused bool) func(*world) error {
	return edit(func(_ *world, obj plan.Object) (plan.Object, error) {
		if d, ok := obj.(*appsv1.Deployment); ok {
			d.Spec.Paused = paused
		}
		return obj, nil
	})
}

func suspend(suspended bool) func(*world) error {
	return edit(func(_ *world, obj plan.Object) (plan.Object, error) {
		switch obj := obj.(type) {
		case *batchv1.Job:
			obj.Spec.Suspend = &suspended
		case *batchv1.CronJob:
			obj.Spec.Suspend = &suspended
		}
		return obj, nil
	})
}

func surge(surge, unavailable intstr.IntOrString) func(*world) error {
	return edit(func(_ *world, obj plan.Object) (plan.Object, error) {
		switch obj := obj.(type) {
		case *appsv1.Deployment:
			obj.Spec.Strategy.RollingUpdate = &appsv1.RollingUpdateDeployment{MaxSurge: &surge, MaxUnavailable: &unavailable}
		case *appsv1.DaemonSet:
			obj.Spec.UpdateStrategy.RollingUpdate = &appsv1.RollingUpdateDaemonSet{MaxSurge: &surge, MaxUnavailable: &unavailable}
		}
		return obj, nil
	})
}

func cordon(unschedulable bool) func(*world) error {
	return func(w *world) error {
		if _, err := sim.Get[*corev1.Node](w.Cluster, "", "node1"); err != nil {
			return nil // it was removed
		}
		return sim.Edit(w.Cluster, "", "node1", func(node *corev1.Node) { node.Spec.Unschedulable = unschedulable })
	}
}

// setQuota allows so many pods, given how many there are.
func setQuota(allowed func(pods int64) int64) func(*world) error {
	return func(w *world) error {
		quota := &corev1.ResourceQuota{ObjectMeta: metav1.ObjectMeta{Namespace: metav1.NamespaceDefault, Name: "small"}}
		pods := w.unfinished()
		quota.Spec.Hard = corev1.ResourceList{"pods": *resource.NewQuantity(allowed(pods.Value()), resource.DecimalSI)}
		if _, err := sim.Get[*corev1.ResourceQuota](w.Cluster, "", quota.Name); err == nil {
			_, err = w.Update(quota)
			return err
		}
		_, err := w.Create(quota)
		return err
	}
}

func sorted[V any](m map[string]V) []string { return slices.Sorted(maps.Keys(m)) }
