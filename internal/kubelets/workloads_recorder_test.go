//go:build linux

package kubelets

import (
	"bytes"
	"encoding/json"
	"errors"
	"maps"
	"path"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/kubeplan/kubeplan/internal/kubelets/cluster"
)

// A workloadRecorder follows the objects of a namespace, and the nodes. plan/why/rollouts_test.go
// describes the lines that it writes.
type workloadRecorder struct {
	namespace

	mutex   sync.Mutex
	current map[string]any    // by Kind/name
	written map[string]any    // the objects as the lines have them
	newest  map[string]string // the last new object of each kind
	lines   bytes.Buffer
}

var recordedResources = []string{
	"api/v1/pods", "api/v1/events", "api/v1/services", "api/v1/resourcequotas",
	"apis/apps/v1/deployments", "apis/apps/v1/replicasets", "apis/apps/v1/statefulsets", "apis/apps/v1/daemonsets",
	"apis/apps/v1/controllerrevisions", "apis/batch/v1/jobs", "apis/batch/v1/cronjobs",
}

// recordWorkload plays a scene, and returns its recording.
func recordWorkload(n namespace, scene workloadScene) []byte {
	r := &workloadRecorder{namespace: n, current: map[string]any{}, written: map[string]any{}, newest: map[string]string{}}
	version := must(n.cluster.Client.Discovery().ServerVersion()).GitVersion
	r.writeLine(map[string]any{"scene": scene.words, "kubernetes": version, "workload": scene.workload, "cause": scene.cause})
	r.watch("api/v1/nodes")
	for _, resource := range recordedResources {
		r.watch(path.Join(path.Dir(resource), "namespaces", n.name, path.Base(resource)))
	}
	ticker := time.NewTicker(time.Second)
	defer ticker.Stop()
	go func() {
		for range ticker.C {
			r.writeChanges()
		}
	}()
	scene.play(n)
	time.Sleep(3 * time.Second) // for the events
	r.writeChanges()

	r.mutex.Lock()
	defer r.mutex.Unlock()
	r.writeLine(map[string]any{"at": time.Now().UTC().Format(time.RFC3339)})
	text := bytes.ReplaceAll(r.lines.Bytes(), []byte(n.cluster.Dir), nil)
	return longID.ReplaceAll(uid.ReplaceAll(text, []byte("$1")), []byte("$1"))
}

var uid = regexp.MustCompile(`([0-9a-f]{8})(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}`)

func (r *workloadRecorder) watch(url string) {
	request := r.cluster.Client.Discovery().RESTClient().Get().AbsPath(url).Param("watch", "true")
	stream := json.NewDecoder(must(request.SetHeader("Accept", "application/json").Stream(r.t.Context())))
	var reader sync.WaitGroup
	r.t.Cleanup(reader.Wait)
	reader.Go(func() {
		for {
			var event struct {
				Type   string
				Object map[string]any
			}
			if err := stream.Decode(&event); err != nil || event.Type == "ERROR" {
				if r.t.Context().Err() == nil {
					r.t.Errorf("the watch of %s has ended before its test: %v %v", url, err, event.Object)
				}
				return
			}
			name := event.Object["kind"].(string) + "/" + event.Object["metadata"].(map[string]any)["name"].(string)
			prune(event.Object, "")
			r.mutex.Lock()
			r.current[name] = event.Object
			if event.Type == "DELETED" {
				delete(r.current, name)
			}
			r.mutex.Unlock()
		}
	})
}

// irrelevant finds the fields that are long or change often, and say nothing about a rollout.
var irrelevant = regexp.MustCompile(`\.(managedFields|resourceVersion|reportingInstance|reportingComponent|lastHeartbeatTime)$|` +
	`^\.status\.(hostIPs?|podIPs|qosClass|resources|allocatedResources|conditions\.observedGeneration)$|` +
	`^\.status\.(nodeInfo|images|addresses|capacity|daemonEndpoints|runtimeHandlers|features|declaredFeatures)$|` +
	`Statuses\..*(containerID|imageID|volumeMounts|user|[rR]esources)$`)

func prune(value any, path string) {
	switch value := value.(type) {
	case []any:
		for _, item := range value {
			prune(item, path)
		}
	case map[string]any:
		for key, field := range value {
			prune(field, path+"."+key)
			if field == nil || irrelevant.MatchString(path+"."+key) {
				delete(value, key)
			}
		}
	}
}

// writeChanges adds a line for each object that has changed since the last call.
func (r *workloadRecorder) writeChanges() {
	r.mutex.Lock()
	defer r.mutex.Unlock()
	at := time.Now().UTC().Format(time.RFC3339)
	for _, name := range slices.Sorted(maps.Keys(r.current)) {
		line, before := map[string]any{"at": at, "object": name}, r.written[name]
		if kind := path.Dir(name); before == nil {
			if before = r.written[r.newest[kind]]; before != nil {
				line["like"] = r.newest[kind]
			}
			r.newest[kind] = name
		}
		if !reflect.DeepEqual(before, r.current[name]) {
			line["patch"], r.written[name] = difference(before, r.current[name]), r.current[name]
			r.writeLine(line)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(r.written)) {
		if r.current[name] == nil {
			delete(r.written, name)
			r.writeLine(map[string]any{"at": at, "object": name})
		}
	}
}

func (r *workloadRecorder) writeLine(line map[string]any) {
	encoder := json.NewEncoder(&r.lines)
	encoder.SetEscapeHTML(false)
	check(encoder.Encode(line))
}

// difference returns a JSON merge patch. A list that keeps its length is patched by index.
func difference(before, after any) any {
	oldList, _ := before.([]any)
	if list, isList := after.([]any); isList && len(list) == len(oldList) && len(list) > 0 {
		return difference(byIndex(oldList), byIndex(list))
	}
	old, wasMap := before.(map[string]any)
	fields, isMap := after.(map[string]any)
	if !wasMap || !isMap {
		return after
	}
	patch := map[string]any{}
	for _, key := range slices.Concat(slices.Collect(maps.Keys(old)), slices.Collect(maps.Keys(fields))) {
		if !reflect.DeepEqual(old[key], fields[key]) {
			patch[key] = difference(old[key], fields[key])
		}
	}
	return patch
}

func byIndex(list []any) map[string]any {
	items := map[string]any{}
	for i, item := range list {
		items[strconv.Itoa(i)] = item
	}
	return items
}

// A namespace is where a scene plays. Its workload is named app.
type namespace struct {
	t       *testing.T
	cluster *cluster.Cluster
	name    string
	shared  string // the folder that each container has at /shared
}

func newNamespace(t *testing.T, c *cluster.Cluster, name string) namespace {
	c.CreateNamespace(t, name)
	return namespace{t: t, cluster: c, name: name, shared: c.SharedFolder(t, name)}
}

// kubectl runs a command whose arguments have no spaces.
func (n namespace) kubectl(command string) string {
	return n.cluster.Kubectl(n.t, "", append(strings.Fields(command), "--namespace", n.name)...)
}

func (n namespace) apply(manifests ...string) {
	text := strings.ReplaceAll(strings.Join(manifests, "\n---\n"), "SHARED", n.shared)
	n.cluster.Kubectl(n.t, text, "apply", "--server-side", "--force-conflicts", "--namespace", n.name, "--filename", "-")
}

func (n namespace) untilRolledOut(workload string) {
	n.kubectl("rollout status --timeout " + cluster.Timeout.String() + " " + workload)
}

func (n namespace) untilComplete(job string) {
	n.kubectl("wait --for condition=Complete --timeout " + cluster.Timeout.String() + " " + job)
}

// until waits until the JSON of a list, such as api/v1/pods, matches a pattern.
func (n namespace) until(resource, pattern string) {
	url := path.Join(path.Dir(resource), "namespaces", n.name, path.Base(resource))
	cluster.Eventually(n.t, resource+" has "+pattern, func() error {
		request := n.cluster.Client.Discovery().RESTClient().Get().AbsPath(url).SetHeader("Accept", "application/json")
		if !regexp.MustCompile(pattern).Match(must(request.DoRaw(n.t.Context()))) {
			time.Sleep(2 * time.Second) // many scenes share the machine
			return errors.New("it does not")
		}
		return nil
	})
}
