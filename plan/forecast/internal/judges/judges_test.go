package judges

import (
	"cmp"
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubeplan/kubeplan/plan/controllers/testenv"
)

var (
	draws = flag.Int("draws", 12, "how many changes each judge gets")
	asks  = flag.Int("asks", 4, "for how many of them preview also asks the server, which takes most of the time")
	seed  = flag.Uint64("seed", 1, "the seed of the draws")
)

func TestMain(m *testing.M) {
	if file := os.Getenv(stateFile); file != "" {
		os.Exit(runAsTool(file))
	}
	ctrl.SetLogger(logr.Discard())
	m.Run()
}

func TestTools(t *testing.T) {
	cluster := startCluster(t)
	kubeconfig := cluster.Kubeconfig()
	t.Run("dry runs", func(t *testing.T) { testDryRuns(t, cluster, kubeconfig) })
	for number, j := range judges {
		t.Run(j.name, func(t *testing.T) {
			j.skipIfMissing(t)
			counts := &counts{of: map[string]int{}}
			t.Cleanup(func() { t.Log(counts) })
			t.Run("kept fields", func(t *testing.T) {
				testKeptFields(&trial{T: t, judge: j, cluster: cluster, kubeconfig: kubeconfig, folder: t.TempDir()})
			})
			t.Run("advice for repeated keys", func(t *testing.T) {
				testRepeatedAdvice(&trial{T: t, judge: j, cluster: cluster, kubeconfig: kubeconfig, folder: t.TempDir()})
			})
			for i := range *draws {
				t.Run(fmt.Sprint(i), func(t *testing.T) {
					t.Parallel()
					random := rand.New(rand.NewPCG(*seed, uint64(i*len(judges)+number)))
					from := shapes
					if i%3 == 2 {
						from = repeatedShapes
					}
					d := newDraw(random, from, fmt.Sprint(j.name, "-", i), 30000+2*(i%1000))
					trial := &trial{
						T: t, draw: d, judge: j, cluster: cluster, kubeconfig: kubeconfig, folder: t.TempDir(), counts: counts,
					}
					trial.run(i < *asks)
				})
			}
		})
	}
}

func (j judge) skipIfMissing(t *testing.T) {
	if _, err := exec.LookPath(cmp.Or(j.program, "kubectl")); err != nil && os.Getenv("KUBEPLAN_CI") == "" {
		t.Skip(err)
	}
}

// trial is one draw before one judge.
type trial struct {
	*testing.T
	*draw
	judge              judge
	cluster            *testenv.Cluster
	kubeconfig, folder string
	counts             *counts

	// isPreparing says that the tool installs the old release. Validation would double its time.
	isPreparing bool
	toolOutput  string // of its last run
	// history says what has happened between the installation and the change, beside the two.
	history []string
}

func (t *trial) run(asksServer bool) {
	t.check(t.cluster.Create(t.Context(), &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: t.namespace}}))
	t.Cleanup(t.deleteAll)
	isInstalledOtherwise := t.judge.installOtherwise != nil && len(t.old) > 0 && t.chance(0.3)
	if err := t.install(isInstalledOtherwise); err != nil { // then that is the change
		t.old, t.next = nil, t.old
		if !isInstalledOtherwise {
			t.compare(outcome{err: err}, t.preview("--base", t.judge.name, "--base", t.write("old.yaml", "")))
		}
		return
	}
	if t.chance(0.45) {
		if done := meddlers[t.IntN(len(meddlers))](t); done != "" {
			t.history = append(t.history, done)
		}
	}
	tool, flags := t.judge.name, []string(nil)
	for _, option := range t.judge.options {
		if t.chance(0.15) && !(isInstalledOtherwise && t.judge.name == "helm4") {
			tool, flags = tool+","+option, append(flags, "--"+option)
		}
	}
	real := outcome{before: t.state()}
	predictions := t.previews(tool, real.before)
	if asksServer {
		predictions = append(predictions, t.preview("server", tool, "--last-release", t.write("old.yaml", asYAML(t.old))))
	}
	real.err = t.judge.apply(t, t.old, t.next, flags...)
	real.after = t.state()
	t.compare(real, predictions...)
}

func (t *trial) install(isOtherwise bool) error {
	t.isPreparing = true
	defer func() { t.isPreparing = false }()
	switch {
	case len(t.old) == 0:
		return nil
	case isOtherwise:
		t.history = append(t.history, "installed in another way")
		return t.judge.installOtherwise(t)
	}
	return t.judge.apply(t, nil, t.old)
}

// previews runs preview with each file that can show the outcome.
func (t *trial) previews(tool string, state map[string]*unstructured.Unstructured) []prediction {
	old := t.write("old.yaml", asYAML(t.old))
	saved := []any{map[string]any{"apiVersion": "v1", "kind": "Namespace", "metadata": map[string]any{"name": t.namespace}}}
	for _, kind := range []string{"ConfigMap", "Secret", "ServiceAccount"} { // an empty list would count as unknown
		metadata := map[string]any{"name": "other", "namespace": t.namespace}
		saved = append(saved, map[string]any{"apiVersion": "v1", "kind": kind, "metadata": metadata})
	}
	for _, name := range slices.Sorted(maps.Keys(state)) {
		if state[name] != nil {
			saved = append(saved, state[name].Object)
		}
	}
	dump, err := json.Marshal(map[string]any{"apiVersion": "v1", "kind": "List", "items": saved})
	t.check(err)
	all := []prediction{t.preview("--from", tool, "--last-release", old, "--from", t.write("cluster.json", string(dump)))}
	if len(t.history) == 0 {
		all = append(all, t.preview("--base", tool, "--base", old))
	}
	if len(t.history) == 0 && (tool == "helm3" || tool == "helm4") {
		all = append(all, t.preview("--base", "helm", "--base", old))
	}
	return all
}

func (t *trial) compare(real outcome, predictions ...prediction) {
	t.counts.add("changes")
	if real.err != nil {
		t.counts.add("failed in the tool")
	}
	isCounted := map[string]bool{}
	for _, p := range predictions {
		var unexpected []string
		for _, difference := range t.differences(p, real) {
			at := slices.IndexFunc(declared, func(d declaration) bool { return d.covers(t, p, difference) })
			if at < 0 {
				unexpected = append(unexpected, difference)
			} else {
				isCounted["declared: "+declared[at].name] = true
			}
		}
		if len(unexpected) > 0 {
			isCounted["different"] = true
			t.Errorf("%s, --apply-with %s:\n%s\npreview: %s", p.source, p.tool, strings.Join(unexpected, "\n"), p.output)
		}
	}
	for what := range isCounted {
		t.counts.add(what)
	}
	if t.Failed() {
		t.Logf("the tool: %v\nhistory: %q\nold:\n%snew:\n%s", real.err, t.history, asYAML(t.old), asYAML(t.next))
	}
}

// state returns each named object of the two releases as it is in the cluster, or nil.
func (t *trial) state() map[string]*unstructured.Unstructured {
	state := map[string]*unstructured.Unstructured{}
	for _, manifest := range slices.Concat(t.old, t.next) {
		if manifest.GetName() != "" {
			state[nameOf(manifest)] = t.live(manifest)
		}
	}
	return state
}

// live returns the object of a manifest, or nil. No controller finishes the deletion of a
// namespace.
func (t *trial) live(manifest *unstructured.Unstructured) *unstructured.Unstructured {
	if manifest == nil {
		return nil
	}
	obj := manifest.DeepCopy()
	err := t.cluster.Get(t.Context(), client.ObjectKeyFromObject(obj), obj)
	if !meta.IsNoMatchError(err) {
		t.check(client.IgnoreNotFound(err))
	}
	if err != nil || obj.GetDeletionTimestamp() != nil {
		return nil
	}
	return obj
}

// deleteAll frees the node ports for the next judge, and keeps the discovery small.
func (t *trial) deleteAll() {
	for _, manifest := range slices.Concat(t.old, t.next) {
		if kind := manifest.GetKind(); kind == "Service" || kind == "CustomResourceDefinition" {
			t.check(client.IgnoreNotFound(t.cluster.Delete(context.Background(), manifest.DeepCopy())))
		}
	}
}

func (t *trial) write(name, text string) (file string) {
	file = filepath.Join(t.folder, name)
	t.check(os.MkdirAll(filepath.Dir(file), 0o700))
	t.check(os.WriteFile(file, []byte(text), 0o600))
	return file
}

func (t *trial) check(err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// counts are the figures of a judge.
type counts struct {
	sync.Mutex
	of map[string]int
}

func (c *counts) add(what string) {
	c.Lock()
	defer c.Unlock()
	c.of[what]++
}

func (c *counts) String() string { return strings.TrimPrefix(fmt.Sprint(c.of), "map") }
