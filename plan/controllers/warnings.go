package controllers

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/controllers/internal/guard"
)

// This file decides which problems of a workload last. The reporter repeats their events.

// warningFor returns the event for an object that cannot be planned.
func warningFor(err error) plan.Event {
	if errors.Is(err, guard.ErrTakeover) {
		return plan.Warning("TakeoverPending", "%s", err)
	}
	return plan.Warning("Invalid", "%s", err)
}

// isLasting reports whether an event of a plan describes a state, and not something that happened.
func isLasting(event plan.Event) bool {
	reasons := []string{"InvalidPolicy", "InvalidSchedule", reasonStatusNotKept, guard.ReasonUpdateHeld, guard.ReasonRequestRefused}
	return slices.Contains(reasons, event.Reason)
}

// warnOfNameConflicts returns a Warning for each foreign object that has the name of a child.
func (r *reconciler) warnOfNameConflicts(actions []plan.Action) (warnings []plan.Event) {
	for _, action := range actions {
		wait, _ := action.(plan.Wait)
		c := r.caches.of(wait.Delete)
		if !r.isCustom() || wait.For != plan.WaitPerson || c == nil || c == r.caches.workloads {
			continue
		}
		if other := c.get(wait.Delete.Namespace, wait.Delete.Name); other != nil && r.caches.workloads.controllerOf(other) == nil {
			warnings = append(warnings, plan.Warning("NameConflict", "%s has a name that this workload needs: "+
				"if the workload should adopt it, let spec.selector match its labels; otherwise delete it", wait.Delete))
		}
	}
	return warnings
}

// refusal is a request that the API server has refused or not answered.
type refusal struct {
	verb   string
	target plan.Ref
	err    error
}

func (f refusal) Error() string {
	text := fmt.Sprintf("cannot %s %s: %s", f.verb, f.target, f.err)
	if f.target.Kind == "PersistentVolumeClaim" && strings.Contains(text, "blockOwnerDeletion") {
		return text + ". With whenScaled: Delete, this cluster requires the permission to update pods/finalizers"
	}
	return text
}

// cause is the refusal without the name of its target. A ReplicaSet tries a new name in each plan.
func (f refusal) cause() string { return strings.ReplaceAll(f.Error(), f.target.Name, "") }

const (
	// minRefusalAge is how long requests have to fail for a Warning. The API server often refuses the
	// first pod in a new namespace, whose ServiceAccount does not exist yet.
	minRefusalAge = 2 * time.Second
	// maxCacheDelay is how long a plan may wait for the cache without a Warning. A cache with a
	// selector may need the next bookmark of its watch, which comes once a minute.
	maxCacheDelay = 90 * time.Second
	// maxInputDelay is how long a new resource may have no workload without a Warning. That is time
	// enough to issue a certificate, or to pull an image and set up an empty database.
	maxInputDelay = 5 * time.Minute
)

// problems is what has kept the last plans of one object from succeeding.
type problems struct {
	ofPlan       []plan.Event
	byCause      map[string]plan.Event // the refusals
	ofRequests   []plan.Event          // the same in order, if they are old enough
	refusedSince time.Time
	waitingSince time.Time
}

// update takes the outcome of a round, and returns the warnings that hold now. A round without a
// plan ends no problem.
func (p *problems) update(now time.Time, hasPlanned bool, warnings []plan.Event, refusals []refusal) []plan.Event {
	if hasPlanned {
		p.ofPlan = warnings
	}
	if hasPlanned || len(refusals) > 0 {
		p.waitingSince = time.Time{}
		p.setRefusals(now, refusals)
		return slices.Concat(p.ofPlan, p.ofRequests)
	}
	lasting := slices.Concat(p.ofPlan, p.ofRequests)
	if p.waitingSince = plan.Earliest(p.waitingSince, now); now.Sub(p.waitingSince) > maxCacheDelay {
		lasting = append(lasting, plan.Warning("CacheBehind",
			"the cache does not show the last writes: check that the controller may still list and watch its kinds"))
	}
	return lasting
}

func (p *problems) setRefusals(now time.Time, refusals []refusal) {
	earlier := p.byCause
	p.byCause, p.ofRequests = nil, nil
	if len(refusals) == 0 {
		p.refusedSince = time.Time{}
		return
	}
	if p.refusedSince = plan.Earliest(p.refusedSince, now); now.Sub(p.refusedSince) < minRefusalAge {
		return
	}
	p.byCause = map[string]plan.Event{}
	for _, refusal := range refusals {
		cause := refusal.cause()
		if _, isListed := p.byCause[cause]; isListed {
			continue
		}
		event, isKnown := earlier[cause]
		if !isKnown {
			event = plan.Warning(guard.ReasonRequestRefused, "%s", refusal)
		}
		p.byCause[cause], p.ofRequests = event, append(p.ofRequests, event)
	}
}
