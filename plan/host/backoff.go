package host

import (
	"slices"
	"time"

	"github.com/kubeplan/kubeplan/internal/planner/refusals"
	"github.com/kubeplan/kubeplan/plan"
)

const (
	// maxDelayAfterNewRefusal limits the backoff while the planner may have another object to try.
	// With the full backoff, an object could wait 1000 s for each refused object that comes before
	// it in the order of the planner.
	maxDelayAfterNewRefusal = 5 * time.Second
	// roundsUntilMaxDelay is the number of refused rounds after which the backoff reaches
	// maxDelayAfterNewRefusal.
	roundsUntilMaxDelay = 10
)

// backOff counts a round in which something was not done, and returns the delay until the next one.
// See compareRefusals for the arguments.
func (w *Workload) backOff(earlier, fresh, repeated []plan.Undone) time.Duration {
	// An action that is refused for the first time must not inherit the long backoff of a lasting
	// refusal. If an earlier refusal is not repeated, the planner may only be trying the same
	// refused objects one after the other, and the backoff has to stay.
	if len(fresh) > 0 && len(repeated) == len(earlier) {
		w.RefusedRounds = min(w.RefusedRounds, roundsUntilMaxDelay)
	}
	// Rereads have their own backoff. Otherwise a long series of refusals for another object would
	// delay a reread by up to 1000 s.
	rounds := &w.RereadRounds
	if len(w.Reread) == 0 {
		w.RereadRounds = 0
		rounds = &w.RefusedRounds
	}
	*rounds++
	if slices.ContainsFunc(fresh, isAboutOneObject) {
		return min(w.delay(*rounds), maxDelayAfterNewRefusal)
	}
	return w.delay(*rounds)
}

// delay returns the backoff after a number of failures. It doubles from 5 ms on, as in the work
// queues of Kubernetes.
func (w *Workload) delay(failures int) time.Duration {
	longest := 1000 * time.Second
	if w.Kind == "Job" {
		longest = time.Minute
	}
	return min(5*time.Millisecond<<min(failures-1, 20), longest)
}

// isAboutOneObject reports whether the API server may accept other objects after this refusal. An
// API server that is busy or down needs the full backoff.
func isAboutOneObject(u plan.Undone) bool { return !refusals.IsRetried(u.Refusal) }
