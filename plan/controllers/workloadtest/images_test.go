package workloadtest_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/kubeplan/kubeplan/plan/controllers/workloadtest"
)

func containersOf(pod *corev1.Pod) string {
	var parts []string
	for _, s := range slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses) {
		parts = append(parts, fmt.Sprintf("%s ready=%t restarts=%d", s.Image, s.Ready, s.RestartCount))
	}
	return strings.Join(parts, ", ")
}

// testNewImage updates a container and a sidecar in place, and rolls a missing image back.
func testNewImage(t *testing.T, c client.Client, cluster cluster) {
	cluster.Image("web:2", workloadtest.ReadyAfter(3*time.Second))
	cluster.Image("proxy:bad", workloadtest.CannotBePulled)
	pod := &corev1.Pod{ObjectMeta: named, Spec: template("web:1").Spec}
	pod.Spec.InitContainers = []corev1.Container{{Name: "proxy", Image: "proxy:1", RestartPolicy: new(corev1.ContainerRestartPolicyAlways)}}
	check(t, c.Create(t.Context(), pod))
	cluster.Settle()
	for _, step := range []struct{ sidecar, main, want string }{
		{"proxy:1", "web:2", "proxy:1 ready=true restarts=0, web:2 ready=true restarts=1"},
		{"proxy:2", "web:2", "proxy:2 ready=true restarts=1, web:2 ready=true restarts=1"},
		{"proxy:bad", "web:2", "proxy:2 ready=false restarts=1, web:2 ready=true restarts=1"},
		{"proxy:2", "web:2", "proxy:2 ready=true restarts=2, web:2 ready=true restarts=1"},
	} {
		pod = get(t, c, pod)
		patch := client.MergeFrom(pod.DeepCopy())
		pod.Spec.InitContainers[0].Image, pod.Spec.Containers[0].Image = step.sidecar, step.main
		check(t, c.Patch(t.Context(), pod, patch))
		cluster.Settle()
		expect(t, containersOf(get(t, c, pod)), step.want)
	}
	check(t, c.Delete(t.Context(), pod))
	cluster.Settle()
}

func TestFakeNewImage(t *testing.T) {
	c := fake.NewClientBuilder().Build()
	testNewImage(t, c, workloadtest.Fake(t, c))
}

// Each call of Settle has new kubelets, which know only the status of a pod.
func TestSettleAfterNewImage(t *testing.T) {
	pod := &corev1.Pod{ObjectMeta: named, Spec: template("web:1").Spec}
	pod.Spec.NodeName, pod.Status.Phase = "node1", corev1.PodRunning
	pod.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: pod.Spec.Containers[0].Name, Image: "docker.io/web:1", Ready: true}}
	c := fake.NewClientBuilder().WithObjects(pod).Build()
	workloadtest.Settle(t.Context(), t, c)
	expect(t, containersOf(get(t, c, pod)), "docker.io/web:1 ready=true restarts=0")

	pod = get(t, c, pod)
	pod.Spec.Containers[0].Image = "web:2"
	check(t, c.Update(t.Context(), pod))
	workloadtest.Settle(t.Context(), t, c)
	expect(t, containersOf(get(t, c, pod)), "web:2 ready=true restarts=1")
}

func TestFakeKeepsARestartThatTheTestReports(t *testing.T) {
	c := fake.NewClientBuilder().Build()
	cluster := workloadtest.Fake(t, c)
	pod := &corev1.Pod{ObjectMeta: named, Spec: template("web:1").Spec}
	check(t, c.Create(t.Context(), pod))
	cluster.Settle()

	pod = get(t, c, pod)
	pod.Spec.Containers[0].Image = "web:2"
	check(t, c.Update(t.Context(), pod))
	pod.Status.ContainerStatuses[0].Image = "web:2"
	pod.Status.ContainerStatuses[0].RestartCount++
	check(t, c.Status().Update(t.Context(), pod))
	cluster.Settle()
	expect(t, containersOf(get(t, c, pod)), "web:2 ready=true restarts=1")

	// The simulated kubelet still notices the next image.
	pod = get(t, c, pod)
	pod.Spec.Containers[0].Image = "web:1"
	check(t, c.Update(t.Context(), pod))
	cluster.Settle()
	expect(t, containersOf(get(t, c, pod)), "web:1 ready=true restarts=2")
}

// inPlace runs two pods, and changes the image of the next one unless it waits for a pod.
func inPlace(waitsFor func(*corev1.Pod) bool) faulty {
	return func(ctx context.Context, c client.Client, resource *corev1.ConfigMap) error {
		var pods []*corev1.Pod
		for _, name := range []string{"web-0", "web-1"} {
			pod := &corev1.Pod{ObjectMeta: owned(c, resource, name)}
			if c.Get(ctx, client.ObjectKeyFromObject(pod), pod) != nil {
				pod.Spec = template(resource.Data["image"]).Spec
				return c.Create(ctx, pod)
			}
			if pod.Status.Phase == corev1.PodFailed {
				return c.Delete(ctx, pod)
			}
			pods = append(pods, pod)
		}
		for _, pod := range pods {
			if container := &pod.Spec.Containers[0]; container.Image != resource.Data["image"] && !slices.ContainsFunc(pods, waitsFor) {
				container.Image = resource.Data["image"]
				return c.Update(ctx, pod)
			}
		}
		return nil
	}
}

func TestSearchInPlace(t *testing.T) {
	skipIfShort(t)
	isUnready := func(pod *corev1.Pod) bool { return !strings.Contains(containersOf(pod), "ready=true") }
	isUpdating := func(pod *corev1.Pod) bool {
		return isUnready(pod) || pod.Status.ContainerStatuses[0].Image != pod.Spec.Containers[0].Image
	}
	const violated = "MinReady(1) is violated: 0 pods are ready, "
	for name, test := range map[string]struct {
		waitsFor    func(*corev1.Pod) bool
		image, want string
	}{
		"one by one":            {isUpdating, "web:2", ""},
		"all at once":           {func(*corev1.Pod) bool { return false }, "web:2", violated + "web-0 is starting"},
		"trusts the old status": {isUnready, "web:2", violated + "web-0 is starting"},
		"a missing image":       {isUnready, "web:bad", "cannot start (its image cannot be pulled)"},
	} {
		_, got := workloadtest.FindFaults(t, func(s *workloadtest.Scenario) {
			inPlace(test.waitsFor).begin(s, resource("web", map[string]string{"replicas": "2", "image": "web:1"}))
			s.Edits = []client.Object{resource("web", map[string]string{"replicas": "2", "image": test.image})}
			s.Images = map[string]workloadtest.Behavior{"web:bad": workloadtest.CannotBePulled}
			s.ReadsOwnWrites = true
			s.MinReady(1)
		})
		if (got == "") != (test.want == "") || !strings.Contains(got, test.want) {
			t.Errorf("%s: want %q, got:\n%s", name, test.want, got)
		}
	}
}
