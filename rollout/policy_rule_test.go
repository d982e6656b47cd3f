package rollout_test

import (
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"pgregory.net/rapid"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/plantest"
	"github.com/kubeplan/kubeplan/rollout"
)

// After a return to an earlier canary, or an adoption, the rule Partition must not trust the
// outdated record.
func TestReturnToACanaryIsNoFalseAlarm(t *testing.T) {
	wasCanary := func(rs *appsv1.ReplicaSet) {
		rs.Annotations["kubeplan.io/rollout"] = `{"revision":2,"stable":"web-v1"}`
	}
	rollbackFailed := func(d *appsv1.Deployment) {
		d.Status.Conditions = []appsv1.DeploymentCondition{{
			Type: appsv1.DeploymentProgressing, Status: "False",
			Reason: "ProgressDeadlineExceeded", Message: `ReplicaSet "web-v1" has timed out progressing.`,
		}}
	}
	for name, test := range map[string]struct {
		d      *appsv1.Deployment
		others []plan.Object
	}{
		"the rollback has failed":         {web(4, rollbackFailed), []plan.Object{set("v1 4/0/0", revision("3"))}},
		"another revision was rolled out": {web(8), []plan.Object{set("v1 0/0/0"), set("v3 4/4/4", scaledFor("4", "5"))}},
		"a ReplicaSet was adopted":        {web(4), []plan.Object{set("v1 1/1/1"), set("v3 4/4/4", revision("2"))}},
	} {
		t.Run(name, func(t *testing.T) {
			policy, subject := rollout.Policy{Partition: intstr.FromString("100%")}, plantest.Deployments()
			at := plantest.NewSnapshot(policy, test.d, append(test.others, set("v2 0/0/0", wasCanary))...)
			subject.Draw = func(*rapid.T) plantest.Snapshot { return at }
			for _, rule := range plantest.Rules(subject) {
				if rule.Name == "every subset is safe" {
					rapid.Check(t, rule.Check)
				}
			}
		})
	}
}
