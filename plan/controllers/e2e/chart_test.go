package e2e

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/plan/controllers/testenv"
	"github.com/kubeplan/kubeplan/plan/sim/components"
)

// upgrade is a change of the values of testdata/shop.
type upgrade struct {
	name, values string
	serverSide   []bool // how the release is installed
	reason       string // of the worst finding
	// needsRelease says that only the manifests of the last release show the outcome.
	needsRelease bool
	// before is a kubectl command that a user has run since the installation.
	before string
}

var both, clientSide, serverSide = []bool{false, true}, []bool{false}, []bool{true}

var upgrades = []upgrade{
	{name: "a new image and a hook with its own account", values: "image=app:v2,hookAccount=hook", serverSide: both},
	{name: "another type of probe", values: "probe=httpGet", serverSide: both},
	{name: "an autoscaler in place of replicas", values: "autoscaling=true", serverSide: both, reason: "ReplicasReset"},
	{name: "replicas that somebody has changed", values: "autoscaling=true", serverSide: clientSide, before: "scale deploy/web --replicas=5", reason: "ReplicasReset", needsRelease: true},
	{name: "replicas that somebody else owns", values: "autoscaling=true", serverSide: serverSide, before: "scale deploy/web --replicas=5"},
	{name: "another strategy", values: "recreate=true", serverSide: clientSide},
	{name: "another strategy beside its defaults", values: "recreate=true", serverSide: serverSide, reason: "Refused"},
	{name: "a conflict", values: "replicas=3", serverSide: serverSide, before: "scale deploy/web --replicas=5", reason: "FieldConflict"},
	{name: "settings without a restart", values: "logLevel=debug", serverSide: serverSide, reason: "PodsKeepOldConfig"},
	{name: "a headless Service", values: "headless=true", serverSide: clientSide, reason: "FieldImmutable"},
	{name: "a hook before its account", values: "hookAccount=plain", serverSide: serverSide, reason: "ServiceAccountNotFound"},
	{name: "a pruned ConfigMap", values: "image=app:v2,settings=false", serverSide: clientSide, reason: "ConfigMapNotFound", needsRelease: true},
	{name: "a renamed StatefulSet", values: "database=store", serverSide: serverSide, reason: "DataLeftBehind", needsRelease: true},
}

// TestChart installs a chart with Helm, and previews upgrades as an administrator and with the role
// view. Then Helm and the controllers of Kubernetes carry out each upgrade.
//
// Helm needs so much CPU that no other test of the package runs beside this one.
func TestChart(t *testing.T) {
	if _, err := exec.LookPath("helm"); err != nil && os.Getenv("KUBEPLAN_CI") == "" {
		t.Skip("helm is not installed")
	}
	c := testenv.Start(t, testenv.DefaultAdmission)
	kubectl := newKubectl(t, c)
	node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "large", Labels: map[string]string{corev1.LabelHostname: "large"}}}
	node.Status.Allocatable = corev1.ResourceList{"cpu": resource.MustParse("64"), "memory": resource.MustParse("64Gi"), "pods": resource.MustParse("500")}
	node.Status.Capacity = node.Status.Allocatable
	c.AddKubelets(map[string]components.Behavior{"": {Pull: time.Second, Ready: 2 * time.Second, Stop: time.Second, Ends: true}}, node)
	c.RunScheduler()
	c.RunKubernetes("deployment-controller", "replicaset-controller", "statefulset-controller", "job-controller", "garbage-collector-controller",
		"serviceaccount-controller", "disruption-controller", "persistentvolume-binder-controller", "clusterrole-aggregation-controller")
	tool, places := buildTool(t), make(chan struct{}, 4) // helm and kubectl need much CPU
	t.Run("upgrades", func(t *testing.T) {
		for i, u := range upgrades {
			for _, isServerSide := range u.serverSide {
				t.Run(fmt.Sprintf("%s, server-side=%t", u.name, isServerSide), func(t *testing.T) {
					t.Parallel()
					places <- struct{}{}
					defer func() { <-places }()
					r := helmRelease{t, kubectl, tool, fmt.Sprintf("chart%d-%t", i, isServerSide), t.TempDir()}
					r.compare(c, u, isServerSide)
				})
			}
		}
	})
}

// helmRelease is the chart in a namespace of its own.
type helmRelease struct {
	*testing.T
	kubectl                 kubectl
	tool, namespace, folder string
}

func (r helmRelease) command(args ...string) *exec.Cmd {
	command := exec.Command("helm", append(args, "--kubeconfig", r.kubectl.kubeconfig, "--namespace", r.namespace)...)
	command.Env = append(os.Environ(), "HELM_CACHE_HOME="+r.folder, "HELM_CONFIG_HOME="+r.folder)
	return command
}

func (r helmRelease) helm(args ...string) (string, error) {
	command := r.command(args...)
	var stderr strings.Builder
	command.Stderr = &stderr
	output, err := command.Output()
	if err != nil {
		err = fmt.Errorf("helm %s: %w: %s", args[0], err, &stderr)
	}
	return string(output), err
}

// save writes the output of helm into a file.
func (r helmRelease) save(name string, args ...string) string {
	output, err := r.helm(args...)
	file := filepath.Join(r.folder, name)
	if err := errors.Join(err, os.WriteFile(file, []byte(output), 0o600)); err != nil {
		r.Fatal(err)
	}
	return file
}

func (r helmRelease) run(command string) string {
	output, err := r.kubectl.run("", append(strings.Fields(command), "--namespace", r.namespace)...)
	if err != nil {
		r.Fatal(err)
	}
	return output
}

// chartOutcome is what a preview and an upgrade have in common.
type chartOutcome struct {
	status  int    // 2: refused, 1: it does not end
	lowest  int    // available pods of the Deployment
	removed string // StatefulSets and ConfigMaps
}

func (r helmRelease) compare(c *testenv.Cluster, u upgrade, isServerSide bool) {
	pods := follow(r.T, c, r.namespace)
	for _, claim := range []string{"db-0", "db-1", "store-0", "store-1"} {
		apply(r.T, r.kubectl, r.namespace, "{apiVersion: v1, kind: PersistentVolume, metadata: {name: NAMESPACE-"+claim+"}, spec: {capacity: {storage: 1Gi}, "+
			"accessModes: [ReadWriteOnce], nfs: {server: nfs, path: /}, claimRef: {namespace: NAMESPACE, name: data-"+claim+"}}}")
	}
	r.run("create rolebinding viewer --clusterrole view --user viewer")
	r.save("install.txt", "install", "shop", "testdata/shop", fmt.Sprint("--server-side=", isServerSide), "--wait=legacy", "--timeout=5m")
	if u.before != "" {
		r.run(u.before)
	}
	r.run("rollout status deploy/web --timeout=5m")
	flags := []string{"-f", r.save("new.yaml", "template", "shop", "testdata/shop", "--set", u.values)}
	if u.needsRelease {
		flags = append(flags, "--apply-with", "helm", "--last-release", r.save("old.yaml", "get", "manifest", "shop"))
	}
	want := r.preview(u.reason, flags)
	// Only the API server finds a conflict, and it answers no dry run of the role view.
	if u.reason != "FieldConflict" {
		if asViewer := r.preview(u.reason, append(flags, "--as", "viewer")); asViewer != want {
			r.Errorf("the administrator gets %+v, and the role view gets %+v", want, asViewer)
		}
	}

	before := r.removable()
	pods.reset()
	result := inBackground(r.T, r.command("upgrade", "shop", "testdata/shop", "--set", u.values, "--wait=legacy", "--timeout=10m"))
	err := pods.await(veryQuiet, func() string {
		err := result()
		if errors.Is(err, errStillRuns) && (want.status != 1 || pods.quietFor() <= hangsAfter) {
			return fmt.Sprintf("the forecast is %+v, and Helm still runs", want)
		}
		if got := r.outcome(err, before, pods); got != want {
			return fmt.Sprintf("the forecast is %+v, and Helm shows %+v (%v)", want, got, err)
		}
		return ""
	})
	if err != nil {
		r.Error(err)
	}
}

// removable returns the objects that an upgrade may remove.
func (r helmRelease) removable() []string {
	return strings.Fields(r.run("get statefulsets,configmaps -o name"))
}

// outcome returns what an upgrade with this error has done so far.
func (r helmRelease) outcome(err error, before []string, pods *observer) (got chartOutcome) {
	switch {
	case err == nil:
		r.run("rollout status deploy/web --timeout=5m")
	case strings.Contains(err.Error(), "is invalid") || strings.Contains(err.Error(), "conflict"):
		got.status = 2
	default:
		got.status = 1
	}
	after := r.removable()
	for _, name := range before {
		if !slices.Contains(after, name) {
			got.removed += name[strings.Index(name, "/")+1:]
		}
	}
	if got.status != 2 { // Helm stops at a refusal, and the forecast continues
		got.lowest = pods.outcome().lowest
	}
	return got
}

// preview returns what the tool expects. Its worst finding must have a reason.
func (r helmRelease) preview(reason string, flags []string) (expected chartOutcome) {
	command := exec.Command(r.tool, slices.Concat([]string{"preview", "-oreport", "-n" + r.namespace, "--kubeconfig", r.kubectl.kubeconfig}, flags)...)
	var stderr strings.Builder
	command.Stderr = &stderr
	output, _ := command.Output()
	var report struct {
		AppliedWith string
		Findings    []struct{ Reason string }
		Removed     []struct{ Name string }
		Workloads   []struct {
			Workload     struct{ Name string }
			MinAvailable int
		}
	}
	if err := json.Unmarshal(output, &report); err != nil {
		r.Fatalf("%q: %v\n%s", flags, err, &stderr)
	}
	if worst := append(report.Findings, struct{ Reason string }{})[0]; worst.Reason != reason || report.AppliedWith != "helm" {
		r.Errorf("%q: want the reason %q and the tool helm:\n%s%s", flags, reason, output, &stderr)
	}
	expected.status = command.ProcessState.ExitCode()
	for _, w := range report.Workloads {
		if w.Workload.Name == "web" && expected.status != 2 {
			expected.lowest = w.MinAvailable
		}
	}
	for _, removed := range report.Removed {
		expected.removed += removed.Name
	}
	return expected
}
