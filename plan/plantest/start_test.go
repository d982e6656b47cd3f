package plantest_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/plantest"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// withStart changes the workload of a Subject. The only edit adds a variable to its template.
func withStart[W plan.Object](s plantest.Subject, change func(W)) plantest.Subject {
	change(s.Start[0].(W))
	s.Edits = []plantest.Edit{plantest.EditOf("set a variable", s.Start[0].GetName(), func(workload W) {
		workloads.Template(workload).Spec.Containers[0].Env = []corev1.EnvVar{{Name: "LEVEL", Value: "debug"}}
	})}
	return s
}

func TestRulesKnowTheWorkloadOfAUser(t *testing.T) {
	statefulSet := func(change func(*appsv1.StatefulSet)) plantest.Subject {
		return withStart(plantest.StatefulSets(appsv1.OrderedReadyPodManagement), change)
	}
	controlPlane := map[string]string{"node-role.kubernetes.io/control-plane": ""}
	daemonSet := withStart(plantest.DaemonSets(), func(ds *appsv1.DaemonSet) { ds.Spec.Template.Spec.NodeSelector = controlPlane })
	daemonSet.Start[1].SetLabels(controlPlane)

	for name, subject := range map[string]plantest.Subject{
		"the name of a CronJob":     withStart(plantest.CronJobs(), func(c *batchv1.CronJob) { c.Name = "backup" }),
		"the name of a StatefulSet": statefulSet(func(sts *appsv1.StatefulSet) { sts.Name = "data" }),
		"a namespace":               statefulSet(func(sts *appsv1.StatefulSet) { sts.Namespace = "shop" }),
		"no podManagementPolicy":    statefulSet(func(sts *appsv1.StatefulSet) { sts.Spec.PodManagementPolicy = "" }),
		"OnDelete":                  statefulSet(func(sts *appsv1.StatefulSet) { sts.Spec.UpdateStrategy.Type = "OnDelete" }),
		"a label without a value":   daemonSet,
		"each operator": statefulSet(func(sts *appsv1.StatefulSet) {
			sts.Spec.Selector, _ = metav1.ParseToLabelSelector("app, app in (web), !canary, tier notin (test)")
		}),
		"a policy": withStart(plantest.ReplicaSets(), func(rs *appsv1.ReplicaSet) {
			rs.Annotations = map[string]string{workloads.PolicyAnnotation: "{burst: 1}"}
		}),
	} {
		t.Run(name, func(t *testing.T) {
			for _, subject := range []plantest.Subject{plantest.Strict(subject), plantest.WrapperScope(subject, showing()).Subject} {
				scope := plantest.Scope{Subject: subject, Budget: plantest.Budget{Edits: 1, Ticks: 1}}
				if report := plantest.CheckStates(t, scope, 1000); !report.Complete {
					t.Error(report)
				}
			}
		})
	}
}

func TestHistoriesSkipAnEditOnlyInADrawnCluster(t *testing.T) {
	for name, test := range map[string]struct {
		change func(*appsv1.Deployment)
		fails  bool
	}{
		"relies on Start":      {change: func(d *appsv1.Deployment) { d.Annotations["mode"] = "on" }},
		"is valid for Start":   {change: func(d *appsv1.Deployment) { d.Spec.Strategy.Type = "Recreate" }},
		"panics for Start":     {change: func(d *appsv1.Deployment) { d.Labels["mode"] = "on" }, fails: true},
		"is invalid for Start": {change: func(d *appsv1.Deployment) { d.Spec.MinReadySeconds = 600 }, fails: true},
	} {
		scope := plantest.Scope{Subject: plantest.Deployments(), Budget: plantest.Budget{Edits: 1}}
		scope.Start[0].SetAnnotations(map[string]string{"mode": "off"})
		scope.Edits = []plantest.Edit{plantest.EditOf(name, "web", test.change)}
		if failure := failureOf(plantest.Histories(scope), 30); (failure != "") != test.fails {
			t.Errorf("an edit that %s: the failure is %q", name, failure)
		}
	}
}

func TestARenamedWorkloadNeedsItsOwnEdits(t *testing.T) {
	defer func() {
		if got, want := fmt.Sprint(recover()), "keep that name in Start, or replace Edits"; !strings.Contains(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}()
	subject := plantest.Deployments()
	subject.Start[0].SetName("api")
	plantest.Explore(plantest.Scope{Subject: subject}, 1)
}

func TestRulesForAUserHideNoBug(t *testing.T) {
	recreated := plantest.Deployments()
	recreated.Start[0].(*appsv1.Deployment).Spec.Strategy.Type = "Recreate"
	rolls := plantest.WrapperScope(recreated, showing(changeTemplate, func(w plan.Object) {
		w.(*appsv1.Deployment).Spec.Strategy.Type = "RollingUpdate"
	}))
	rolls.Step = recreated.Step
	neverUpdates := plantest.WrapperScope(parallel, showing(func(w plan.Object) {
		w.(*appsv1.StatefulSet).Spec.UpdateStrategy.Type = "OnDelete"
	}))

	for want, scope := range map[string]plantest.Scope{"guarantee Recreate": rolls, "does not have the revision": neverUpdates} {
		scope.Faults, scope.Budget = nil, plantest.Budget{Edits: 1}
		if _, found := plantest.Explore(scope, 10_000); found == nil || !strings.Contains(found.Script, want) {
			t.Errorf("got %v, want %q", found, want)
		}
	}
}

// renamed has the workload shop/cart, and an edit that relies on its annotations.
func renamed(change func(plan.Object, *workloads.Result) error) plantest.Subject {
	s := switchedByAnEdit(plantest.CronJobs(), change)
	s.Start[0].(*batchv1.CronJob).ObjectMeta = metav1.ObjectMeta{Namespace: "shop", Name: "cart", Annotations: map[string]string{"on": ""}}
	s.Edits = []plantest.Edit{plantest.EditOf("switch on", "cart", func(c *batchv1.CronJob) { c.Annotations["on"] = "true" })}
	return s
}

func TestAForgottenWakeIsFoundUnderAnyName(t *testing.T) {
	for name, vary := range map[string]func(plantest.Subject){
		"switched on by an edit": func(plantest.Subject) {},
		"also on in Start":       func(s plantest.Subject) { s.Edits[0].Change(s.Start[0]) },
		"a name with a star":     func(s plantest.Subject) { s.Edits[0].Object.Name = "ca*" },
	} {
		subject := renamed(func(_ plan.Object, r *workloads.Result) error { r.Wake = time.Time{}; return nil })
		vary(subject)
		if failure := failureOf(ruleOf(subject, "wake-ups are exact"), 100); !strings.Contains(failure, "sets no Wake") {
			t.Errorf("%s: the failure is %q", name, failure)
		}
	}
}

func TestAnEditGetsOnlyTheWorkloadThatItNames(t *testing.T) {
	subject := fromManifest("Deployment", "", func(workload plan.Object) {
		if workload.GetName() != "prod-cart" || workload.GetUID() == "" {
			t.Errorf("the edit gets %s", workload.GetName())
		}
	})
	if failure := failureOf(ruleOf(plantest.Wrap(subject, showing()), "wake-ups are exact"), 10); failure != "" {
		t.Error(failure)
	}
}

func TestAWrapperMayRefuseAWorkloadOfAnotherName(t *testing.T) {
	withFewerChecks(t, 20)
	plantest.CheckRules(t, renamed(func(plan.Object, *workloads.Result) error { return errors.New("it has no ConfigMap") }))
	plantest.CheckRules(t, renamed(func(plan.Object, *workloads.Result) error { panic("it has no second container") }))
}
