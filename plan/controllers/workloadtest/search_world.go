package workloadtest

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/controllers/workloadtest/internal/cluster"
	"github.com/kubeplan/kubeplan/plan/controllers/workloadtest/internal/state"
	"github.com/kubeplan/kubeplan/plan/controllers/workloadtest/internal/store"
	"github.com/kubeplan/kubeplan/plan/sim/apiserver"
)

// retriesTake is how long a Job needs to use up its default backoffLimit, with a margin.
const retriesTake = 15 * time.Minute

// world is the cluster of a run: the store, the simulation, and the clients.
type world struct {
	store   *store.Store
	states  *state.Reader
	cluster *FakeCluster
	live    client.WithWatch // shows what is stored, to the checks and the cluster
	reader  client.Reader    // shows what is stored, to the operator
	cached  client.WithWatch // shows the cache of the operator
	writing client.WithWatch // for the writes of the operator and the edits
	cache   *store.Tracker   // of cached
	random  *rand.Rand

	reconciled []schema.GroupVersionKind

	hasNews bool                     // the simulation has not seen the last write
	step    time.Time                // when the cluster takes its next step; zero if it is at rest
	applied map[string]client.Object // by the user
	stuck   map[types.UID]string     // by pod: the last result of whyStuck
}

// connect makes an empty store with its clients.
func (w *world) connect(
	scheme *runtime.Scheme, template *fake.ClientBuilder, withStatus []client.Object,
	ignored state.Ignored, options store.Options,
) (err error) {
	options.Validate = w.validate
	probed := cluster.PodKind
	if !scheme.Recognizes(probed) {
		probed = w.reconciled[0]
	}
	options.ShowsUpdates = store.ReturnsManagedFields(*template, probed)
	w.store = store.New(scheme, options)
	w.states = state.NewReader(w.store, ignored)
	w.random = rand.New(rand.NewPCG(options.Version, 0))
	builder := *template
	builder.WithStatusSubresource(withStatus...)
	w.live = new(builder).WithObjectTracker(w.store.Live()).Build()
	builder.WithReturnManagedFields() // ExtractDeployment and similar functions read them
	w.cache = w.store.Cache()
	w.reader = new(builder).WithObjectTracker(w.store.Reader()).Build()
	w.cached = new(builder).WithObjectTracker(w.cache).Build()
	w.writing, err = w.store.Writer(builder)
	return err
}

// validate returns an object as the simulation would store it.
func (w *world) validate(before, sent client.Object) (client.Object, error) {
	w.cluster.check(cluster.CheckGoType(sent))
	server := &apiserver.Server{}
	if before != nil {
		if err := server.Load(w.cluster.forSimulation(before)); err != nil {
			return nil, err
		}
	}
	return w.cluster.validate(server, w.cluster.forSimulation(sent))
}

// populate starts the simulation with the initial objects, and lets their pods start.
func (w *world) populate(t testing.TB, images map[string]Behavior, initial []client.Object) error {
	// Unwrap exists from controller-runtime 0.25 on. Before that, the interceptors also see some
	// requests of the cluster, and a test may count on them.
	plain := client.Client(w.live)
	if intercepted, ok := plain.(interface{ Unwrap() client.WithWatch }); ok {
		plain = intercepted.Unwrap()
	}
	w.cluster = Fake(t, w.store.Direct(plain))
	w.cluster.store = w.store
	// Pods take time, so that the operator meets them while they start and stop. As in most
	// clusters, a pod is gone before its replacement is ready.
	w.cluster.setImage("", Behavior{Ready: 2 * time.Second, Stop: time.Second, Ends: true})
	for image, behavior := range images {
		behavior.Stop = cmp.Or(behavior.Stop, time.Second)
		w.cluster.setImage(image, behavior)
	}
	w.applied, w.stuck = map[string]client.Object{}, map[types.UID]string{}
	for _, obj := range initial {
		w.applied[w.nameInHistory(obj)] = manifest(obj)
		if err := w.store.Create(obj); err != nil {
			return fmt.Errorf("an API server would refuse %s: %w", w.nameInHistory(obj), err)
		}
		w.noteFinalizers(obj)
	}
	w.cluster.settle(0)
	return nil
}

// noteFinalizers takes an object that the scenario has created. Tests often give a resource the
// finalizer of the operator in advance.
func (w *world) noteFinalizers(obj client.Object) {
	if slices.Contains(w.reconciled, w.store.KindOf(obj)) {
		w.store.AssumeApplied(obj)
	}
}

// advance lets the cluster react to the last writes, and take the steps that are due by now. It
// calls afterStep whenever the store shows the result. Unless each step is checked, a CronJob may
// run many times in one step.
func (w *world) advance(p *phase, isEachStepChecked bool, afterStep func()) {
	simulation, hasMoved := w.cluster.sim, false
	isDue := func() bool { return !simulation.Next().IsZero() && !simulation.Next().After(time.Now()) }
	for w.hasNews || isDue() {
		if w.hasNews {
			if !isDue() {
				simulation.Advance(time.Since(simulation.Now()))
			}
			w.cluster.pull()
		}
		for isDue() {
			simulation.Advance(simulation.Next().Sub(simulation.Now()))
			if isEachStepChecked {
				break
			}
		}
		w.cluster.push()
		w.hasNews, hasMoved = w.cluster.hasCollected, true
		afterStep()
	}
	simulation.Advance(time.Since(simulation.Now()))
	if hasMoved || !w.step.After(time.Now()) {
		w.step = w.nextStep(p)
	}
}

// nextStep returns when the cluster does something that the operator should see. It is zero if the
// cluster is at rest. What may never end does not count: crash loops, and the runs of CronJobs.
func (w *world) nextStep(p *phase) time.Time {
	now, view := time.Now(), w.cluster.state()
	next := w.cluster.sim.Next()
	switch {
	case next.IsZero():
		return next
	case p.isTimed(): // the scenario says how long it lasts
		if next.After(p.ends) && (next.Sub(now) > soon || next.Sub(p.ends) > overtime) {
			return time.Time{}
		}
		return next
	case next.Sub(now) <= soon:
	case next.Sub(p.began) < retriesTake && slices.ContainsFunc(view.List("Job", ""), isRetried):
	default:
		next = cluster.NextChange(view, w.cluster.images, w.cluster.hasSource, now)
	}
	if cron := cluster.NextRun(view, now); !cron.IsZero() && !next.Before(cron) && next.Sub(p.began) > retriesTake {
		return time.Time{}
	}
	return next
}

// nextDeadline returns when a cluster at rest changes by itself, before the waiting time is over.
// A deadline is no step: until then no check is excused, no slow operator waits, and no cache stays
// stale.
func (w *world) nextDeadline(p *phase) time.Time {
	if !w.step.IsZero() || p.isTimed() {
		return time.Time{}
	}
	deadline := cluster.NextDeadline(w.cluster.state(), time.Now())
	if deadline.After(p.lastChange.Add(waiting)) {
		return time.Time{}
	}
	return deadline
}

// isRetried reports whether a Job is unfinished, and does not belong to a CronJob.
func isRetried(obj plan.Object) bool {
	isTrue := func(c batchv1.JobCondition) bool { return c.Status == corev1.ConditionTrue }
	return !cluster.BelongsToWorkload(obj) && !slices.ContainsFunc(obj.(*batchv1.Job).Status.Conditions, isTrue)
}

// generateName chooses the name of an object as an API server does, but the same in each replay.
func (w *world) generateName(obj client.Object) {
	const letters, longestPrefix = "bcdfghjklmnpqrstvwxz2456789", 58
	prefix := obj.GetGenerateName()
	if prefix == "" || obj.GetName() != "" {
		return
	}
	name := []byte(prefix[:min(len(prefix), longestPrefix)])
	for range 5 {
		name = append(name, letters[w.random.IntN(len(letters))])
	}
	obj.SetName(string(name))
}

// describe names an object in the same way in all runs: without the generated part of its name.
func (w *world) describe(obj client.Object) string {
	return w.names().General(w.nameInHistory(obj))
}

// nameInHistory names one object.
func (w *world) nameInHistory(obj client.Object) string {
	name := cmp.Or(obj.GetName(), obj.GetGenerateName()+"*")
	if obj.GetNamespace() != "" {
		name = obj.GetNamespace() + "/" + name
	}
	return w.store.KindOf(obj).Kind + " " + name
}

// names returns the generated names. There are none if the run has failed before it had a store.
func (w *world) names() *state.Names {
	if w.states == nil {
		return &state.Names{}
	}
	return &w.states.Names
}
