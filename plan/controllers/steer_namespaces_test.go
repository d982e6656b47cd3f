package controllers_test

import (
	"fmt"
	"io"
	"net/http"
	"strings"
	"syscall"
	"testing"

	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"

	"github.com/kubeplan/kubeplan/plan/controllers"
	"github.com/kubeplan/kubeplan/plan/controllers/testenv"
)

// testNamespaceIsGone steers the namespace default, and one that does not exist at first.
func testNamespaceIsGone(t *testing.T, c *testenv.Cluster, program string) {
	const name = "two-namespaces"
	grant(t, c, name, []string{"default"}, "*")
	user := c.User(name)
	metricsURL := freeURLs(t, "127.0.0.1", 1)[0]
	run := func(namespaces string) *testenv.Process {
		return c.RunProgram(user, program, "--steer", "--namespaces="+namespaces, "--leader-elect=false",
			"--metrics-bind-address="+strings.TrimPrefix(metricsURL, "http://"), "--health-probe-bind-address=0")
	}

	none := run("gone,lost")
	if err := none.Wait(); err == nil || !strings.Contains(none.Output.String(), "in the namespace lost: grant the Role") {
		t.Errorf("without any namespace, the program ends with %v:\n%s", err, &none.Output)
	}
	usualCache := emptyManager(t, user.Config(), func(options *ctrl.Options) {
		options.Cache.DefaultNamespaces = map[string]cache.Config{"default": {}, "gone": {}}
	})
	err := controllers.AddToManager(usualCache, controllers.Options{Steer: true})
	if err == nil || !strings.Contains(err.Error(), "in the namespace gone") {
		t.Errorf("with a cache that would never be filled, the error is %v", err)
	}

	steering := run("gone,default")
	set := steeredSets(t, c, "{}", 1, "neighbor")[0]
	setImage(t, c, set, "slow:2")
	updated(t, c, set, "slow:2")
	answer, err := http.Get(metricsURL + "/metrics")
	succeed(t, err)
	defer answer.Body.Close()
	series, err := io.ReadAll(answer.Body)
	succeed(t, err)
	for namespace, value := range map[string]int{"gone": 1, "default": 0} {
		want := fmt.Sprintf("kubeplan_steer_namespace_forbidden{namespace=%q} %d", namespace, value)
		if !strings.Contains(string(series), want) {
			t.Errorf("the metrics lack %s", want)
		}
	}

	// The namespace comes back. Any event shows that its workloads are steered.
	succeed(t, c.Create(t.Context(), &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "gone"}}))
	succeed(t, c.Create(t.Context(), &rbacv1.RoleBinding{
		ObjectMeta: metav1.ObjectMeta{Namespace: "gone", Name: name},
		RoleRef:    rbacv1.RoleRef{Kind: "ClusterRole", Name: name},
		Subjects:   []rbacv1.Subject{{Kind: "User", Name: name}},
	}))
	returned := c.Apply(t, `
apiVersion: apps/v1
kind: StatefulSet
metadata: {namespace: gone, name: returned, annotations: {kubeplan.io/steer: "{typo: true}"}}
spec:
  replicas: 0
  selector: {matchLabels: {app: returned}}
  template:
    metadata: {labels: {app: returned}}
    spec: {containers: [{name: main, image: "server:1"}]}
`)[0]
	awaitEvent(t, c, "returned", "InvalidSteering", "typo")
	succeed(t, c.Delete(t.Context(), returned))

	steering.Stop(syscall.SIGTERM)
	if log := steering.Output.String(); !strings.Contains(log, "the namespace is not steered") {
		t.Errorf("the log does not name the namespace:\n%s", log)
	}
}
