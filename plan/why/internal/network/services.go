// Package network explains Services and routes, and the Services on which a pod depends.
package network

import (
	"cmp"
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/kube/endpoints"
	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/internal/text"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/why/internal/finding"
	"github.com/kubeplan/kubeplan/plan/why/internal/fix"
	"github.com/kubeplan/kubeplan/plan/why/internal/subject"
	"github.com/kubeplan/kubeplan/plan/why/internal/words"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// Backend is a workload with its pods, or a pod without a workload: what a Service may select.
type Backend struct {
	plan.Object
	template *corev1.PodTemplateSpec
	pods     []*corev1.Pod // that have not finished
}

// BackendsIn returns the backends of a namespace.
func BackendsIn(cluster *subject.Cluster, namespace string) []Backend {
	type backendsIn string
	return subject.Memo(cluster, backendsIn(namespace), func() []Backend { return findBackends(cluster, namespace) })
}

func findBackends(cluster *subject.Cluster, namespace string) (found []Backend) {
	isTaken := map[*corev1.Pod]bool{}
	for _, kind := range workloads.All() {
		for _, obj := range cluster.List(kind.Name, namespace) {
			if template := workloads.Template(obj); template != nil && subject.TopController(cluster, obj) == nil &&
				!cluster.IsLeftOver(obj) {
				b := Backend{obj, template, slices.DeleteFunc(cluster.PodsOf(obj), pods.IsFinished)}
				for _, pod := range b.pods {
					isTaken[pod] = true
				}
				found = append(found, b)
			}
		}
	}
	for _, pod := range objects.List[*corev1.Pod](cluster, namespace) {
		if !isTaken[pod] && !pods.IsFinished(pod) {
			found = append(found, Backend{
				pod,
				&corev1.PodTemplateSpec{ObjectMeta: pod.ObjectMeta, Spec: pod.Spec},
				[]*corev1.Pod{pod},
			})
		}
	}
	return found
}

func (b Backend) String() string { return kinds.Short(plan.RefTo(b.Object)) }

// selectedBy returns the pods that a Service selects.
func (b Backend) selectedBy(service *corev1.Service) []*corev1.Pod {
	return generic.Filter(b.pods, func(pod *corev1.Pod) bool {
		return endpoints.Selects(service, pod.Labels)
	})
}

// IsBehind reports whether a Service selects pods of the backend, or will select its next pod.
func (b Backend) IsBehind(service *corev1.Service) bool {
	return endpoints.Selects(service, b.template.Labels) ||
		slices.ContainsFunc(b.pods, func(pod *corev1.Pod) bool { return endpoints.Selects(service, pod.Labels) })
}

// Path is a Service with a selector, and what is behind it.
type Path struct {
	*corev1.Service
	cluster     *subject.Cluster
	all, Behind []Backend
	Selected    []*corev1.Pod
}

func newPath(cluster *subject.Cluster, service *corev1.Service, all []Backend) Path {
	s := Path{Service: service, cluster: cluster, all: all}
	for _, b := range all {
		if b.IsBehind(service) {
			s.Behind, s.Selected = append(s.Behind, b), append(s.Selected, b.selectedBy(service)...)
		}
	}
	return s
}

// IsNotChecked answers for a Service whose endpoints do not come from pods.
func (s Path) IsNotChecked() *finding.Finding {
	switch name := kinds.Short(plan.RefTo(s.Service)); {
	case s.Spec.Type == corev1.ServiceTypeExternalName:
		return finding.Plain(finding.Done,
			fmt.Sprintf("%s is a DNS alias for %s, which was not checked", name, s.Spec.ExternalName))
	case !endpoints.HasSelector(s.Service):
		return finding.Plain(finding.Done,
			name+" has no selector, so its endpoints do not come from pods and were not checked",
			fix.Look(s.Namespace, "get endpointslices -l kubernetes.io/service-name=%s", s.Name))
	}
	return nil
}

// WhyNoPodSelected says that the selector of a Service matches no pod and no pod template.
func (s Path) WhyNoPodSelected() *finding.Finding {
	if len(s.Behind) > 0 {
		return nil
	}
	if !s.hasPodsInInput() {
		name := kinds.Short(plan.RefTo(s.Service))
		return finding.Unknown(name + " was not checked, because the input contains no pods of its namespace")
	}
	// Left-over Services are common. One that nearly fits a workload is none of them.
	found, isCertain := s.WhyNoneSelected()
	if found.Minor = !isCertain; found.Minor { // Helm creates a Service before its workload
		found.GiveTime(s.cluster.Since(s.CreationTimestamp.Time))
	}
	return found
}

// WhyMainPortFails says that the main port of a Service leads to no container.
func (s Path) WhyMainPortFails() *finding.Finding {
	if found, isCertain := s.WhyWrongPort(); isCertain && !found.Guess {
		return found
	}
	return nil
}

// ExplainEndpoints counts the ready endpoints. If there is none, the cause is that of the pods.
func (s Path) ExplainEndpoints() *finding.Finding {
	ready, serving := 0, 0
	for _, e := range endpoints.Of(s.Service, s.Selected) {
		if e.Ready && (len(e.Ports) > 0 || endpoints.IsHeadless(s.Service)) {
			ready++
			if e.Serving {
				serving++
			}
		}
	}
	impact := ""
	if len(s.Selected) > 0 {
		impact = fmt.Sprintf("%d of %s", ready,
			text.Phrase(len(s.Selected), "selected pod is a ready endpoint", "selected pods are ready endpoints"))
	}
	var found *finding.Finding
	if serving > 0 {
		from := s.Behind[slices.IndexFunc(s.Behind, s.hasReadyPod)]
		found = finding.Plain(finding.Done,
			fmt.Sprintf("%s has ready endpoints from %s", kinds.Short(plan.RefTo(s.Service)), from))
	} else {
		found = s.whyNoneServes(ready, impact)
	}
	found.Impact = cmp.Or(found.Impact, impact)
	if found.Conclude(plan.RefTo(s.Service)).Verdict != finding.Done {
		return found
	}
	wrongPort, isCertain := s.WhyWrongPort()
	if wrongPort != nil {
		wrongPort.Minor = !isCertain
	}
	return found.But(wrongPort)
}

// PathOf finds what is behind a Service.
func PathOf(cluster *subject.Cluster, service *corev1.Service) Path {
	type pathOf *corev1.Service
	return subject.Memo(cluster, pathOf(service), func() Path {
		return newPath(cluster, service, BackendsIn(cluster, service.Namespace))
	})
}

// hasPodsInInput reports whether a selector that matches nothing in the input proves anything.
func (s Path) hasPodsInInput() bool {
	return len(s.all) > 0 || s.cluster.HasAll("Pod") || len(s.cluster.List("Pod", "")) > 0
}

// whyNoneServes says why no pod behind a Service serves. Some may count as ready all the same.
func (s Path) whyNoneServes(ready int, impact string) *finding.Finding {
	ref := plan.RefTo(s.Service)
	name, state := kinds.Short(ref), "the Service has no ready endpoint"
	if ready > 0 {
		state = "the endpoints are ready only because of publishNotReadyAddresses"
	}
	cause, b := s.causeBehind(), s.Behind[0]
	switch {
	case cause.Verdict != finding.Done:
		lacks := name + " has no ready pod"
		if slices.ContainsFunc(s.Behind, func(b Backend) bool { return subject.Missing(s.cluster, b.Object) > 0 }) {
			lacks, state = lacks+" in the input", state+" in the input"
		}
		cause.Subject, cause.Statement, cause.Impact = ref, words.Sentences(lacks, cause.Statement), impact
		cause.Steps = append([]finding.Step{{Object: ref, State: state}}, cause.Steps...)
		return cause
	case slices.ContainsFunc(generic.Filter(s.Selected, pods.IsActive), pods.IsReady):
		// Only a template, or a pod that does not serve, has the named port.
		return &finding.Finding{
			Reason: reasons.TargetPortNotFound,
			Cause:  name + " has no endpoints, because no ready pod that it selects declares its targetPort",
			Fixes:  fix.Look(s.Namespace, "describe %s", name),
		}
	case objects.Replicas(b.Object) == 0:
		return &finding.Finding{
			Reason: reasons.ScaledToZero,
			Minor:  true,
			Object: plan.RefTo(b.Object),
			Cause:  fmt.Sprintf("%s has no endpoints, because %s is scaled to 0", name, b),
			Fixes:  fix.Look(s.Namespace, "describe %s", b).With("find out who has scaled the workload down"),
		}
	case cause.Reason != "": // such as a DaemonSet without nodes
		cause.Verdict = finding.Stuck
		cause.Subject = ref
		cause.Statement = words.Sentences(name+" has no endpoints", cause.Statement)
		return cause
	case subject.Missing(s.cluster, b.Object) > 0 && len(b.pods) == 0 && workloads.Replicas(b.Object) != nil:
		return finding.Plain(finding.Done,
			fmt.Sprintf("%s selects the pod template of %s, whose status says that its pods are ready. The input lacks these pods", name, b))
	case subject.Missing(s.cluster, b.Object) > 0:
		return finding.Unknown(fmt.Sprintf("the endpoints of %s were not checked, because the input lacks the pods of %s", name, b),
			fix.Look(s.Namespace, "get endpointslices -l kubernetes.io/service-name=%s", s.Name))
	case len(b.pods) > 0: // the template has the labels, and the pods do not
		return &finding.Finding{
			Reason: reasons.ServiceSelectsNoPods,
			Object: plan.RefTo(b.Object),
			Cause: fmt.Sprintf("%s selects no current pod of %s, although the selector matches the pod template",
				name, b),
			Fixes: fix.Look(s.Namespace, "get pods --show-labels"),
		}
	}
	return finding.Plain(finding.Done, fmt.Sprintf("%s has endpoints only while %s runs a pod", name, b))
}

func (s Path) hasReadyPod(b Backend) bool {
	return slices.ContainsFunc(b.selectedBy(s.Service), pods.IsReady)
}

// causeBehind returns the worst answer about the backends.
func (s Path) causeBehind() (worst *finding.Finding) {
	order := []finding.Verdict{finding.Done, finding.OnItsWay, finding.Stuck}
	for _, b := range s.Behind {
		answer := s.cluster.Explain(plan.RefTo(b.Object))
		if selected := b.selectedBy(s.Service); answer.Verdict == finding.Done && len(selected) > 0 { // such as a pod that is terminating
			answer = s.cluster.Explain(plan.RefTo(selected[0]))
		}
		if worst == nil || slices.Index(order, answer.Verdict) > slices.Index(order, worst.Verdict) {
			worst = answer
		}
	}
	return worst
}

// patch returns the command that changes the Service. If an operator owns the Service, it would
// undo the change.
func (s Path) patch(patchType, patch string) fix.Commands {
	if owner := metav1.GetControllerOfNoCopy(s.Service); owner != nil {
		return fix.Look(s.Namespace, "describe %s", kinds.Short(plan.Ref{Kind: owner.Kind, Name: owner.Name})).
			With("this object owns the Service, so make the change in this object")
	}
	return fix.Change(s.Namespace, "patch service %s --type %s -p %s", s.Name, patchType, patch).
		With("make the same change in the manifest of the Service")
}

// AddServiceName adds to the answer about a StatefulSet that its pods lack their headless Service.
// The rollout does not depend on that Service, so the state stays.
func AddServiceName(cluster *subject.Cluster, workload plan.Object, answer *finding.Finding) {
	sts, ok := workload.(*appsv1.StatefulSet)
	if !ok || sts.Spec.ServiceName == "" || objects.Replicas(sts) == 0 {
		return
	}
	ref := kinds.Ref("Service", sts.Namespace, sts.Spec.ServiceName)
	service, exists := cluster.Find(ref).(*corev1.Service)
	b, problem := Backend{sts, &sts.Spec.Template, cluster.PodsOf(sts)}, ""
	switch {
	case !exists && cluster.HasAll("Service"):
		problem = "does not exist"
	case !exists && len(cluster.List("Service", sts.Namespace)) > 0:
		problem = "is not in the input"
	case !exists || !endpoints.HasSelector(service): // some program may keep its endpoints
		return
	case !b.IsBehind(service):
		problem = words.Sentences("does not select the pods", CompareLabels(service, b).String())
	case !endpoints.IsHeadless(service):
		problem = "is not headless (clusterIP: None)"
	default:
		return
	}
	answer.AddStep(ref, fmt.Sprintf("the DNS names of the pods of %s depend on this Service, which %s", b, problem))
	if answer.IsPlainDone() {
		answer.Reason, answer.Culprit = reasons.HeadlessServiceMissing, ref
		answer.Minor = objects.Replicas(sts) == 1 // a single pod has no peers to find
		answer.Statement += fmt.Sprintf(", but Service %s (spec.serviceName) %s", ref.Name, problem)
		answer.Fixes = answer.Fixes.Then(fix.Look(sts.Namespace, "get services -o wide"))
	}
}

// ServicesOfWorkload returns the Services that select the pod template of a workload.
func ServicesOfWorkload(cluster *subject.Cluster, workload plan.Object) []*corev1.Service {
	all := objects.List[*corev1.Service](cluster, workload.GetNamespace())
	podLabels := workloads.Template(workload).Labels
	return generic.Filter(all, func(service *corev1.Service) bool { return endpoints.Selects(service, podLabels) })
}
