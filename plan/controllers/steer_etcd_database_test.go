package controllers_test

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"net/http"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"

	"github.com/kubeplan/kubeplan/plan/controllers/testenv"
)

// etcdDatabase is a StatefulSet whose three pods are real etcd processes.
type etcdDatabase struct {
	t       *testing.T
	cluster *testenv.Cluster
	set     *appsv1.StatefulSet
	members []*etcdMember

	mu sync.Mutex
	// serving has the members that have passed a probe, and were not told to stop since.
	serving      []*etcdMember
	quorumLosses int      // how often only one member was left
	deleted      []string // the role of each deleted pod, as etcd itself has reported it
}

// etcdMember is what the pods of one ordinal share: the addresses and the volume.
type etcdMember struct{ name, clientURL, peerURL, folder string }

var etcdDatabases atomic.Int32

// startEtcd creates the StatefulSet with a budget of one pod, and waits until the pods are ready.
func startEtcd(t *testing.T, c *testenv.Cluster, isSteered bool) *etcdDatabase {
	t.Helper()
	number := etcdDatabases.Add(1)
	name, strategy := fmt.Sprint("etcd", number), "RollingUpdate"
	if isSteered {
		strategy = "OnDelete"
	}
	db := &etcdDatabase{t: t, cluster: c}
	db.set = c.Apply(t, fmt.Sprintf(`
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: %s}
spec:
  replicas: 3
  podManagementPolicy: Parallel
  updateStrategy: {type: %s}
  selector: {matchLabels: {app: %[1]s}}
  template:
    metadata: {labels: {app: %[1]s}}
    spec: {nodeName: loopback, containers: [{name: main, image: "etcd:1"}]}
`, name, strategy))[0].(*appsv1.StatefulSet)

	// With an address of its own, nothing else takes the ports of a member that restarts.
	urls := freeURLs(t, fmt.Sprint("127.0.1.", 1+number%250), 6)
	for i := range 3 {
		db.members = append(db.members, &etcdMember{
			name: fmt.Sprint(name, "-", i), clientURL: urls[i], peerURL: urls[3+i], folder: t.TempDir(),
		})
	}
	var kubelets sync.WaitGroup
	for _, member := range db.members {
		kubelets.Go(func() { (&etcdKubelet{db: db, member: member}).run(t.Context()) })
	}
	t.Cleanup(kubelets.Wait)
	updated(t, c, db.set, "etcd:1")
	addBudget(t, c, name, 1)
	return db
}

func freeURLs(t *testing.T, host string, count int) (urls []string) {
	t.Helper()
	for range count {
		listener, err := net.Listen("tcp", host+":0")
		if err != nil { // macOS has only one loopback address
			listener, err = net.Listen("tcp", "127.0.0.1:0")
		}
		if err != nil {
			t.Fatal(err)
		}
		defer listener.Close()
		urls = append(urls, "http://"+listener.Addr().String())
	}
	return urls
}

// command returns the container of a member. With the image etcd:crash, etcd exits at once.
func (db *etcdDatabase) command(m *etcdMember, image string) *exec.Cmd {
	var peers []string
	for _, peer := range db.members {
		peers = append(peers, peer.name+"="+peer.peerURL)
	}
	etcd := exec.Command(filepath.Join(db.cluster.Programs(), "etcd"),
		"--name", m.name, "--data-dir", m.folder, "--initial-cluster", strings.Join(peers, ","),
		"--listen-client-urls", m.clientURL, "--advertise-client-urls", m.clientURL,
		"--listen-peer-urls", m.peerURL, "--initial-advertise-peer-urls", m.peerURL)
	if image == "etcd:crash" {
		etcd.Args = append(etcd.Args, "--no-such-flag")
	}
	return etcd
}

func (db *etcdDatabase) setServing(m *etcdMember, serves bool) {
	db.mu.Lock()
	defer db.mu.Unlock()
	switch i := slices.Index(db.serving, m); {
	case serves && i < 0:
		db.serving = append(db.serving, m)
	case !serves && i >= 0:
		db.serving = slices.Delete(db.serving, i, i+1)
		if len(db.serving) == 1 {
			db.quorumLosses++
		}
	}
}

func (db *etcdDatabase) noteDeletion(m *etcdMember) {
	role := "follower"
	if status, err := m.status(); err == nil && status.leads() {
		role = "leader"
	}
	db.mu.Lock()
	defer db.mu.Unlock()
	db.deleted = append(db.deleted, role)
}

// moveLeader makes a member the leader, and waits until the labels of the pods say so.
func (db *etcdDatabase) moveLeader(ordinal int) {
	testenv.Eventually(db.t, func() string {
		if status, err := db.members[ordinal].status(); err != nil || !status.leads() {
			for _, m := range db.members { // only the leader accepts the request
				request := map[string]any{"targetID": status.Header.MemberID}
				err = errors.Join(err, m.call("maintenance/transfer-leadership", request, new(any)))
			}
			return fmt.Sprint("the leadership has not moved: ", err)
		}
		for i, pod := range pods(db.t, db.cluster, db.set.Name) {
			if (pod.Labels["role"] == "leader") != (i == ordinal) {
				return "the role of " + pod.Name + " is out of date"
			}
		}
		return ""
	})
}

// term returns the term of Raft. Each election raises it by one.
func (db *etcdDatabase) term() (term int) {
	testenv.Eventually(db.t, func() string {
		status, err := db.members[0].status()
		if err != nil {
			return err.Error()
		}
		term = status.RaftTerm
		return ""
	})
	return term
}

// write writes a new key every 20 ms until the context ends. As behind a Service, the serving
// members take turns. A failed write is not repeated.
func (db *etcdDatabase) write(ctx context.Context) (acknowledged []string, failed int) {
	for i := 0; ctx.Err() == nil; i++ {
		db.mu.Lock()
		serving := slices.Clone(db.serving)
		db.mu.Unlock()
		key := fmt.Sprint("key", i)
		request := map[string]any{"key": []byte(key)}
		if len(serving) > 0 && serving[i%len(serving)].call("kv/put", request, new(any)) == nil {
			acknowledged = append(acknowledged, key)
		} else {
			failed++
		}
		time.Sleep(20 * time.Millisecond)
	}
	return acknowledged, failed
}

// countLost returns how many of the keys are missing in at least one member.
func (db *etcdDatabase) countLost(keys []string) (lost int) {
	copies := map[string]int{}
	for _, m := range db.members {
		var stored struct{ Kvs []struct{ Key []byte } }
		testenv.Eventually(db.t, func() string {
			allKeys := map[string]any{"key": []byte{0}, "range_end": []byte{0}}
			if err := m.call("kv/range", allKeys, &stored); err != nil {
				return err.Error()
			}
			return ""
		})
		for _, pair := range stored.Kvs {
			copies[string(pair.Key)]++
		}
	}
	for _, key := range keys {
		if copies[key] < len(db.members) {
			lost++
		}
	}
	return lost
}

var etcdClient = &http.Client{Timeout: time.Second}

// call sends a request to the JSON API of etcd.
func (m *etcdMember) call(method string, request map[string]any, into any) error {
	body, err := json.Marshal(request)
	if err != nil {
		return err
	}
	response, err := etcdClient.Post(m.clientURL+"/v3/"+method, "application/json", bytes.NewReader(body))
	if err != nil {
		return err
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		return fmt.Errorf("%s of %s: %s", method, m.name, response.Status)
	}
	return json.NewDecoder(response.Body).Decode(into)
}

// isReady is the readiness probe: a linearizable read, as in "etcdctl endpoint health".
func (m *etcdMember) isReady() bool {
	return m.call("kv/range", map[string]any{"key": []byte("health")}, new(any)) == nil
}

type etcdStatus struct {
	Header struct {
		MemberID string `json:"member_id"`
	}
	Leader   string
	RaftTerm int `json:"raftTerm,string"`
}

func (s etcdStatus) leads() bool { return s.Leader == s.Header.MemberID }

func (m *etcdMember) status() (status etcdStatus, err error) {
	err = m.call("maintenance/status", map[string]any{}, &status)
	return status, err
}
