package play

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/kubeplan/kubeplan/internal/input/release"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/timeline"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/words"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/world"
	"github.com/kubeplan/kubeplan/plan/sim"
	"github.com/kubeplan/kubeplan/plan/why"
)

// Outcome is what a simulation has shown about one workload.
type Outcome struct {
	world.Workload
	timeline.Timeline
	Write    *Write    // nil if the change does not write the workload
	Steering *Steering // nil if the workload is not steered
	// End says whether the workload is rolled out in the end, and why not.
	End why.Answer
	// Assumptions are what the simulation relies on and could not check.
	Assumptions []string

	HasNewPods       bool     // a controller has created a pod, or has tried to
	IsCutOff         bool     // the simulation has used up its budget or its time
	WaitsForDisk     bool     // a new pod is on another node than its volume
	OtherDiskUser    string   // a pod outside the workload that mounts that volume, too
	WaitsForDeletion bool     // the update strategy OnDelete keeps old pods
	MissesDeadline   bool     // a Deployment exceeds its progress deadline on the way
	Preempted        []string // the pods that make room for the new ones
	ChosenNodes      string   // where a DaemonSet runs, and why not elsewhere
}

// IsDone reports whether the workload is rolled out in the end.
func (o *Outcome) IsDone() bool { return o.End.State == why.Done }

// Earlier returns the last version of a workload that the change writes, or nil. Unlike Before, it
// knows a hook that has been deleted after its run.
func (o *Outcome) Earlier() plan.Object {
	if o.Write.IsHook && o.Write.Previous != nil {
		if previous, err := release.Decode(o.Write.Previous); err == nil && objects.IsWorkload(previous) {
			return previous
		}
	}
	return o.Before()
}

// noteEvents reads from the history of the scene what the timeline of the pods does not show.
func (s *scene) noteEvents(m *member, writes []sim.Write) {
	m.WaitsForDisk, m.WaitsForDeletion = s.waitsForDisk(m), waitsForDeletion(s.get(m.Ref))
	m.OtherDiskUser = s.otherDiskUser(m)
	isLate := func(obj plan.Object) bool {
		return objects.IsTooLate(obj) && obj.GetNamespace() == m.Ref.Namespace && obj.GetName() == m.Ref.Name
	}
	m.MissesDeadline = m.Ref.Kind == "Deployment" &&
		slices.ContainsFunc(writes, func(w sim.Write) bool { return isLate(w.After) && !isLate(w.Before) })
	isNominated := func(write sim.Write) bool {
		pod, isPod := write.Object().(*corev1.Pod)
		return isPod && pod.Status.NominatedNodeName != ""
	}
	if slices.ContainsFunc(writes, isNominated) {
		s.notePreempted(m, s.history.writes)
	}
}

// notePreempted says which pods have to make room for those of the workload.
func (s *scene) notePreempted(m *member, writes []sim.Write) {
	victims, preempts := sets.New[string](), false
	for _, write := range writes {
		pod, isPod := write.Object().(*corev1.Pod)
		switch {
		case !isPod:
		case pod.Status.NominatedNodeName != "" && s.memberOf(pod) == m:
			preempts = true
		case objects.IsPreempted(pod):
			victims.Insert(pod.Namespace + "/" + pod.Name)
		}
	}
	if preempts && len(victims) > 0 {
		m.Preempted = sets.List(victims)
		m.assume("which pods the scheduler preempts for %s. The forecast assumes that the scheduler chooses %s", m.Ref, words.Some(m.Preempted))
	}
}
