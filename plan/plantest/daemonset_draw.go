package plantest

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"pgregory.net/rapid"

	"github.com/kubeplan/kubeplan/daemonset"
	"github.com/kubeplan/kubeplan/internal/planner/revisions"
	"github.com/kubeplan/kubeplan/plan"
)

// drawDaemonSet draws a DaemonSet with its history, up to four nodes, and up to seven pods.
func drawDaemonSet(t *rapid.T) Snapshot {
	policy := daemonset.Policy{Burst: Pick(t, "burst", 0, 0, 1, 2), IgnoreDownNodes: Rarely(t, "down nodes ignored", 3)}
	ds := &appsv1.DaemonSet{
		TypeMeta:   metav1.TypeMeta{APIVersion: "apps/v1", Kind: "DaemonSet"},
		ObjectMeta: metav1.ObjectMeta{Namespace: metav1.NamespaceDefault, Name: "web", UID: "uid-of-web", Generation: 3},
		Spec: appsv1.DaemonSetSpec{
			MinReadySeconds:      Pick[int32](t, "minReadySeconds", 0, 0, 5, 10),
			Selector:             drawSelector(t),
			Template:             webTemplate(),
			RevisionHistoryLimit: Pick(t, "revisionHistoryLimit", nil, new(int32(0)), new(int32(1))),
			UpdateStrategy: Pick(t, "strategy", appsv1.DaemonSetUpdateStrategy{}, rollingUpdate("1", "0"), rollingUpdate("34%", "0"),
				rollingUpdate("0", "1"), rollingUpdate("0", "2"), rollingUpdate("0", "50%"),
				appsv1.DaemonSetUpdateStrategy{Type: appsv1.OnDeleteDaemonSetStrategyType}),
		},
	}
	drawPlacement(t, &ds.Spec.Template.Spec)
	drawNotes(t, &ds.ObjectMeta)
	drawTemplateNotes(t, &ds.Spec.Template.ObjectMeta)
	if Rarely(t, "own kind", 6) {
		ds.TypeMeta = metav1.TypeMeta{APIVersion: "example.com/v1", Kind: "Fleet"}
	} else if rapid.Bool().Draw(t, "template generation") {
		metav1.SetMetaDataAnnotation(&ds.ObjectMeta, appsv1.DeprecatedTemplateGeneration, "2")
	}
	if Rarely(t, "deleted", 10) {
		ds.DeletionTimestamp, ds.Finalizers = new(Past(t, "deleted at")), []string{metav1.FinalizerDeleteDependents}
	}
	if rapid.Bool().Draw(t, "status") {
		count := rapid.Int32Range(0, 4)
		ds.Status.DesiredNumberScheduled = count.Draw(t, "status.desiredNumberScheduled")
		ds.Status.NumberAvailable = count.Draw(t, "status.numberAvailable")
		ds.Status.ObservedGeneration = Pick[int64](t, "status.observedGeneration", 3, 2, 0)
		ds.Status.CollisionCount = Pick(t, "status.collisionCount", nil, new(int32(1)))
		ds.Status.Conditions = Pick(t, "conditions", nil, []appsv1.DaemonSetCondition{{Type: "Inspected", Status: corev1.ConditionTrue}})
	}
	owner := *metav1.NewControllerRef(ds, ds.GroupVersionKind())
	var others []plan.Object
	isNodeDown := map[string]bool{}
	for i := range Pick(t, "nodes", 2, 3, 4, 1, 0) {
		node := drawNode(t, fmt.Sprintf("node-%d", i+1))
		others, isNodeDown[node.Name] = append(others, node), slices.ContainsFunc(node.Status.Conditions, isDown)
	}
	hashes := []string{"forgotten"}
	for i := range rapid.IntRange(0, 3).Draw(t, "revisions") {
		revision := drawRevision(t, fmt.Sprintf("web-revision-%d", i), owner, ds.Spec.Template)
		hashes = append(hashes, cmp.Or(revision.Labels[appsv1.ControllerRevisionHashLabelKey], revision.Name))
		others = append(others, revision)
	}
	slices.Reverse(hashes)
	isCalm := rapid.Bool().Draw(t, "calm") // or else it hardly ever comes to an update
	for _, pod := range DrawPods(t, 7, owner, ds.Spec.Template, func(t *rapid.T, i int, pod *corev1.Pod) {
		if isCalm {
			pod.ObjectMeta = metav1.ObjectMeta{Namespace: pod.Namespace, Name: pod.Name, UID: pod.UID, Labels: maps.Clone(ds.Spec.Template.Labels), OwnerReferences: []metav1.OwnerReference{owner}}
			start(pod, fmt.Sprintf("node-%d", i%4+1), Epoch.Add(-time.Hour))
			if isNodeDown[pod.Spec.NodeName] || Rarely(t, "not ready", 4) {
				setReady(pod, corev1.ConditionFalse, seconds(Epoch))
			}
		}
		if pod.Labels != nil {
			pod.Labels[appsv1.ControllerRevisionHashLabelKey] = Pick(t, "hash", hashes...)
			if generation := Pick(t, "template generation", "", "", "1", "2"); generation != "" {
				pod.Labels[generationLabel] = generation
			}
		}
		if pod.Spec.NodeName == "" {
			pod.Spec.Affinity = daemonset.NewPod(ds, Pick(t, "made for", "node-1", "node-2", "node-4")).Spec.Affinity
		}
	}) {
		others = append(others, pod)
	}
	s := NewSnapshot(policy, ds, others...)
	if Rarely(t, "a pod has failed before", 4) {
		failure := daemonset.Failure{Pod: "uid-of-a-former-pod", Deleted: Epoch.Add(-time.Second), Retry: Epoch.Add(time.Second)}
		failures := map[string]daemonset.Failure{"node-1": failure, "node-2": failure, "node-3": failure}
		s.Memory = daemonset.Memory{Generation: Pick[int64](t, "generation of the failure", 3, 3, 2), Failures: failures}
	}
	return s
}

// drawPlacement draws one way in which a template chooses its nodes.
func drawPlacement(t *rapid.T, spec *corev1.PodSpec) {
	switch Pick(t, "nodes", "all", "all", "all", "with a label", "tainted", "by affinity", "by name", "one taint", "host network") {
	case "with a label":
		spec.NodeSelector = map[string]string{"disk": "ssd"}
	case "tainted":
		spec.Tolerations = []corev1.Toleration{{Operator: corev1.TolerationOpExists}}
	case "by affinity":
		disk := Pick(t, "requirement",
			corev1.NodeSelectorRequirement{Key: "disk", Operator: corev1.NodeSelectorOpIn, Values: []string{"ssd"}},
			corev1.NodeSelectorRequirement{Key: "disk", Operator: corev1.NodeSelectorOpNotIn, Values: []string{"ssd"}},
			corev1.NodeSelectorRequirement{Key: "disk", Operator: corev1.NodeSelectorOpExists},
			corev1.NodeSelectorRequirement{Key: "disk", Operator: corev1.NodeSelectorOpDoesNotExist},
		)
		terms := []corev1.NodeSelectorTerm{
			{MatchExpressions: []corev1.NodeSelectorRequirement{disk}},
			{MatchFields: []corev1.NodeSelectorRequirement{
				{Key: metav1.ObjectNameField, Operator: corev1.NodeSelectorOpIn, Values: []string{"node-1"}},
			}},
		}
		spec.Affinity = &corev1.Affinity{NodeAffinity: &corev1.NodeAffinity{
			RequiredDuringSchedulingIgnoredDuringExecution: &corev1.NodeSelector{NodeSelectorTerms: terms[:Pick(t, "terms", 1, 2)]},
		}}
	case "by name":
		spec.NodeName = "node-1"
	case "one taint":
		spec.Tolerations = []corev1.Toleration{Pick(t, "toleration",
			corev1.Toleration{Key: "dedicated", Effect: corev1.TaintEffectNoExecute},
			corev1.Toleration{Key: "dedicated", Value: "db"},
			corev1.Toleration{
				Key: corev1.TaintNodeNotReady, Operator: corev1.TolerationOpExists,
				Effect: corev1.TaintEffectNoExecute, TolerationSeconds: new(int64(5)),
			},
		)}
	case "host network":
		spec.HostNetwork = true
	}
}

func drawNode(t *rapid.T, name string) *corev1.Node {
	node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: name, UID: types.UID("uid-of-" + name)}}
	if rapid.Bool().Draw(t, "ssd") {
		node.Labels = map[string]string{"disk": "ssd"}
	}
	if Rarely(t, "down", 4) {
		node.Status.Conditions = []corev1.NodeCondition{{Type: corev1.NodeReady, Status: Pick(t, "ready", corev1.ConditionUnknown, corev1.ConditionFalse)}}
	}
	if !Rarely(t, "tainted", 3) {
		return node
	}
	node.Spec.Taints = Pick(t, "taints",
		[]corev1.Taint{{Key: "dedicated", Effect: corev1.TaintEffectNoSchedule}},
		[]corev1.Taint{{Key: "dedicated", Effect: corev1.TaintEffectNoExecute}},
		[]corev1.Taint{{Key: "dedicated", Value: "db", Effect: corev1.TaintEffectNoSchedule}},
		[]corev1.Taint{{Key: "dedicated", Effect: corev1.TaintEffectPreferNoSchedule}},
		[]corev1.Taint{{Key: corev1.TaintNodeDiskPressure, Effect: corev1.TaintEffectNoSchedule}},
		[]corev1.Taint{{Key: corev1.TaintNodeNetworkUnavailable, Effect: corev1.TaintEffectNoSchedule}},
		[]corev1.Taint{{Key: corev1.TaintNodeUnschedulable, Effect: corev1.TaintEffectNoSchedule}},
		[]corev1.Taint{{Key: corev1.TaintNodeNotReady, Effect: corev1.TaintEffectNoExecute}},
		[]corev1.Taint{
			{Key: corev1.TaintNodeUnreachable, Effect: corev1.TaintEffectNoSchedule},
			{Key: corev1.TaintNodeUnreachable, Effect: corev1.TaintEffectNoExecute},
		})
	return node
}

// drawRevision draws a revision of the template with one of three images. Its notes may differ,
// too.
func drawRevision(t *rapid.T, name string, owner metav1.OwnerReference, template corev1.PodTemplateSpec) *appsv1.ControllerRevision {
	held := template.DeepCopy()
	held.Spec.Containers[0].Image = Pick(t, "image", template.Spec.Containers[0].Image, "web:old", "web:older")
	if Rarely(t, "other notes", 6) {
		drawTemplateNotes(t, &held.ObjectMeta)
	}
	data, err := revisions.Data(held)
	if err != nil {
		t.Fatal(err)
	}
	revision := &appsv1.ControllerRevision{ObjectMeta: DrawMetadata(t, name, owner, template.Labels)}
	revision.Revision = rapid.Int64Range(1, 4).Draw(t, "revision")
	revision.Data.Raw = data
	if revision.Labels != nil && !Rarely(t, "without a hash", 5) {
		revision.Labels[appsv1.ControllerRevisionHashLabelKey] = "hash-of-" + name
	}
	return revision
}

// drawDaemonSetUpdate draws up to five nodes. Most have an old pod, and some an updated pod, too.
func drawDaemonSetUpdate(t *rapid.T, at Snapshot) Snapshot {
	ds := at.Workload.(*appsv1.DaemonSet)
	spec := &ds.Spec.Template.Spec
	spec.NodeSelector, spec.Affinity, spec.NodeName = nil, nil, ""
	ds.Spec.UpdateStrategy = Pick(t, "strategy",
		rollingUpdate("2", "0"), rollingUpdate("0", "2"), rollingUpdate("1", "0"), rollingUpdate("0", "1"))
	policy, _ := at.Policy.(daemonset.Policy)
	policy.IgnoreDownNodes = rapid.Bool().Draw(t, "down nodes ignored")
	revision := revisionOf(t, "web-new", ds, ds.Spec.Template, 2)
	revision.Labels[hashLabel] = "new"
	others := []plan.Object{revision}
	for i := range Pick(t, "nodes", 4, 3, 5) {
		node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: fmt.Sprintf("node-%d", i+1)}}
		if Rarely(t, "tainted", 5) {
			effect := Pick(t, "effect", corev1.TaintEffectNoSchedule, corev1.TaintEffectNoExecute)
			node.Spec.Taints = []corev1.Taint{{Key: "dedicated", Effect: effect}}
		}
		states := []podState{available, available, available, available, available, notReady, justReady, terminating}
		if at.Memory != nil {
			states = append(states, failed, failed, failed)
		}
		if policy.IgnoreDownNodes && Rarely(t, "down", 3) {
			since := Pick(t, "down since", Past(t, "since"), seconds(Epoch.Add(-30*time.Second)))
			node.Status.Conditions = []corev1.NodeCondition{
				{Type: corev1.NodeReady, Status: corev1.ConditionUnknown, LastTransitionTime: since},
			}
			states = []podState{notReady, terminating}
		} else if rapid.Bool().Draw(t, "reports") {
			node.Status.Conditions = []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionTrue}}
		}
		others = append(others, node)
		hashes := Pick(t, "pods", []string{"old"}, []string{"old"}, []string{"old"}, []string{"older"},
			[]string{"new"}, []string{"old", "new"}, nil)
		for _, hash := range hashes {
			state := Pick(t, "state", states...)
			if hash == "new" && state == available {
				state = Pick(t, "state of the update", notReady, available, justReady)
			}
			pod := podIn(state, fmt.Sprintf("web-%s-%d", hash, i+1), node.Name, ds, ds.Spec.Template)
			pod.Labels[hashLabel], pod.CreationTimestamp = hash, Pick(t, "created", pod.CreationTimestamp, Past(t, "at"))
			others = append(others, pod)
		}
	}
	if Rarely(t, "an intruder", 3) {
		state := Pick(t, "its state", notReady, available, failed, succeeded)
		pod := podIn(state, "web-extra", Pick(t, "its node", "node-1", "node-2"), ds, ds.Spec.Template)
		pod.Labels[hashLabel] = Pick(t, "its hash", "new", "old")
		pod.OwnerReferences = Pick(t, "its owner", nil, pod.OwnerReferences)
		others = append(others, pod)
	}
	s := NewSnapshot(policy, ds, others...)
	s.Memory = at.Memory
	return s
}
