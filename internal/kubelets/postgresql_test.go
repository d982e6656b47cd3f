//go:build linux

package kubelets

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubeplan/kubeplan/internal/kubelets/cluster"
)

// PostgreSQL runs under Patroni from the file in examples/postgresql, while a client writes. The
// test judges the steered databases, and prints the figures of one with RollingUpdate beside them.
func TestPostgreSQL(t *testing.T) {
	t.Parallel()
	c := cluster.Start(t)
	c.Load(t, cluster.Image{Names: []string{"patroni:1"}, Layers: []string{cluster.Setup(t) + "/patroni"}, User: "999"})
	c.Load(t, cluster.Image{
		Names:      []string{"kubeplan-controllers:dev"},
		Layers:     []string{cluster.ProgramLayer(t, buildControllers(t, c))},
		User:       "65532",
		Entrypoint: []string{"/kubeplan-controllers"},
	})
	c.AddNodes(t, 1) // for the clients and for steering

	play := func(t *testing.T) {
		db := newDatabase(t, c)
		db.goodRelease()
		db.badRelease()
		db.leaderDies()
		if db.namespace == steered {
			db.formerLeaderCannotRejoin()
		}
	}
	playExisting := func(t *testing.T) {
		db := newDatabase(t, c)
		db.adoptTheExample()
		db.formerLeaderRewinds()
		db.formerLeaderCannotRejoin()
	}
	together(t, map[string]func(*testing.T){steered: play, rolling: play, existing: playExisting})
}

// existing is a steered database that was created without checksums and the settings for pg_rewind.
const existing = "existing"

var rewindSettings = regexp.MustCompile(`(?m)^ *(initdb|use_pg_rewind|remove_data_directory_on_rewind_failure):.*\n`)

// A database is the StatefulSet of the example, on three nodes of its own.
type database struct {
	t         *testing.T
	cluster   *cluster.Cluster
	namespace string // steered, rolling or existing
	nodes     []*cluster.Node
	programs  string // the folder of psql in the image
	example   string // the manifest
	dead      string // the pod whose node has no power

	mutex     sync.Mutex
	isDeleted map[types.UID]bool
	deleted   []string // the pods since the last release, in order
}

func newDatabase(t *testing.T, c *cluster.Cluster) *database {
	db := &database{t: t, cluster: c, namespace: filepath.Base(t.Name()), nodes: c.AddNodes(t, replicas), isDeleted: map[types.UID]bool{}}
	image := cluster.Setup(t) + "/patroni"
	db.programs = strings.TrimPrefix(must(filepath.Glob(image + "/usr/lib/postgresql/*/bin"))[0], image)
	c.CreateNamespace(t, db.namespace)
	for _, node := range db.nodes {
		db.kubectl("label", "node", node.Name, "database="+db.namespace)
		db.kubectl("taint", "node", node.Name, "database:NoExecute")
	}
	follow(t, must(c.Client.CoreV1().Pods(db.namespace).Watch(t.Context(), metav1.ListOptions{LabelSelector: "app=pg"})), db.observe)
	db.addVolumes()
	db.kubectl("create", "secret", "generic", "pg",
		"--from-literal=superuser=1st", "--from-literal=replication=2nd", "--from-literal=api=3rd")
	example := db.kubectl("kustomize", "--load-restrictor=LoadRestrictionsNone", must(filepath.Abs("testdata/postgresql")))
	db.example = fill(example, map[string]string{"namespace": db.namespace, "programs": db.programs})
	if db.namespace == existing {
		db.apply(rewindSettings.ReplaceAllString(db.example, ""))
	} else {
		db.apply(db.example)
	}

	if db.namespace != rolling {
		manifest := must(os.ReadFile(*checkout + "/plan/controllers/manifests/kubeplan-steer-namespaced.yaml"))
		if regexp.MustCompile(`(?m)^kind: ClusterRole`).Match(manifest) {
			t.Error("the manifest needs more than Roles")
		}
		db.apply(string(manifest))
		db.kubectl("rollout", "status", "deployment/kubeplan-steer", "--timeout", cluster.Timeout.String())
	} else { // no program steers this namespace
		db.kubectl("patch", "sts", "pg", "--patch", "spec: {updateStrategy: {type: RollingUpdate}}")
	}
	db.untilUpdated()
	return db
}

// addVolumes gives each claim a folder that all nodes see, as they would a network disk.
func (db *database) addVolumes() {
	for ordinal := range replicas {
		claim := fmt.Sprint("data-pg-", ordinal)
		db.apply(fill(`
apiVersion: v1
kind: PersistentVolume
metadata: {name: <namespace>-<claim>}
spec:
  accessModes: [ReadWriteOnce]
  capacity: {storage: 1Ti}
  claimRef: {namespace: <namespace>, name: <claim>}
  hostPath: {path: <folder>}
`, map[string]string{"namespace": db.namespace, "claim": claim, "folder": db.cluster.SharedFolder(db.t, db.namespace+"/"+claim)}))
	}
}

func (db *database) apply(manifest string) {
	db.t.Helper()
	db.cluster.Kubectl(db.t, manifest, "apply", "--namespace", db.namespace, "--filename=-")
}

func (db *database) goodRelease() {
	db.switchOver("pg-2") // RollingUpdate replaces this pod first
	before := db.failovers()
	db.release("VERSION=2")
	db.untilUpdated()
	failovers := db.failovers() - before
	db.report("a good release", failovers)
	db.demand(failovers == 1, "a good release has to cost one failover")
	db.demand(db.lostWrites() == 0, "a good release must lose no write")
}

func (db *database) badRelease() {
	before := db.failovers()
	db.release("PATRONI_REPLICATION_USERNAME=stanbdy")
	db.untilOneIsDeleted()
	time.Sleep(2 * time.Minute) // time to spread
	db.report("a release that breaks replication", db.failovers()-before)
	db.demand(len(db.deletedPods()) == 1, "a bad release has to stop at the first pod")

	db.release("PATRONI_REPLICATION_USERNAME=standby")
	if db.namespace == rolling {
		time.Sleep(time.Minute)
		if db.isUpdated() != nil {
			db.t.Log("the rollback needs a person, who deletes the pod")
			db.kubectl("delete", "pod", "pg-2")
		}
	}
	db.untilUpdated()
	db.report("its rollback", db.failovers()-before)
	db.demand(db.lostWrites() == 0, "a bad release and its rollback must lose no write")
}

// leaderDies cuts the power of the leader pg-0 when pg-2 is updated. The dead pod keeps its label.
// An updated pod may not lead, so Patroni promotes pg-1, which would be deleted next.
func (db *database) leaderDies() {
	db.switchOver("pg-0")
	before := db.failovers()
	db.release("NOFAILOVER=true")
	db.untilOneIsDeleted()
	cluster.Eventually(db.t, "the first pod is back", func() error {
		if status := db.status(); status.UpdatedReplicas == 0 || status.ReadyReplicas < replicas {
			return fmt.Errorf("the status is %s", quote(status))
		}
		return nil
	})

	leader := db.leaders()[0]
	node := db.nodeOf(leader)
	// No controller knows of the fault before Patroni does. So the pause keeps the next deletion for
	// the time in which Patroni has noticed the fault, and Kubernetes has not.
	resume := db.pause()
	node.CutPower(db.t)
	db.dead = leader.Name
	promoted := db.untilLeaderIsNot(leader.Name)
	resume()
	node.WaitFor(db.t, corev1.ConditionUnknown)
	time.Sleep(90 * time.Second) // longer than steering waits for a clear leader
	meanwhile := db.deletedPods()[1:]
	db.t.Logf("the node of the leader %s has no power, and %s leads: deleted %v", leader.Name, promoted, meanwhile)
	db.demand(!slices.Contains(meanwhile, promoted), "the new leader has to stay")
	if db.namespace == rolling {
		return // it may have replaced the only pod that can lead
	}

	lost := db.lostWrites() // replication is asynchronous, so the dead leader may have had the last writes
	db.release("NOFAILOVER=false", "VERSION=3")
	node.Boot(db.t)
	db.dead = ""
	db.untilUpdated()
	db.report("the rest of that update", db.failovers()-before)
	db.demand(slices.Index(db.deletedPods(), promoted) == replicas-1, "the new leader "+promoted+" has to be deleted last")
	db.demand(db.lostWrites() == lost, "the return of the old leader must lose no write")
}

// adoptTheExample applies the example to an existing database, and replaces its pods.
func (db *database) adoptTheExample() {
	db.demand(db.query("show data_checksums") == "off", "the existing database must have no checksums")
	db.apply(db.example)
	db.release("VERSION=2")
	db.untilUpdated()
}

// formerLeaderRewinds crashes the leader. Without use_pg_rewind, that pod becomes ready although it
// replicates nothing.
func (db *database) formerLeaderRewinds() {
	hasLaterData, hasNewCopy := db.crashLeader("700")
	db.demand(hasLaterData && !hasNewCopy, "a former leader has to rewind, and to get the later data")
	db.untilUpdated()
}

// formerLeaderCannotRejoin crashes the leader, and lets pg_rewind fail when that pod returns.
// Without the settings of the example, the pod becomes ready although it replicates nothing.
func (db *database) formerLeaderCannotRejoin() {
	hasLaterData, hasNewCopy := db.crashLeader("400") // pg_rewind fails if it cannot write a file
	db.demand(hasLaterData && hasNewCopy, "a former leader that cannot rewind must be ready only with a new copy")
}

// crashLeader gives a file of the leader an unusual mode, which only a new copy of the database
// resets. Then it reboots the leader's node, and waits until the pod is ready.
func (db *database) crashLeader(mode string) (hasLaterData, hasNewCopy bool) {
	const file = "/data/postgresql/pg_ident.conf"
	former := db.leaders()[0]
	db.kubectl("exec", former.Name, "--", "chmod", mode, file)
	// The last writes reach no replica. They are too few to forbid a failover.
	senders := strings.Join(strings.Fields(db.query("select pid from pg_stat_replication")), " ")
	db.kubectl("exec", former.Name, "--", "sh", "-c", "kill -STOP "+senders)
	db.query("create table before_crash_" + mode + " as select generate_series(1, 2000)")
	db.nodeOf(former).CutPower(db.t)
	db.dead = former.Name
	db.query("create table after_crash_" + mode + " ()")
	db.nodeOf(former).Boot(db.t)
	cluster.Eventually(db.t, "the former leader has restarted, and is ready", func() error {
		pod := must(db.cluster.Client.CoreV1().Pods(db.namespace).Get(db.t.Context(), former.Name, metav1.GetOptions{}))
		if pod.Status.ContainerStatuses[0].ContainerID == former.Status.ContainerStatuses[0].ContainerID || !isPodReady(pod) {
			return fmt.Errorf("its status is %s", quote(pod.Status))
		}
		return nil
	})
	db.dead = ""

	hasLaterData = db.queryPod(former.Name, "select to_regclass('after_crash_"+mode+"') is not null") == "t"
	hasNewCopy = db.kubectl("exec", former.Name, "--", "stat", "--format=%a", file) != mode
	db.t.Logf("the former leader %s is ready. It has a new copy: %v, and the later data: %v", former.Name, hasNewCopy, hasLaterData)
	return hasLaterData, hasNewCopy
}

func (db *database) nodeOf(pod corev1.Pod) *cluster.Node {
	return db.nodes[slices.IndexFunc(db.nodes, func(node *cluster.Node) bool { return node.Name == pod.Spec.NodeName })]
}

func (db *database) switchOver(candidate string) {
	old := db.untilLeaderIsNot("")
	if old == candidate {
		return
	}
	db.kubectl("exec", old, "--", "patronictl", "-c", "/tmp/config", "switchover", "--candidate", candidate, "--force")
	db.untilLeaderIsNot(old)
	time.Sleep(10 * time.Second) // until the probes have seen the old leader restart
	db.untilUpdated()
}

// pause pauses the update after pg-2, and returns the function that resumes it.
func (db *database) pause() (resume func()) {
	if db.namespace == rolling {
		partition := func(number int) {
			db.kubectl("patch", "sts", "pg", "--patch", fmt.Sprintf("spec: {updateStrategy: {rollingUpdate: {partition: %d}}}", number))
		}
		partition(2)
		return func() { partition(0) }
	}
	annotation := db.kubectl("get", "sts", "pg", `--output=jsonpath={.metadata.annotations.kubeplan\.io/steer}`)
	annotate := func(value string) { db.kubectl("annotate", "--overwrite", "sts", "pg", "kubeplan.io/steer="+value) }
	annotate(strings.Replace(annotation, "{", "{paused: true, ", 1))
	return func() { annotate(annotation) }
}

// demand fails the test of a steered database.
func (db *database) demand(holds bool, what string) {
	db.t.Helper()
	if !holds && db.namespace != rolling {
		db.t.Error(what)
	}
}

func (db *database) report(step string, failovers int) {
	db.t.Helper()
	acknowledged := strings.Count(db.kubectl("logs", "client"), "\n") + 1
	db.t.Logf("%s: deleted %v, %d failovers, %d of %d writes lost so far", step, db.deletedPods(), failovers, db.lostWrites(), acknowledged)
	db.demand(acknowledged > 100, "the client has hardly written")
}

func (db *database) kubectl(arguments ...string) string {
	db.t.Helper()
	return db.cluster.Kubectl(db.t, "", append([]string{"--namespace", db.namespace}, arguments...)...)
}

func (db *database) release(variables ...string) {
	db.mutex.Lock()
	db.deleted = nil
	db.mutex.Unlock()
	db.kubectl(append([]string{"set", "env", "sts/pg"}, variables...)...)
}

func (db *database) observe(pod *corev1.Pod, isGone bool) {
	db.mutex.Lock()
	defer db.mutex.Unlock()
	if (isGone || isDeleted(pod)) && !db.isDeleted[pod.UID] {
		db.isDeleted[pod.UID] = true
		db.deleted = append(db.deleted, pod.Name)
	}
}

func (db *database) deletedPods() []string {
	db.mutex.Lock()
	defer db.mutex.Unlock()
	return slices.Clone(db.deleted)
}

func (db *database) untilOneIsDeleted() {
	cluster.Eventually(db.t, "a pod is deleted", func() error {
		if len(db.deletedPods()) == 0 {
			return errors.New("none is")
		}
		return nil
	})
}

func (db *database) untilUpdated() {
	cluster.Eventually(db.t, "all pods are updated and available", db.isUpdated)
}

// leaders returns the pods that have the label of a leader.
func (db *database) leaders() []corev1.Pod {
	options := metav1.ListOptions{LabelSelector: "role in (master,primary)"}
	return must(db.cluster.Client.CoreV1().Pods(db.namespace).List(db.t.Context(), options)).Items
}

func (db *database) untilLeaderIsNot(old string) (leader string) {
	cluster.Eventually(db.t, "another pod than "+old+" leads", func() error {
		for _, pod := range db.leaders() {
			if leader = pod.Name; leader != old {
				return nil
			}
		}
		return errors.New("none does")
	})
	return leader
}

// query asks the leader. Patroni labels a pod as the leader before its promotion has finished.
func (db *database) query(sql string) string {
	var leader string
	cluster.Eventually(db.t, "the leader has left recovery", func() error {
		leader = db.untilLeaderIsNot(db.dead)
		if answer := db.queryPod(leader, "select pg_is_in_recovery()"); answer != "f" {
			return fmt.Errorf("pg_is_in_recovery() is %q in %s", answer, leader)
		}
		return nil
	})
	return db.queryPod(leader, sql)
}

func (db *database) queryPod(pod, sql string) string {
	return db.kubectl("exec", pod, "--", db.programs+"/psql", "--host=/tmp", "--no-align", "--tuples-only", "--command", sql)
}

// failovers reads the timeline, which PostgreSQL raises with each promotion.
func (db *database) failovers() int {
	return int(must(strconv.ParseInt(db.query("select left(pg_walfile_name(pg_current_wal_lsn()), 8)"), 16, 0))) - 1
}

// lostWrites counts the acknowledged rows that the leader does not have.
func (db *database) lostWrites() int {
	acknowledged := strings.Fields(db.kubectl("logs", "client"))
	isStored := map[string]bool{}
	for row := range strings.FieldsSeq(db.query("select n from rows")) {
		isStored[row] = true
	}
	return len(slices.DeleteFunc(acknowledged, func(row string) bool { return isStored[row] }))
}

func (db *database) status() appsv1.StatefulSetStatus {
	set := must(db.cluster.Client.AppsV1().StatefulSets(db.namespace).Get(db.t.Context(), "pg", metav1.GetOptions{}))
	if set.Status.ObservedGeneration != set.Generation {
		return appsv1.StatefulSetStatus{}
	}
	return set.Status
}

func (db *database) isUpdated() error {
	if status := db.status(); status.UpdatedReplicas < replicas || status.AvailableReplicas < replicas {
		return fmt.Errorf("the status is %s", quote(status))
	}
	return nil
}
