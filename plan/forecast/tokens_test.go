package forecast_test

import (
	"strings"
	"testing"
)

// The API server rejects the tokens of a ServiceAccount that was deleted, even if another one has
// its name.
func TestRecreatedAccount(t *testing.T) {
	const (
		uses      = "serviceAccountName: robot,"
		noToken   = "automountServiceAccountToken: false,"
		projected = "volumes: [{name: token, projected: {sources: [{serviceAccountToken: {path: token}}]}}],"
		before    = "helm.sh/hook: 'pre-install,pre-upgrade'"
	)
	for _, test := range []struct {
		name, tool            string
		annotations, account  string
		pod                   string
		replacesPods, isNamed bool
	}{
		{name: "the pods stay", tool: "helm", annotations: before, pod: uses, isNamed: true},
		{name: "the pods are replaced", tool: "helm", annotations: before, pod: uses, replacesPods: true},
		{
			name: "the hook follows the new pods", tool: "helm", annotations: "helm.sh/hook: 'pre-install,post-upgrade'",
			pod: uses, replacesPods: true, isNamed: true,
		},
		{
			name: "the hook runs twice", tool: "helm", annotations: "helm.sh/hook: 'pre-install,pre-upgrade,post-upgrade'",
			pod: uses, replacesPods: true, isNamed: true,
		},
		{name: "a hook of Argo CD", tool: "argocd", annotations: "argocd.argoproj.io/hook: PreSync", pod: uses, isNamed: true},
		{
			name: "a forced replacement", tool: "argocd", annotations: "argocd.argoproj.io/sync-options: 'Force=true,Replace=true'",
			pod: uses, isNamed: true,
		},
		{name: "the hook is only for the installation", tool: "helm", annotations: "helm.sh/hook: pre-install", pod: uses},
		{name: "the account is no hook", tool: "helm", pod: uses},
		{name: "the pods have another account", tool: "helm", annotations: before},
		{name: "the pods mount no token", tool: "helm", annotations: before, pod: uses + noToken},
		{name: "the account gives no token", tool: "helm", annotations: before, account: noToken, pod: uses},
		{name: "the pods ask for a token", tool: "helm", annotations: before, account: noToken, pod: uses + projected, isNamed: true},
	} {
		t.Run(test.name, func(t *testing.T) {
			base := annotated(object("v1", "ServiceAccount", "name: robot", test.account), test.annotations) + deployment(test.pod, "")
			change := strings.Replace(base, "replicas: 2", "replicas: 3", 1)
			if test.replacesPods {
				change = next(base)
			}
			report := strings.Join(strings.Fields(previewOf(t, base, change, test.tool).String()), " ")
			if strings.Contains(report, "deletes ServiceAccount default/robot and creates it again") != test.isNamed {
				t.Errorf("want the account to be named: %t\n%s", test.isNamed, report)
			}
		})
	}
}
