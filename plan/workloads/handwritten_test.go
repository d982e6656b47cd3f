package workloads_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/input/manifest"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// byHand is a workload, followed by its objects. No API server has filled in any field.
type byHand []plan.Object

func writeByHand(t *testing.T, documents ...string) (objects byHand) {
	for _, document := range manifest.Documents("test", []byte(strings.Join(documents, "\n---\n"))) {
		objects = append(objects, decodeObject(t, string(document.JSON)))
	}
	return objects
}

func (objects byHand) plan(t *testing.T) []plan.Action {
	t.Helper()
	kind, _ := workloads.Find(plan.KindOf(objects[0]).Kind)
	result, err := kind.Plan(objects[0], workloads.Observed{Now: time.Unix(1e9, 0), List: func(kind string) []plan.Object {
		return slices.DeleteFunc(slices.Clone(objects), func(obj plan.Object) bool { return plan.KindOf(obj).Kind != kind })
	}})
	if err != nil {
		t.Fatal(err)
	}
	return result.Actions
}

const (
	webPods  = "selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}}"
	jobPods  = "template: {spec: {restartPolicy: Never, containers: [{name: main, image: web}]}}"
	readyPod = "status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}"
)

func workloadText(kind, metadata, spec string) string {
	group := "apps"
	if strings.HasSuffix(kind, "Job") {
		group = "batch"
	}
	return fmt.Sprintf("apiVersion: %s/v1\nkind: %s\nmetadata: {name: web, %s}\nspec: {%s}", group, kind, metadata, spec)
}

func ownedText(kind, name, owner, rest string) string {
	version := map[string]string{"Job": "batch/", "ReplicaSet": "apps/"}[kind] + "v1"
	return fmt.Sprintf("apiVersion: %s\nkind: %s\nmetadata: {name: %s, labels: {app: web, %s: ''},\n"+
		"  ownerReferences: [{kind: %s, name: web, controller: true}]}\n%s", version, kind, name, batchv1.ControllerUidLabel, owner, rest)
}

func TestWaitsForHandwrittenObjects(t *testing.T) {
	forbidding := workloadText("CronJob", "", "schedule: '@daily', concurrencyPolicy: Forbid, jobTemplate: {spec: {"+jobPods+"}}")
	for want, documents := range map[string][]string{
		`Pod a is ignored, because its namespace is "" and that of the ReplicaSet is "shop"`: {
			workloadText("ReplicaSet", "namespace: shop", webPods), ownedText("Pod", "a", "ReplicaSet", "")},
		`Pod a is ignored, because its owner reference has the UID "" and the Job has "u"`: {
			workloadText("Job", "uid: u", jobPods), ownedText("Pod", "a", "Job", "")},
		"ReplicaSet a is ignored": {
			workloadText("Deployment", "uid: u", webPods), ownedText("ReplicaSet", "a", "Deployment", "")},
		"Job a is ignored": {
			workloadText("CronJob", "uid: u", "schedule: '@daily', jobTemplate: {spec: {"+jobPods+"}}"), ownedText("Job", "a", "CronJob", "")},
		"Pod a never becomes available: set lastTransitionTime": {
			workloadText("DaemonSet", "", "minReadySeconds: 5, "+webPods), ownedText("Pod", "a", "DaemonSet", readyPod)},
		"Pod web-0 counts as old, because it has no label controller-revision-hash": {
			workloadText("StatefulSet", "", webPods), ownedText("Pod", "web-0", "StatefulSet", readyPod)},
		"pod web-0 counts as ready only when its status.phase is Running": {
			workloadText("StatefulSet", "", webPods), ownedText("Pod", "web-0", "StatefulSet", strings.Replace(readyPod, "phase: Running,", "", 1))},
		"Pod a has finished and is not counted: give it the finalizer": {
			workloadText("Job", "", jobPods), ownedText("Pod", "a", "Job", "status: {phase: Succeeded}")},
		"set its status.observedGeneration to 1": {
			workloadText("Deployment", "", webPods), ownedText("ReplicaSet", "a, generation: 1", "Deployment", "status: {replicas: 1}")},
		"ReplicaSet a has the default size of 1, although its status counts more pods: set its spec.replicas": {
			workloadText("Deployment", "", webPods), ownedText("ReplicaSet", "a", "Deployment", "status: {availableReplicas: 3}")},
		"set its status.availableReplicas": {
			workloadText("Deployment", "", webPods), ownedText("ReplicaSet", "a", "Deployment", "status: {readyReplicas: 1}")},
		`Pod web-0 is ignored, because its owner reference has the UID "" and the StatefulSet has "u"`: {
			workloadText("StatefulSet", "uid: u", webPods), ownedText("Pod", "web-0", "StatefulSet", readyPod)},
		"set it to the Hash of workloads.NewRevision": {
			workloadText("DaemonSet", "", webPods), ownedText("Pod", "a", "DaemonSet", "spec: {nodeName: node1}")},
		"Pod a counts as the first failure of its index": {
			workloadText("Job", "", "completions: 1, completionMode: Indexed, backoffLimitPerIndex: 1, "+jobPods) + "\nstatus: {failed: 1}",
			ownedText("Pod", "a, annotations: {"+batchv1.JobCompletionIndexAnnotation+": '0'}", "Job", "status: {phase: Failed}")},
		"Job a does not count for concurrencyPolicy": {forbidding, ownedText("Job", "a", "CronJob", "")},
		"Job web is ignored, although status.active lists it": {
			forbidding + "\nstatus: {active: [{name: web}]}", workloadText("Job", "", jobPods)},
		"until metadata.creationTimestamp is set": {
			workloadText("CronJob", "", "schedule: '@daily', jobTemplate: {spec: {"+jobPods+"}}")},
	} {
		if got := fmt.Sprint(writeByHand(t, documents...).plan(t)); !strings.Contains(got, want) {
			t.Errorf("the plan lacks %q:\n%s", want, got)
		}
	}
}

// The pods of a plan are fed back as they are, and finish one after the other.
func TestJobWithoutUIDs(t *testing.T) {
	objects := writeByHand(t, workloadText("Job", "", "completions: 3, parallelism: 3, "+jobPods))
	for round := range 15 {
		for _, action := range objects.plan(t) {
			switch action := action.(type) {
			case plan.Create:
				objects = append(objects, action.Object)
			case plan.UpdateStatus:
				objects[0] = action.After
			case plan.Update:
				objects[slices.IndexFunc(objects, func(obj plan.Object) bool { return plan.Targets(obj, action) })] = action.After
			case plan.Wait:
				if action.For == plan.WaitPerson {
					t.Errorf("round %d: %s", round, action)
				}
			}
		}
		objects[1+min(round/4, 2)].(*corev1.Pod).Status.Phase = corev1.PodSucceeded
	}
	if status := objects[0].(*batchv1.Job).Status; status.Succeeded != 3 || len(objects) != 4 {
		t.Errorf("%d pods were created, and %d are counted", len(objects)-1, status.Succeeded)
	}
}

func TestCronJobWithoutUIDs(t *testing.T) {
	cronJob := workloadText("CronJob", "creationTimestamp: '2001-01-01T00:00:00Z'",
		"schedule: '@daily', concurrencyPolicy: Forbid, jobTemplate: {spec: {"+jobPods+"}}")
	objects := writeByHand(t, cronJob+"\nstatus: {active: [{name: a}]}", ownedText("Job", "a", "CronJob", ""),
		ownedText("Job", "b", "CronJob", "status: {conditions: [{type: Complete, status: 'True'}]}"))
	if got := fmt.Sprint(objects.plan(t)); strings.Contains(got, "create Job") {
		t.Errorf("a second Job starts beside Job a: %s", got)
	}
}
