package controllers_test

import (
	"strings"
	"sync"
	"testing"

	"github.com/go-logr/logr/funcr"
	"k8s.io/apimachinery/pkg/types"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubeplan/kubeplan/plan/controllers"
	"github.com/kubeplan/kubeplan/plan/controllers/testenv"
)

// A dry run agrees with Kubernetes' own controllers. It reports what a controller that is missing
// does not do.
func TestDryRun(t *testing.T) {
	t.Parallel()
	c := testenv.Start(t)
	c.AddNodes(3, images)
	c.RunKubernetes("replicaset-controller", "daemonset-controller", "statefulset-controller", "job-controller")
	// A slow start of kube-controller-manager would count as a difference.
	rolledOut(t, c, c.Apply(t, workload("ReplicaSet", "first"))[0], 3, "server:1")
	var mu sync.Mutex
	var differences []string
	mgr := emptyManager(t, c.Config, func(options *ctrl.Options) {
		options.Logger = funcr.New(func(_, line string) {
			if strings.Contains(line, "DIFFERENCE") {
				mu.Lock()
				differences = append(differences, line)
				mu.Unlock()
			}
		}, funcr.Options{})
	})
	if err := controllers.AddToManager(mgr, controllers.Options{DryRun: true}); err != nil {
		t.Fatal(err)
	}
	c.Run(mgr)
	for _, kind := range []string{"ReplicaSet", "DaemonSet", "StatefulSet"} {
		rolledOut(t, c, c.Apply(t, workload(kind, strings.ToLower(kind)))[0], 3, "server:1")
	}
	c.Apply(t, job("job", "task"))
	c.Apply(t, workload("Deployment", "web"))
	report := c.Apply(t, `
apiVersion: batch/v1
kind: CronJob
metadata: {name: report}
spec:
  schedule: "@yearly"
  jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: task}]}}}}
`)[0]
	lastRun := client.RawPatch(types.MergePatchType, []byte(`{"status":{"lastScheduleTime":"2020-01-01T00:00:00Z"}}`))
	if err := c.Status().Patch(t.Context(), report, lastRun); err != nil {
		t.Fatal(err)
	}
	testenv.Eventually(t, func() string {
		mu.Lock()
		defer mu.Unlock()
		all := strings.Join(differences, "\n")
		for _, missing := range []string{"create ReplicaSet default/web-", "create Job default/report-"} {
			if !strings.Contains(all, "the running controllers did not "+missing) {
				return "reported: " + all
			}
		}
		if strings.Count(all, "\n") != 1 {
			t.Errorf("reported: %s", all)
		}
		return ""
	})
}
