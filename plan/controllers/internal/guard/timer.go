package guard

import (
	"errors"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// This file finds a pod template that contains a clock, a random value or the order of a map. A new
// template has to last for a second, and then be the same each time that the input is the same.
//
// Updates are not counted, and no wait grows. A template that reads its own rollout looks like one
// with a rotating token, so any limit on updates would stop correct operators, too.

var errTemplateChanges = errors.New("spec.template keeps changing, and has to last for a second: " +
	"sort what comes from a map, and use no clock or random value")

const (
	// minTemplateAge is how long a new template has to last: the resolution of most timestamps.
	minTemplateAge = time.Second

	// Go iterates over a map with two keys in the same order 7 times out of 8, so 64 repetitions
	// miss such a map once in 5,000 checks. Slow functions get fewer, since other resources wait
	// for the same workers. The minimum still finds most larger maps.
	minRepetitions    = 8
	maxRepetitions    = 64
	maxRepetitionTime = 50 * time.Millisecond
)

// pendingUpdate is what the guard knows of the templates of an update that has not begun yet.
type pendingUpdate struct {
	templates []*corev1.PodTemplateSpec // one for each call of the planner
	due       time.Time                 // when they have lasted long enough
	isStable  bool                      // they have lasted, and the repetitions have agreed
	dryRun    dryRunResult
}

// observe starts the timer again if a template is new, and reports whether one is.
func (u *pendingUpdate) observe(templates []*corev1.PodTemplateSpec) (isNew bool) {
	isUnknown := func(template *corev1.PodTemplateSpec) bool {
		isSame := func(known *corev1.PodTemplateSpec) bool { return equality.Semantic.DeepEqual(template, known) }
		return !slices.ContainsFunc(u.templates, isSame)
	}
	if !slices.ContainsFunc(templates, isUnknown) {
		return false
	}
	*u = pendingUpdate{templates: templates, due: time.Now().Add(minTemplateAge)}
	return true
}

// checkStable returns nil once the templates of the pending update may replace pods.
func (r *round) checkStable() error {
	if r.update.isStable {
		return nil
	}
	// A wrapper may read Observed.Now, so the second has to be over on that clock.
	if r.Observed.Now.Before(r.update.due) {
		return errTemplateChanges
	}
	for i, start := 0, time.Now(); i < maxRepetitions; i++ {
		if i >= minRepetitions && time.Since(start) >= maxRepetitionTime {
			break
		}
		templates, err := r.repeatTemplates()
		if err != nil {
			break // an error says nothing about the template
		}
		if isNew := r.update.observe(templates); isNew {
			return errTemplateChanges
		}
	}
	r.update.isStable = true
	return nil
}

// repeatTemplates calls Workload and the wrappers again, with the same input. The wrappers get real
// plans, since a wrapper may read one and then plan again.
func (r *round) repeatTemplates() ([]*corev1.PodTemplateSpec, error) {
	workload, err := r.Convert()
	if err != nil {
		return nil, err
	}
	var calls []call
	if r.seesBelowWrappers() {
		_, err = r.planWith(workload, func(planned plan.Object, observed workloads.Observed, next planFunc) (workloads.Result, error) {
			calls = append(calls, call{workload: planned})
			return next(planned, observed)
		})
	}
	return r.templates(workload, calls), err
}

// seesBelowWrappers is false if only the result of Workload can be judged. Without a wrapper, that
// saves the plans, which would use up the time for the repetitions in a large workload.
func (r *round) seesBelowWrappers() bool { return !r.Planner.IsBuiltIn() && !r.isInterceptDropped }

// templates returns the pod templates that the planner has got.
func (r *round) templates(converted plan.Object, calls []call) (templates []*corev1.PodTemplateSpec) {
	if !r.seesBelowWrappers() {
		calls = []call{{workload: converted}}
	}
	for _, c := range calls {
		templates = append(templates, workloads.Template(c.workload).DeepCopy())
	}
	return templates
}
