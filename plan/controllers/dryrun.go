package controllers

import (
	"context"
	"slices"
	"time"

	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/controllers/internal/queueing"
)

// differenceAfter is how long the running controllers may take to do what a dry run plans.
const differenceAfter = 10 * time.Second

// compare makes a plan, logs it and carries nothing out. Other controllers run the cluster. They
// differ from the planner if they do not do an action that stays in its plans.
func (r *reconciler) compare(ctx context.Context, state *state, obj plan.Object) ctrl.Result {
	result, err := r.plan(ctx, state, obj, nil, state.Memory)
	if err != nil {
		log.FromContext(ctx).Info("invalid: " + err.Error())
		return ctrl.Result{}
	}
	creates := func(a plan.Action) bool { _, is := a.(plan.Create); return is }
	if !slices.ContainsFunc(result.Actions, creates) { // otherwise it remembers runs that were not started
		state.Memory = result.Memory
	}
	now := time.Now()
	wake, planned := result.Wake, map[string]time.Time{}
	for _, action := range result.Actions {
		if _, waits := action.(plan.Wait); waits {
			continue
		}
		line := action.String()
		reportAt, isKnown := state.planned[line] // zero if it is reported
		switch {
		case !isKnown:
			log.FromContext(ctx).Info("would " + line)
			reportAt = now.Add(differenceAfter)
		case !reportAt.IsZero() && !now.Before(reportAt):
			log.FromContext(ctx).Info("DIFFERENCE: the running controllers did not " + line)
			reportAt = time.Time{}
		}
		planned[line] = reportAt
		wake = plan.Earliest(wake, reportAt)
	}
	state.planned = planned
	return queueing.RequeueAt(wake)
}
