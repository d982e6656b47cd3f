package controllers_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/plan/controllers/internal/await"
	"github.com/kubeplan/kubeplan/plan/controllers/testenv"
)

// TestSteerEtcd updates a real database beside kube-controller-manager, while a client writes. The
// leader has the highest ordinal, so RollingUpdate would delete it first.
func TestSteerEtcd(t *testing.T) {
	if testing.Short() {
		t.Skip("it runs a control plane and three etcd members")
	}
	t.Parallel()
	c := testenv.Start(t)
	c.RunKubernetes("statefulset-controller", "disruption-controller")
	runSteering(t, c)
	run := &etcdRun{isSteered: true, leader: 2}
	run.play(t, c, goodRelease)
	t.Logf("%+v", run.etcdFigures)
}

// TestSteerEtcdScenes plays each scene three times, with each member as the first leader. Run it
// with -real-time -v to see the table.
func TestSteerEtcdScenes(t *testing.T) {
	if !*runsRealTime {
		t.Skip("it takes 3 minutes: add -real-time")
	}
	program := buildProgram(t)
	c := testenv.Start(t)
	c.RunKubernetes("statefulset-controller", "disruption-controller")
	user := c.User("steering", "system:masters")
	start := func() *testenv.Process {
		return c.RunProgram(user, program, "--steer", "--leader-elect=false",
			"--metrics-bind-address=0", "--health-probe-bind-address=0")
	}
	var restarting sync.Mutex
	steering := start()
	killSteering := func() {
		restarting.Lock()
		defer restarting.Unlock()
		steering.Stop(syscall.SIGKILL)
		steering = start()
	}

	var table strings.Builder
	for _, test := range []struct {
		name      string
		isSteered bool
		scene     func(*etcdRun)
	}{
		{name: "good release, steered", scene: goodRelease, isSteered: true},
		{name: "good release, RollingUpdate", scene: goodRelease},
		{name: "crash and rollback, steered", scene: crashAndRollback, isSteered: true},
		{name: "crash and rollback, RollingUpdate", scene: crashAndRollback},
		{name: "drain, steered", scene: drainDuringRelease, isSteered: true},
		{name: "drain, RollingUpdate", scene: drainDuringRelease},
		{name: "steering is killed", scene: interruptedRelease(killSteering), isSteered: true},
	} {
		runs := make([]etcdRun, 3)
		t.Run(test.name, func(t *testing.T) {
			for leader := range runs {
				t.Run(fmt.Sprint("leader ", leader), func(t *testing.T) {
					t.Parallel()
					runs[leader] = etcdRun{isSteered: test.isSteered, leader: leader}
					runs[leader].play(t, c, test.scene)
				})
			}
		})
		for _, run := range runs {
			fmt.Fprintf(&table, "\n%-34s leader %d: %+v", test.name, run.leader, run.etcdFigures)
		}
	}
	t.Log(table.String())
}

func goodRelease(r *etcdRun) {
	r.release("etcd:2")
	r.await("etcd:2")
	r.expectLeaderLast()
}

func crashAndRollback(r *etcdRun) {
	r.release("etcd:crash")
	var crashing corev1.Pod
	testenv.Eventually(r.t, func() string {
		for _, pod := range r.pods() {
			if statuses := pod.Status.ContainerStatuses; len(statuses) > 0 && statuses[0].RestartCount >= 2 {
				crashing = pod
				return ""
			}
		}
		return "no pod is in a crash loop"
	})
	r.release("etcd:1")
	// RollingUpdate may wait for ever for the broken pod. Kubernetes' manual says to delete it then.
	isCrashing := func(pod corev1.Pod) bool { return pod.UID == crashing.UID }
	for start := time.Now(); !r.isSteered && slices.ContainsFunc(r.pods(), isCrashing); time.Sleep(time.Second) {
		if time.Since(start) > 20*time.Second && r.db.cluster.Delete(r.t.Context(), &crashing) == nil {
			r.ManualDeletions++
		}
	}
	r.await("etcd:1")
	if r.isSteered { // the same pod twice, and no other
		r.history.expect(r.t, 1, crashing.Name+" "+crashing.Name)
	}
}

// drainDuringRelease drains the node of the pod that the update would replace last.
func drainDuringRelease(r *etcdRun) {
	last := 0
	if r.isSteered {
		last = r.leader
	}
	r.release("etcd:2")
	r.history.awaitDeletions(r.t, 1)
	drainPod(r.t, r.db.cluster, r.db.set.Name, last)
	// The eviction moves the leader. Steering then waits for a minute, and r.await would give up.
	succeed(r.t, await.Until(50*time.Millisecond, 2*time.Minute, func() string {
		return lacksImages(r.t, r.db.cluster, r.db.set.Name, "etcd:2", "etcd:2", "etcd:2")
	}))
	r.await("etcd:2")
}

// interruptedRelease calls interrupt after each deletion of a follower.
func interruptedRelease(interrupt func()) func(*etcdRun) {
	return func(r *etcdRun) {
		r.release("etcd:2")
		for followers := 1; followers <= 2; followers++ {
			r.history.awaitDeletions(r.t, followers)
			interrupt()
		}
		r.await("etcd:2")
		r.expectLeaderLast()
	}
}

// etcdRun is one scene on a database of its own.
type etcdRun struct {
	isSteered bool
	leader    int // the ordinal of the first leader
	etcdFigures

	t       *testing.T
	db      *etcdDatabase
	history *podHistory
}

type etcdFigures struct {
	Elections, QuorumLosses          int
	Writes, FailedWrites, LostWrites int
	ManualDeletions                  int
	Took                             time.Duration
}

// play plays a scene while a client writes. A steered database has to keep its quorum and its data.
func (r *etcdRun) play(t *testing.T, c *testenv.Cluster, scene func(*etcdRun)) {
	r.t, r.db = t, startEtcd(t, c, r.isSteered)
	r.db.moveLeader(r.leader)
	if r.isSteered { // only now, because steering waits for a minute if it sees the leader move
		annotate(t, c, "{updateLast: role=leader, evict: true}", r.db.set)
	}
	r.history = watchPods(t, c, r.db.set.Name+"-")
	firstTerm, start := r.db.term(), time.Now()

	var acknowledged []string
	func() {
		var writer sync.WaitGroup
		defer writer.Wait()
		ctx, stop := context.WithCancel(t.Context())
		defer stop()
		writer.Go(func() { acknowledged, r.FailedWrites = r.db.write(ctx) })
		scene(r)
	}()

	r.Took = time.Since(start).Round(time.Second)
	r.Writes = len(acknowledged) + r.FailedWrites
	r.LostWrites = r.db.countLost(acknowledged)
	r.Elections = r.db.term() - firstTerm
	r.db.mu.Lock()
	defer r.db.mu.Unlock()
	r.QuorumLosses = r.db.quorumLosses
	if len(acknowledged) == 0 {
		t.Error("etcd has acknowledged no write")
	}
	if r.isSteered && (r.QuorumLosses > 0 || r.LostWrites > 0) {
		t.Errorf("etcd has lost its quorum or an acknowledged write: %+v", r.etcdFigures)
	}
}

func (r *etcdRun) release(image string) { setImage(r.t, r.db.cluster, r.db.set, image) }
func (r *etcdRun) await(image string)   { updated(r.t, r.db.cluster, r.db.set, image) }
func (r *etcdRun) pods() []corev1.Pod   { return pods(r.t, r.db.cluster, r.db.set.Name) }

// expectLeaderLast does not require that the last pod leads: on a busy machine, etcd may elect an
// updated member by itself.
func (r *etcdRun) expectLeaderLast() {
	r.db.mu.Lock()
	defer r.db.mu.Unlock()
	if roles := r.db.deleted; r.isSteered && (len(roles) != 3 || slices.Contains(roles[:2], "leader")) {
		r.t.Errorf("the deleted pods had the roles %v, want the leader last", roles)
	}
}
