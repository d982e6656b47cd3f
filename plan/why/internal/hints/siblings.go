package hints

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/why/internal/finding"
	"github.com/kubeplan/kubeplan/plan/why/internal/fix"
	"github.com/kubeplan/kubeplan/plan/why/internal/nodes"
	"github.com/kubeplan/kubeplan/plan/why/internal/subject"
	"github.com/kubeplan/kubeplan/plan/why/internal/words"
)

// CompareSiblings says what separates the failing pods of a revision from those that work steadily:
// the digest of their image, or their nodes. It also says what is wrong on the node of the pod.
func CompareSiblings(p subject.Pod, found *finding.Finding) {
	mayDependOnNode := found.IsSymptom() || found.Reason == reasons.RegistryUnavailable ||
		found.Reason == reasons.CreateContainerError
	if p.Spec.NodeName == "" || !mayDependOnNode && found.Ended == nil {
		return
	}
	isSibling := func(pod *corev1.Pod) bool {
		const revision = appsv1.ControllerRevisionHashLabelKey
		return pod != p.Pod && p.HasSameController(pod) &&
			pod.Labels[revision] == p.Labels[revision]
	}
	evidence := p.Cluster.Evidence(p.Workload)
	steady, failing := generic.Filter(evidence.Steady, isSibling), append(generic.Filter(evidence.Failing, isSibling), p.Pod)
	steady = generic.Filter(steady, func(pod *corev1.Pod) bool { return subject.WorksUnlike(pod, p) })

	digest := func(pod *corev1.Pod) string {
		_, digest, _ := strings.Cut(objects.StatusOf(pod, p.Container.Name).ImageID, "@")
		return digest
	}
	if separates(digest, failing, steady) {
		found.Add("the ready pods run another digest of the image")
		found.Detail = words.Sentences(found.Detail, fmt.Sprintf("its image %s has the digest %s. The ready pod %s has %s",
			p.Container.Image, words.ShortenIDs(digest(p.Pod)), steady[0].Name, words.ShortenIDs(digest(steady[0]))))
		found.Fixes = found.Fixes.Then(p.Correct("if the tag was pushed again, pin the image to " + digest(steady[0])))
	} else if mayDependOnNode {
		compareNodes(p, found, failing, steady)
	}
}

// separates reports whether a value is known for all pods, and no failing pod shares it with a
// steady pod.
func separates(value func(*corev1.Pod) string, failing, steady []*corev1.Pod) bool {
	bad := valuesOf(value, failing)
	return len(steady) > 0 && bad[0] != "" && !slices.ContainsFunc(steady, func(pod *corev1.Pod) bool {
		_, isShared := slices.BinarySearch(bad, value(pod))
		return isShared || value(pod) == ""
	})
}

// valuesOf returns the different values of some pods, sorted.
func valuesOf(value func(*corev1.Pod) string, all []*corev1.Pod) (values []string) {
	for _, pod := range all {
		values = append(values, value(pod))
	}
	slices.Sort(values)
	return slices.Compact(values)
}

// compareNodes puts the first fact about the nodes into the summary if it is likely to be the cause.
func compareNodes(p subject.Pod, found *finding.Finding, failing, steady []*corev1.Pod) {
	nodeName := func(pod *corev1.Pod) string { return pod.Spec.NodeName }
	facts, bad, isLocal := troublesOf(p), valuesOf(nodeName, failing), separates(nodeName, failing, steady)
	if isLocal {
		facts = append(facts, nodeDifferences(p, failing, steady, len(bad) > 1)...)
		// Any failing pod is on some node. Without a fact, that is news only if the pods are alike, and
		// one node stands against several. The pods of a StatefulSet or a Job differ in their data.
		kind := plan.KindOf(p.Workload).Kind
		standsOut := kind == "DaemonSet" || len(steady) > 1 && (kind == "Deployment" || kind == "ReplicaSet")
		isLocal = len(facts) > 0 || len(bad) == 1 && standsOut
	}
	state, only := "", "the workload fails only on "+words.Named("node", bad)
	if isLocal {
		state = "the same revision is ready on other nodes"
	}
	switch {
	case !isLocal && len(facts) == 0:
		return
	case len(facts) == 0:
		found.Add("%s", only)
	case isLocal:
		found.Add("%s, where %s", only, facts[0])
		facts = facts[1:]
	case found.Ended != nil && found.Ended.ExitCode == 137: // the kernel kills without a word in the log
		found.Facts = slices.Insert(found.Facts, 0, fmt.Sprintf("on %s, %s", p.TheNode(), facts[0]))
		facts = facts[1:]
	}
	if len(facts) > 0 {
		state = words.Sentences(state, "on this node, "+words.List(facts))
	}
	found.AddStep(p.Ref("Node", p.Spec.NodeName), state)
	// To change the template would affect all nodes, so the node comes first.
	changes := generic.Filter(found.Fixes, func(c fix.Command) bool { return c.Changes })
	found.Fixes = fix.OnlyLooks(found.Fixes).Then(p.DescribeNode()).Then(changes)
}

// troublesOf returns what the node of a pod and its network agents report.
func troublesOf(p subject.Pod) (facts []string) {
	if node := p.Node(); node != nil {
		for _, c := range node.Status.Conditions {
			if c.Status == corev1.ConditionTrue && nodes.ProblemCondition.MatchString(string(c.Type)) {
				facts = append(facts, fmt.Sprintf("the condition %s is true", c.Type))
			}
		}
	}
	for _, warning := range p.Cluster.NodeWarnings(p.Spec.NodeName) {
		facts = append(facts, "there was the Warning "+warning.Reason+words.SayingBrief(warning.Message))
	}
	for _, pod := range p.Cluster.PodsAt()[p.Spec.NodeName] {
		if !p.Spec.HostNetwork && pod != p.Pod && pods.IsActive(pod) && !pods.IsReady(pod) && isNetworkAgent(pod) {
			facts = append(facts, fmt.Sprintf("pod %s/%s is not ready", pod.Namespace, pod.Name))
		}
	}
	return facts
}

// nodeDifferences returns what the nodes of all failing pods share, and no node of a steady pod has.
// The zone of a single node would differ by chance, so labels count only for several nodes.
func nodeDifferences(p subject.Pod, failing, steady []*corev1.Pod, withLabels bool) (facts []string) {
	names := []string{"operatingSystem", "architecture", "osImage", "kernelVersion", "containerRuntimeVersion", "kubeletVersion"}
	if withLabels {
		names = append(names, corev1.LabelTopologyZone, corev1.LabelInstanceTypeStable)
	}
	for _, name := range names {
		value := func(pod *corev1.Pod) string {
			node := p.Cluster.PodOf(nil, pod).Node()
			if node == nil {
				return ""
			}
			type infoOf string
			fields := subject.Memo(p.Cluster, infoOf(node.Name), func() map[string]any {
				return objects.Fields(&node.Status.NodeInfo)
			})
			info, _ := fields[name].(string)
			return cmp.Or(info, node.Labels[name])
		}
		if separates(value, failing, steady) && len(valuesOf(value, failing)) == 1 {
			facts = append(facts, fmt.Sprintf("%s is %s instead of %s", name, value(p.Pod), value(steady[0])))
		}
	}
	return facts
}
