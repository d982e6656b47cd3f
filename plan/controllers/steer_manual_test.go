package controllers_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubeplan/kubeplan/plan/controllers/testenv"
)

// manualImage is the image that the reader of the manual has built. The test has no Docker.
const manualImage = "registry.example.com/kubeplan-controllers:1"

// testManual follows the steps of docs/steering.md in the namespace default, with a StatefulSet
// that exists already and is managed with server-side apply.
func testManual(t *testing.T, c *testenv.Cluster, program string) {
	page, err := os.ReadFile("../../docs/steering.md")
	if err != nil {
		t.Fatal(err)
	}
	snippet := func(phrase string) string {
		t.Helper()
		for _, block := range regexp.MustCompile("```\\w+\n([^`]*)").FindAllStringSubmatch(string(page), -1) {
			if strings.Contains(block[1], phrase) {
				return block[1]
			}
		}
		t.Fatalf("the manual has no snippet with %q", phrase)
		return ""
	}
	const kubectl = `kubectl() { "$KUBECTL" --kubeconfig "$CONFIG" --cache-dir "$CACHE" "$@"; }; `
	env := []string{"KUBECTL=" + filepath.Join(c.Programs(), "kubectl"), "CONFIG=" + c.Kubeconfig(), "CACHE=" + t.TempDir()}
	env = append(env, "PATH="+os.Getenv("PATH"), "IMAGE="+manualImage)
	shell := func(script, input string) (string, error) {
		command := exec.CommandContext(t.Context(), "sh", "-e", "-c", kubectl+script)
		command.Dir, command.Env, command.Stdin = "../..", env, strings.NewReader(input)
		output, err := command.CombinedOutput()
		return string(output), err
	}
	run := func(script, input string) {
		t.Helper()
		if output, err := shell(script, input); err != nil {
			t.Fatalf("%s: %v: %s", script, err, output)
		}
	}
	const apply, unsteered = "kubectl apply --server-side -f -", "metadata:\nspec:\n"
	set := &appsv1.StatefulSet{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "pg"}}
	set.Spec.Replicas = new(int32(2))
	run(apply, manualSet(unsteered, "server:1"))
	updated(t, c, set, "server:1")
	history := watchPods(t, c, "pg-")

	run(snippet("kubectl apply"), "")
	steering := runAsDeployment(t, c, program)
	run(snippet("kubectl label"), "")

	example, err := os.ReadFile("../../examples/postgresql/postgresql.yaml")
	succeed(t, err)
	probePath := regexp.MustCompile("/read-only[^`]*").FindString(string(page))
	for _, line := range append(strings.Split(snippet("updateLast"), "\n"), `path: "`+probePath+`"`) {
		if !strings.Contains(string(example), line) {
			t.Errorf("the manual has %q, but the example does not", line)
		}
	}
	steered := regexp.MustCompile(`minReadySeconds: \d+`).ReplaceAllString(snippet("updateLast"), "minReadySeconds: 1") // for speed
	if output, _ := shell(apply, manualSet(steered, "server:1")); !strings.Contains(output, "rollingUpdate") {
		t.Errorf("the manual says that server-side apply is refused without the patch, but kubectl says: %s", output)
	}
	run(snippet(`"OnDelete"`), "")
	run(apply, manualSet(steered, "bad:2"))
	testenv.Eventually(t, func() string { return lacksImages(t, c, "pg", "bad:2", "server:1") })
	run(apply, manualSet(steered, "slow:2"))
	updated(t, c, set, "slow:2")
	history.expect(t, 1, "pg-0 pg-0 pg-1")

	// The Roles do not cover nodes, and the user of a DaemonSet learns that.
	daemons := newFleetScene(t, c, 3, "lacks-nodes", "{}")
	awaitEvent(t, c, "lacks-nodes", "InvalidSteering", "no permission to get nodes")
	succeed(t, c.Delete(t.Context(), daemons.ds))

	run(snippet(`"RollingUpdate"`), "")
	run(apply, manualSet(unsteered, "slow:2"))
	succeed(t, c.Get(t.Context(), client.ObjectKeyFromObject(set), set))
	if set.Spec.UpdateStrategy.Type != appsv1.RollingUpdateStatefulSetStrategyType || len(set.Annotations) > 0 {
		t.Errorf("at the end, the strategy is %s, with the annotations %v", set.Spec.UpdateStrategy.Type, set.Annotations)
	}
	history.expect(t, 1, "pg-0 pg-0 pg-1")
	steering.Stop(syscall.SIGTERM)
	if log := steering.Output.String(); strings.Contains(log, "forbidden") {
		t.Errorf("a permission is missing:\n%s", log)
	}
}

// manualSet completes the lines of the manual to a StatefulSet.
func manualSet(lines, image string) string {
	return strings.NewReplacer(
		"metadata:\n", "apiVersion: apps/v1\nkind: StatefulSet\nmetadata:\n  name: pg\n",
		"spec:\n", fmt.Sprintf(`spec:
  replicas: 2
  selector: {matchLabels: {app: pg}}
  template:
    metadata: {labels: {app: pg}}
    spec:
      containers:
      - name: main
        image: %q
`, image)).Replace(lines)
}

// runAsDeployment runs the program with the arguments and the permissions of its pods.
func runAsDeployment(t *testing.T, c *testenv.Cluster, program string) *testenv.Process {
	deployment := &appsv1.Deployment{}
	succeed(t, c.Get(t.Context(), client.ObjectKey{Namespace: "default", Name: "kubeplan-steer"}, deployment))
	pod := deployment.Spec.Template.Spec
	if image := pod.Containers[0].Image; image != manualImage {
		t.Errorf("the Deployment has the image %s, want %s", image, manualImage)
	}
	arguments := []string{"--metrics-bind-address=0", "--health-probe-bind-address=0"}
	for _, argument := range pod.Containers[0].Args {
		arguments = append(arguments, strings.ReplaceAll(argument, "$(NAMESPACE)", deployment.Namespace))
	}
	user := c.User("system:serviceaccount:default:" + pod.ServiceAccountName)
	awaitPermissions(t, user.Config(), deployment.Namespace)
	return c.RunProgram(user, program, arguments...)
}
