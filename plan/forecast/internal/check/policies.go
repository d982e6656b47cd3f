package check

import (
	"slices"

	networkingv1 "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubeplan/kubeplan/internal/input/release"
	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/internal/kube/references"
	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/finding"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/world"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// checkIngressPolicies finds a port of a Service that NetworkPolicies close to all clients. A new
// port does not count: it has no clients yet.
func checkIngressPolicies(s *state) (found finding.List) {
	for _, service := range inNamespaces(s.Result, s, "Service") {
		old := s.FindObserved(plan.RefTo(service))
		if old == nil || len(s.List("NetworkPolicy", service.GetNamespace())) == 0 {
			continue
		}
		for _, port := range references.Of(service) {
			existed := slices.ContainsFunc(references.Of(old), func(other references.Reference) bool { return other.Place == port.Place })
			if blocking := port.Blocking(s); existed && len(blocking) > 0 && !hasStalePort(s, blocking[0]) {
				f := found.Add(finding.Warning, reasons.NetworkPolicyBlocks, port.From,
					"no client can reach %s: NetworkPolicy %s selects the pods, and no policy in the input allows their port %s",
					port.Place, blocking[0].Name, port.Port)
				f.Variant = port.Place
			}
		}
	}
	return found
}

// hasStalePort reports whether a policy names a port that its pods have lost. checkReferences
// reports that.
func hasStalePort(s *state, policy *networkingv1.NetworkPolicy) bool {
	before := newState(s.Result, s.Observed)
	return slices.ContainsFunc(references.Of(policy), func(r references.Reference) bool {
		return r.Port != nil && r.Resolve(s) != references.Resolved && r.Resolve(before) == references.Resolved
	})
}

// checkEgressPolicies finds an existing workload whose pods may open no connection at all.
func checkEgressPolicies(s *state) (found finding.List) {
	for _, workload := range s.workloads() {
		policies := references.Policies(s, workload.GetNamespace(), workloads.Template(workload), networkingv1.PolicyTypeEgress)
		allowsSome := slices.ContainsFunc(policies, func(policy *networkingv1.NetworkPolicy) bool { return len(policy.Spec.Egress) > 0 })
		if len(policies) > 0 && !allowsSome && s.FindObserved(plan.RefTo(workload)) != nil {
			found.Add(finding.Warning, reasons.NetworkPolicyBlocks, plan.RefTo(workload),
				"the pods cannot open any connection, not even to DNS: NetworkPolicy %s selects them, and no policy in the input allows egress",
				policies[0].Name,
			).Fix = "Add an egress rule, or set policyTypes to [Ingress]. Removing the egress rules does not change the stored policyTypes."
		}
	}
	return found
}

// withStoredPolicyTypes returns the manifest of a step. A NetworkPolicy keeps the policyTypes that
// the API server has derived from its earlier rules. So without its egress rules, it denies all
// egress.
func withStoredPolicyTypes(step *release.Step) plan.Object {
	if step.Ref.Kind != "NetworkPolicy" || kinds.IsCustom(step.Ref) || step.IsHook {
		return step.Manifest
	}
	if merged, err := step.Merged(); err == nil && step.Live != nil {
		return merged
	}
	const types = "spec.policyTypes"
	wasDerived := step.Previous != nil && world.ValueAt(step.Previous, types) == nil && world.ValueAt(step.Previous, "spec.egress") != nil
	stored := step.Manifest.DeepCopy()
	if wasDerived && world.ValueAt(stored, types) == nil {
		_ = unstructured.SetNestedStringSlice(stored.Object, []string{"Ingress", "Egress"}, "spec", "policyTypes") // spec may be null
	}
	return stored
}
