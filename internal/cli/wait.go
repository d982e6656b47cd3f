package cli

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"time"

	"github.com/kubeplan/kubeplan/internal/cli/grace"
	"github.com/kubeplan/kubeplan/internal/cli/kubectl"
	"github.com/kubeplan/kubeplan/internal/text"
	"github.com/kubeplan/kubeplan/plan"
)

// This file has the loop of wait. wait_workloads.go reads the workloads, wait_rollout.go follows
// their status, and wait_verdicts.go decides when to give up, with the periods of package grace.

const (
	// toAppear is how long a workload may be missing at first, and how long a cluster that has
	// never answered may be away. After that, the name or the kubeconfig is probably wrong.
	toAppear = time.Minute
	// toAuthorize is how long the API server may refuse a user whom it has accepted before. It does
	// so while it starts. After that, the token has expired or the permission is gone.
	toAuthorize = 30 * time.Second
	// lastLook is how long wait may take after the timeout to find out how things stand.
	lastLook = 10 * time.Second
)

// waiter follows workloads until they are rolled out, or one is stuck for good.
type waiter struct {
	program
	options      waitOptions
	named        []plan.Ref
	start        time.Time
	rollouts     map[plan.Ref]*awaitedRollout
	nextRead     map[string]time.Time // of each namespace
	hasAnswered  bool
	refusedSince time.Time
	status       int
}

// wait follows workloads, and ends early with the cause if one is stuck for good.
func (p program) wait(o waitOptions) (int, error) {
	named, err := p.awaited(o)
	if err != nil {
		return exitError, err
	}
	w := &waiter{
		program: p, options: o, named: named, start: p.now(),
		rollouts: map[plan.Ref]*awaitedRollout{}, nextRead: map[string]time.Time{},
	}
	if o.timeout > 0 {
		p.stopKubectlAt(w.start.Add(o.timeout))
	}
	if err := p.poll(w.step); err != nil {
		return cmp.Or(w.status, exitError), err
	}
	return w.status, nil
}

// step looks at the cluster, and looks for the last time if the timeout has expired.
func (w *waiter) step() (isOver bool, err error) {
	if !w.isLate() {
		isOver, err = w.look(false)
		if isOver || !w.isLate() {
			return isOver || w.isLasting(err), err
		}
	}
	w.stopKubectlAt(w.now().Add(lastLook))
	_, err = w.look(true)
	return true, err
}

func (w *waiter) isLate() bool {
	return w.options.timeout > 0 && w.now().Sub(w.start) >= w.options.timeout
}

// isRefusal reports whether kubectl has failed in a way that waiting does not fix.
func isRefusal(err error) bool {
	return errors.Is(err, kubectl.ErrNotInstalled) || err != nil && refusal.MatchString(err.Error())
}

var refusal = regexp.MustCompile(`Forbidden|forbidden|Unauthorized|must be logged in|getting credentials|` +
	`context.* (does not exist|was not found)|no such file|error loading config`)

// isLasting takes the error of a look, or nil, and reports whether another look is useless.
func (w *waiter) isLasting(err error) bool {
	isRefused := isRefusal(err)
	if !isRefused {
		w.refusedSince = time.Time{}
	} else if w.refusedSince.IsZero() {
		w.refusedSince = w.now()
	}
	if err == nil {
		return false
	}
	for _, r := range w.rollouts { // the controllers could not work either
		r.causes = grace.Timer{Start: w.now()}
	}
	if !w.hasAnswered {
		return isRefused || w.now().Sub(w.start) >= toAppear
	}
	return isRefused && w.now().Sub(w.refusedSince) >= toAuthorize
}

// look reads the workloads, and examines those that are not done. What it finds out about a
// workload ends the wait only after the workload has been read again.
func (w *waiter) look(isLast bool) (isOver bool, err error) {
	if err := w.refresh(); err != nil {
		return false, err
	}
	if len(w.rollouts) == 0 {
		if !isLast && w.now().Sub(w.start) < max(toAppear, w.options.grace) {
			return false, nil
		}
		w.status = exitFound
		return true, fmt.Errorf("no workload has the labels %s: check the selector and the namespace", w.options.selector)
	}
	open := w.open()
	if len(open) == 0 {
		return true, nil
	}
	var verdicts []verdict
	readings := map[string]*reading{}
	for _, r := range open {
		if r.object == nil {
			if err := w.checkMissing(r, isLast); err != nil {
				w.status = exitFound
				return true, err
			}
			continue
		}
		v, err := w.judge(r, readings, isLast)
		if err != nil {
			return false, err
		}
		if v != nil {
			verdicts = append(verdicts, *v)
		}
	}
	return w.announce(verdicts, isLast)
}

// open returns the workloads that are not done, in a fixed order.
func (w *waiter) open() (open []*awaitedRollout) {
	for _, ref := range sortedRefs(w.rollouts) {
		if r := w.rollouts[ref]; !r.isDone {
			open = append(open, r)
		}
	}
	return open
}

func sortedRefs[T any](all map[plan.Ref]T) []plan.Ref {
	return slices.SortedFunc(maps.Keys(all), func(a, b plan.Ref) int { return cmp.Compare(a.String(), b.String()) })
}

// say prints a line about a workload, unless it is the same as the last one on this topic.
func (w *waiter) say(r *awaitedRollout, topic, line string) { w.sayIfNew(r, topic, line, line) }

// sayIfNew prints a line about a workload, unless the last one on this topic had the same news.
func (w *waiter) sayIfNew(r *awaitedRollout, topic string, news any, line string) {
	if news != r.lastNews[topic] {
		r.lastNews[topic] = news
		elapsed := w.now().Sub(w.start).Round(time.Second)
		fmt.Fprintf(w.stdout, "%6s  %s\n", elapsed, text.OneLine(text.Plain(r.name+": "+line)))
	}
}
