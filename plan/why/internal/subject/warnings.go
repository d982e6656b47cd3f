package subject

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/kube/events"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/why/internal/words"
)

// RecentEvent returns the last recent event of an object that has one of the reasons, or nil.
func (cluster *Cluster) RecentEvent(obj plan.Object, reasons ...string) *corev1.Event {
	return events.Last(cluster.Events(obj), cluster.Now().Add(-events.Recently), reasons...)
}

// LastWarning returns the newest Warning about an object that still holds, nil if there is none.
func (cluster *Cluster) LastWarning(obj plan.Object) *corev1.Event {
	return append(cluster.Warnings(obj, cluster.Now().Add(-events.Recently)), nil)[0]
}

// Warnings returns the Warnings about an object since some time, unless a later event contradicts
// them. There is one for each reason, the newest first.
func (cluster *Cluster) Warnings(obj plan.Object, since time.Time) []*corev1.Event {
	return cluster.warningsAmong(cluster.Events(obj), since)
}

func (cluster *Cluster) warningsAmong(all []*corev1.Event, since time.Time) []*corev1.Event {
	holding := generic.Filter(all, func(warning *corev1.Event) bool {
		endsIt := func(later *corev1.Event) bool { return cluster.ends(later, warning) }
		return warning.Type == corev1.EventTypeWarning && !events.Time(warning).Before(since) &&
			!slices.ContainsFunc(all, endsIt)
	})
	newest := newestOfEachReason(holding)
	for i, warning := range newest {
		newest[i] = withRepetitions(warning, holding)
	}
	return newest
}

// withRepetitions returns an event whose count includes the events that differ only in an ID.
// Kubernetes counts a repetition only if the whole message is the same.
func withRepetitions(event *corev1.Event, all []*corev1.Event) *corev1.Event {
	sum, message := *event, words.WithoutIDs(event.Message)
	sum.Count, sum.Series, sum.LastTimestamp = 0, nil, metav1.NewTime(events.Time(event))
	for _, other := range all {
		if other.Reason == event.Reason && words.WithoutIDs(other.Message) == message {
			sum.Count += TimesSeen(other)
		}
	}
	return &sum
}

// success finds the reasons of events which say that an attempt has worked.
var success = regexp.MustCompile(`Succe|Ensured|Reconciled|Synced|^(?:Node)?Ready$|Issued|^Scheduled$`)

// ends reports whether an event shows that a Warning is over. Most Normal events only announce the
// next attempt, so they count only if the Warning has also stopped repeating.
func (cluster *Cluster) ends(later, warning *corev1.Event) bool {
	last := events.Time(warning)
	if later.Type != corev1.EventTypeNormal || !events.Time(later).After(last) {
		return false
	}
	interval := last.Sub(events.FirstTime(warning)) / time.Duration(max(1, TimesSeen(warning)-1))
	// A component that repeats an event often records it only once in 5 minutes.
	return success.MatchString(later.Reason) || cluster.Since(last) > 2*max(interval, 5*time.Minute)
}

func newestOfEachReason(all []*corev1.Event) (newest []*corev1.Event) {
	slices.SortStableFunc(all, func(a, b *corev1.Event) int { return events.Time(b).Compare(events.Time(a)) })
	for _, event := range all {
		if !slices.ContainsFunc(newest, func(other *corev1.Event) bool { return other.Reason == event.Reason }) {
			newest = append(newest, event)
		}
	}
	return newest
}

// repeatsStatus finds the reasons of Warnings that say what the status of an unready pod says.
var repeatsStatus = regexp.MustCompile(`^(?:BackOff|Failed|Unhealthy|FailedScheduling|FailedSync|InspectFailed|ErrImageNeverPull|NodeNotReady)$`)

// Warnings returns the recent Warnings about the pod that are newer than its last step forward, and
// that say more than its status.
func (p Pod) Warnings() []*corev1.Event {
	since := pods.Latest(p.Now().Add(-events.Recently), pods.TrueSince(p.Pod, corev1.PodReadyToStartContainers))
	if pods.IsReady(p.Pod) { // a probe that fails while a pod starts is reported a moment later
		return p.Cluster.Warnings(p.Pod, pods.Latest(since, pods.ReadySince(p.Pod).Add(pods.Patience/2)))
	}
	for _, event := range p.Cluster.Events(p.Pod) {
		if event.Reason == "Pulling" || event.Reason == "Pulled" || event.Reason == "Started" {
			since = pods.Latest(since, events.FirstTime(event))
		}
	}
	return generic.Without(p.Cluster.Warnings(p.Pod, since), func(warning *corev1.Event) bool {
		return repeatsStatus.MatchString(warning.Reason) || strings.HasPrefix(warning.Message, "Unable to attach or mount")
	})
}

// Seen says how often an event has happened, and when.
func (cluster *Cluster) Seen(event *corev1.Event) string {
	if TimesSeen(event) == 1 {
		return "the event was " + cluster.Ago(events.Time(event))
	}
	return fmt.Sprintf("the event was seen %d times, last %s", TimesSeen(event), cluster.Ago(events.Time(event)))
}

// TimesSeen is how often an event has happened.
func TimesSeen(event *corev1.Event) int32 {
	if event.Series != nil {
		return max(1, event.Series.Count)
	}
	return max(1, event.Count)
}

// NodeWarnings returns the recent Warnings about a node. They are found by its name: the input may
// lack the node, and a kubelet writes the name in place of the UID.
func (cluster *Cluster) NodeWarnings(name string) []*corev1.Event {
	type nodeEvents struct{}
	byNode := Memo(cluster, nodeEvents{}, func() map[string][]*corev1.Event {
		// Each kubelet reports InvalidDiskCapacity when it starts.
		isAboutNode := func(e *corev1.Event) bool {
			return e.InvolvedObject.Kind == "Node" && e.Reason != "InvalidDiskCapacity"
		}
		all := generic.Filter(objects.List[*corev1.Event](cluster, ""), isAboutNode)
		return generic.GroupBy(all, func(e *corev1.Event) string { return e.InvolvedObject.Name })
	})
	return cluster.warningsAmong(byNode[name], cluster.Now().Add(-events.Recently))
}
