package host

import (
	"encoding/json"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/plan"
)

// After the API server refuses an action, a planner tries other objects first. So the host has to
// remember a refusal until the planner has tried all other objects. Otherwise the planner returns
// to the refused object, and never reaches the others. After that, the host has to forget the
// refusal. Otherwise the planner never tries the action again while any other refusal lasts. For
// example, the API server refuses the objects a, b and c:
//
//	round  refused       the next plan knows  the next round comes
//	1      a, new        a                    soon
//	2      b, new        a b                  soon
//	3      c, new        a b c                soon
//	4      a, repeated   a                    after the backoff
//	5      b, new        a b                  soon

const (
	// maxRepeated limits how many repeated refusals are kept. The list could otherwise grow without
	// end, for example if a refused pod has a new name in each plan.
	maxRepeated = 100
	// maxRefusals limits the memory use if a planner never repeats an action. The limit leaves room
	// for one refusal on each node: a cluster has at most 5000 nodes.
	maxRefusals = 10_000
)

func isRefusal(u plan.Undone) bool { return u.Refusal != nil }

// compareRefusals returns the refusals of a round that repeat no earlier refusal, and the earlier
// refusals that the round has repeated. Two refusals are alike if they have the same target, or if
// they create interchangeable objects.
func compareRefusals(earlier, round []plan.Undone) (fresh, repeated []plan.Undone) {
	round = generic.Filter(round, isRefusal)
	before, now := keysOf(earlier), keysOf(round)
	for i, u := range round {
		if !before.has(now.keys[i]) {
			fresh = append(fresh, u)
		}
	}
	for i, u := range earlier {
		if now.has(before.keys[i]) {
			repeated = append(repeated, u)
		}
	}
	return fresh, repeated
}

type refusalKey struct {
	target  plan.Ref
	content string // see interchangeable
}

// refusalKeys are the keys of a list, in its order and as sets. A list may have thousands of
// refusals, so no refusal is compared with each other one.
type refusalKeys struct {
	keys     []refusalKey
	targets  map[plan.Ref]bool
	contents map[string]bool
}

func keysOf(list []plan.Undone) refusalKeys {
	all := refusalKeys{targets: map[plan.Ref]bool{}, contents: map[string]bool{}}
	for _, u := range list {
		key := refusalKey{target: u.Action.Target(), content: interchangeable(u.Action)}
		all.keys = append(all.keys, key)
		all.targets[key.target] = true
		all.contents[key.content] = key.content != ""
	}
	return all
}

func (r refusalKeys) has(key refusalKey) bool {
	return r.targets[key.target] || r.contents[key.content]
}

// interchangeable returns the content of a new object without its name, if the object is a pod or
// has a generateName. For other actions it returns "". For example, a ReplicaSet exceeds a quota,
// and tries a new pod name in each plan. If each name counted as a new refusal, the host would
// never back off.
//
// The objects of a StatefulSet are not interchangeable. Its pods also differ in their host names.
// Its claims differ only in their names, so other kinds than pods need a generateName.
func interchangeable(a plan.Action) string {
	create, _ := a.(plan.Create)
	if pod, isPod := create.Object.(*corev1.Pod); isPod {
		unnamed := *pod
		unnamed.Name = ""
		data, _ := unnamed.Marshal() // it cannot fail, and is much faster than JSON
		return string(data)
	}
	if create.Object == nil || create.Object.GetGenerateName() == "" {
		return ""
	}
	unnamed := generic.DeepCopy(create.Object)
	unnamed.SetName("")
	data, _ := json.Marshal(unnamed) // no client could have sent an object for which this fails
	return a.Target().Kind + string(data)
}

// withoutTargets removes the actions for some objects from a list.
func withoutTargets(list []plan.Undone, targets map[plan.Ref]bool) []plan.Undone {
	return slices.DeleteFunc(list, func(u plan.Undone) bool { return targets[u.Action.Target()] })
}

func last(n int, list []plan.Undone) []plan.Undone { return list[max(0, len(list)-n):] }
