package guard

import (
	"errors"
	"reflect"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/controllers/internal/apicalls"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// This file doubts a pod template that keeps changing. There are two signs:
//
//   - The template does not last for a second, or differs between calls with the same input. That is
//     a clock, a random value or the order of a map. It shows before a pod is replaced.
//   - One update follows another, although nobody edits the spec and no rollout ends. Probably the
//     template reads what its rollout changes. That shows only after some pods were replaced.
//
// A correct operator can show both signs, for example while a Secret is rotated several times. So
// no hold is final: it ends when the template has lasted long enough.

var errTemplateChanges = errors.New("spec.template keeps changing for the same spec: sort what comes from a map, " +
	"and use no clock, random value, resourceVersion, or status that a rollout changes")

const (
	// maxDifferences is how often in a row a new template has to change again for a hold. One release
	// may change the image, and then a ConfigMap and a Secret whose hashes are in the template.
	maxDifferences = 3
	// maxUpdates is how many updates may follow each other without a hold. One edit may need three
	// steps, such as a new version, then its protocol, and then a flag that it has joined.
	maxUpdates = 3
	// firstHold is how long the next template has to last. Each further hold is four times as long,
	// because a template that reads the status rests whenever it is held.
	firstHold = 8 * time.Second
	// longLife is how long a template has to be in use to make up for one update. Otherwise a
	// DaemonSet with a dead node, whose rollouts never end, would be held longer and longer.
	longLife = 10 * time.Minute
	// repetitions is how often the same template has to be returned. Go iterates over a map with two
	// keys in the same order 7 times out of 8, so this misses such a map once in 5,000 checks.
	repetitions = 64
)

// changes is the recent past of the pod template.
type changes struct {
	templates  []*corev1.PodTemplateSpec // as last seen, one for each call of the planner
	generation int64                     // of the resource, as last seen
	since      time.Time                 // when the templates were first seen, or have become steady
	isEdit     bool                      // they came with a new generation
	isSteady   bool                      // they are stored, or have lasted long enough
	isHeld     bool                      // for changing too often
	wasDone    bool                      // the last plan has found them rolled out

	differences int // how many templates in a row have not lasted for a second
	updates     int // how many updates have begun since the last edit or the last complete rollout
}

// observe notes the current templates, and reports whether they have changed.
func (r *round) observe(templates []*corev1.PodTemplateSpec) (hasChanged bool) {
	c, now := &r.changes, time.Now()
	isEdit := c.generation != r.Resource.GetGeneration()
	if c.generation = r.Resource.GetGeneration(); isEdit {
		r.dryRunResult.retryAt = time.Time{} // the edit may have corrected a field beside the template
	}
	if sameTemplates(c.templates, templates) {
		return false
	}
	age := now.Sub(c.since)
	next := changes{templates: templates, generation: c.generation, since: now, isEdit: isEdit, isHeld: c.isHeld, updates: c.updates}
	if hasLasted := c.templates == nil || c.isSteady && age >= time.Second; !hasLasted {
		next.differences = c.differences + 1
	}
	if isEdit {
		next.updates = 0
	} else if c.isSteady {
		next.updates = max(0, c.updates-int(age/longLife))
	}
	r.changes, r.dryRunResult = next, dryRunResult{}
	return true
}

// acceptStoredTemplate notes a plan that begins no update. It returns an error if a hold goes on.
func (r *round) acceptStoredTemplate() error {
	c := &r.changes
	if c.isHeld {
		// The hold itself changes the status, and that can bring the stored template back. The next
		// plan would then end the hold, and the one after it begin another, as fast as they can write.
		if c.differences >= maxDifferences && !c.isEdit && r.Observed.Now.Before(c.steadyAt()) {
			return errTemplateChanges
		}
		c.isHeld, c.since = false, time.Now()
	}
	// A rollout is complete when two plans say so. The first one writes the status, and the second
	// one shows that the template does not react to it.
	isDone := c.updates > 0 && !slices.ContainsFunc(r.calls, isUnfinished)
	if isDone && c.wasDone {
		c.updates = 0
	}
	c.isSteady, c.wasDone = true, isDone
	return nil
}

func isUnfinished(c call) bool {
	workload := apicalls.Copy(c.workload)
	if c.status != nil {
		statusField(workload).Set(reflect.ValueOf(c.status))
	}
	return !workloads.Status(workload).Done
}

// steadyAt is when the templates have lasted long enough.
func (c *changes) steadyAt() time.Time {
	switch {
	case c.updates >= maxUpdates:
		return c.since.Add(firstHold << (2 * min(c.updates-maxUpdates, 10))) // the limit avoids an overflow
	case c.differences >= maxDifferences && !c.isEdit:
		return c.since.Add(time.Duration(min(c.differences, 10)) * time.Second) // so that a clock causes few plans
	}
	return c.since.Add(time.Second)
}

// awaitSteadyTemplate returns nil once a new template may replace pods.
func (r *round) awaitSteadyTemplate() error {
	c := &r.changes
	if c.isSteady {
		return nil
	}
	// Observed.Now is from before the wrappers, so a clock has had the whole second to show.
	isDue := !r.Observed.Now.Before(c.steadyAt())
	isFirstSight := !c.since.Before(r.Observed.Now) && c.differences < maxDifferences
	if (isDue || isFirstSight) && r.isRepeatable() && isDue {
		c.isSteady, c.isHeld = true, false
		c.since, c.differences = time.Now(), 0
		c.updates++
		return nil
	}
	if c.differences >= maxDifferences || c.updates >= maxUpdates {
		c.isHeld = true
		return errTemplateChanges
	}
	return ErrNewTemplate
}

// isRepeatable calls the user's functions again with the same input, and observes each result. Slow
// functions get fewer calls. An error proves nothing about the template.
func (r *round) isRepeatable() bool {
	isSame := true
	for i, start := 0, time.Now(); i < repetitions && time.Since(start) < time.Second; i++ {
		templates, err := r.templatesAgain()
		if err != nil {
			break
		}
		if r.observe(templates) {
			isSame = false
		}
		if !isSame && r.changes.differences >= maxDifferences {
			break
		}
	}
	return isSame
}

// templatesAgain calls Workload and the wrappers. They get real plans, since a wrapper may read one
// and then plan again.
func (r *round) templatesAgain() ([]*corev1.PodTemplateSpec, error) {
	workload, err := r.Convert()
	if err != nil {
		return nil, err
	}
	var calls []call
	if !r.isInterceptDropped {
		_, err = r.planWith(workload, func(planned plan.Object, observed workloads.Observed, next planFunc) (workloads.Result, error) {
			calls = append(calls, call{workload: planned})
			return next(planned, observed)
		})
	}
	return r.templates(workload, calls), err
}

// templates returns what the planner has got. If a wrapper conceals that, only Workload is judged.
func (r *round) templates(converted plan.Object, calls []call) (templates []*corev1.PodTemplateSpec) {
	if r.isInterceptDropped {
		calls = []call{{workload: converted}}
	}
	for _, c := range calls {
		templates = append(templates, workloads.Template(c.workload).DeepCopy())
	}
	return templates
}

// sameTemplates ignores the order in which a wrapper calls the planner.
func sameTemplates(a, b []*corev1.PodTemplateSpec) bool {
	isMissingInB := func(template *corev1.PodTemplateSpec) bool {
		return !slices.ContainsFunc(b, func(other *corev1.PodTemplateSpec) bool { return equality.Semantic.DeepEqual(template, other) })
	}
	return len(a) == len(b) && !slices.ContainsFunc(a, isMissingInB)
}
