package host

import (
	"slices"
	"time"

	"github.com/kubeplan/kubeplan/internal/generic"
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
	roundsUntilMaxDelay = 11
	// seriesLength is the number of shortened delays after which the backoff doubles once. A single
	// shortened delay does not double the backoff. But a workload with hundreds of refused pods has
	// hardly any other delays, so its backoff would grow very slowly.
	//
	// 100 delays of 5 s take 500 s, and one doubling adds at most 500 s to the backoff. So the
	// backoff does not grow faster than time passes, as Round.Retry promises.
	seriesLength = 100
)

// backOff returns the delay after a round in which something was not done. undone are the actions
// of that round. See compareRefusals for the other arguments.
func (w *Workload) backOff(undone, earlier, fresh, repeated []plan.Undone) time.Duration {
	// An action that is refused for the first time must not inherit the long backoff of a lasting
	// refusal. If an earlier refusal is not repeated, the planner may only be trying the same
	// refused objects one after the other, and the backoff has to stay. It also stays if no earlier
	// refusal is known, as after a round that had only a conflict.
	if len(fresh) > 0 && len(earlier) > 0 && len(repeated) == len(earlier) {
		w.RefusedRounds = min(w.RefusedRounds, roundsUntilMaxDelay)
	}
	// Rereads have their own backoff. Otherwise a long series of refusals for another object would
	// delay a reread by up to 1000 s.
	rounds := &w.RereadRounds
	if len(w.Reread) == 0 {
		w.RereadRounds = 0
		rounds = &w.RefusedRounds
	}
	// The backoff doubles only after a delay that is waited for. If a shortened delay counted, ten
	// refused pods would raise the backoff to 1000 s within a minute.
	if w.delay(*rounds+1) > maxDelayAfterNewRefusal && slices.ContainsFunc(fresh, isAboutOneObject) {
		if endsSeries(earlier, undone) {
			*rounds++
		}
		return maxDelayAfterNewRefusal
	}
	*rounds++
	return w.delay(*rounds)
}

// endsSeries reports whether the planner has tried a further seriesLength objects, one in each
// round. If a round has several refusals, the number of earlier refusals does not show how much
// time has passed.
func endsSeries(earlier, undone []plan.Undone) bool {
	return (len(earlier)+1)%seriesLength == 0 && len(generic.Filter(undone, isRefusal)) == 1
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
