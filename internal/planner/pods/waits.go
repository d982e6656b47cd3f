package pods

import (
	"fmt"
	"slices"
	"time"

	"github.com/kubeplan/kubeplan/plan"
)

// SummarizeWaits keeps the first Wait of each kind, and says how many more there are. Without it, a
// plan would have one Wait for each pod.
func SummarizeWaits(result plan.Result) plan.Result {
	count := map[plan.Blocker]int{}
	result.Actions = slices.DeleteFunc(result.Actions, func(a plan.Action) bool {
		wait, isWait := a.(plan.Wait)
		count[wait.For]++
		return isWait && count[wait.For] > 1
	})
	for i, a := range result.Actions {
		if wait, isWait := a.(plan.Wait); isWait && count[wait.For] > 1 {
			wait.Reason += fmt.Sprintf(" (and %d more)", count[wait.For]-1)
			result.Actions[i] = wait
		}
	}
	return result
}

// LongestStep is how long one step of a steered update can take. A pod may need brokenAfter to start,
// and as long again to wait for its peers. Then it may have to outlive a crash.
func LongestStep(brokenAfter, minReady time.Duration) time.Duration {
	const enough = 100 * 365 * 24 * time.Hour // more could overflow
	return 2*min(brokenAfter, enough) + BackOffReset + minReady
}

// LastWrite returns when an object or its subresource was last written. The time is zero without
// metadata.managedFields.
func LastWrite(obj plan.Object, subresource string) (last time.Time) {
	for _, entry := range obj.GetManagedFields() {
		if entry.Subresource == subresource && entry.Time != nil {
			last = Latest(last, entry.Time.Time)
		}
	}
	return last
}
