package cli

import (
	"fmt"
	"strings"
	"time"

	"github.com/kubeplan/kubeplan/internal/cli/grace"
	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/internal/text"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/snapshot"
	"github.com/kubeplan/kubeplan/plan/why"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

const (
	// Reading a whole namespace is expensive. wait does so only if a workload has made no progress
	// for minPause. It pauses longer the longer nothing happens, and the more objects there are.
	minPause, maxPause = 4 * time.Second, 30 * time.Second
	pausePerObject     = 20 * time.Millisecond
)

// A verdict gives up on a workload.
type verdict struct {
	rollout *awaitedRollout
	state   string // of the workload that was judged
	answer  string
	isFinal bool // a Job that has failed cannot recover
}

// reading is a namespace as one look has read it.
type reading struct {
	cluster *snapshot.Cluster
	began   time.Time
}

// judge examines a workload that exists. It returns a verdict if the workload is stuck for good, or
// if the time is over.
func (w *waiter) judge(r *awaitedRollout, readings map[string]*reading, isLast bool) (*verdict, error) {
	if isRolledOut(r.object) {
		if err := w.checkContainers(r, isLast); err != nil || r.isDone || !isLast {
			return nil, err
		}
	}
	v := &verdict{rollout: r, state: r.state, isFinal: r.ref.Kind == "Job" && hasFailed(r.object)}
	isCertain := isLast || v.isFinal
	read, err := w.readNamespace(r, readings, isLast)
	if err != nil && (isCertain || isRefusal(err)) {
		// The user may read the workload, but not its pods. The status can still end the wait.
		w.say(r, "cause", "kubeplan cannot look for the cause. Error: "+err.Error())
		if isCertain || hasFailed(r.object) {
			return v, nil
		}
		return nil, nil
	}
	if read == nil {
		return nil, err
	}
	isStuck := w.isStuckForGood(r, read, isLast)
	if r.isDone || !isStuck && !isCertain {
		return nil, nil
	}
	if read.cluster.Find(plan.RefTo(r.object)) == nil { // it has just been deleted
		return v, nil
	}
	// The full answer also reads logs and other namespaces, which may show that help is on its way.
	var answer strings.Builder
	p := w.program
	p.stdout = &answer
	o := whyOptions{commonOptions: w.options.commonOptions, noLogs: w.options.noLogs}
	o.Flags = o.In(r.object.GetNamespace())
	if p.printAnswer(o, read.cluster, plan.RefTo(r.object)) != why.Stuck && !isCertain {
		return nil, nil
	}
	v.answer = answer.String()
	return v, nil
}

// announce prints the verdicts that still hold. To find a cause can take a minute in a busy
// cluster, so it reads the workloads again.
func (w *waiter) announce(verdicts []verdict, isLast bool) (isOver bool, err error) {
	if len(verdicts) == 0 {
		return false, nil
	}
	if err := w.refresh(); err != nil && !isLast {
		return false, err
	}
	for _, v := range verdicts {
		r := w.rollouts[v.rollout.ref]
		hasChanged := r.state != v.state && !v.isFinal
		if hasChanged && isLast && isRolledOut(r.object) {
			_ = w.checkContainers(r, isLast) // the last look returns no error
		}
		switch {
		case hasChanged && (r.isDone || !isLast):
			continue
		case isLast && isRolledOut(r.object):
			fmt.Fprintf(w.stdout, "\n%s is not done after %s: a container has just crashed.\n%s",
				r.name, text.Duration(w.options.timeout), v.answer)
		case isLast && !v.isFinal:
			fmt.Fprintf(w.stdout, "\n%s is not done after %s.\n%s", r.name, text.Duration(w.options.timeout), v.answer)
		default:
			fmt.Fprintf(w.stdout, "\n%s has failed.\n%s", r.name, v.answer)
		}
		w.status = exitFound
	}
	return w.status == exitFound, nil
}

// readNamespace returns the namespace of a workload, or nil if it is too early to read it.
func (w *waiter) readNamespace(r *awaitedRollout, readings map[string]*reading, isLast bool) (*reading, error) {
	namespace, began := r.object.GetNamespace(), w.now()
	stalled := began.Sub(r.progressAt)
	isDue := (stalled >= minPause || workloads.Status(r.object).Err != nil) && !began.Before(w.nextRead[namespace])
	if readings[namespace] != nil || !isDue && !isLast {
		return readings[namespace], nil
	}
	cluster, err := w.observeAgain(w.options.In(namespace))
	if err != nil {
		w.nextRead[namespace] = w.now().Add(maxPause)
		return nil, err
	}
	if hasFailed(r.object) && stalled < reasons.Settling { // only the age of the cause may delay the verdict
		stalled = 0
	}
	pause := max(minPause, stalled/4, time.Duration(len(cluster.List("", "")))*pausePerObject)
	w.nextRead[namespace] = w.now().Add(min(pause, maxPause))
	readings[namespace] = &reading{cluster, began}
	return readings[namespace], nil
}

// isStuckForGood shows the cause of a delay. It reports whether the workload is stuck, and the
// grace period of the cause was over before the namespace was read.
func (w *waiter) isStuckForGood(r *awaitedRollout, read *reading, isLast bool) bool {
	workload := read.cluster.Find(plan.RefTo(r.object))
	if stateOf(workload) != r.state {
		return false // the next look sees the change
	}
	answer, status := why.Explain(read.cluster, plan.RefTo(workload)), workloads.Status(workload)
	switch {
	case objects.WorkloadOf(workload).IsStale: // a cause may belong to the previous spec
		r.causes.Start = w.now()
		return false
	case answer.State == why.Done:
		isOnDelete := status.Done && status.Err != nil // the status does not tell whether it is done
		if isOnDelete && w.haveContainersLasted(r, read, isLast) {
			r.isDone = true
			w.say(r, "cause", r.rolledOutLine())
		}
		return false
	case hasFailed(workload) && answer.State == why.Stuck:
		return true
	case answer.Reason == "":
		r.causes.Start = w.now()
		return false
	}
	end, because := r.causes.End(read.cluster, answer, w.options.grace)
	if answer.State == why.Stuck && !read.began.Before(end) {
		if !w.hasAppeared(answer) {
			return true
		}
		because = kinds.Short(answer.Culprit) + " exists now"
	}
	w.sayCause(r, answer, end, because)
	if namespace := workload.GetNamespace(); end.After(read.began) && end.Before(w.nextRead[namespace]) {
		w.nextRead[namespace] = end
	}
	return false
}

// sayCause shows a cause, and how long wait goes on. The summary changes with each restart and
// each minute, so only the fields of the answer decide whether the line is new.
func (w *waiter) sayCause(r *awaitedRollout, answer why.Answer, end time.Time, because string) {
	news := struct {
		reason      why.Reason
		culprit     plan.Ref
		because     string
		hasDeadline bool
	}{reason: answer.Reason, culprit: answer.Culprit}
	line := answer.Summary
	switch left := end.Sub(w.now()).Round(time.Second); {
	case answer.State != why.Stuck:
	case because != "":
		news.because = because
		line += ". Still waiting, because " + because
	case left > 0 && left < grace.Forever/2:
		news.hasDeadline = true
		line += fmt.Sprintf(". It has at least %s to recover", left)
	}
	w.sayIfNew(r, "cause", news, line)
}

// checkContainers decides whether a workload that is rolled out is done. Its status does not show a
// container that crashes and is restarted between two looks, so this reads its pods.
func (w *waiter) checkContainers(r *awaitedRollout, isLast bool) error {
	if w.now().Before(r.containers.End) && !isLast {
		return nil
	}
	began := w.now()
	cluster, err := w.getPods(r.object)
	switch {
	case err == nil:
		r.isDone = w.haveContainersLasted(r, &reading{cluster, began}, isLast)
	case isLast || isRefusal(err): // then the status has to decide
		r.isDone = !r.containers.HasCrashed
	default:
		return err
	}
	return nil
}

// haveContainersLasted reports whether the containers of a workload have run for long enough. At
// the timeout, only a container that has crashed counts against the workload.
func (w *waiter) haveContainersLasted(r *awaitedRollout, read *reading, isLast bool) bool {
	because := r.containers.Observe(read.cluster, r.object)
	if !read.began.Before(r.containers.End) || isLast && !r.containers.HasCrashed {
		return true
	}
	w.say(r, "containers", "checking that the containers keep running, because "+because)
	return false
}

// checkMissing returns an error if a workload that does not exist has failed, or will not come.
func (w *waiter) checkMissing(r *awaitedRollout, isLast bool) error {
	period := toAppear
	if r.last != nil {
		period = grace.Short // a tool that replaces the workload creates it again within seconds
	}
	isOver := isLast || w.now().Sub(r.progressAt) >= max(period, w.options.grace)
	if r.ref.Kind == "Job" && hasFailed(r.last) {
		return workloads.Status(r.last).Err
	}
	if r.ref.Kind == "Job" && (r.last != nil || isOver) {
		switch end := w.endOfJob(r); {
		case end == nil:
		case end.Reason == jobCompleted:
			r.isDone = true
			w.say(r, "status", "complete, and deleted since")
			return nil
		default:
			return fmt.Errorf("%s has failed, and was deleted since: %s", r.name, text.OneLine(end.Message))
		}
	}
	switch {
	case !isOver:
		return nil
	case r.last == nil:
		return fmt.Errorf("%s does not exist: check the name and the namespace", r.name)
	case r.ref.Kind == "Job":
		return fmt.Errorf("%s was deleted, and no event says that it has completed", r.name)
	}
	return fmt.Errorf("%s was deleted", r.name)
}
