package plan

import (
	"cmp"
	"encoding/json"
	"errors"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// Undone is an action of an earlier plan that was not done. A host passes these actions to the next
// plans, the oldest refusal first.
//
// Refusals have to expire. A planner tries refused objects last, so it may never return to an
// action whose refusal stays in the list. After each plan, a host does what package
// [github.com/kubeplan/kubeplan/plan/host] does:
//
//   - If the API server has refused an action for the first time, keep the earlier refusals and
//     plan again soon. The planner now tries other objects.
//   - Otherwise keep only the actions that were refused again, and back off. A creation counts as
//     refused again even if the pod now has another name.
type Undone struct {
	Action Action
	// Refusal is the error with which the API server permanently refused the action. The planner
	// tries the action again, but lets other objects go first where its order allows that. A
	// StatefulSet with OrderedReady waits for the refused pod. So a Refusal is no way to keep a pod:
	// use the policy Hold of package statefulset.
	//
	// Refusal is nil if the action may still succeed: the action was never sent, there was a
	// conflict, the response was lost, or the API server said "try later" (401, 408, 429 or 5xx).
	//
	// A creation is an exception: it also has a Refusal if the response was lost or was "try
	// later". The planner needs the error, because the status of a workload says why an object is
	// missing.
	Refusal *metav1.Status
}

// IsRefused reports whether the API server refused to change an object.
func IsRefused(obj metav1.Object, undone []Undone) bool {
	return slices.ContainsFunc(undone, func(u Undone) bool { return u.Refusal != nil && Targets(obj, u.Action) })
}

// NamespaceTerminating reports whether the API server refused an action because the namespace is
// being deleted. Such a namespace accepts no new objects.
func NamespaceTerminating(undone ...Undone) bool {
	isCause := func(c metav1.StatusCause) bool { return c.Type == corev1.NamespaceTerminatingCause }
	return slices.ContainsFunc(undone, func(u Undone) bool {
		return u.Refusal != nil && u.Refusal.Details != nil && slices.ContainsFunc(u.Refusal.Details.Causes, isCause)
	})
}

// Targets reports whether obj is the target of the action. It compares the UIDs, and for an object
// without a UID also the names.
func Targets[T metav1.Object](obj T, a Action) bool {
	target := a.Target()
	return target.UID == obj.GetUID() && (target.UID != "" || target.Name == obj.GetName())
}

// RetryLast moves the items that the API server refused to the end of the list. Among the refused
// items, the item with the oldest refusal comes first. Planners call RetryLast before they limit
// the length of the list. So items that the API server always refuses do not delay the other items.
// isTarget reports whether an action was about an item.
func RetryLast[T any](items []T, undone []Undone, isTarget func(T, Action) bool) []T {
	if !slices.ContainsFunc(undone, func(u Undone) bool { return u.Refusal != nil }) {
		return items
	}
	type ranked struct {
		item T
		last int // the place of the last refusal, -1 if there is none
	}
	order := make([]ranked, len(items))
	for i, item := range items {
		order[i] = ranked{item, -1}
		for place, u := range undone {
			if u.Refusal != nil && isTarget(item, u.Action) {
				order[i].last = place
			}
		}
	}
	slices.SortStableFunc(order, func(a, b ranked) int { return cmp.Compare(a.last, b.last) })
	sorted := make([]T, len(order))
	for i, r := range order {
		sorted[i] = r.item
	}
	return sorted
}

// wireUndone is the JSON form of an Undone.
type wireUndone struct {
	Action  json.RawMessage `json:"action"`
	Refusal *metav1.Status  `json:"refusal,omitempty"`
}

// MarshalJSON writes the fields action and refusal.
func (u Undone) MarshalJSON() ([]byte, error) {
	action, err := json.Marshal(u.Action)
	if err != nil {
		return nil, err
	}
	return json.Marshal(wireUndone{Action: action, Refusal: u.Refusal})
}

// UnmarshalJSON reads what MarshalJSON writes. An unknown field is an error.
func (u *Undone) UnmarshalJSON(data []byte) error {
	var w wireUndone
	if err := unmarshalStrict(data, &w); err != nil {
		return err
	}
	if len(w.Action) == 0 {
		return errors.New("action: Required value")
	}
	action, err := UnmarshalAction(w.Action)
	if err != nil {
		return err
	}
	*u = Undone{Action: action, Refusal: w.Refusal}
	return nil
}
