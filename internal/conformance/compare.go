package conformance

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"pgregory.net/rapid"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/plantest"
	"github.com/kubeplan/kubeplan/plan/sim/apiserver"
)

// kind is a kind of workload with both sides.
type kind struct {
	name    string
	subject plantest.Subject
	creates string // the kind of which the API server may refuse new objects
	// start builds the controller of Kubernetes and returns its function that synchronizes one
	// workload.
	start func(*controller) syncFunc
}

// snapshot is a cluster that both sides get.
type snapshot struct {
	plantest.Snapshot
	refuses string // a write that the API server always refuses: "create Pod"
}

// comparison is what the two have made of a snapshot.
type comparison struct {
	difference       []string // see the function of this name
	kubernetes, ours *cluster
}

// compare has both sides work on copies of a cluster, each until it has nothing left to do. Then
// each takes over the cluster of the other one. That must make no difference, either.
func (k kind) compare(t *testing.T, at snapshot, order int) (c comparison, err error) {
	ours, kubernetes := newCluster(k.subject, at.Snapshot, at.refuses), newCluster(k.subject, at.Snapshot, at.refuses)
	synctest.Test(t, func(*testing.T) {
		time.Sleep(time.Until(at.Now))
		if err = ours.plan(); err != nil {
			err = fmt.Errorf("ours: %w", err)
			return
		}
		if err = kubernetes.sync(k.start, order); err != nil {
			err = fmt.Errorf("Kubernetes: %w", err)
			return
		}
		c = comparison{difference(kubernetes.outcome(at.Snapshot), ours.outcome(at.Snapshot)), kubernetes, ours}
		if len(c.difference) == 0 && at.refuses == "" {
			c.difference, err = k.takeOver(ours.Snapshot, kubernetes.Snapshot, order)
		}
	})
	return c, err
}

// takeOver has each side take over the cluster that the other side has left. The difference is what
// only one side writes. Both sides may write something, because a new controller forgets some
// delays.
func (k kind) takeOver(fromOurs, fromKubernetes plantest.Snapshot, order int) ([]string, error) {
	kubernetes, ours := newCluster(k.subject, fromOurs, ""), newCluster(k.subject, fromKubernetes, "")
	err := errors.Join(kubernetes.sync(k.start, order), ours.plan())
	kubernetes.events, ours.events = nil, nil // both tell again what has not changed
	return difference(kubernetes.outcome(fromOurs), ours.outcome(fromKubernetes)), err
}

// orders is in how many orders the informers of Kubernetes list the objects before a difference
// counts. What depends on the order is nothing that Kubernetes promises. The controllers also range
// over maps, and Go begins with the same key of a small map most of the time.
const orders = 50

// mismatch is an error, a broken rule, or a difference that no row explains.
type mismatch struct {
	summary, report  string
	isOnlyDifference bool // there is no error, and the planner breaks no rule and loses no claim
}

// check compares the two on a snapshot. It returns the rows that explain the difference, or else a
// mismatch.
func (k kind) check(t *testing.T, at snapshot, rows []*row) (explained []*row, found *mismatch) {
	for order := range orders {
		c, err := k.compare(t, at, order)
		if err != nil {
			summary, _, _ := strings.Cut(err.Error(), "\n")
			return nil, &mismatch{summary: summary, report: fmt.Sprintf("%v\n%s", err, at)}
		}
		explained, rest := explain(rows, at, c)
		if len(rest) == 0 {
			return explained, nil
		}
		if order == 0 {
			found = &mismatch{summary: strings.Join(rest, "\n"), report: c.report(at, rest), isOnlyDifference: true}
		}
		if claim := c.lostClaim(rest); claim != "" && found.isOnlyDifference {
			summary := "only the planner loses claim " + claim
			found = &mismatch{summary: summary, report: summary + "\n" + c.report(at, rest)}
		}
	}
	return nil, found
}

// lostClaim returns a claim of the unexplained lines that only the planner leaves to a pod, or "".
// The rules of plantest see that only once the planner deletes the pod, or if the planner adds the
// owner despite whenScaled: Retain. TestPeaks judges when a scale-down may take claims.
func (c comparison) lostClaim(unexplained []string) string {
	set, isStatefulSet := c.ours.Workload.(*appsv1.StatefulSet)
	if !isStatefulSet {
		return ""
	}
	isScaledAway := func(owner metav1.OwnerReference) bool {
		return owner.Kind == "Pod" && isSurplus(set, owner.Name) && scaleDownDeletesClaims(set)
	}
	for _, claim := range generic.Filter(c.ours.List("PersistentVolumeClaim"), isLost) {
		theirs, err := c.kubernetes.Server.Get(plan.RefTo(claim))
		bothLose := err == nil && isLost(theirs)
		namesClaim := func(line string) bool { return slices.Contains(strings.Fields(line), claim.GetName()) }
		if !bothLose && !slices.ContainsFunc(claim.GetOwnerReferences(), isScaledAway) && slices.ContainsFunc(unexplained, namesClaim) {
			return claim.GetName()
		}
	}
	return ""
}

func (c comparison) report(at snapshot, unexplained []string) string {
	return fmt.Sprintf("what no row explains:%s\nKubernetes:%s\nours:%s\n%s",
		indent(unexplained), indent(c.kubernetes.history), indent(c.ours.history), at)
}

func indent(lines []string) string { return "\n  " + strings.Join(lines, "\n  ") }

// draw draws a cluster as a random history leaves it.
func (k kind) draw(t *rapid.T) snapshot {
	subject := k.subject
	subject.Step = nil          // its test is not this one
	if k.name == "Deployment" { // a policy leaves a record and conditions, which only our planner removes
		subject.Draw = func(t *rapid.T) plantest.Snapshot {
			drawn := k.subject.Draw(t)
			drawn.Policy = nil
			return drawn
		}
	}
	at := snapshot{Snapshot: plantest.DrawHistory(t, plantest.Scope{
		Subject: subject,
		Faults:  plantest.AllFaults(),
		Budget:  plantest.Budget{Faults: 10, Edits: 10, Lags: 10, Ticks: 10},
	})}
	if at.Workload == nil || plan.KindOf(at.Workload).Kind != k.name {
		t.Skip("there is no such workload for Kubernetes")
	}
	at.Policy = nil
	at.Now = at.Now.Add(time.Millisecond) // Kubernetes divides by the milliseconds since a pod was created
	if rapid.Bool().Draw(t, "later") {
		at.Now = at.Now.Add(time.Hour) // the delays after failures are over: Kubernetes forgets them when it restarts
	}
	at.Workload = generic.DeepCopy(at.Workload)
	k.subject.Defaults(at.Workload)
	if !isAccepted(at.Workload) {
		t.Skip("an API server refuses the workload")
	}
	if err := at.Server.Load(at.Workload); err != nil {
		t.Fatal(err)
	}
	if k.name == "Deployment" { // Kubernetes believes statuses that are out of date
		reportReplicaSets(&at.Server, false)
		for _, pod := range at.List("Pod") {
			if pod.GetDeletionTimestamp() == nil {
				remove(&at.Server, at.Now, pod)
			}
		}
	}
	if plantest.Rarely(t, "creations are refused", 8) {
		at.refuses = "create " + k.creates
	}
	return at
}

// isAccepted reports whether an API server accepts such a workload.
func isAccepted(workload plan.Object) bool {
	workload = generic.DeepCopy(workload)
	workload.SetResourceVersion("")
	_, err := new(apiserver.Server).Create(plantest.Epoch, workload)
	return err == nil
}

// String is the snapshot as the file of a row contains it.
func (s snapshot) String() string {
	var text strings.Builder
	fmt.Fprintf(&text, "now: %s\n", s.Now.Format(time.RFC3339Nano))
	if s.refuses != "" {
		fmt.Fprintf(&text, "refuses: %s\n", s.refuses)
	}
	objects := []plan.Object{s.Workload}
	for _, kind := range s.Server.Kinds() {
		for _, obj := range s.Server.List(kind, "") {
			if obj.GetUID() != s.Workload.GetUID() {
				objects = append(objects, obj)
			}
		}
	}
	for _, obj := range objects {
		data, err := json.Marshal(withoutEmpty(jsonOf(obj)))
		if err != nil {
			data = []byte(err.Error())
		}
		fmt.Fprintf(&text, "---\n%s\n", data)
	}
	return text.String()
}

// withoutEmpty leaves out what says nothing.
func withoutEmpty(value any) any {
	switch value := value.(type) {
	case map[string]any:
		delete(value, "resourceVersion")
		for key, field := range value {
			if value[key] = withoutEmpty(field); value[key] == nil {
				delete(value, key)
			}
		}
		if len(value) == 0 {
			return nil
		}
	case []any:
		for i := range value {
			value[i] = withoutEmpty(value[i])
		}
	case string:
		if value == "" {
			return nil
		}
	}
	return value
}
