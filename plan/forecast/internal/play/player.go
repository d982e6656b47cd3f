package play

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/learn"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/world"
	"github.com/kubeplan/kubeplan/plan/snapshot"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// Player runs simulations in a world, and keeps what they have in common.
type Player struct {
	*world.World
	learner  *learn.Learner
	End      time.Time        // of the last write of a simulation
	Nodes    []*corev1.Node   // stand-ins, if the nodes are not known
	lastUID  types.UID        // see noteUIDs
	planners []workloads.Kind // those of the caller, and then the others
	progress progress

	knownNeighbors []neighbor // see [Player.neighbors]
	neighborsOf    *snapshot.Cluster
}

// New returns a player that has not changed the world yet.
func New(in *world.World) *Player {
	p := &Player{World: in, learner: learn.New(in), Nodes: nodesOfPods(in.Observed), planners: slices.Clone(in.Options.Kinds)}
	for _, kind := range workloads.All() {
		if !p.isCustom(kind.Name) {
			p.planners = append(p.planners, kind)
		}
	}
	p.progress.tell = in.Options.Progress
	p.noteUIDs(in.Observed.List("", ""))
	return p
}

// isCustom reports whether the caller has chosen the planner of a kind.
func (p *Player) isCustom(kind string) bool {
	return slices.ContainsFunc(p.Options.Kinds, func(given workloads.Kind) bool { return given.Name == kind })
}

// noteUIDs keeps the highest UID that a simulated API server has chosen. It counts up from zeros.
func (p *Player) noteUIDs(all []plan.Object) {
	for _, obj := range all {
		if uid := obj.GetUID(); objects.IsInvented(obj) {
			p.lastUID = max(p.lastUID, uid)
		}
	}
}
