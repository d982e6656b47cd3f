package plantest

import (
	"fmt"
	"strconv"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/intstr"
	"pgregory.net/rapid"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/rollout"
)

// drawDeployment draws a Deployment and up to four ReplicaSets around it, in any state of a
// rollout.
func drawDeployment(t *rapid.T) Snapshot {
	d := &appsv1.Deployment{
		TypeMeta: metav1.TypeMeta{APIVersion: "apps/v1", Kind: "Deployment"},
		ObjectMeta: metav1.ObjectMeta{
			Namespace: metav1.NamespaceDefault, Name: "web", UID: "uid-of-web", Generation: 3, CreationTimestamp: Past(t, "created"),
			Annotations: map[string]string{"deployment.kubernetes.io/revision": Pick(t, "revision", "1", "2", "x")},
		},
		Spec: appsv1.DeploymentSpec{
			Replicas:                Pick(t, "replicas", new(int32(2)), new(int32(3)), new(int32(5)), new(int32(1)), new(int32(0)), nil),
			MinReadySeconds:         Pick[int32](t, "minReadySeconds", 0, 0, 5),
			Selector:                drawSelector(t),
			Template:                drawVersion(t),
			Strategy:                drawStrategy(t),
			Paused:                  Rarely(t, "paused", 6),
			RevisionHistoryLimit:    Pick(t, "revisionHistoryLimit", nil, new(int32(0)), new(int32(1))),
			ProgressDeadlineSeconds: Pick(t, "progressDeadlineSeconds", nil, new(int32(60)), new(int32(2147483647))),
		},
	}
	if Rarely(t, "no revision", 6) {
		d.Annotations = map[string]string{noteAnnotation: "a"} // the Draw of a user may add to this map
	}
	drawNotes(t, &d.ObjectMeta)
	drawTemplateNotes(t, &d.Spec.Template.ObjectMeta)
	if Rarely(t, "own kind", 6) {
		d.TypeMeta = metav1.TypeMeta{APIVersion: "example.com/v1", Kind: "Site"}
	}
	if Rarely(t, "deleted", 10) {
		d.DeletionTimestamp, d.Finalizers = new(Past(t, "deleted at")), []string{metav1.FinalizerDeleteDependents}
	}
	if rapid.Bool().Draw(t, "status") {
		drawDeploymentStatus(t, &d.Status)
		if d.Kind != "Deployment" && rapid.Bool().Draw(t, "metav1.Condition") { // that type lacks the field
			d.Status.Conditions[0].LastUpdateTime = metav1.Time{}
		}
	}
	var others []plan.Object
	for i := range rapid.IntRange(0, 4).Draw(t, "ReplicaSets") {
		rs, pods := drawMember(t, fmt.Sprintf("web-%d", i), d)
		others = append(others, rs)
		for _, pod := range pods {
			others = append(others, pod)
		}
	}
	policy := drawDeploymentPolicy(t)
	if policy.SurgeOnDrain {
		for _, name := range []string{"node-1", "node-2", "node-3"} {
			others = append(others, &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: name}, Spec: corev1.NodeSpec{Unschedulable: Rarely(t, "cordoned", 3)}})
		}
	}
	return NewSnapshot(policy, d, others...)
}

// drawDeploymentPolicy draws the zero Policy, or any combination of policies.
func drawDeploymentPolicy(t *rapid.T) (policy rollout.Policy) {
	if rapid.Bool().Draw(t, "as Kubernetes") {
		return policy
	}
	policy.MakeRoomAfter.Duration = Pick(t, "makeRoomAfter", 0, 5*time.Second, time.Minute)
	policy.AbortOnDeadline = rapid.Bool().Draw(t, "abortOnDeadline")
	policy.SurgeOnDrain = rapid.Bool().Draw(t, "surgeOnDrain")
	policy.Partition = intstr.Parse(Pick(t, "partition", "0", "1", "3", "50%", "0%", "100%"))
	policy.PodReplacementPolicy = Pick(t, "podReplacementPolicy", "", rollout.TerminationStarted, rollout.TerminationComplete)
	return policy
}

func drawVersion(t *rapid.T) corev1.PodTemplateSpec {
	template := webTemplate()
	template.Spec.Containers[0].Image = Pick(t, "image", "web:1", "web:2", "web:3")
	return template
}

func drawStrategy(t *rapid.T) (strategy appsv1.DeploymentStrategy) {
	switch Pick(t, "strategy", "default", "rolling", "rolling", "rolling", "recreate") {
	case "rolling":
		strategy.Type = appsv1.RollingUpdateDeploymentStrategyType
		surge := Pick(t, "maxSurge", "", "1", "0", "3", "50%", "0%", "100%")
		unavailable := Pick(t, "maxUnavailable", "", "0", "1", "0%", "50%", "100%", "9")
		if strings.HasPrefix(surge, "0") && strings.HasPrefix(unavailable, "0") {
			unavailable = "1%" // the API server refuses two zeros, but not a value that rounds to 0
		}
		strategy.RollingUpdate = &appsv1.RollingUpdateDeployment{}
		if surge != "" {
			strategy.RollingUpdate.MaxSurge = new(intstr.Parse(surge))
		}
		if unavailable != "" {
			strategy.RollingUpdate.MaxUnavailable = new(intstr.Parse(unavailable))
		}
	case "recreate":
		strategy.Type = appsv1.RecreateDeploymentStrategyType
	}
	return strategy
}

func drawDeploymentStatus(t *rapid.T, status *appsv1.DeploymentStatus) {
	count := func(label string, most int32) int32 { return rapid.Int32Range(0, most).Draw(t, label) }
	status.ObservedGeneration = Pick[int64](t, "status.observedGeneration", 3, 2)
	status.Replicas = count("status.replicas", 5)
	status.UpdatedReplicas = count("status.updatedReplicas", status.Replicas)
	status.ReadyReplicas = count("status.readyReplicas", status.Replicas)
	status.AvailableReplicas = count("status.availableReplicas", status.ReadyReplicas)
	status.CollisionCount = Pick(t, "status.collisionCount", nil, new(int32(1)))
	reason := Pick(t, "reason", "ReplicaSetUpdated", "NewReplicaSetAvailable", "DeploymentPaused", "ProgressDeadlineExceeded",
		"NewReplicaSetCreated", "FoundNewReplicaSet", "DeploymentResumed", "ReplicaSetCreateError")
	status.TerminatingReplicas = Pick(t, "status.terminatingReplicas", nil, new(int32(0)), new(int32(2)))
	value := corev1.ConditionTrue
	switch reason {
	case "DeploymentPaused", "DeploymentResumed":
		value = corev1.ConditionUnknown
	case "ProgressDeadlineExceeded", "ReplicaSetCreateError":
		value = corev1.ConditionFalse
	}
	status.Conditions = []appsv1.DeploymentCondition{{
		Type: appsv1.DeploymentProgressing, Status: value, Reason: reason,
		LastUpdateTime: Past(t, "progress"), LastTransitionTime: Past(t, "progressing since"),
		Message: Pick(t, "message", "", `ReplicaSet "web-0"`, `ReplicaSet "web-1"`),
	}}
	for _, c := range []appsv1.DeploymentCondition{
		{Type: appsv1.DeploymentAvailable, Status: corev1.ConditionTrue, Reason: "MinimumReplicasAvailable"},
		{Type: appsv1.DeploymentReplicaFailure, Status: corev1.ConditionTrue, Reason: "FailedCreate", Message: "forbidden"},
		{Type: "Inspected", Status: corev1.ConditionFalse},
	} {
		if Rarely(t, string(c.Type), 3) {
			c.LastUpdateTime = Past(t, "since")
			c.LastTransitionTime = c.LastUpdateTime
			status.Conditions = append(status.Conditions, c)
		}
	}
}

// drawMember draws a ReplicaSet with some pods. Its status may be older than the pods. But if it
// knows the spec, no more pods exist than it says or spec.replicas allows.
func drawMember(t *rapid.T, name string, d *appsv1.Deployment) (*appsv1.ReplicaSet, []*corev1.Pod) {
	owner, desired := controllerRef(d), fmt.Sprint(generic.Deref(d.Spec.Replicas, 1))
	meta := metav1.ObjectMeta{
		Namespace: metav1.NamespaceDefault, Name: name, UID: types.UID("uid-of-" + name), CreationTimestamp: Past(t, "created"),
		Labels: map[string]string{"app": "web"}, OwnerReferences: []metav1.OwnerReference{owner},
	}
	if Rarely(t, "odd", 4) {
		meta = DrawMetadata(t, name, owner, map[string]string{"app": "web"})
	}
	if Rarely(t, "being deleted", 8) {
		meta.DeletionTimestamp, meta.Finalizers = new(Past(t, "deleted at")), []string{metav1.FinalizerDeleteDependents}
	}
	meta.Generation, meta.Annotations = 4, map[string]string{}
	if !Rarely(t, "no revision", 5) {
		meta.Annotations["deployment.kubernetes.io/revision"] = Pick(t, "revision", "1", "2", "3", "x")
	}
	if !Rarely(t, "never scaled", 4) {
		meta.Annotations["deployment.kubernetes.io/desired-replicas"] = Pick(t, "scaled for", desired, desired, desired, "2", "3", "9", "x")
		meta.Annotations["deployment.kubernetes.io/max-replicas"] = Pick(t, "at most", "3", "4", "6", "1", "0")
	}
	rs := &appsv1.ReplicaSet{TypeMeta: metav1.TypeMeta{APIVersion: "apps/v1", Kind: "ReplicaSet"}, ObjectMeta: meta}
	rs.Spec.Template = drawVersion(t)
	if !Rarely(t, "other notes", 4) {
		rs.Spec.Template.ObjectMeta = *d.Spec.Template.ObjectMeta.DeepCopy()
	}
	rs.Spec.Template.Labels["pod-template-hash"] = name
	rs.Spec.Selector = &metav1.LabelSelector{MatchLabels: rs.Spec.Template.Labels}
	rs.Spec.Replicas = Pick(t, "replicas", new(int32(2)), new(int32(0)), new(int32(1)), new(int32(3)), new(int32(5)))

	isEmpty := Rarely(t, "of an old revision", 3)
	pods := DrawPods(t, 3, *metav1.NewControllerRef(rs, rs.GroupVersionKind()), rs.Spec.Template, func(t *rapid.T, _ int, pod *corev1.Pod) {
		pod.Labels, pod.OwnerReferences = rs.Spec.Template.Labels, []metav1.OwnerReference{*metav1.NewControllerRef(rs, rs.GroupVersionKind())}
		if isEmpty && pod.DeletionTimestamp == nil {
			pod.DeletionTimestamp, pod.DeletionGracePeriodSeconds = new(metav1.NewTime(Epoch)), new(int64(30))
		}
		if pod.DeletionTimestamp != nil {
			pod.Spec.NodeName = "node-1" // otherwise it would be gone
		}
	})
	rs.Status = appsv1.ReplicaSetStatus{ObservedGeneration: 4, TerminatingReplicas: Pick(t, "status.terminatingReplicas", new(int32(0)), nil, new(int32(1)))}
	varyMember(t, rs)
	if isEmpty {
		rs.Spec.Replicas = new(int32(0))
		return rs, pods
	}
	fewest := int32(0)
	if Rarely(t, "behind", 4) {
		rs.Status.ObservedGeneration = 3
	} else if active := int32(len(generic.Filter(pods, isActive))); active > *rs.Spec.Replicas {
		fewest = active
	}
	rs.Status.Replicas = rapid.Int32Range(fewest, 5).Draw(t, "status.replicas")
	rs.Status.ReadyReplicas = rapid.Int32Range(0, rs.Status.Replicas).Draw(t, "status.readyReplicas")
	rs.Status.AvailableReplicas = Pick(t, "status.availableReplicas", rs.Status.ReadyReplicas, rs.Status.ReadyReplicas/2, 0)
	return rs, pods
}

// varyMember draws what a ReplicaSet has got from its Deployment, and what it reports to it.
func varyMember(t *rapid.T, rs *appsv1.ReplicaSet) {
	drawNotes(t, &rs.ObjectMeta)
	rs.Spec.MinReadySeconds = Pick[int32](t, "minReadySeconds", 0, 0, 5)
	if Rarely(t, "rolled back to", 4) {
		full := strings.Repeat("1,", 999) + "10" // Kubernetes cuts this annotation at 2,000 characters
		rs.Annotations["deployment.kubernetes.io/revision-history"] = Pick(t, "former revisions", "1", full)
	}
	if Rarely(t, "failure", 5) {
		rs.Status.Conditions = []appsv1.ReplicaSetCondition{{
			Type: appsv1.ReplicaSetReplicaFailure, Status: corev1.ConditionTrue, LastTransitionTime: Past(t, "failing since"),
			Reason: Pick(t, "reason", "FailedCreate", "FailedDelete"), Message: "forbidden for " + rs.Name,
		}}
	}
}

// drawRollout draws up to three ReplicaSets whose statuses are up to date. Sometimes spec.replicas
// has changed since they were scaled.
func drawRollout(t *rapid.T, at Snapshot) Snapshot {
	d := at.Workload.(*appsv1.Deployment)
	d.Spec.Replicas = new(Pick[int32](t, "replicas", 4, 2, 3, 7, 10, 1, 0))
	if Rarely(t, "Recreate", 6) {
		d.Spec.Strategy = appsv1.DeploymentStrategy{Type: appsv1.RecreateDeploymentStrategyType}
	}
	sizes := rapid.SliceOfN(rapid.SampledFrom([]int32{2, 1, 3, 4, 0, 5}), 1, 3).Draw(t, "sizes")
	isEmptied := d.Spec.Strategy.Type == appsv1.RecreateDeploymentStrategyType && rapid.Bool().Draw(t, "scaled to 0")
	if isEmptied {
		sizes = []int32{0, 0}
	}
	scaledFor := Pick(t, "scaled for", *d.Spec.Replicas, 6)
	total := int32(0)
	for _, size := range sizes {
		total += size
	}
	var others []plan.Object
	for i, size := range sizes {
		rs := &appsv1.ReplicaSet{ObjectMeta: ownedMeta(fmt.Sprintf("web-%d", i), d, d.Spec.Template.Labels)}
		rs.TypeMeta, rs.Generation = metav1.TypeMeta{APIVersion: "apps/v1", Kind: "ReplicaSet"}, 1
		rs.CreationTimestamp.Time = rs.CreationTimestamp.Add(time.Duration(i) * time.Minute)
		rs.Annotations = map[string]string{
			"deployment.kubernetes.io/revision": strconv.Itoa(i + 1),
			desiredReplicasAnnotation:           fmt.Sprint(scaledFor),
			maxReplicasAnnotation:               Pick(t, "at most", fmt.Sprint(total), fmt.Sprint(total), "0", ""),
		}
		rs.Spec = appsv1.ReplicaSetSpec{Replicas: &size, Template: *d.Spec.Template.DeepCopy()}
		if i < len(sizes)-1 || Rarely(t, "no new ReplicaSet", 6) {
			rs.Spec.Template.Spec.Containers[0].Image = fmt.Sprintf("old:%d", i)
		} else if Rarely(t, "has all pods", 4) {
			size, rs.Annotations[desiredReplicasAnnotation] = *d.Spec.Replicas, fmt.Sprint(*d.Spec.Replicas)
		}
		rs.Spec.Template.Labels["pod-template-hash"] = rs.Name
		rs.Spec.Selector = &metav1.LabelSelector{MatchLabels: rs.Spec.Template.Labels}
		pods := max(0, size+Pick[int32](t, "more pods than desired", 0, 0, 0, 0, -1, 1))
		ready := max(0, pods-Pick[int32](t, "not ready", 0, 0, 0, 1, 2, 9))
		rs.Status = appsv1.ReplicaSetStatus{
			ObservedGeneration: 1, Replicas: pods, ReadyReplicas: ready, AvailableReplicas: ready,
			TerminatingReplicas: new(Pick[int32](t, "terminating", 0, 0, 1)),
		}
		varyMember(t, rs)
		if i == len(sizes)-1 && Rarely(t, "being deleted", 10) {
			rs.DeletionTimestamp, rs.Finalizers = new(Past(t, "deleted at")), []string{metav1.FinalizerDeleteDependents}
		}
		others = append(others, rs)
		if ready > 0 && d.Spec.Strategy.Type == appsv1.RecreateDeploymentStrategyType { // its bound counts pods
			others = append(others, podIn(available, rs.Name+"-0", "node-1", rs, rs.Spec.Template))
		}
		if isEmptied && i < len(sizes)-1 {
			others = append(others, podIn(Pick(t, "last pod", failed, terminating), rs.Name+"-1", "node-1", rs, rs.Spec.Template))
		}
	}
	if len(d.Status.Conditions) > 0 && rapid.Bool().Draw(t, "no progress") {
		countInStatus(d, others)
		progressing := &d.Status.Conditions[0]
		if !progressing.LastUpdateTime.IsZero() {
			progressing.LastUpdateTime = Pick(t, "progress", seconds(Epoch.Add(-30*time.Minute)), progressing.LastUpdateTime)
		}
	}
	policy := rollout.Policy{PodReplacementPolicy: Pick(t, "podReplacementPolicy", "", "", rollout.TerminationComplete)}
	return NewSnapshot(policy, d, others...)
}

// countInStatus lets the status of a Deployment count the pods of its ReplicaSets. So a plan sees
// no progress, and the deadline decides.
func countInStatus(d *appsv1.Deployment, objects []plan.Object) {
	status := &d.Status
	status.Replicas, status.UpdatedReplicas, status.ReadyReplicas, status.AvailableReplicas = 0, 0, 0, 0
	for _, m := range deploymentMembers(NewSnapshot(nil, d, objects...)) {
		status.Replicas += m.Status.Replicas
		status.ReadyReplicas += m.Status.ReadyReplicas
		status.AvailableReplicas += m.Status.AvailableReplicas
		if m.hasTemplate {
			status.UpdatedReplicas = m.Status.Replicas
		}
	}
}
