// Package subject has the facts that rules ask for: about a cluster, a workload, a pod and a
// container.
package subject

import (
	"slices"
	"sync"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/internal/kube/scheduling"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/planner/owners"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/internal/redact"
	"github.com/kubeplan/kubeplan/plan/snapshot"
	"github.com/kubeplan/kubeplan/plan/why/internal/finding"
	"github.com/kubeplan/kubeplan/plan/why/internal/words"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// IsLeftOver reports whether an object is only history: a pod that has ended, an old revision, or a
// Job that its controller has run again since.
func (cluster *Cluster) IsLeftOver(obj plan.Object) bool {
	controller := objects.ControllerOf(obj)
	switch obj := obj.(type) {
	case *corev1.Pod:
		return pods.IsFinished(obj) && obj.DeletionTimestamp == nil
	case *appsv1.ReplicaSet:
		return controller != "" && objects.Replicas(obj) == 0
	case *batchv1.Job:
		return controller != "" && objects.HasEnded(obj) &&
			slices.ContainsFunc(objects.OfType[*batchv1.Job](cluster.Owned()[controller]),
				func(other *batchv1.Job) bool {
					return obj.CreationTimestamp.Before(&other.CreationTimestamp)
				})
	}
	return false
}

// Environment returns the variables of a container that the objects show. Secrets are never read.
func (cluster *Cluster) Environment(namespace string, c corev1.Container) map[string]string {
	data := func(name string) map[string]string {
		if found, ok := cluster.Get(kinds.Ref("ConfigMap", namespace, name)).(*corev1.ConfigMap); ok {
			return found.Data
		}
		return nil
	}
	env := map[string]string{}
	for _, from := range c.EnvFrom {
		if from.ConfigMapRef != nil {
			for key, value := range data(from.ConfigMapRef.Name) {
				env[from.Prefix+key] = value
			}
		}
	}
	for _, variable := range c.Env {
		env[variable.Name] = variable.Value
		if from := variable.ValueFrom; from != nil && from.ConfigMapKeyRef != nil {
			env[variable.Name] = data(from.ConfigMapKeyRef.Name)[from.ConfigMapKeyRef.Key]
		}
	}
	return env
}

// Cluster is a cluster that is being explained. It keeps what explanations look up again and again,
// so that the time to explain all workloads grows no faster than the cluster.
type Cluster struct {
	*snapshot.Cluster
	Settings
	memos      map[any]any
	Scheduling func() *scheduling.Cluster
	// Owned has the objects that name a UID in any ownerReference. Some operators do not mark
	// themselves as the controller.
	Owned  func() map[types.UID][]plan.Object
	PodsAt func() map[string][]*corev1.Pod // by node
	// following are the pods whose causes are being looked for. Services may depend on each other.
	following []*corev1.Pod
}

func NewCluster(cluster *snapshot.Cluster, settings Settings) *Cluster {
	cluster = redact.Values(cluster)
	c := &Cluster{Cluster: cluster, Settings: settings, memos: map[any]any{}}
	c.Scheduling = sync.OnceValue(func() *scheduling.Cluster { return scheduling.New(cluster, c.Lists) })
	c.Owned = sync.OnceValue(func() map[types.UID][]plan.Object {
		owned := map[types.UID][]plan.Object{}
		for _, obj := range cluster.List("", "") {
			for _, owner := range obj.GetOwnerReferences() {
				owned[owner.UID] = append(owned[owner.UID], obj)
			}
		}
		return owned
	})
	c.PodsAt = sync.OnceValue(func() map[string][]*corev1.Pod {
		return generic.GroupBy(objects.List[*corev1.Pod](cluster, ""), func(pod *corev1.Pod) string {
			return pod.Spec.NodeName
		})
	})
	return c
}

// Lists reports whether the objects of a kind in a namespace were read, so that one that is not
// among them does not exist. A dump does not say what was asked for: one object counts as the list.
func (cluster *Cluster) Lists(kind, namespace string) bool {
	if !cluster.Knows(kind) {
		return false
	}
	wasRead := namespace == "" ||
		len(cluster.List("Pod", namespace)) > 0 &&
			len(cluster.List("Event", namespace))+len(cluster.List("ReplicaSet", namespace)) > 0
	return len(cluster.List(kind, namespace)) > 0 || cluster.HasAll(kind) && wasRead
}

// Get returns an object, or nil. If the ref has an apiVersion, the API group must match.
func (cluster *Cluster) Get(ref plan.Ref) plan.Object {
	if ref.Name == "" { // an empty ref would search the whole cluster
		return nil
	}
	isIt := func(obj plan.Object) bool {
		return obj.GetName() == ref.Name &&
			(ref.APIVersion == "" || kinds.Group(plan.KindOf(obj).APIVersion) == kinds.Group(ref.APIVersion))
	}
	if first := cluster.Find(ref); first == nil || isIt(first) {
		return first
	}
	all := cluster.List(ref.Kind, ref.Namespace) // another group has a kind of the same name
	if at := slices.IndexFunc(all, isIt); at >= 0 {
		return all[at]
	}
	return nil
}

// PodsOf returns the pods that an object controls, directly or not.
func (cluster *Cluster) PodsOf(owner plan.Object) []*corev1.Pod {
	type podsOf struct{ plan.Object }
	return slices.Clone(Memo(cluster, podsOf{owner}, func() []*corev1.Pod {
		return objects.OfType[*corev1.Pod](cluster.Below(owner))
	}))
}

// fastestStart returns the shortest time in which a pod of a workload has become ready, or 0.
func (cluster *Cluster) fastestStart(workload plan.Object) time.Duration {
	if workload == nil {
		return 0
	}
	type startOf struct{ plan.Object }
	return Memo(cluster, startOf{workload}, func() (fastest time.Duration) {
		for _, pod := range generic.Filter(cluster.PodsOf(workload), pods.IsReady) {
			if took := pods.ReadySince(pod).Sub(pod.CreationTimestamp.Time); took > 0 && (fastest == 0 || took < fastest) {
				fastest = took
			}
		}
		return fastest
	})
}

// Examine prepares the diagnosis of a pod.
func (cluster *Cluster) Examine(pod *corev1.Pod) Pod {
	return cluster.PodOf(TopController(cluster, pod), pod)
}

// PodOf is like [Cluster.Examine], for a pod whose workload is known.
func (cluster *Cluster) PodOf(workload plan.Object, pod *corev1.Pod) Pod {
	return Pod{Pod: pod, Workload: workload, Cluster: cluster}
}

// TopController returns the workload that an object belongs to, nil if there is none.
func TopController(cluster *Cluster, obj plan.Object) (top plan.Object) {
	chain, _ := owners.Up(obj, cluster.Get)
	for _, controller := range chain {
		if !objects.IsWorkload(controller) {
			break
		}
		top = controller
	}
	return top
}

// Settings are what the top package gives to the rules: the options of the user, and the ways back
// into the order of the rules, for a rule that needs the answer about another object.
type Settings struct {
	Planners []workloads.Kind
	Logs     func(pod *corev1.Pod, container string, previous bool) string

	ExplainObject   func(*Cluster, plan.Ref) *finding.Finding
	DiagnosePod     func(Pod) *finding.Finding
	AddHints        func(Pod, *finding.Finding)
	WhyNotScheduled func(Pod) *finding.Finding
	WhyNoTraffic    func(*Cluster, *corev1.Service) *finding.Finding
	FindTrouble     func(*Cluster, plan.Object) *finding.Finding
}

// Explain returns the concluded finding about an object. The Services and the owners of a workload
// ask for it again, so it is computed once, and each caller gets a copy.
func (cluster *Cluster) Explain(ref plan.Ref) *finding.Finding {
	type answerAbout plan.Ref
	found := *Memo(cluster, answerAbout(ref), func() *finding.Finding { return cluster.ExplainObject(cluster, ref) })
	found.Facts, found.Fixes = slices.Clone(found.Facts), slices.Clone(found.Fixes)
	found.Steps, found.Signs = slices.Clone(found.Steps), slices.Clone(found.Signs)
	found.Rules = slices.Clone(found.Rules)
	return &found
}

// Trouble is the one test for objects of any kind. It returns nil if the object reports no failure.
func (cluster *Cluster) Trouble(obj plan.Object) *finding.Finding {
	return cluster.FindTrouble(cluster, obj)
}

// Late is how long kube-controller-manager may take before something is wrong with it.
const Late = 5 * time.Minute

// Follow returns the cause of another pod, with what its own neighbors show. It returns nil if that
// pod is fine or only needs time.
func (cluster *Cluster) Follow(pod *corev1.Pod) *finding.Finding {
	return cluster.Examine(pod).Explain()
}

// Missing returns how many pods the status of a workload counts that are unknown. A plan would
// create them once more.
func Missing(cluster *Cluster, workload plan.Object) int {
	counted, _ := workloads.Counted(workload)
	return int(counted) - len(cluster.PodsOf(workload))
}

// PlanAt plans a workload as its controller does at some time.
func PlanAt(cluster *Cluster, workload plan.Object, now time.Time) (workloads.Result, error) {
	list := func(kind string) []plan.Object {
		if kind == "Node" {
			return cluster.Nodes()
		}
		return cluster.List(kind, workload.GetNamespace())
	}
	kind, _ := workloads.Find(plan.RefTo(workload).Kind)
	isCustom := false
	for _, withPolicy := range cluster.Planners {
		if withPolicy.Name == kind.Name {
			kind, isCustom = withPolicy, true
		}
	}
	podsOf := func(uid types.UID) []plan.Object { return cluster.podsByController(workload.GetNamespace())[uid] }
	return kind.Plan(workload, workloads.Observed{Now: now, List: func(kind string) []plan.Object {
		if kind == "Pod" && !isCustom {
			if found, ok := objects.PodsFor(workload, list, podsOf); ok {
				return found
			}
		}
		return list(kind)
	}})
}

func (cluster *Cluster) podsByController(namespace string) map[types.UID][]plan.Object {
	type podsIn string
	return Memo(cluster, podsIn(namespace), func() map[types.UID][]plan.Object {
		return generic.GroupBy(cluster.List("Pod", namespace), func(pod plan.Object) types.UID {
			return objects.ControllerOf(pod)
		})
	})
}

// Memo computes the value for a key once for each cluster. Give the key a type of its own.
func Memo[T any](cluster *Cluster, key any, compute func() T) T {
	value, isKnown := cluster.memos[key]
	if !isKnown {
		value = compute()
		cluster.memos[key] = value
	}
	return value.(T)
}

// Since returns the time that has passed since a moment.
func (cluster *Cluster) Since(at time.Time) time.Duration { return cluster.Now().Sub(at) }

// IsClockBehind reports whether something in a namespace has happened after the current time. Then
// each cause looks newer than it is. The clocks of healthy machines differ by some seconds.
func (cluster *Cluster) IsClockBehind(namespace string) bool {
	type clockIn string
	return Memo(cluster, clockIn(namespace), func() bool {
		lastChange := snapshot.New(time.Time{}, cluster.List("", namespace)...).Now()
		return lastChange.Sub(cluster.Now()) > pods.Patience/2
	})
}

// Ago says how long ago something happened: "5m ago".
func (cluster *Cluster) Ago(at time.Time) string {
	return words.Duration(cluster.Since(at)) + " ago"
}

// Leases returns the Leases of a namespace by name. Do not change the result.
func (cluster *Cluster) Leases(namespace string) map[string]*coordinationv1.Lease {
	type leasesIn string
	return Memo(cluster, leasesIn(namespace), func() map[string]*coordinationv1.Lease {
		leases := map[string]*coordinationv1.Lease{}
		for _, lease := range objects.Decoded[*coordinationv1.Lease](cluster.List("Lease", namespace)) {
			leases[lease.Name] = lease
		}
		return leases
	})
}
