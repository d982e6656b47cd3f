package plantest

import (
	"fmt"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"pgregory.net/rapid"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/replicaset"
)

// drawReplicaSet draws a ReplicaSet, up to six pods around it, and another ReplicaSet of the same
// Deployment.
func drawReplicaSet(t *rapid.T) Snapshot {
	policy := replicaset.Policy{Burst: Pick(t, "burst", 0, 0, 1, 2), ScaleDown: Pick(t, "scaleDown", "", replicaset.Spread, replicaset.EmptyNodes)}
	rs := &appsv1.ReplicaSet{
		TypeMeta:   metav1.TypeMeta{APIVersion: "apps/v1", Kind: "ReplicaSet"},
		ObjectMeta: metav1.ObjectMeta{Namespace: metav1.NamespaceDefault, Name: "web", UID: "uid-of-web", Generation: 3},
		Spec: appsv1.ReplicaSetSpec{
			Replicas:        Pick(t, "replicas", new(int32(2)), new(int32(3)), new(int32(4)), new(int32(1)), new(int32(0)), nil),
			MinReadySeconds: Pick[int32](t, "minReadySeconds", 0, 0, 5, 10),
			Selector:        drawSelector(t),
			Template:        webTemplate(),
		},
	}
	if len(rs.Spec.Selector.MatchExpressions) > 0 {
		rs.Spec.Selector.MatchLabels = nil
	}
	rs.Spec.Template.Spec.InitContainers = drawInitContainers(t)
	drawNotes(t, &rs.ObjectMeta)
	drawTemplateNotes(t, &rs.Spec.Template.ObjectMeta)
	if Rarely(t, "own kind", 6) {
		rs.TypeMeta = metav1.TypeMeta{APIVersion: "example.com/v1", Kind: "Fleet"}
	}
	if Rarely(t, "more labels in the template", 4) {
		rs.Spec.Template.Labels["extra"] = "yes"
	}
	if Rarely(t, "deleted", 10) {
		rs.DeletionTimestamp, rs.Finalizers = new(Past(t, "deleted at")), []string{metav1.FinalizerDeleteDependents}
	}
	if rapid.Bool().Draw(t, "status") {
		drawReplicaSetStatus(t, &rs.Status)
	}
	var others []plan.Object
	if rapid.Bool().Draw(t, "of a deployment") {
		rs.OwnerReferences = []metav1.OwnerReference{{APIVersion: "apps/v1", Kind: "Deployment", Name: "web", UID: "uid-of-deployment", Controller: new(true)}}
		sibling := rs.DeepCopy()
		sibling.Name, sibling.UID, sibling.DeletionTimestamp = "web-old", "uid-of-web-old", nil
		others = append(others, sibling)
	}
	owner := *metav1.NewControllerRef(rs, rs.GroupVersionKind())
	for _, pod := range DrawPods(t, 6, owner, rs.Spec.Template, inZone) {
		others = append(others, pod)
	}
	return NewSnapshot(policy, rs, others...)
}

// inZone gives a pod the zone of its node.
func inZone(_ *rapid.T, _ int, pod *corev1.Pod) {
	if zone := map[string]string{"node-1": "east", "node-2": "west", "node-3": "west"}[pod.Spec.NodeName]; zone != "" && pod.Labels != nil {
		pod.Labels[corev1.LabelTopologyZone] = zone
	}
}

func drawReplicaSetStatus(t *rapid.T, status *appsv1.ReplicaSetStatus) {
	count := rapid.Int32Range(0, 4)
	status.Replicas = count.Draw(t, "status.replicas")
	status.ReadyReplicas = count.Draw(t, "status.readyReplicas")
	status.AvailableReplicas = Pick(t, "status.availableReplicas", 0, status.ReadyReplicas)
	status.FullyLabeledReplicas = Pick(t, "status.fullyLabeledReplicas", 0, status.Replicas)
	status.ObservedGeneration = Pick[int64](t, "status.observedGeneration", 3, 2, 0)
	if rapid.Bool().Draw(t, "terminating known") {
		status.TerminatingReplicas = new(count.Draw(t, "status.terminatingReplicas"))
	}
	if Rarely(t, "failure told", 3) {
		status.Conditions = append(status.Conditions, appsv1.ReplicaSetCondition{
			Type: appsv1.ReplicaSetReplicaFailure, Status: corev1.ConditionTrue, LastTransitionTime: Past(t, "failed"),
			Reason: Pick(t, "reason", "FailedCreate", "FailedDelete"), Message: "forbidden",
		})
	}
	if Rarely(t, "another condition", 4) {
		status.Conditions = append(status.Conditions, appsv1.ReplicaSetCondition{Type: "Inspected", Status: corev1.ConditionTrue})
	}
}

// drawScaleDown draws similar pods, and the pods of other ReplicaSets on the same nodes.
func drawScaleDown(t *rapid.T, at Snapshot) Snapshot {
	rs := at.Workload.(*appsv1.ReplicaSet)
	var others []plan.Object
	for i := range rapid.IntRange(2, 6).Draw(t, "pods") {
		pod := drawSimilarPod(t, fmt.Sprintf("web-%d", i), rs, rs.Spec.Template)
		if Rarely(t, "has a cost", 3) {
			cost := Pick(t, "cost", "5", "-5", "0", "05", "+5", "many")
			metav1.SetMetaDataAnnotation(&pod.ObjectMeta, corev1.PodDeletionCost, cost)
		}
		inZone(t, i, pod)
		others = append(others, pod)
	}
	for _, app := range []string{"api", "old"} {
		other := rs.DeepCopy()
		other.Name, other.UID = app, ownedMeta(app, rs, nil).UID
		other.Spec.Selector, other.Spec.Template.Labels = selectApp(app), map[string]string{"app": app}
		if app == "api" { // it is no sibling
			foreign := metav1.OwnerReference{
				APIVersion: "apps/v1", Kind: "Deployment", Name: app, UID: "uid-of-other", Controller: new(true),
			}
			other.OwnerReferences = Pick(t, "owner", nil, []metav1.OwnerReference{foreign})
		}
		others = append(others, other)
		for i := range rapid.IntRange(0, 2).Draw(t, "pods of "+app) {
			state, node := Pick(t, "state", available, terminating), Pick(t, "node", "node-1", "node-2")
			others = append(others, podIn(state, fmt.Sprintf("%s-%d", app, i), node, other, other.Spec.Template))
		}
	}
	at = NewSnapshot(at.Policy, rs, others...)
	at.Now = Pick(t, "now", Epoch, Epoch.Truncate(time.Second)) // then a pod may have the age 0
	return at
}
