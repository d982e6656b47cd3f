package workloadtest

import (
	"cmp"
	"fmt"
	"io"
	"runtime"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/go-logr/logr"
	"github.com/go-logr/logr/funcr"
	k8sruntime "k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/controllers/workloadtest/internal/history"
	"github.com/kubeplan/kubeplan/plan/controllers/workloadtest/internal/operator"
	"github.com/kubeplan/kubeplan/plan/controllers/workloadtest/internal/state"
	"github.com/kubeplan/kubeplan/plan/controllers/workloadtest/internal/store"
)

// run is one run of a scenario. It lets the operator, the cluster and the user take turns. It knows
// its fault only by the hooks of that fault.
type run struct {
	Scenario
	search *search
	fault  fault
	hooks  hooks

	world    world
	operator operator.Operator
	phase    phase
	checks   checks
	trace    trace
	history  history.History

	// mu is held while a request of the operator is served, or the cluster takes a step.
	mu                      sync.Mutex
	isLocked, isReconciling atomic.Bool

	callsInStep int        // since time has last passed
	stale       *staleness // nil while the cache is current

	hasHappened bool            // the fault
	rests       []state.State   // at the end of each phase
	lacksStatus []client.Object // kinds whose status subresource the operator has missed
	problem     *problem
	isOver      bool
}

// problem is why a run fails.
type problem struct {
	title       string
	differences []state.Difference
	isRestless  bool   // the operator never stops writing
	advice      string // in a line of its own, which Known does not match
}

func (p *problem) String() string {
	text := p.title
	for _, d := range p.differences {
		text += "\n  " + d.String()
	}
	return text + p.advice
}

func newRun(s *search, f fault, output io.Writer) *run {
	r := &run{search: s, fault: f, trace: newTrace()}
	r.run, r.history.Output, r.Log = r, output, logr.Discard()
	if output != nil {
		log := func(name, text string) { fmt.Fprintf(output, "      log: %s\n", strings.TrimSpace(name+" "+text)) }
		r.Log = funcr.New(log, funcr.Options{Verbosity: 10})
	}
	return r
}

// play executes the run until the fault has had all its consequences.
func (r *run) play(t *testing.T) {
	r.hooks = r.fault.inject(r, r.fault.place)
	r.search.setUp(&r.Scenario)
	r.build(t)
	r.beginPhase(0)
	r.history.Tell("the operator starts")
	r.startOperator()
	for {
		r.hooks.beforePhase.call()
		r.rest()
		if r.hooks.atRest != nil && r.hooks.atRest() == endRun {
			return
		}
		r.judge()
		if r.phase.edit == len(r.Edits) {
			r.checkFinal()
			return
		}
		if r.hasHappened && r.Final == nil {
			return // what follows is as it is without the fault
		}
		r.hooks.beforeEdit.call()
		r.applyEdit()
	}
}

// build makes the cluster, and lets the pods of the initial objects start.
func (r *run) build(t *testing.T) {
	r.must(r.validate())
	ignored, err := state.ParseIgnored(r.Ignore)
	r.must(err)
	scheme, initial := r.readClient()
	for _, c := range r.controllers {
		if c.Kind, err = apiutil.GVKForObject(c.Object, scheme); err != nil {
			r.fail("the scheme of the Client does not know the kind to reconcile: %v", err)
		}
		r.world.reconciled = append(r.world.reconciled, c.Kind)
	}
	r.must(r.world.connect(scheme, r.Client, r.search.withStatus, ignored, store.Options{
		Version: cmp.Or(r.hooks.seed, 1000), NoDefaults: r.search.noDefaults,
		Defaulted: r.trace.noteDefaults, Written: r.observe,
	}))
	r.APIReader = r.world.reader
	r.operator.Controllers = r.controllers
	r.checks = checks{scenario: &r.Scenario, world: &r.world, phase: &r.phase, fail: r.fail}
	r.must(r.world.populate(runTB{t, r}, r.Images, initial))
	r.hooks.afterBuild.call()
	time.Sleep(time.Until(r.world.cluster.Now()))
	r.history.ForgetPods()
}

// readClient returns the scheme and the initial objects of the scenario. It fails the run for a
// type that the scheme lacks, since the panic of the builder would end all tests.
func (r *run) readClient() (*k8sruntime.Scheme, []client.Object) {
	defer func() {
		cause := recover()
		if err, isError := cause.(error); isError && isAboutScheme(err.Error()) {
			r.fail("the Client cannot be built: %v", err)
		} else if cause != nil {
			panic(cause)
		}
	}()
	return store.Initial(*r.Client)
}

// isAboutScheme reports whether an error says that a scheme lacks a Go type.
func isAboutScheme(message string) bool {
	return strings.Contains(message, "no kind is registered for the type")
}

func (r *run) beginPhase(edit int) {
	duration := cmp.Or(r.Duration, r.search.duration)
	if r.hooks.scaleDuration != nil {
		duration = r.hooks.scaleDuration(duration)
	}
	r.phase = newPhase(edit, duration)
	clear(r.trace.counts)
}

// applyEdit applies the next edit, which begins a phase.
func (r *run) applyEdit() {
	index := r.phase.edit
	r.beginPhase(index + 1)
	r.history.BeginEdit()
	if err := r.world.apply(r.Edits[index], &r.history); err != nil {
		r.fail("Edits[%d] cannot be applied to %s: %v", index, r.world.nameInHistory(r.Edits[index]), err)
	}
	r.checks.afterEdit()
}

// judge fails a run that is at rest if its state is wrong.
func (r *run) judge() {
	now := r.state()
	r.rests = append(r.rests, now)
	if r.hooks.judge != nil {
		r.hooks.judge(now)
	} else if r.hasHappened {
		r.require(r.comparison(), now)
	}
}

// comparison returns the comparison with the runs without faults, at the end of this phase.
func (r *run) comparison() state.Comparison {
	c := state.Comparison{IsTimed: r.phase.isTimed()}
	for _, rests := range r.search.expected {
		c.Expected = append(c.Expected, rests[r.phase.edit])
	}
	return c
}

func (r *run) require(c state.Comparison, now state.State) {
	if differences := c.Differences(now); len(differences) > 0 {
		r.failWith(&problem{title: "the final state differs from that without faults:", differences: differences})
	}
}

// inStatus reports whether a field is in the status of a resource of the operator.
func (r *run) inStatus(ref plan.Ref, path string) bool {
	return r.operator.Reconciles(ref) && strings.HasPrefix(path, ".status.")
}

// state returns what is compared.
func (r *run) state() state.State { return r.world.states.Read(r.externalFields()) }

// externalFields returns the state of the mocks. It is nil if the scenario has no External.
func (r *run) externalFields() state.Fields {
	if r.External == nil {
		return nil
	}
	fields, err := r.world.states.ExternalFields(r.External())
	if err != nil {
		r.fail("the result of External cannot be encoded as JSON: %v", err)
	}
	return fields
}

// checkFinal is called at the end of the scenario.
func (r *run) checkFinal() {
	r.checks.atEnd()
	if r.fault.faultType != noFault {
		return
	}
	r.checks.requireBoundsMet()
	// An operator may have nothing to do. That is an accident, unless Final has checked the result.
	isChecked := len(r.trace.calls) > 0 && r.Final != nil
	if len(r.trace.attempts) == 0 && !isChecked {
		r.fail("The operator writes nothing. Is there an object of its kind in the Client?")
	}
}

// fail ends the run.
func (r *run) fail(format string, args ...any) {
	r.failWith(&problem{title: fmt.Sprintf(format, args...)})
}

func (r *run) must(err error) {
	if err != nil {
		r.fail("%v", err)
	}
}

func (r *run) failWith(p *problem) {
	r.problem = cmp.Or(r.problem, p)
	r.operator.Kill()
	runtime.Goexit()
}

// end stops the goroutines that the operator has left behind, at their next request.
func (r *run) end() {
	defer r.lock()()
	r.isOver = true
	r.operator.Kill()
}

func (r *run) lock() (unlock func()) {
	r.mu.Lock()
	r.isLocked.Store(true)
	return func() {
		r.isLocked.Store(false)
		r.mu.Unlock()
	}
}

// runTB ends a run instead of the test.
type runTB struct {
	testing.TB
	run *run
}

func (s runTB) Helper() {}

func (s runTB) Logf(string, ...any) {}

func (s runTB) Fatalf(format string, args ...any) {
	s.run.fail("%s", strings.TrimPrefix(fmt.Sprintf(format, args...), "workloadtest: "))
}
