package play

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/input/release"
	"github.com/kubeplan/kubeplan/internal/kube/events"
	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/internal/kube/podsecurity"
	"github.com/kubeplan/kubeplan/internal/kube/scheduling"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/planner/nodematch"
	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/internal/text"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/learn"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/timeline"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/world"
)

// assume notes what the forecast relies on. An assumption stands only where another answer would
// change the forecast, and where the change brings the question. The text follows "not checked: ",
// so it begins with the open question, and then says which answer the forecast assumes.
func (m *member) assume(format string, args ...any) {
	assumption := fmt.Sprintf(format, args...)
	if !slices.Contains(m.Assumptions, assumption) {
		m.Assumptions = append(m.Assumptions, assumption)
	}
}

// assumedToExist takes an object, and the reason why it is not known whether the object exists.
const assumedToExist = "whether %s exists (%s). The forecast assumes that it exists"

// noteAssumptions says what the new pods of a workload need, and what could not be checked of that.
func (s *scene) noteAssumptions(m *member) {
	s.noteAutoscaler(m)
	s.notePartition(m)
	if m.Before() != nil && events.Last(s.Observed.Events(m.Before()), s.Observed.Now().Add(-events.Recently), "FailedDelete") != nil {
		m.assume("whether the API server still refuses deletions for %s (FailedDelete). The forecast assumes that they succeed", m.Ref)
	}
	if !m.HasNewPods {
		return
	}
	s.noteNeeds(m)
	s.noteUnsimulated(m)
	s.noteRoom(m)
	s.noteVolumes(m)
	s.notePodSecurity(m)
	m.noteStopTime()
	if !m.failsProbe() {
		m.noteProbes()
		m.noteChangedProbes()
	}
}

// noteStopTime says that a downtime includes the time in which the old pods stop. No object shows
// that time. A new pod that exists meanwhile may still wait for a volume or a port of the old one.
func (m *member) noteStopTime() {
	old := m.OldTemplate()
	grace := generic.Deref(old.TerminationGracePeriodSeconds, corev1.DefaultTerminationGracePeriodSeconds)
	if m.Outage == 0 || !m.IsDone() || learn.UnusedGrace(*old) == 0 {
		return
	}
	mayWait := m.HasClaims() || len(scheduling.HostPorts(&corev1.Pod{Spec: *old})) > 0
	waitsForStop := func(moment timeline.Moment) bool {
		total := moment.Total()
		return total.Available == 0 && total.Terminating > 0 && (total.Starting == 0 || mayWait)
	}
	if slices.ContainsFunc(m.Moments, waitsForStop) {
		m.assume("how fast the pods of %s stop. The forecast assumes 1s after SIGTERM. "+
			"The downtime grows if they use their grace period of %ds", m.Ref, grace)
	}
}

// noteNeeds names the objects that the new template refers to, and that were not read.
func (s *scene) noteNeeds(m *member) {
	old := world.NeedsOf(m.Ref.Namespace, m.OldTemplate())
	isTold := map[plan.Ref]bool{}
	for _, n := range world.NeedsOf(m.Ref.Namespace, m.Template()) {
		isMet, doubt := s.LookUp(n)
		isTold[n.Ref] = isTold[n.Ref] || !isMet
		isAdmitted := m.admission.isAnswered && (n.Kind == "ServiceAccount" || n.Kind == "PriorityClass" || n.Kind == "RuntimeClass")
		switch {
		case doubt == "" || isAdmitted || isTold[n.Ref] || slices.Contains(old, n) && !s.Deleted[release.Key(n.Ref)]:
		case n.Key == "":
			isTold[n.Ref] = true
			m.assume(assumedToExist, n.Ref, doubt)
		default:
			m.assume("whether %s has the key %s (%s). The forecast assumes that the key exists", n.Ref, n.Key, doubt)
		}
	}
}

// noteUnsimulated names what the change adds to a template, and what depends on a part of the
// cluster that is not simulated.
func (s *scene) noteUnsimulated(m *member) {
	old, pod := m.OldTemplate(), m.Template()
	isUsed := func(has func(*corev1.PodSpec) bool) bool { return has(old) || s.isProven(m, has) }
	if name := pod.SchedulerName; m.IsDone() && name != "" && name != corev1.DefaultSchedulerName && !isUsed(func(p *corev1.PodSpec) bool { return p.SchedulerName == name }) {
		m.assume("whether the scheduler %s is running. The forecast assumes that it schedules the pods of %s", name, m.Ref)
	}
	for _, gate := range pod.ReadinessGates {
		if !isUsed(func(p *corev1.PodSpec) bool { return slices.Contains(p.ReadinessGates, gate) }) {
			m.assume("whether a controller sets the readiness gate %s of %s. The forecast assumes that the gate becomes True", gate.ConditionType, m.Ref)
		}
	}
	if together, _ := objects.RequiredTerms(old); len(together) == 0 && s.lacksNeighbors(m) {
		m.assume("whether any pod matches the podAffinity of %s. The forecast assumes that the podAffinity can be met", m.Ref)
	}
	sysctls := func(p *corev1.PodSpec) []corev1.Sysctl {
		return generic.Deref(p.SecurityContext, corev1.PodSecurityContext{}).Sysctls
	}
	for _, sysctl := range sysctls(pod) {
		sets := func(p *corev1.PodSpec) bool {
			return slices.ContainsFunc(sysctls(p), func(other corev1.Sysctl) bool { return other.Name == sysctl.Name })
		}
		if !podsecurity.IsSafe(sysctl.Name) && !isUsed(sets) {
			m.assume("whether the kubelets allow the unsafe sysctl %s. The forecast assumes that their --allowed-unsafe-sysctls includes it", sysctl.Name)
		}
	}
	for _, claim := range pod.ResourceClaims {
		if !s.Observed.Knows("ResourceSlice") { // otherwise the scheduler decides
			name := generic.Deref(claim.ResourceClaimName, generic.Deref(claim.ResourceClaimTemplateName, claim.Name))
			m.assume("whether a device is free for the ResourceClaim %s of %s. The forecast assumes that a device is free", name, m.Ref)
		}
	}
	if s.needsDevices(pod) && s.Observed.Knows("ResourceSlice") {
		if gap := s.whyDevicesAreUncounted(m.Ref.Namespace); gap != "" {
			m.assume("whether other namespaces hold the devices that %s needs. %s", m.Ref, gap)
		}
	}
	s.noteUnchecked(m)
}

// noteUnchecked names the rules of the scheduler that may refuse a new pod, and are not modeled or
// lack their objects.
func (s *scene) noteUnchecked(m *member) {
	if !m.HasClaims() && len(m.Template().ResourceClaims) == 0 {
		return
	}
	cluster, isFirst := s.rules(), true
	for _, write := range s.cluster.Writes()[s.begin:] {
		pod, isPod := write.After.(*corev1.Pod)
		if !isPod || write.Before != nil || s.memberOf(pod) != m {
			continue
		}
		if isFirst {
			for _, rule := range cluster.Fit(pod).Unchecked {
				m.assume("%s", rule.Message)
			}
		}
		isFirst = false
		for _, claim := range cluster.Claims(pod) {
			if claim.Volume == nil {
				continue
			}
			if _, err := s.loaded.Get(plan.RefTo(claim.Volume)); err != nil && cluster.NeedsUnreadCapacity(claim.Object) { // the volume is new
				m.assume("whether a node has enough storage for a new volume of StorageClass %s (the CSIStorageCapacities were not read). The forecast assumes that every node has enough",
					scheduling.ClassName(claim.Object))
			}
		}
	}
}

// mountedAnywhere takes a workload, and the kind that would tell where its volumes are.
const mountedAnywhere = "which nodes can mount the volumes of %s (the %s could not be read). The forecast assumes that every node can"

// noteVolumes names the StorageClasses and the volumes that were not read.
func (s *scene) noteVolumes(m *member) {
	for _, claim := range objects.List[*corev1.PersistentVolumeClaim](s.state(), m.Ref.Namespace) {
		old, _ := s.FindObserved(plan.RefTo(claim)).(*corev1.PersistentVolumeClaim)
		class := world.NeedOf("StorageClass", "", generic.Deref(claim.Spec.StorageClassName, ""))
		hasMadeOne := func(other *corev1.PersistentVolumeClaim) bool {
			return other.Status.Phase == corev1.ClaimBound && generic.Deref(other.Spec.StorageClassName, "") == class.Name
		}
		switch {
		case !m.Mounts(claim) || s.standIns[world.KeyOf(claim)]:
		case old != nil && old.Status.Phase == corev1.ClaimBound:
			isRead := s.FindObserved(kinds.Ref("PersistentVolume", "", old.Spec.VolumeName)) != nil
			isExclusive := slices.Contains(old.Spec.AccessModes, corev1.ReadWriteOnce) && m.ClaimTemplate(claim) == "" && m.Highest > 1
			if !isRead && isExclusive {
				m.assume("whether two nodes can mount %s at the same time (its PersistentVolume could not be read). The forecast assumes that they can",
					plan.RefTo(claim))
			} else if !isRead && len(s.Observed.List("Node", "")) > 1 {
				m.assume(mountedAnywhere, m.Ref, "PersistentVolumes")
			}
		case class.Name != "" && !slices.ContainsFunc(objects.List[*corev1.PersistentVolumeClaim](s.Observed, ""), hasMadeOne):
			if _, doubt := s.LookUp(class); doubt != "" {
				m.assume(assumedToExist, class.Ref, doubt)
			}
		}
	}
}

// notePodSecurity says that the labels of a namespace were not read, if the change gives pods
// privileges that the baseline standard forbids.
func (s *scene) notePodSecurity(m *member) {
	if m.admission.isAnswered || s.FindCurrent(kinds.Ref("Namespace", "", m.Ref.Namespace)) != nil {
		return
	}
	baseline := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Labels: map[string]string{podsecurity.EnforceLabel: "baseline"}}}
	if podsecurity.Check(&corev1.Pod{Spec: *m.Template()}, baseline) != nil && podsecurity.Check(&corev1.Pod{Spec: *m.OldTemplate()}, baseline) == nil {
		m.assume("whether PodSecurity admits the privileged pods of %s (Namespace %s was not read). The forecast assumes that the pods are admitted",
			m.Ref, m.Ref.Namespace)
	}
}

// noteRoom says that the nodes may have less room than the forecast expects. A pod that only takes
// the place of another one has room.
func (s *scene) noteRoom(m *member) {
	requests, known := nodematch.Requests(m.Template()), nodematch.Requests(m.OldTemplate())
	delete(requests, corev1.ResourcePods)
	hasMore := slices.ContainsFunc(slices.Collect(maps.Keys(requests)), func(name corev1.ResourceName) bool {
		amount, earlier := requests[name], known[name]
		return amount.Cmp(earlier) > 0
	})
	if !hasMore && (len(m.Moments) == 0 || m.Highest <= m.Moments[0].Pods) {
		return
	}
	var needs []string
	for _, name := range slices.Sorted(maps.Keys(requests)) {
		if amount := requests[name]; !amount.IsZero() {
			needs = append(needs, fmt.Sprintf("%s=%s", name, amount.String()))
		}
	}
	const room = "whether the new pods of %s fit on the nodes (%[3]s). Each pod requests %[2]s. The forecast assumes that the pods fit"
	switch {
	case len(needs) == 0, m.End.Reason == reasons.InsufficientResources, m.End.Reason == reasons.RequestsExceedNode: // they do not fit
	case !s.Observed.Knows("Node") && len(s.Observed.List("Node", "")) == 0 && !s.Observed.HasAll("Pod"):
		m.assume(room, m.Ref, strings.Join(needs, " and "), "the nodes could not be read")
	case s.MayMissPods():
		m.assume(room, m.Ref, strings.Join(needs, " and "), "the pods of other namespaces could not be read")
	}
}

// noteAutoscaler says that an autoscaler will set the replicas that the change sets.
func (s *scene) noteAutoscaler(m *member) {
	scaler := s.AutoscalerOf(m.Ref)
	if scaler == nil || m.Before() == nil {
		return
	}
	if replicas := objects.Replicas(m.Desired); replicas != 0 && replicas != objects.Replicas(m.Before()) {
		m.assume("how %s will scale %s after the change (the load is not simulated). The autoscaler will set between %d and %s",
			scaler.Ref, m.Ref, scaler.Least, text.Count(scaler.Most, "replica"))
	}
}
