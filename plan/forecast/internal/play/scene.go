package play

import (
	"cmp"
	"slices"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/internal/kube/scheduling"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/planner/nodematch"
	"github.com/kubeplan/kubeplan/internal/planner/owners"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/learn"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/world"
	"github.com/kubeplan/kubeplan/plan/sim"
	"github.com/kubeplan/kubeplan/plan/sim/apiserver"
	"github.com/kubeplan/kubeplan/plan/sim/components"
	"github.com/kubeplan/kubeplan/plan/snapshot"
	"github.com/kubeplan/kubeplan/plan/why"
)

// scene is one simulation: some workloads, and the part of the world that matters to them.
type scene struct {
	*Player
	cluster *sim.Cluster
	members []*member
	loaded  apiserver.Server // the state before anything has happened
	begin   int              // the number of writes until then

	isLoaded map[plan.Ref]bool
	standIns map[plan.Ref]bool
	// bystanders are loaded without their owners, so no controller replaces them.
	bystanders map[types.UID]*corev1.Pod
	oldPods    map[types.UID]*corev1.Pod
	byOwner    map[types.UID]*member
	// steers sends a new pod away from the node that has its volume: see [Player.play].
	steers bool
	// isOver says that the scene has not settled within [longestForecast].
	isOver bool

	seen     int // writes that the scene has reacted to
	work     int // see [budget]
	created  int // pods
	history  history
	podNames map[controller][]string // see [scene.notePod]
	// The final state, when first needed: of the scene alone, and of the whole world.
	last, lastInWorld *snapshot.Cluster
	explainers        map[*snapshot.Cluster]func(plan.Ref) why.Answer
}

// newScene loads workloads into a simulated cluster. Pods of other workloads are loaded if they
// concern the members. The others only take room on their nodes.
func (p *Player) newScene(members []*member, concerns func(neighbor) bool) (*scene, error) {
	s := p.emptyScene(members)
	var all []plan.Object
	for _, m := range members {
		if m.Before() != nil { // the Deployment of a ReplicaSet reacts to a change of the ReplicaSet
			chain, _ := owners.Up(m.Before(), p.FindCurrent)
			if len(chain) > 0 && world.IsWorkload(plan.RefTo(chain[0])) {
				all = append(append(all, suspended(chain[0])), p.Current.Below(chain[0])...)
			}
		}
		for _, obj := range m.Existing {
			s.byOwner[obj.GetUID()] = m
			all = append(all, obj)
			for _, event := range p.Current.Events(obj) {
				all = append(all, event)
			}
		}
	}
	for _, pod := range objects.OfType[*corev1.Pod](all) {
		s.oldPods[pod.UID] = pod
	}
	all = append(all, s.nodesAndBystanders(concerns)...)
	all = append(all, s.surroundings(s.namespaces())...)
	all = append(all, s.claims(objects.OfType[*corev1.Pod](all))...)
	return s, s.load(append(all, s.references()...))
}

// registry returns a scene without workloads, in which the API server decides on other objects.
func (p *Player) registry(writes []*Write) (*scene, error) {
	s := p.emptyScene(nil)
	var all []plan.Object
	var namespaces []string
	for _, write := range writes {
		namespaces = append(namespaces, write.Ref.Namespace)
		if live := p.FindCurrent(write.Ref); live != nil && world.IsSimulated(write.Ref) {
			all = append(all, s.withVolume(alone(live))...)
		}
	}
	slices.Sort(namespaces)
	return s, s.load(append(all, s.surroundings(slices.Compact(namespaces))...))
}

func (p *Player) emptyScene(members []*member) *scene {
	s := &scene{
		Player: p, members: members, isLoaded: map[plan.Ref]bool{}, standIns: map[plan.Ref]bool{},
		bystanders: map[types.UID]*corev1.Pod{}, oldPods: map[types.UID]*corev1.Pod{}, byOwner: map[types.UID]*member{},
		podNames: map[controller][]string{}, explainers: map[*snapshot.Cluster]func(plan.Ref) why.Answer{},
	}
	// What may exist of the first kinds has a stand-in.
	known := []string{"Node", "ServiceAccount", "PriorityClass", "RuntimeClass", "PersistentVolume"}
	for _, kind := range kinds.With(kinds.Simulated) {
		if kind.Has(kinds.Required) || p.Observed.Knows(kind.Name) {
			known = append(known, kind.Name)
		}
	}
	s.cluster = sim.New(sim.Options{
		Start: p.Start, Known: known, BehaviorOf: s.behaviorOf,
		Exists: func(ref plan.Ref) bool { return p.IsMet(world.Need{Ref: ref}) },
		HasKey: func(ref plan.Ref, key string) bool { return p.IsMet(world.Need{Ref: ref, Key: key}) },
	})
	for _, kind := range p.planners {
		if len(members) > 0 {
			s.cluster.AddHost(s.metered(kind))
		}
	}
	s.cluster.OnNew(s.review)
	if len(members) > 1 {
		s.cluster.OnWrite(s.notePod)
	}
	return s
}

// load stores objects in the simulated cluster. Of two versions of an object it takes the first.
func (s *scene) load(all []plan.Object) error {
	if s.lastUID != "" { // the API server counts on from a loaded UID, so no two scenes choose the same
		marker := &corev1.Event{ObjectMeta: metav1.ObjectMeta{Name: "previous-scene", UID: s.lastUID}}
		if err := s.cluster.Load(marker); err != nil {
			return err
		}
		s.delete(marker) // an object of the scene may have this UID
	}
	for _, obj := range all {
		if key := world.KeyOf(obj); !s.isLoaded[key] {
			s.isLoaded[key] = true
			if err := s.cluster.Load(asStored(obj, s.cluster.Now())); err != nil {
				return err
			}
		}
	}
	s.loaded, s.begin = s.cluster.State(), len(s.cluster.Writes())
	s.seen = s.begin
	return nil
}

func (s *scene) namespaces() (namespaces []string) {
	for _, m := range s.members {
		namespaces = append(namespaces, m.Ref.Namespace)
	}
	return generic.Distinct(namespaces)
}

// state returns what the simulated API server stores now. Later writes do not change it.
func (s *scene) state() *apiserver.Server { return new(s.cluster.State()) }

// get returns an object of the simulated cluster, or nil.
func (s *scene) get(ref plan.Ref) plan.Object {
	obj, _ := s.state().Get(ref)
	return obj
}

// rules returns the rules of the scheduler for the simulated cluster as it is now.
func (s *scene) rules() *scheduling.Cluster {
	return scheduling.New(s.state(), func(kind, _ string) bool { return s.Observed.Knows(kind) })
}

// nodesAndBystanders returns the nodes, and the pods of other workloads that concern the members.
// The nodes offer less than they have, since the remaining pods use a part of it.
func (s *scene) nodesAndBystanders(concerns func(neighbor) bool) (all []plan.Object) {
	nodes := objects.List[*corev1.Node](s.Current, "")
	if !s.Observed.Knows("Node") {
		nodes = s.standInNodes(s.members)
	}
	requested := map[string]corev1.ResourceList{}
	for _, node := range nodes {
		requested[node.Name] = corev1.ResourceList{}
	}
	hasFiniteNodes := s.HasFiniteNodes()
	for _, other := range s.neighbors() {
		switch pod, isConcerned := other.Pod, concerns(other); {
		case !isConcerned && !hasFiniteNodes:
		case s.oldPods[pod.UID] != nil || requested[pod.Spec.NodeName] == nil:
		case isConcerned:
			s.bystanders[pod.UID] = pod
			all = append(all, alone(pod))
		default:
			nodematch.Add(requested[pod.Spec.NodeName], nodematch.Allocated(pod))
		}
	}
	for _, node := range nodes {
		if node.Status.Allocatable != nil {
			node = node.DeepCopy()
			nodematch.Take(node.Status.Allocatable, requested[node.Name])
		}
		all = append(all, node)
	}
	return all
}

// surroundings returns the objects that govern the pods and claims of some namespaces.
func (s *scene) surroundings(namespaces []string) (all []plan.Object) {
	for _, kind := range kinds.With(kinds.Simulated) {
		var found []plan.Object
		switch {
		case kind.Has(kinds.Required) || kind.Name == "Node" || kind.Name == "PersistentVolume": // they are chosen one by one
		// A capacity is in the namespace of its driver. The claims and their templates say which
		// devices the pods of any namespace hold.
		case !kind.Namespaced || slices.Contains([]string{"CSIStorageCapacity", "ResourceClaim", "ResourceClaimTemplate"}, kind.Name):
			found = s.Current.List(kind.Name, "")
		default:
			for _, namespace := range namespaces {
				// A quota may count these objects. Otherwise the world is asked about them.
				isLookedUp := kind.Has(kinds.NamesOnly) || kind.Name == "Service" || kind.Name == "ServiceAccount" || kind.Name == "PodDisruptionBudget"
				if namespace != "" && (!isLookedUp || len(s.Current.List("ResourceQuota", namespace)) > 0) {
					found = append(found, s.Current.List(kind.Name, namespace)...)
				}
			}
		}
		for _, obj := range found {
			if world.IsSimulated(plan.RefTo(obj)) {
				all = append(all, withoutData(alone(obj)))
			}
		}
	}
	for _, volume := range objects.List[*corev1.PersistentVolume](s.Current, "") {
		if ref := volume.Spec.ClaimRef; ref == nil || ref.UID == "" { // a new claim may get it
			all = append(all, volume)
		}
	}
	return all
}

// claims returns the claims that the members and some pods may mount, with their volumes.
func (s *scene) claims(loaded []*corev1.Pod) (all []plan.Object) {
	isMounted := map[plan.Ref]bool{}
	for _, pod := range loaded {
		for _, volume := range pod.Spec.Volumes {
			isMounted[plan.Ref{Namespace: pod.Namespace, Name: pods.ClaimName(pod, volume)}] = true
		}
	}
	members := generic.GroupBy(s.members, func(m *member) string { return m.Ref.Namespace })
	for _, claim := range objects.List[*corev1.PersistentVolumeClaim](s.Current, "") {
		isOwn := slices.ContainsFunc(members[claim.Namespace], func(m *member) bool { return m.Mounts(claim) })
		hasQuota := members[claim.Namespace] != nil && len(s.Current.List("ResourceQuota", claim.Namespace)) > 0
		switch {
		case isOwn && slices.ContainsFunc(claim.OwnerReferences, func(o metav1.OwnerReference) bool { return s.byOwner[o.UID] != nil }):
			all = append(all, s.withVolume(claim)...)
		case isOwn || hasQuota || isMounted[plan.Ref{Namespace: claim.Namespace, Name: claim.Name}]:
			all = append(all, s.withVolume(alone(claim))...)
		}
	}
	return all
}

// withVolume returns an object, and if it is a claim, also its volume or a stand-in.
func (s *scene) withVolume(obj plan.Object) []plan.Object {
	claim, isClaim := obj.(*corev1.PersistentVolumeClaim)
	if !isClaim {
		return []plan.Object{obj}
	}
	if volume := s.FindCurrent(kinds.Ref("PersistentVolume", "", claim.Spec.VolumeName)); volume != nil {
		return []plan.Object{claim, volume}
	}
	if s.needsUnknownVolume(claim) {
		claim = bound(claim)
	}
	if claim.Status.Phase != corev1.ClaimBound || s.Observed.HasAll("PersistentVolume") {
		return []plan.Object{claim}
	}
	return []plan.Object{claim, s.asStandIn(volumeFor(claim, false))}
}

// references returns the objects that the API server and the scheduler look up for new pods.
func (s *scene) references() (all []plan.Object) {
	for _, m := range s.members {
		for _, spec := range m.Specs() {
			for _, n := range world.NeedsOf(m.Ref.Namespace, spec) {
				obj := s.FindCurrent(n.Ref)
				if obj != nil && n.Kind == "ServiceAccount" {
					all = append(all, alone(obj))
				} else if obj == nil && n.Key == "" {
					if standIn := s.standIn(n); standIn != nil && s.IsMet(n) {
						all = append(all, s.withVolume(s.asStandIn(standIn))...)
					}
				}
			}
		}
	}
	return all
}

func (s *scene) asStandIn(obj plan.Object) plan.Object {
	s.standIns[world.KeyOf(obj)] = true
	return obj
}

// alone returns an object without its owners. The garbage collector deletes an object whose owner
// is not in the simulation.
func alone(obj plan.Object) plan.Object {
	if len(obj.GetOwnerReferences()) > 0 {
		obj = generic.DeepCopy(obj)
		obj.SetOwnerReferences(nil)
	}
	return obj
}

func withoutData(obj plan.Object) plan.Object {
	switch obj := obj.(type) {
	case *corev1.Secret:
		return &corev1.Secret{ObjectMeta: obj.ObjectMeta, Type: obj.Type}
	case *corev1.ConfigMap:
		return &corev1.ConfigMap{ObjectMeta: obj.ObjectMeta}
	}
	return obj
}

// suspended returns a workload that starts no Jobs, so that the simulation can end.
func suspended(workload plan.Object) plan.Object {
	if cronJob, ok := workload.(*batchv1.CronJob); ok {
		cronJob = cronJob.DeepCopy()
		cronJob.Spec.Suspend = new(true)
		return cronJob
	}
	return workload
}

// memberOf returns the member that controls an object, directly or through others, or nil.
func (s *scene) memberOf(obj plan.Object) *member {
	controller := objects.ControllerOf(obj)
	if m, isKnown := s.byOwner[controller]; isKnown || controller == "" {
		return m
	}
	chain, _ := owners.Up(obj, s.get)
	for _, owner := range chain {
		if m := s.byOwner[owner.GetUID()]; m != nil {
			s.byOwner[controller] = m
			return m
		}
	}
	return nil
}

// delete deletes an object, and in the background what it controls.
func (s *scene) delete(obj plan.Object) {
	_ = s.cluster.Delete(plan.RefTo(obj), metav1.DeleteOptions{PropagationPolicy: new(metav1.DeletePropagationBackground)}) // it exists
}

// changes returns what has happened in the scene, for [world.update].
func (s *scene) changes() map[plan.Ref]plan.Object {
	changes, state := map[plan.Ref]plan.Object{}, s.cluster.State()
	for _, obj := range all(s.loaded) {
		if s.get(plan.RefTo(obj)) == nil {
			changes[world.KeyOf(obj)] = nil
		}
	}
	var previous plan.Object
	for _, obj := range all(state) {
		key := world.KeyOf(obj)
		before, _ := s.loaded.Get(plan.RefTo(obj))
		isDistorted := s.bystanders[obj.GetUID()] != nil || key.Kind == "Node" && len(s.members) > 0
		if before != obj && !isDistorted && !s.standIns[key] {
			objects.Share(obj, previous) // the world keeps them, and the scene has ended
			changes[key], previous = obj, obj
		}
	}
	s.noteUIDs(all(state))
	return changes
}

// all returns all objects of a simulated cluster.
func all(state apiserver.Server) (found []plan.Object) {
	for _, kind := range state.Kinds() {
		found = append(found, state.List(kind, "")...)
	}
	return found
}

// runUntil lets time pass until done reports true, or the budget is used up.
func (s *scene) runUntil(limit time.Duration, done func() bool) {
	s.cluster.RunUntil(limit, func() bool {
		for ; s.seen < len(s.cluster.Writes()); s.seen++ {
			write := s.cluster.Writes()[s.seen]
			s.work += writeCost
			if _, isPod := write.After.(*corev1.Pod); isPod && write.Before == nil {
				s.created++
				s.progress.reach(s.created)
			}
			if claim, ok := write.After.(*corev1.PersistentVolumeClaim); ok && write.Before == nil && s.needsUnknownVolume(claim) {
				_ = s.cluster.Load(bound(claim), volumeFor(bound(claim), false)) // the claim was valid
			}
		}
		s.work += stepCost
		return done() || s.isCutOff()
	})
}

func (s *scene) isCutOff() bool { return s.work > budget+budgetPerObject*s.begin }

// settle lets time pass until nothing happens any more. Containers that restart, and what their
// states change in the status of others, do not count after a while. Pods that are replaced again
// and again do not settle either.
func (s *scene) settle(patience time.Duration) {
	cluster := s.cluster
	seen, last, isEndless := len(cluster.Writes()), cluster.Now(), isEndless(cluster)
	limit := world.LongestForecast
	if s.IsBase { // all its pods run before the change, however slowly they start
		limit *= 7
	}
	end := last.Add(limit)
	s.runUntil(limit, func() bool {
		for _, write := range cluster.Writes()[seen:] {
			if seen++; write.Verb != "update-status" {
				last = write.At
			}
		}
		return cluster.Next().IsZero() || cluster.Next().Sub(last) > patience || isEndless()
	})
	s.isOver = !cluster.Now().Before(end)
}

// isOutOfTime reports whether a workload still makes progress when [longestForecast] is over: one
// of its pods has become ready lately, and not through a restart.
func (s *scene) isOutOfTime(m *member) bool {
	if !s.isOver {
		return false
	}
	since := s.cluster.Now().Add(-s.patience())
	return slices.ContainsFunc(objects.List[*corev1.Pod](s.state(), m.Ref.Namespace), func(pod *corev1.Pod) bool {
		hasRestarted := slices.ContainsFunc(pod.Status.ContainerStatuses, func(c corev1.ContainerStatus) bool { return c.RestartCount > 0 })
		return s.memberOf(pod) == m && pods.IsReady(pod) && pods.ReadySince(pod).After(since) && !hasRestarted
	})
}

// isEndless returns a function that reports whether pods are replaced again and again.
func isEndless(cluster *sim.Cluster) func() bool {
	count := func(pod plan.Object) int { // failed pods stay, and do not count
		if pod, isPod := pod.(*corev1.Pod); isPod && pod.Status.Phase != corev1.PodFailed {
			return 1
		}
		return 0
	}
	state, seen := cluster.State(), len(cluster.Writes())
	created, exist := 0, len(state.List("Pod", ""))
	most := exist
	return func() bool {
		for _, write := range cluster.Writes()[seen:] {
			seen++
			exist += count(write.After) - count(write.Before)
			most = max(most, exist)
			if write.Before == nil {
				created += count(write.After)
			}
		}
		return created > manyTimes*(most+1)
	}
}

// patience returns for how long nothing may happen before the scene counts as settled.
func (s *scene) patience() time.Duration {
	longest := time.Duration(0)
	for _, m := range s.members {
		longest = max(longest, m.behaviors.Longest(), objects.MinReady(m.Object()))
	}
	return time.Hour + 2*longest
}

const (
	// budget bounds the work of a simulation, beside what its loaded objects allow. The unit is an
	// object that a planner looks at, which takes about a microsecond. The budget suffices for a
	// StatefulSet of 1,000 pods.
	budget, budgetPerObject = 30_000_000, 2_000
	stepCost, writeCost     = 5, 100
	// manyTimes is how often all pods may be replaced before it is clear that this does not end.
	manyTimes = 20
)

// behaviorOf says what a container of a pod in the scene does.
func (s *scene) behaviorOf(pod *corev1.Pod, c corev1.Container) components.Behavior {
	var learned *learn.Behaviors
	if m := s.memberOf(pod); m != nil {
		learned = m.behaviors
	}
	return learn.BehaviorOf(learned, pod, cmp.Or(s.oldPods[pod.UID], s.bystanders[pod.UID]), c, s.Start)
}
