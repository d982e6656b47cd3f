package controllers

import (
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/host"
)

// backoff lets the delay of a workload double only after that delay has passed. Package host has no
// clock, so it counts each round that fails, also one that an event has caused. If a quota admits
// nine of ten pods, the events of those nine would delay the tenth pod by minutes.
//
// Each counter of [host.Workload] has its own delay. Otherwise the short delay after a conflict
// would count as the long delay after a refusal.
type backoff struct {
	refused, reread delay
}

// delay is the current step of a backoff.
type delay struct {
	rounds int // the value of its counter in host.Workload
	end    time.Time
}

// correctForEarlyRound is called after each round, with its Retry and its refusals. If the round
// came before the end of the delay, it takes back what the round has added to the counters of w. It
// returns the corrected Retry.
//
// The corrected Retry is at least the Retry-After of a refusal. But the default queue keeps the
// earlier of two timers, so the timer of the previous round can cut that delay short.
func (b *backoff) correctForEarlyRound(now time.Time, w *host.Workload, retry time.Duration, refusals []refusal) time.Duration {
	if retry == 0 {
		return 0
	}
	current, rounds := &b.refused, &w.RefusedRounds
	if w.RereadRounds > 0 {
		current, rounds = &b.reread, &w.RereadRounds
	}
	if !now.Before(current.end) {
		*current = delay{rounds: *rounds, end: now.Add(retry)}
		return retry
	}

	// This round is early, so it must neither raise the counter nor postpone the end of the delay.
	// It may lower the counter and end the delay sooner, because package host restarts the backoff
	// after a success or a new refusal.
	//
	// Package host leaves the counter unchanged when it shortens one delay, so that the planner can
	// try another object. The end must then stay. Otherwise the backoff would double after that
	// short delay.
	if *rounds != current.rounds {
		*rounds = min(*rounds, current.rounds)
		*current = delay{rounds: *rounds, end: plan.Earliest(current.end, now.Add(retry))}
	}
	return min(retry, max(current.end.Sub(now), retryAfter(refusals)))
}

// retryAfter returns the longest delay that the API server has asked for.
func retryAfter(refusals []refusal) (longest time.Duration) {
	for _, refusal := range refusals {
		if seconds, isAsked := apierrors.SuggestsClientDelay(refusal.err); isAsked {
			longest = max(longest, time.Duration(seconds)*time.Second)
		}
	}
	return longest
}
