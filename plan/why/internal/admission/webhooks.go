package admission

import (
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/kube/endpoints"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/why/internal/finding"
	"github.com/kubeplan/kubeplan/plan/why/internal/fix"
	"github.com/kubeplan/kubeplan/plan/why/internal/network"
	"github.com/kubeplan/kubeplan/plan/why/internal/subject"
)

const needsWebhook = "the API server must call this webhook before a new pod can be created"

// configurationOf shows the configuration of a webhook. If it is unknown, it lists all of them.
func configurationOf(p subject.Pod, webhook string) fix.Commands {
	for _, kind := range []string{"MutatingWebhookConfiguration", "ValidatingWebhookConfiguration"} {
		for _, configuration := range p.Cluster.List(kind, "") {
			if slices.Contains(objects.Texts(objects.Fields(configuration), "webhooks.name"), webhook) {
				return fix.Look("", "get %s %s -o yaml", strings.ToLower(kind), configuration.GetName()).
					With(fix.BypassWebhook)
			}
		}
	}
	return fix.Webhooks()
}

// whyNoWebhook says why the service behind a webhook does not answer.
func whyNoWebhook(p subject.Pod, match []string) finding.Finding {
	webhook, service, namespace, problem := match[1], match[2], match[3], match[4]
	var broken *finding.Finding
	if s, exists := p.Cluster.Get(plan.Ref{Kind: "Service", Namespace: namespace, Name: service}).(*corev1.Service); exists {
		broken = network.WhyNoEndpoints(p.Cluster, s)
	}
	look := fix.Look(namespace, "get pods,endpointslices")
	found := finding.Finding{Facts: []string{needsWebhook}}
	switch {
	case strings.Contains(problem, "x509"):
		found.Cause = fmt.Sprintf("webhook %s has no valid certificate", webhook)
		found.Fixes = fix.Look(namespace, "get secrets,pods").With("renew the certificate of Service %s", service)
	case namespace == p.Namespace && serves(p, service) && !slices.ContainsFunc(p.Cluster.PodsOf(p.Workload), pods.IsReady):
		found.Cause = fmt.Sprintf(
			"these pods serve webhook %s themselves, but cannot be created while the webhook is down", webhook)
		found.Facts = nil
	case broken != nil:
		found.Cause = fmt.Sprintf("webhook %s is down", webhook)
		found.Add("%s", broken.Text())
		found.Culprit, found.Steps, found.Fixes = broken.Blamed(), broken.Steps, broken.Fixes
	case strings.Contains(problem, "no endpoints available"), strings.Contains(problem, "not found"):
		found.Cause = fmt.Sprintf("webhook %s has no endpoints", webhook)
		found.Fixes = look.With("fix the pods of Service %s first", service)
	default:
		found.Cause = fmt.Sprintf("webhook %s does not answer", webhook)
		if strings.Contains(problem, "deadline exceeded") || strings.Contains(strings.ToLower(problem), "timeout") {
			found.Cause += " in time"
		}
		found.Fixes = look.With("check that the pods of Service %s are running", service)
	}
	found.Fixes = found.Fixes.Then(configurationOf(p, webhook))
	return found
}

// serves reports whether the pods of the workload are behind a service. If the service is unknown,
// its name decides.
func serves(p subject.Pod, service string) bool {
	for _, s := range objects.List[*corev1.Service](p.Cluster, p.Namespace) {
		if s.Name == service {
			return endpoints.Selects(s, p.Labels)
		}
	}
	return p.Workload != nil && p.Workload.GetName() == service
}
