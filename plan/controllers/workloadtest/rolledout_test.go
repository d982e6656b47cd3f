package workloadtest_test

import (
	"regexp"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/kubeplan/kubeplan/plan/controllers/workloadtest"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// allStrategies returns a workload for each kind and update strategy. Their pods run the image
// "migrate" first, and then the image "web".
func allStrategies() map[string]client.Object {
	replicas := new(int32(2))
	all := map[string]client.Object{
		"ReplicaSet": &appsv1.ReplicaSet{ObjectMeta: named, Spec: appsv1.ReplicaSetSpec{Replicas: replicas, Selector: selector}},
		"Job":        &batchv1.Job{ObjectMeta: named, Spec: batchv1.JobSpec{Template: jobTemplate()}},
		"CronJob":    cronJob("0 0 1 1 *"),
	}
	for _, strategy := range []appsv1.DeploymentStrategyType{"RollingUpdate", "Recreate"} {
		d := deployment(*replicas, "web")
		d.Spec.Strategy.Type = strategy
		all["Deployment "+string(strategy)] = d
	}
	for _, strategy := range []appsv1.DaemonSetUpdateStrategyType{"RollingUpdate", "OnDelete"} {
		ds := &appsv1.DaemonSet{ObjectMeta: named, Spec: appsv1.DaemonSetSpec{Selector: selector}}
		ds.Spec.UpdateStrategy.Type = strategy
		all["DaemonSet "+string(strategy)] = ds
	}
	for name, strategy := range map[string]appsv1.StatefulSetUpdateStrategy{
		"RollingUpdate": {Type: "RollingUpdate"},
		"partition":     {RollingUpdate: &appsv1.RollingUpdateStatefulSetStrategy{Partition: replicas}},
		"OnDelete":      {Type: "OnDelete"},
		"Recreate":      {Type: "Recreate"},
	} {
		spec := appsv1.StatefulSetSpec{Replicas: replicas, Selector: selector, UpdateStrategy: strategy}
		all["StatefulSet "+name] = &appsv1.StatefulSet{ObjectMeta: named, Spec: spec}
	}
	for name, workload := range all {
		pod := workloads.Template(workload)
		pod.Labels = selector.MatchLabels
		pod.Spec.InitContainers = []corev1.Container{{Name: "migrate", Image: "migrate"}}
		pod.Spec.Containers = []corev1.Container{{Name: "web", Image: "web"}}
		all[name] = workload.DeepCopyObject().(client.Object)
	}
	return all
}

// podHealth is the behavior of an image, and the words for it in a failure.
type podHealth struct {
	image    string
	behavior workloadtest.Behavior
	cause    string
}

var podHealths = map[string]podHealth{
	"missing image":           {image: "web", behavior: workloadtest.CannotBePulled, cause: "image web"},
	"crashing init container": {image: "migrate", behavior: workloadtest.FinishesAfter(0, 1), cause: "with code 1"},
	"unready pod":             {image: "web", behavior: workloadtest.NeverReady, cause: "running"},
	"healthy":                 {image: "web", behavior: workloadtest.Usual},
}

// expectVerdict checks that RolledOut, Why and the log of Settle all name the cause, or all are
// silent.
func (h podHealth) expectVerdict(t *testing.T, workload client.Object, clusterFor func(testing.TB) cluster) {
	t.Helper()
	log := &logged{TB: t}
	if _, isCronJob := workload.(*batchv1.CronJob); isCronJob {
		clusterFor(log).RolledOut(workload)
		log.expectLine("Check its Jobs")
		return
	}
	failure := failureOf(t, func(t testing.TB) { clusterFor(t).RolledOut(workload) })
	why := clusterFor(log).Why(workload)
	clusterFor(log).Settle()
	log.expectLine(h.cause)
	for name, got := range map[string]string{"RolledOut": failure, "Why": why} {
		if !strings.Contains(got, h.cause) || h.cause == "" && got != "" {
			t.Errorf("%s says %q, want %q", name, got, h.cause)
		}
	}
}

// expectLine checks that the log has only one line with a text, or none if the text is empty. Then
// it clears the log.
func (l *logged) expectLine(text string) {
	l.Helper()
	wantLines := 1
	if text == "" {
		wantLines = 0
	}
	if len(l.lines) != wantLines || !strings.Contains(strings.Join(l.lines, ""), text) {
		l.Errorf("the log is %q, want %q", l.lines, text)
	}
	l.lines = nil
}

// Each check fails for a broken workload, or logs what it does not check.
func TestBrokenWorkloads(t *testing.T) {
	for name, health := range podHealths {
		for strategy, workload := range allStrategies() {
			t.Run(strategy+", "+name, func(t *testing.T) {
				fakeCluster := workloadtest.Fake(t, fake.NewClientBuilder().WithObjects(workload).Build())
				fakeCluster.Image(health.image, health.behavior)
				health.expectVerdict(t, workload, func(t testing.TB) cluster { return fakeCluster.For(t) })
			})
		}
	}
}

// Why names a cause at once, but does not pretend that minutes have passed.
func TestWhyAddsNoTime(t *testing.T) {
	job := func(managedBy *string) *batchv1.Job {
		return &batchv1.Job{ObjectMeta: named, Spec: batchv1.JobSpec{ManagedBy: managedBy, Template: jobTemplate()}}
	}
	gated := deployment(1, "web")
	gated.Spec.Template.Spec.ReadinessGates = []corev1.PodReadinessGate{{ConditionType: "example.com/gate"}}
	recreated := deployment(1, "web")
	recreated.Spec.Strategy.Type = appsv1.RecreateDeploymentStrategyType
	for name, tt := range map[string]struct {
		workload  client.Object
		isUpdated bool
		want      string // a regular expression
	}{
		"a new Job":                   {workload: job(nil), want: `^the Job has been running for 5s$`},
		"a Job of another controller": {workload: job(new("example.com/queue")), want: `example.com/queue .* test has not waited$`},
		"a readiness gate":            {workload: gated, want: `example.com/gate is not true \(Pod [^.]*$`},
		"a pod that stops":            {workload: recreated, isUpdated: true, want: `^pod \S+ is terminating$`},
	} {
		t.Run(name, func(t *testing.T) {
			c := fake.NewClientBuilder().WithObjects(tt.workload).Build()
			cluster := workloadtest.Fake(t, c)
			cluster.Image("job", workloadtest.FinishesAfter(time.Minute, 0))
			cluster.Image("web", workloadtest.Behavior{Stop: 20 * time.Second})
			if tt.isUpdated {
				cluster.Settle()
				workloads.Template(get(t, c, tt.workload)).Spec.Containers[0].Image = "web:2"
				check(t, c.Update(t.Context(), tt.workload))
			}
			cluster.Advance(5 * time.Second)
			if why := cluster.Why(tt.workload); !regexp.MustCompile(tt.want).MatchString(why) {
				t.Errorf("got %q, want %s", why, tt.want)
			}
		})
	}
}

// A test can use these behaviors to keep a Job running. Or it has overlooked that they do.
func TestEndlessContainers(t *testing.T) {
	const (
		endlessJob  = "a Job never ends"
		endlessInit = "an init container of image migrate never ends"
	)
	slow := workloadtest.ReadyAfter(time.Second)
	slowAndEnds := workloadtest.Behavior{Ready: time.Second, Ends: true}
	unreadyAndEnds := workloadtest.Behavior{NeverReady: true, Ends: true}
	for name, tt := range map[string]struct {
		strategy string
		image    string
		behavior workloadtest.Behavior
		want     string
	}{
		"NeverReady":           {strategy: "Job", image: "web", behavior: workloadtest.NeverReady, want: endlessJob},
		"ReadyAfter":           {strategy: "Job", image: "web", behavior: slow, want: endlessJob},
		"NeverReady with Ends": {strategy: "Job", image: "web", behavior: unreadyAndEnds},
		"Ready with Ends":      {strategy: "Job", image: "web", behavior: slowAndEnds},

		"init, ReadyAfter":           {strategy: "Job", image: "migrate", behavior: slow},
		"init, NeverReady":           {strategy: "Job", image: "migrate", behavior: workloadtest.NeverReady, want: endlessInit},
		"init, NeverReady with Ends": {strategy: "Deployment Recreate", image: "migrate", behavior: unreadyAndEnds, want: endlessInit},
	} {
		t.Run(name, func(t *testing.T) {
			workload := allStrategies()[tt.strategy]
			fakeCluster := workloadtest.Fake(t, fake.NewClientBuilder().WithObjects(workload).Build())
			fakeCluster.Image(tt.image, tt.behavior)
			health := podHealth{tt.image, tt.behavior, tt.want}
			health.expectVerdict(t, workload, func(t testing.TB) cluster { return fakeCluster.For(t) })
		})
	}
}

// These workloads count as rolled out, because a correct test may expect that. The log has a
// warning.
func TestUncheckedWorkloads(t *testing.T) {
	badImage := func(cluster *workloadtest.FakeCluster, workload client.Object) {
		cluster.Image("bad", workloadtest.CannotBePulled)
		workloads.Template(workload).Spec.Containers[0].Image = "bad"
	}
	for name, tt := range map[string]struct {
		strategy     string
		edit         func(*workloadtest.FakeCluster, client.Object)
		want         string
		wantOfSettle string
	}{
		"StatefulSet with old pods": {strategy: "StatefulSet OnDelete", edit: badImage, want: "Check status.updatedReplicas"},
		"DaemonSet with old pods":   {strategy: "DaemonSet OnDelete", edit: badImage, want: "Check status.updatedNumberScheduled"},
		"partition":                 {strategy: "StatefulSet partition", edit: badImage, want: "Check status.updatedReplicas"},
		"no Node": {
			strategy: "DaemonSet RollingUpdate",
			edit: func(_ *workloadtest.FakeCluster, ds client.Object) {
				workloads.Template(ds).Spec.NodeSelector = map[string]string{"pool": "gpu"}
			},
			want:         "selects no Node",
			wantOfSettle: "selects no Node",
		},
		"broken Jobs": {
			strategy: "CronJob",
			edit: func(cluster *workloadtest.FakeCluster, cronJob client.Object) {
				badImage(cluster, cronJob)
				cronJob.(*batchv1.CronJob).Spec.Schedule = "* * * * *"
			},
			want:         "Check its Jobs",
			wantOfSettle: "Check its Jobs",
		},
		"healthy Jobs": {
			strategy: "CronJob",
			edit: func(_ *workloadtest.FakeCluster, cronJob client.Object) {
				cronJob.(*batchv1.CronJob).Spec.Schedule = "* * * * *"
			},
			want: "Check its Jobs",
		},
		"ready surplus pod": {
			strategy: "StatefulSet RollingUpdate",
			edit: func(cluster *workloadtest.FakeCluster, set client.Object) {
				cluster.SetPodReady(&corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "web-0"}}, false)
				cluster.Settle()
				set.(*appsv1.StatefulSet).Spec.Replicas = new(int32(1))
			},
			want: "Check status.replicas",
		},
		"no pod can crash": {
			strategy: "Deployment RollingUpdate",
			edit: func(cluster *workloadtest.FakeCluster, d client.Object) {
				cluster.Image("web", workloadtest.FinishesAfter(time.Hour, 1))
				d.(*appsv1.Deployment).Spec.Replicas = new(int32(0))
			},
		},
		"late crash": {
			strategy: "Deployment RollingUpdate",
			edit: func(cluster *workloadtest.FakeCluster, _ client.Object) {
				cluster.Image("web", workloadtest.FinishesAfter(time.Hour, 1))
			},
			want: "container web exits after 1h0m0s",
		},
	} {
		t.Run(name, func(t *testing.T) {
			workload, log := allStrategies()[tt.strategy], &logged{TB: t}
			c := fake.NewClientBuilder().WithObjects(workload).Build()
			cluster := workloadtest.Fake(t, c)
			cluster.Settle()
			patch := client.MergeFrom(workload.DeepCopyObject().(client.Object))
			tt.edit(cluster, workload)
			check(t, c.Patch(t.Context(), workload, patch))
			cluster.Advance(90 * time.Second)

			cluster.For(log).RolledOut(workload)
			log.expectLine(tt.want)
			expect(t, cluster.For(log).Why(workload), "")
			log.expectLine(tt.want)
			cluster.For(log).Settle()
			log.expectLine(tt.wantOfSettle)
		})
	}
}

func TestUncheckedDeletions(t *testing.T) {
	for want, deleted := range map[string]client.Object{
		"it is being deleted": deployment(1, "web"),
		"the Node of pod":     &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "node1"}},
	} {
		d, log := deployment(1, "web"), &logged{TB: t}
		d.Finalizers = []string{"example.com/cleanup"}
		c := fake.NewClientBuilder().WithObjects(d).Build()
		cluster := workloadtest.Fake(log, c)
		cluster.RolledOut(d)
		check(t, c.Create(t.Context(), &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "node2"}}))
		check(t, c.Delete(t.Context(), deleted))
		cluster.RolledOut(d)
		log.expectLine(want)
	}
}

// A restart in the past is no reason to give up on a pod that is terminating.
func TestUpdateOfRestartedPod(t *testing.T) {
	set := smallSet("web")
	c := fake.NewClientBuilder().WithObjects(set).Build()
	cluster := workloadtest.Fake(t, c)
	cluster.Image("db:1", workloadtest.Behavior{Stop: 10 * time.Second})
	cluster.Settle()
	cluster.Finish(&corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "web-0"}}, 1)
	cluster.Settle()
	get(t, c, set).Spec.Template.Spec.Containers[0].Image = "db:2"
	check(t, c.Update(t.Context(), set))
	cluster.RolledOut(set)
	expectReady(t, c, 2, "db:2")
}
