package forecast_test

import "testing"

// The API server stores the ServiceAccount in two fields, and each restores the other.
func TestRestoredAccount(t *testing.T) {
	const fails, advice = "failure ServiceAccountNotFound Deployment web", "Set serviceAccountName"
	account := func(name string) string { return object("v1", "ServiceAccount", "name: "+name, "") }
	named, deprecated := deployment("serviceAccountName: robot,", ""), deployment("serviceAccount: robot,", "")
	robot, plain := account("robot"), deployment("", "")
	expect(t, "helm", []expectation{
		{name: "the name is removed", base: named + robot, change: next(plain), findings: fails, says: advice},
		{name: "the deprecated field is removed", base: deprecated + robot, change: next(plain), findings: fails, says: advice},
		{name: "the deprecated field stays", base: deprecated + robot, change: next(deprecated), findings: fails, never: advice},
		{
			name: "only the deprecated field has the new name",
			base: deprecated + robot, change: next(deployment("serviceAccount: other,", "")) + account("other"),
			findings: fails, says: advice,
		},
		{
			name: "no pod is replaced", base: named + robot, change: plain,
			findings: "warning NextPodCannotStart Deployment web", says: advice,
		},
		{name: "the advice", base: named + robot, change: next(deployment("serviceAccountName: default,", ""))},
		{name: "both are removed", base: deployment("serviceAccountName: robot, serviceAccount: robot,", "") + robot, change: plain},
		{name: "the account stays", base: named + robot, change: next(plain) + robot, never: "serviceAccountName"},
	})
}

// The API server derives policyTypes only while the field is empty.
func TestStoredPolicyTypes(t *testing.T) {
	policy := func(fields string) string {
		return deployment("", "") +
			object("networking.k8s.io/v1", "NetworkPolicy", "name: web", "spec: {podSelector: {}, ingress: [{}], "+fields+"}")
	}
	expect(t, "helm", []expectation{
		{
			name: "the egress rules are removed", base: policy("egress: [{}]"), change: policy(""),
			findings: "warning NetworkPolicyBlocks Deployment web", says: "set policyTypes to [Ingress]",
		},
		{name: "the advice", base: policy("egress: [{}]"), change: policy("policyTypes: [Ingress]")},
		{name: "the types are removed too", base: policy("egress: [{}], policyTypes: [Ingress, Egress]"), change: policy("")},
		{name: "there were no egress rules", base: policy(""), change: next(policy(""))},
	})
}
