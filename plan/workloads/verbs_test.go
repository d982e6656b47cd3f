package workloads_test

import (
	"fmt"
	"strconv"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

var now = time.Date(2026, 1, 2, 3, 4, 5, 0, time.FixedZone("", 3600))

// web returns a workload of each kind that runs an image.
func web(image string) map[string]plan.Object {
	meta := metav1.ObjectMeta{Namespace: "default", Name: "web", UID: "uid-web", Generation: 1}
	labels := map[string]string{"app": "web"}
	selector := &metav1.LabelSelector{MatchLabels: labels}
	template := corev1.PodTemplateSpec{ObjectMeta: metav1.ObjectMeta{Labels: labels}, Spec: corev1.PodSpec{
		InitContainers: []corev1.Container{{Name: "init", Image: "busybox"}}, Containers: []corev1.Container{{Name: "main", Image: image}},
	}}
	all := map[string]plan.Object{
		"ReplicaSet":  &appsv1.ReplicaSet{ObjectMeta: meta, Spec: appsv1.ReplicaSetSpec{Selector: selector, Template: template}},
		"Deployment":  &appsv1.Deployment{ObjectMeta: meta, Spec: appsv1.DeploymentSpec{Selector: selector, Template: template}},
		"DaemonSet":   &appsv1.DaemonSet{ObjectMeta: meta, Spec: appsv1.DaemonSetSpec{Selector: selector, Template: template}},
		"StatefulSet": &appsv1.StatefulSet{ObjectMeta: meta, Spec: appsv1.StatefulSetSpec{Selector: selector, Template: template}},
	}
	template.Spec.RestartPolicy = corev1.RestartPolicyNever
	job := batchv1.JobSpec{Template: template}
	all["Job"] = &batchv1.Job{ObjectMeta: meta, Spec: job}
	all["CronJob"] = &batchv1.CronJob{ObjectMeta: meta, Spec: batchv1.CronJobSpec{Schedule: "0 0 * * *", JobTemplate: batchv1.JobTemplateSpec{Spec: job}}}
	for kind, workload := range all {
		all[kind] = workload.DeepCopyObject().(plan.Object) // they share nothing
	}
	return all
}

// record returns the object in which Kubernetes stores the template of a workload.
func record(t *testing.T, workload plan.Object, number int64, cause string) plan.Object {
	kind, _ := workloads.Find(plan.KindOf(workload).Kind)
	result, err := kind.Plan(workload, workloads.Observed{Now: now, List: func(string) []plan.Object { return nil }})
	if err != nil {
		t.Fatal(err)
	}
	stored := result.Actions[0].(plan.Create).Object
	stored.SetAnnotations(map[string]string{
		"kubernetes.io/change-cause": cause, "deployment.kubernetes.io/revision": strconv.FormatInt(number, 10),
	})
	if revision, ok := stored.(*appsv1.ControllerRevision); ok {
		revision.Revision = number
	}
	return stored
}

func image(workload plan.Object) string {
	return workloads.Template(workload).Spec.Containers[0].Image
}

// A Deployment keeps its history in ReplicaSets, the others in ControllerRevisions. The functions
// are the same.
func TestHistory(t *testing.T) {
	for _, kind := range []string{"Deployment", "DaemonSet", "StatefulSet"} {
		t.Run(kind, func(t *testing.T) {
			notSelected, ofAnother := record(t, web("app:8")[kind], 8, ""), record(t, web("app:9")[kind], 9, "")
			notSelected.SetLabels(nil)
			ofAnother.SetOwnerReferences(nil)
			damaged := &appsv1.ControllerRevision{ObjectMeta: *record(t, web("app:7")["StatefulSet"], 7, "").(*appsv1.ControllerRevision).ObjectMeta.DeepCopy()}
			noNumber := record(t, web("app:6")["Deployment"], 6, "")
			noNumber.SetAnnotations(map[string]string{"deployment.kubernetes.io/revision": "x"})
			third := web("app:3")[kind]
			observed := []plan.Object{
				record(t, third, 10, ""), notSelected, record(t, web("app:1")[kind], 1, "the first one"), damaged, ofAnother, noNumber,
				record(t, web("app:2")[kind], 2, ""),
			}
			got := ""
			for _, r := range workloads.History(third, observed) {
				got += fmt.Sprintf("%d %q %s; ", r.Number, r.ChangeCause, r.Template.Spec.Containers[0].Image)
				if r.Name != "web-"+r.Hash || r.Hash == "" || len(r.Template.Labels) != 1 || (kind == "Deployment") != (r.Data == nil) {
					t.Errorf("revision %d is stored as %+v", r.Number, r)
				}
			}
			if want := `1 "the first one" app:1; 2 "" app:2; 10 "" app:3; `; got != want {
				t.Errorf("got  %s\nwant %s", got, want)
			}

			for _, test := range []struct {
				number int64
				want   string // the image, or the error
			}{
				{0, "app:2"}, {1, "app:1"}, {10, "app:3"},
				{4, "unable to find specified revision 4 in history"},
				{-1, "unable to find specified revision -1 in history"},
			} {
				undone, err := workloads.Undo(third, observed, test.number)
				got := image(undone)
				if err != nil {
					got = err.Error()
				}
				if got != test.want || image(third) != "app:3" {
					t.Errorf("to revision %d: %s, want %s", test.number, got, test.want)
				}
			}
			want := "no last revision to roll back to"
			if kind == "Deployment" {
				want = `no rollout history found for deployment "web"`
			}
			if _, err := workloads.Undo(third, observed[:1], 0); err == nil || err.Error() != want {
				t.Errorf("without an earlier revision: %v", err)
			}
		})
	}
}

// A Deployment gets the annotations back that it had with the template.
func TestUndoOfDeployment(t *testing.T) {
	first := record(t, web("app:1")["Deployment"], 1, "first")
	second := web("app:2")["Deployment"].(*appsv1.Deployment)
	second.Annotations = map[string]string{"kubernetes.io/change-cause": "second", "note": "x", "deployment.kubernetes.io/revision": "2"}
	undone, err := workloads.Undo(second, []plan.Object{first, record(t, second, 2, "second")}, 0)
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(map[string]string{"kubernetes.io/change-cause": "first", "deployment.kubernetes.io/revision": "2"}, undone.Annotations); diff != "" {
		t.Error(diff)
	}
	second.Spec.Paused = true
	_, err = workloads.Undo(second, []*appsv1.ReplicaSet{first.(*appsv1.ReplicaSet)}, 1)
	if want := "you cannot rollback a paused deployment; resume it first with 'kubectl rollout resume' and try again"; err == nil || err.Error() != want {
		t.Errorf("while it is paused: %v", err)
	}
}

// A controller marks the ReplicaSet of a stopped workload. From the Deployment, that mark would
// reach each later ReplicaSet.
func TestUndoLeavesTheMarkOfAStop(t *testing.T) {
	first, second := record(t, web("app:1")["Deployment"], 1, "first"), web("app:2")["Deployment"]
	first.GetAnnotations()["kubeplan.io/stopped"] = "true"
	undone, err := workloads.Undo(second, []plan.Object{first, record(t, second, 2, "second")}, 0)
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(map[string]string{"kubernetes.io/change-cause": "first"}, undone.GetAnnotations()); diff != "" {
		t.Error(diff)
	}
}

// NewRevision says how Kubernetes will store a template, also if the workload is paused or being
// deleted.
func TestNewRevision(t *testing.T) {
	for kind, workload := range web("app:1") {
		if kind != "Deployment" && kind != "DaemonSet" && kind != "StatefulSet" {
			if _, err := workloads.NewRevision(workload); err == nil || err.Error() != "a "+kind+" has no revisions" {
				t.Errorf("%s: %v", kind, err)
			}
			continue
		}
		want := record(t, workload, 1, "")
		if d, ok := workload.(*appsv1.Deployment); ok {
			d.Spec.Paused = true
		}
		workload.SetDeletionTimestamp(&metav1.Time{Time: now})
		revision, err := workloads.NewRevision(workload)
		if err != nil || revision.Number != 1 || revision.Name != want.GetName() || revision.Name != "web-"+revision.Hash || image(workload) != revision.Template.Spec.Containers[0].Image {
			t.Errorf("%s: %+v, %v", kind, revision, err)
		}
		if stored, ok := want.(*appsv1.ControllerRevision); ok && string(stored.Data.Raw) != string(revision.Data) {
			t.Errorf("%s: data %s", kind, revision.Data)
		}
	}
	if _, err := workloads.NewRevision(&appsv1.Deployment{}); err == nil {
		t.Error("an invalid Deployment has a revision")
	}
	database := web("db:1")["StatefulSet"].(*appsv1.StatefulSet)
	database.TypeMeta = metav1.TypeMeta{APIVersion: "example.com/v1", Kind: "Database"}
	if revision, err := workloads.NewRevision(database); err != nil || revision.Data == nil {
		t.Errorf("a kind of its own: %+v, %v", revision, err)
	}
	sameName := &unstructured.Unstructured{Object: map[string]any{"apiVersion": "example.com/v1", "kind": "Deployment"}}
	if _, err := workloads.NewRevision(sameName); err == nil || err.Error() != "a Deployment has no revisions" {
		t.Errorf("another kind of the same name: %v", err)
	}
}

// The words of errors are those of kubectl where it has any.
func TestChanges(t *testing.T) {
	restart := func(w plan.Object) (plan.Object, error) { return workloads.Restart(w, now) }
	scale := func(w plan.Object) (plan.Object, error) { return workloads.Scale(w, 7) }
	setImage := func(container string) func(plan.Object) (plan.Object, error) {
		return func(w plan.Object) (plan.Object, error) { return workloads.SetImage(w, container, "app:2") }
	}
	paused := &appsv1.Deployment{Spec: appsv1.DeploymentSpec{Paused: true}}
	describe := func(w plan.Object) string {
		template, replicas := workloads.Template(w), "-"
		if n := workloads.Replicas(w); n != nil {
			replicas = fmt.Sprint(*n)
		}
		return fmt.Sprintf("%s %s %s %s", template.Spec.InitContainers[0].Image, image(w), replicas, template.Annotations["kubectl.kubernetes.io/restartedAt"])
	}
	for _, test := range []struct {
		name     string
		workload plan.Object
		change   func(plan.Object) (plan.Object, error)
		want     string // or the error
	}{
		{"restart a Deployment", web("app:1")["Deployment"], restart, "busybox app:1 - 2026-01-02T03:04:05+01:00"},
		{"restart a DaemonSet", web("app:1")["DaemonSet"], restart, "busybox app:1 - 2026-01-02T03:04:05+01:00"},
		{"restart a StatefulSet", web("app:1")["StatefulSet"], restart, "busybox app:1 - 2026-01-02T03:04:05+01:00"},
		{"restart a Job", web("app:1")["Job"], restart, "restarting is not supported"},
		{"restart while paused", paused, restart, "can't restart paused deployment (run rollout resume first)"},
		{"scale a Deployment", web("app:1")["Deployment"], scale, "busybox app:1 7 "},
		{"scale a ReplicaSet", web("app:1")["ReplicaSet"], scale, "busybox app:1 7 "},
		{"scale a StatefulSet", web("app:1")["StatefulSet"], scale, "busybox app:1 7 "},
		{"scale a DaemonSet", web("app:1")["DaemonSet"], scale, "a DaemonSet has no number of replicas"},
		{"an image", web("app:1")["CronJob"], setImage("main"), "busybox app:2 - "},
		{"the image of an init container", web("app:1")["Job"], setImage("init"), "app:2 app:1 - "},
		{"all images", web("app:1")["DaemonSet"], setImage("*"), "app:2 app:2 - "},
		{"no such container", web("app:1")["Deployment"], setImage("other"), `unable to find container named "other"`},
		{"the image of a Node", &corev1.Node{}, setImage("*"), "a Node has no pod template"},
	} {
		t.Run(test.name, func(t *testing.T) {
			before := test.workload.DeepCopyObject()
			changed, err := test.change(test.workload)
			got := ""
			if err != nil {
				got = err.Error()
			} else {
				got = describe(changed)
			}
			if got != test.want {
				t.Errorf("got %q, want %q", got, test.want)
			}
			if diff := cmp.Diff(before, test.workload); diff != "" {
				t.Error("the argument is modified", diff)
			}
		})
	}
}
