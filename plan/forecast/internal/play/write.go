package play

import (
	"cmp"
	"slices"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/input/manifest"
	"github.com/kubeplan/kubeplan/internal/input/release"
	"github.com/kubeplan/kubeplan/internal/kube/apicheck"
	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/world"
	"github.com/kubeplan/kubeplan/plan/sim/apiserver"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// Write is an object that the tool sends to the API server.
type Write struct {
	*release.Step
	Object plan.Object // as it will be stored
	// IsAccepted says that a real API server has accepted it, so the simulated one must not refuse
	// it.
	IsAccepted bool
	// IsRecreated says that the live object is deleted first.
	IsRecreated bool
	// IsStrict says that omissions count too, which the simulated API server tolerates.
	IsStrict bool
	Refusal  error // of the simulated API server
}

// Store writes objects that are no workloads. It sets the refusal of those that are refused.
func (p *Player) Store(writes []*Write) error {
	if len(writes) == 0 {
		return nil
	}
	s, err := p.registry(writes)
	if err != nil {
		return err
	}
	// Classes and limits come before the claims that they govern.
	slices.SortStableFunc(writes, func(a, b *Write) int {
		return cmp.Compare(isClaim(a.Ref), isClaim(b.Ref))
	})
	var unsimulated []plan.Object
	for _, w := range writes {
		if world.IsSimulated(w.Ref) {
			s.write(w)
			continue
		}
		// A beta version has other rules than the stable version, to which it was converted.
		if _, isBeta := kinds.Removed(w.Ref.APIVersion, w.Ref.Kind); w.IsStrict && !isBeta {
			w.Refusal = RefusalOf(w.Object, w.Live)
		}
		if w.Refusal == nil {
			unsimulated = append(unsimulated, w.Object)
		}
	}
	s.settle(time.Minute)
	changes := s.changes()
	for _, obj := range unsimulated {
		changes[world.KeyOf(obj)] = obj
	}
	p.Update(changes)
	return nil
}

func isClaim(ref plan.Ref) int {
	if ref.Kind == "PersistentVolumeClaim" {
		return 1
	}
	return 0
}

// write creates or updates an object in the simulated cluster, and returns it. It returns nil if
// the API server refuses the object.
func (s *scene) write(w *Write) plan.Object {
	obj := generic.DeepCopy(w.Object)
	obj.SetResourceVersion("")
	live := s.get(plan.RefTo(obj))
	send := func(request func(plan.Object) (plan.Object, error), before plan.Object) (plan.Object, error) {
		if w.IsStrict {
			if err := RefusalOf(obj, before); err != nil {
				return nil, err
			}
		}
		return request(obj)
	}
	var stored plan.Object
	if live != nil && !w.IsRecreated {
		obj.SetUID(live.GetUID())
		obj.SetOwnerReferences(live.GetOwnerReferences())
		stored, w.Refusal = send(s.cluster.Update, live)
		w.IsRecreated = w.IsForced && w.Refusal != nil && !apierrors.IsForbidden(w.Refusal)
		if w.IsRecreated {
			obj, _ = release.Decode(w.Manifest) // it was decoded before
			MirrorAccount(obj)
		}
	}
	if live != nil && w.IsRecreated {
		if s.delete(live); isClaim(w.Ref) > 0 {
			s.settle(time.Minute) // a controller removes its finalizer
		}
	}
	if live == nil || w.IsRecreated {
		stored, w.Refusal = send(s.cluster.Create, nil)
	}
	if w.Refusal != nil && w.IsAccepted {
		obj.SetGeneration(obj.GetGeneration() + 1)
		if w.Refusal = s.cluster.Load(obj); w.Refusal == nil {
			stored, w.Refusal = s.state().Get(plan.RefTo(obj))
		}
	}
	return stored
}

// MirrorAccount writes the ServiceAccount of a workload into both of its fields, as the API server
// does. If a later manifest drops one field, the other one brings the name back.
func MirrorAccount(obj plan.Object) {
	if objects.IsWorkload(obj) {
		pod := &workloads.Template(obj).Spec
		name := cmp.Or(pod.ServiceAccountName, pod.DeprecatedServiceAccount)
		pod.ServiceAccountName, pod.DeprecatedServiceAccount = name, name
	}
}

// RefusalOf returns the error with which an API server refuses an object, or nil. before is the
// object that it replaces, or nil. The planners validate the fields of a workload outside its pod
// template.
func RefusalOf(obj, before plan.Object) error {
	if err := apicheck.Refusal(obj, before); err != nil || !objects.IsWorkload(obj) {
		return err
	}
	validate := func(workload plan.Object) error {
		workload = generic.DeepCopy(workload)
		workload.SetResourceVersion("")
		workload.SetAnnotations(nil) // the API server does not read a policy
		stored, err := new(apiserver.Server).Create(time.Unix(0, 0), workload)
		if err != nil {
			return nil // the simulated API server says so when the object is written
		}
		return apicheck.Rejected(stored).ToAggregate()
	}
	if err := validate(obj); err != nil && (before == nil || validate(before) == nil) {
		return manifest.Flat(err)
	}
	return nil
}
