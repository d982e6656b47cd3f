package forecast

import (
	"errors"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/play"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/timeline"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/world"
	"github.com/kubeplan/kubeplan/plan/snapshot"
	"github.com/kubeplan/kubeplan/plan/why"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// Forecast is what will happen to a workload.
type Forecast struct {
	Workload plan.Ref
	// Lowest is the lowest number of available pods. It counts from the start, or for a workload
	// that has no available pods yet, from when its pods are available for the first time.
	Lowest int
	// Highest is the highest number of pods that are not being deleted.
	Highest int
	// Duration is how long it takes until no pod changes any more.
	Duration time.Duration
	// End says whether the workload is rolled out in the end, and why not.
	End why.Answer
	// Assumptions are what the forecast relies on and could not check.
	Assumptions []string

	timeline  timeline.Timeline
	endpoints []timeline.Traffic // of the Services that have fewer endpoints than there are available pods
	nodes     string             // where a DaemonSet runs, and why not elsewhere
	report    *Report            // of the whole change
	change    string             // what the change does to the spec, in a few words

	isCutOff  bool // the simulation has used up its budget or its time
	isRefused bool
	isHook    bool
	// hasAssumedTimes says that no real pod has shown how long the containers take to start.
	hasAssumedTimes bool
	isNew           bool
	isDrained       bool // the forecast is of a drain, and not of a change
}

// Options change what a forecast looks at.
type Options struct {
	// Admit asks an API server what it would store if somebody created an object, as a server-side
	// dry run does. The refusal is why the API server rejects the object. After an error the
	// simulation decides, and the forecast says so.
	//
	// The function is called for the first new pod of each version, for its ReplicaSet or its Job,
	// and for the first claim of each template. So the forecast knows what webhooks and admission
	// plugins do. nil: the simulation decides.
	Admit func(plan.Object) (admitted plan.Object, refusal string, err error)

	// Keys asks the cluster for the names of the keys of a Secret or a ConfigMap. After an error
	// the forecast assumes that the keys which a pod needs exist, and says so. nil: only the keys
	// in the given objects are known.
	Keys func(plan.Ref) (keys []string, err error)

	// Zone is the time zone of kube-controller-manager. CronJobs that name no time zone run in it.
	// nil: the forecast assumes UTC, and says so.
	Zone *time.Location

	// Kinds are planners with their policies. The other kinds do what Kubernetes does.
	Kinds []workloads.Kind

	// MinAvailable and Within are limits. [Preview] reports a failure for a workload that has fewer
	// available pods at any time, or that is not rolled out in time. A percentage is of the
	// replicas before or after the change, whichever are fewer. Jobs have no available pods, so
	// MinAvailable leaves them out.
	MinAvailable *intstr.IntOrString
	Within       time.Duration

	// These are for drains. OneByOne: each node is back before the next one is drained, as in an
	// upgrade. Force and DeleteEmptyDirData are the flags of kubectl drain, which otherwise leaves
	// a node as it is if it has pods without a controller, or with an emptyDir.
	OneByOne, Force, DeleteEmptyDirData bool

	// Progress is told how many of the pods have been simulated. The count starts again for each
	// hook, and if a simulation is repeated. It may be nil.
	Progress func(done, total int)
}

// Rollout says what happens if the objects are created or updated: a forecast for each workload
// among them, in their order, and then for each other workload that an autoscaler among them
// scales. The objects are as they will be stored: see [snapshot.Cluster.Apply]. It is an error if
// the API server refuses an object. [Preview] also reports on the other objects.
func Rollout(cluster *snapshot.Cluster, change []plan.Object, options Options) (forecasts []*Forecast, err error) {
	r, err := newRequest(cluster, Change{Manifests: change}, options)
	if err != nil {
		return nil, err
	}
	r.IsMerged = true
	report, err := reportOn(r, options)
	if err != nil {
		return nil, err
	}
	if err := refusalsAmong(report.Findings); err != nil {
		return nil, err
	}
	return report.Forecasts, nil
}

// shared returns the options that all simulations use.
func (o Options) shared() world.Options {
	return world.Options{Admit: o.Admit, Keys: o.Keys, Zone: o.Zone, Kinds: o.Kinds, Progress: o.Progress}
}

// refusalsAmong returns the refused objects as an error, or nil.
func refusalsAmong(findings []Finding) error {
	var errs []error
	for _, f := range findings {
		if f.Severity == Refusal {
			errs = append(errs, fmt.Errorf("%s: %s", f.Object, f.Message))
		}
	}
	return errors.Join(errs...)
}

// isDone reports whether the workload is rolled out in the end.
func (f *Forecast) isDone() bool { return f.End.State == why.Done }

// Keeps reports whether so many pods stay available, from when there are so many for the first
// time.
func (f *Forecast) Keeps(available int) bool { return f.timeline.Keeps(available) }

// forecastOf returns the result of a simulation.
func forecastOf(o *play.Outcome) *Forecast {
	return &Forecast{
		Workload: o.Ref, Lowest: o.Lowest, Highest: o.Highest, Duration: o.Duration, End: o.End, Assumptions: o.Assumptions,
		timeline: o.Timeline, nodes: o.ChosenNodes, isCutOff: o.IsCutOff, isNew: o.Before() == nil,
		hasAssumedTimes: o.HasNewPods && !slices.ContainsFunc(o.Pods(), func(pod *corev1.Pod) bool { return !objects.IsInvented(pod) }),
	}
}
