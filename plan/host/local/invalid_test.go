package local_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"
	_ "time/tzdata"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"pgregory.net/rapid"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/host/local"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

const (
	oneContainer = `containers: [{name: main, image: app}]`
	lastingPods  = `minReadySeconds: 5, selector: {matchLabels: {app: w}},
  template: {metadata: {labels: {app: w}}, spec: {restartPolicy: Always, ` + oneContainer + `}}`
	indexedWork = `completionMode: Indexed, completions: 3, parallelism: 2, backoffLimit: 4,
  podFailurePolicy: {rules: [{action: FailJob, onExitCodes: {operator: In, values: [3]}}]},
  template: {spec: {restartPolicy: Never, ` + oneContainer + `}}`
)

// detailed has a valid manifest of each kind, with the fields that only its planner checks.
var detailed = map[string]string{
	"ReplicaSet": manifest("apps/v1", "ReplicaSet", "name: w", "replicas: 2, "+lastingPods),
	"Deployment": manifest("apps/v1", "Deployment", "name: w", `progressDeadlineSeconds: 30,
  strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 2, maxUnavailable: 0}}, `+lastingPods),
	"DaemonSet": manifest("apps/v1", "DaemonSet", "name: w", `revisionHistoryLimit: 2,
  updateStrategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}, `+lastingPods),
	"StatefulSet": manifest("apps/v1", "StatefulSet", "name: w", `podManagementPolicy: Parallel, serviceName: peers,
  updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 0, maxUnavailable: 1}},
  persistentVolumeClaimRetentionPolicy: {whenScaled: Retain, whenDeleted: Delete}, `+withClaims+", "+lastingPods),
	"Job": manifest("batch/v1", "Job", "name: w", indexedWork),
	"CronJob": manifest("batch/v1", "CronJob", "name: w", `schedule: "* * * * *", timeZone: Asia/Tokyo,
  concurrencyPolicy: Forbid, failedJobsHistoryLimit: 2, jobTemplate: {spec: {`+indexedWork+`}}`),
}

// edited returns a detailed manifest. The edits are pairs of an old and a new text.
func edited(kind string, edits ...string) string {
	return strings.NewReplacer(edits...).Replace(detailed[kind])
}

func withAffinity(kind, terms string) string {
	const affinity = `affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [%s]}}}, `
	return edited(kind, oneContainer, fmt.Sprintf(affinity, terms)+oneContainer)
}

// newMachineWithNode has the built-in kinds, unless it gets others.
func newMachineWithNode(t testing.TB, kinds ...workloads.Kind) *machine {
	m := newMachine(t)
	if len(kinds) > 0 {
		m.Host = local.New(kinds...)
	}
	m.apply(manifest("v1", "Node", "name: one, labels: {disk: ssd}", ""))
	return m
}

// podsInAMinute waits for the next run of a CronJob.
func (m *machine) podsInAMinute() int {
	m.now = m.now.Add(time.Minute)
	m.Settle(m.now)
	return len(m.Store.List("Pod", ""))
}

func (m *machine) wantPods() {
	m.t.Helper()
	if m.podsInAMinute() == 0 {
		m.t.Error("no pod exists")
	}
}

// refusal returns the error for a manifest that has to be invalid, and to change nothing.
func (m *machine) refusal(manifest string) *apierrors.StatusError {
	m.t.Helper()
	before := m.saved()
	err := m.Apply(m.now, m.read(manifest))
	if !apierrors.IsInvalid(err) {
		m.t.Fatalf("Apply returns %v, want the status Invalid", err)
	}
	if m.saved() != before {
		m.t.Errorf("the store has changed in spite of the error %v", err)
	}
	return err.(*apierrors.StatusError)
}

// If Apply accepts a manifest with a changed spec, no plan has the Warning Invalid.
func TestAcceptedWorkloadsAreValid(t *testing.T) {
	for kind, valid := range detailed {
		t.Run(kind, func(t *testing.T) {
			accepted := 0
			rapid.Check(t, func(r *rapid.T) {
				start := newMachineWithNode(t)
				if rapid.Bool().Draw(r, "is an edit") {
					start.apply(valid)
					start.wantPods()
				}
				for range 30 { // the store itself refuses most changes
					m := newMachine(t)
					m.Store, m.now = start.Store, start.now
					m.Record = func(workload plan.Ref, event plan.Event) {
						if event.Reason == "Invalid" {
							r.Fatalf("%s: %s", workload, event.Message)
						}
					}
					obj := m.parse(valid).(*unstructured.Unstructured)
					for range rapid.IntRange(1, 2).Draw(r, "changes") {
						changeField(r, obj.Object["spec"].(map[string]any))
					}
					if m.Apply(m.now, obj) == nil {
						accepted++
						m.podsInAMinute()
					}
				}
			})
			if accepted == 0 {
				t.Error("Apply has accepted no manifest")
			}
		})
	}
}

// changeField removes or replaces one field, at any depth.
func changeField(r *rapid.T, fields map[string]any) {
	if len(fields) == 0 {
		return
	}
	key := rapid.SampledFrom(slices.Sorted(maps.Keys(fields))).Draw(r, "field")
	if rapid.IntRange(0, 5).Draw(r, "5 removes it") == 5 {
		delete(fields, key)
		return
	}
	value := fields[key]
	if list, isList := value.([]any); isList {
		value = list[0]
	}
	switch value := value.(type) {
	case map[string]any:
		changeField(r, value)
	case string:
		texts := []string{strings.ToLower(value), "OnFailure", "Recreate", "OnDelete", "NonIndexed", ""}
		fields[key] = rapid.SampledFrom(texts).Draw(r, "text")
	default:
		fields[key] = rapid.SampledFrom([]any{-1, 0, 1, 40, "1", "200%"}).Draw(r, "number")
	}
}

func TestApplyRefusesWhatGetsNoPods(t *testing.T) {
	for _, c := range []struct{ manifest, field string }{
		{edited("ReplicaSet", "Always", "Never"), "spec.template.spec.restartPolicy"},
		{edited("Deployment", "type: RollingUpdate", "type: Recreate"), "spec.strategy.rollingUpdate"},
		{edited("StatefulSet", "Retain", "retain"), "whenScaled"},
		{edited("StatefulSet", "name: data", "name: my.data"), "spec.volumeClaimTemplates[0].metadata.name"},
		{edited("StatefulSet", "name: data", ""), "spec.volumeClaimTemplates[0].metadata.name"},
		{edited("Job", "restartPolicy: Never,", ""), "spec.template.spec.restartPolicy"},
		{edited("Job", oneContainer, ""), "spec.template.spec.containers"},
		{edited("Job", "name: w", "name: w.1", "completions: 3, parallelism: 2,", ""), "metadata.name"},
		{edited("CronJob", "Tokyo", "Kyoto"), "spec.timeZone"},
		{edited("CronJob", "Limit: 4", "Limit: -4"), "spec.jobTemplate.spec.backoffLimit"},
		{edited("CronJob", "restartPolicy: Never,", ""), "spec.jobTemplate.spec.template.spec.restartPolicy"},
		{edited("CronJob", "backoffLimit: 4", "manualSelector: true"), "spec.jobTemplate.spec.selector"},
		{edited("DaemonSet", "maxUnavailable: 0", ""), "maxSurge"},
		{withAffinity("DaemonSet", ""), "nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms"},
		{withAffinity("DaemonSet", "{matchExpressions: [{key: disk, values: [ssd]}]}"), "matchExpressions[0].operator"},
		{withAffinity("DaemonSet", "{matchExpressions: [{operator: Exists}]}"), "matchExpressions[0].key"},
		{withAffinity("DaemonSet", "{}, {matchExpressions: [{key: disk, operator: In}]}"), "[1].matchExpressions[0].values"},
		{withAffinity("DaemonSet", "{matchFields: [{key: metadata.name, values: [one]}]}"), "matchFields[0].operator"},
	} {
		kind := plan.KindOf(newMachine(t).read(c.manifest)).Kind
		t.Run(kind+"/"+c.field, func(t *testing.T) {
			m := newMachineWithNode(t)
			details := m.refusal(c.manifest).Status().Details
			if details.Kind != kind || len(details.Causes) != 1 || !strings.HasSuffix(details.Causes[0].Field, c.field) {
				t.Errorf("the error has the details %+v", details)
			}
			m.apply(detailed[kind])
			m.wantPods()
			m.refusal(c.manifest) // as an edit

			// If the mistake is already stored, no pod starts, and the manifest still applies.
			m = newMachineWithNode(t)
			m.must(m.Store.Create(m.now, m.read(c.manifest)))
			if pods := m.podsInAMinute(); pods > 0 {
				t.Errorf("the workload gets %d pods", pods)
			}
			m.apply(c.manifest, strings.Replace(c.manifest, "name: w", "labels: {team: a}, name: w", 1))
		})
	}
}

func TestApplyAcceptsOmissionsThatLeavePods(t *testing.T) {
	const incomplete = "{matchExpressions: [{key: disk}]}"
	for name, manifest := range map[string]string{
		"one term is complete":    withAffinity("DaemonSet", incomplete+", {matchExpressions: [{key: disk, operator: Exists}]}"),
		"NotIn has no values":     withAffinity("DaemonSet", "{matchExpressions: [{key: disk, operator: NotIn}]}"),
		"a term names two nodes":  withAffinity("DaemonSet", "{matchFields: [{key: metadata.name, operator: In, values: [one, two]}]}"),
		"the program picks nodes": withAffinity("Deployment", incomplete),
		"a probe has no handler":  edited("Deployment", "image: app", "image: app, readinessProbe: {}"),
		"a claim has no size":     edited("StatefulSet", oneGi, ""),
		"the policy is wrong":     edited("Job", "name: w", `name: w, annotations: {kubeplan.io/policy: "burst: -1"}`),
	} {
		t.Run(name, func(t *testing.T) {
			m := newMachineWithNode(t)
			m.apply(manifest)
			m.wantPods()
		})
	}
}

// Users park a DaemonSet with an affinity that no node meets.
func TestApplyAcceptsAValidAffinityWithoutNodes(t *testing.T) {
	const contradiction = "{matchExpressions: [{key: disk, operator: Exists}, {key: disk, operator: DoesNotExist}]}"
	newMachineWithNode(t).apply(withAffinity("DaemonSet", "{}"), withAffinity("DaemonSet", contradiction))
}

func TestOnlyAStubMayLackContainers(t *testing.T) {
	for _, kind := range []string{"ReplicaSet", "Deployment", "DaemonSet", "StatefulSet"} {
		m, stub := newMachineWithNode(t), edited(kind, oneContainer, "")
		m.apply(stub, edited(kind, oneContainer, "", "Seconds: 5", "Seconds: 6"), detailed[kind])
		if err := m.refusal(stub); !says(err, "spec.template.spec.containers: Required value") {
			t.Errorf("%s: %v", kind, err)
		}
	}
}

func TestApplyLeavesMistakesToAWrapper(t *testing.T) {
	for _, c := range []struct{ wrapped, applied string }{
		{wrapped: "Job", applied: "Job"},
		{wrapped: "Job", applied: "CronJob"},
		{wrapped: "CronJob", applied: "CronJob"},
		{wrapped: "ReplicaSet", applied: "Deployment"},
		{wrapped: "Deployment", applied: "Deployment"},
		{wrapped: "StatefulSet", applied: "StatefulSet"},
	} {
		t.Run(c.wrapped+"/"+c.applied, func(t *testing.T) {
			kinds, calls := workloads.All(), 0
			i := slices.IndexFunc(kinds, func(kind workloads.Kind) bool { return kind.Name == c.wrapped })
			inner := kinds[i].Plan
			kinds[i].Plan = func(workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
				calls++
				workload = workload.DeepCopyObject().(plan.Object)
				workloads.Template(workload).Spec.Containers = []corev1.Container{{Name: "main", Image: "app"}}
				return inner(workload, observed)
			}
			m, incomplete := newMachineWithNode(t, kinds...), edited(c.applied, oneContainer, "")
			if c.applied != "Job" { // its template is immutable
				m.apply(detailed[c.applied])
			}
			if err := applyChecked(m.Host, m.now, m.parse(incomplete)); !says(err, "containers: Required value") {
				t.Errorf("the function of the example returns %v", err)
			}
			m.apply(incomplete)
			if calls > 0 {
				t.Error("Apply has called the wrapper")
			}
			m.wantPods()
		})
	}
}

// The program may run the Jobs itself.
func TestApplyChecksOnlyTheKindsOfTheHost(t *testing.T) {
	cronJobs, _ := workloads.Find("CronJob")
	m := newMachineWithNode(t, cronJobs)
	m.apply(edited("Job", oneContainer, ""), edited("CronJob", oneContainer, ""))
	m.refusal(edited("CronJob", "Forbid", "forbid"))
}
