package statefulset

import (
	"cmp"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/kubeplan/kubeplan/internal/planner/pods"
)

// steering is an Application with its defaults filled in and its pods classified.
type steering struct {
	health
	veto   func(pod *corev1.Pod, down []*corev1.Pod) string
	partOf map[*corev1.Pod]*part
	facts  map[*corev1.Pod]PodFacts
	claims map[types.NamespacedName]*corev1.PersistentVolumeClaim

	correctsOwners     map[*part]bool // see mayStillCorrectOwners
	scalingDown        bool           // a StatefulSet has surplus pods
	hasFailingFollower bool           // an outdated follower is not ready, or may crash again
	newestFailing      member         // of the outdated followers that are down or may crash again
}

// observeApplication classifies the pods of each StatefulSet, and asks for their facts.
func observeApplication(app Application) (steering, field.ErrorList) {
	podsOf, errs := podsByStatefulSet(app)
	if len(errs) > 0 {
		return steering{}, errs
	}
	s := steering{
		veto:           app.Veto,
		partOf:         map[*corev1.Pod]*part{},
		facts:          map[*corev1.Pod]PodFacts{},
		claims:         map[types.NamespacedName]*corev1.PersistentVolumeClaim{},
		correctsOwners: map[*part]bool{},
	}
	for _, claim := range app.Claims {
		s.claims[nameOf(claim)] = claim
	}
	var parts []*part
	for _, sts := range app.StatefulSets {
		parts = append(parts, s.observePart(app, sts, podsOf[nameOf(sts)]))
	}
	s.health = assess(parts, app.Now, cmp.Or(app.MaxUnavailable, 1), cmp.Or(app.BrokenAfter, pods.DefaultBrokenAfter))
	for _, p := range parts {
		slices.SortStableFunc(p.outdated, s.compareTurns)
		s.correctsOwners[p] = mayStillCorrectOwners(p.set, p.found)
		s.scalingDown = s.scalingDown || len(p.found.surplus) > 0
		for _, pod := range p.outdated {
			s.noteFollower(pod.member)
		}
	}
	return s, nil
}

// observePart applies the facts to the pods of a StatefulSet, and lists the outdated pods from the
// highest ordinal down.
func (s steering) observePart(app Application, sts *appsv1.StatefulSet, its []*corev1.Pod) *part {
	p := &part{set: newStatefulSet(sts, Policy{})}
	p.set.isSteered = true
	p.found = observe(p.set, Observed{Now: app.Now, Pods: its})
	p.isUpdated = func(pod member) bool { return pod.revision == sts.Status.UpdateRevision && !s.facts[pod.Pod].Restart }
	for _, pod := range its {
		s.partOf[pod] = p
	}
	for i := range slices.Backward(p.found.replicas) {
		pod := &p.found.replicas[i]
		if !pods.IsActive(pod.Pod) {
			continue
		}
		if app.Facts != nil {
			s.facts[pod.Pod] = app.Facts(pod.Pod)
		}
		facts := s.facts[pod.Pod]
		pod.mark(p.set, facts.Leader, facts.Hold != "")
		pod.available = pod.available && !facts.Behind && !facts.Unknown && !pods.IsDisrupted(pod.Pod)
		switch {
		case pod.revision != sts.Status.UpdateRevision:
			p.outdated = append(p.outdated, podToDelete{*pod, oldRevision})
		case facts.Restart:
			p.outdated = append(p.outdated, podToDelete{*pod, "the application asks for a restart"})
		}
	}
	return p
}

// compareTurns orders outdated pods by their rank. But a pod that may crash again is first, or it
// would fail while another pod is being replaced. That pod does not count as down: if all old pods
// crash now and then, their fix would never begin.
func (s steering) compareTurns(a, b podToDelete) int {
	return cmp.Or(
		pods.FalseFirst(!s.mayCrashAgain(a.member), !s.mayCrashAgain(b.member)),
		cmp.Compare(s.facts[a.Pod].Rank, s.facts[b.Pod].Rank))
}

// podsByStatefulSet groups the pods by their name without the ordinal, so that no StatefulSet has to
// look at all pods. A pod that is listed twice must count once, or it would hide a missing pod.
func podsByStatefulSet(app Application) (map[types.NamespacedName][]*corev1.Pod, field.ErrorList) {
	podsOf := map[types.NamespacedName][]*corev1.Pod{}
	for _, sts := range app.StatefulSets {
		podsOf[nameOf(sts)] = nil
	}
	var errs field.ErrorList
	seen := make(map[types.NamespacedName]*corev1.Pod, len(app.Pods))
	for i, pod := range app.Pods {
		set := types.NamespacedName{Namespace: pod.Namespace, Name: pod.Name[:max(0, strings.LastIndex(pod.Name, "-"))]}
		if _, isKnown := podsOf[set]; !isKnown {
			continue
		}
		if first := seen[nameOf(pod)]; first == nil {
			seen[nameOf(pod)] = pod
			podsOf[set] = append(podsOf[set], pod)
		} else if first.UID != pod.UID || first.ResourceVersion != pod.ResourceVersion {
			errs = append(errs, field.Invalid(field.NewPath("pods").Index(i), pod.Name,
				"another version of this pod is listed too: pass the pods of one list"))
		}
	}
	return podsOf, errs
}

func nameOf(obj metav1.Object) types.NamespacedName {
	return types.NamespacedName{Namespace: obj.GetNamespace(), Name: obj.GetName()}
}
