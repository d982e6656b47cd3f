package scheduler

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/kubeplan/kubeplan/internal/kube/scheduling"
	"github.com/kubeplan/kubeplan/internal/planner/nodematch"
	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/why/internal/finding"
	"github.com/kubeplan/kubeplan/plan/why/internal/fix"
	"github.com/kubeplan/kubeplan/plan/why/internal/nodes"
	"github.com/kubeplan/kubeplan/plan/why/internal/words"
)

// The role of a control plane node is a label and a taint. Before Kubernetes 1.24 it had the old
// name.
const controlPlane, oldControlPlane = "node-role.kubernetes.io/control-plane", "node-role.kubernetes.io/master"

func isControlPlane(key string) bool { return key == controlPlane || key == oldControlPlane }

// namedTaint finds the taint in a message of the scheduler. Since 1.35 it names none.
var namedTaint = regexp.MustCompile(`taint \{([^:}]+)`)

func taintIn(message string) string {
	if match := namedTaint.FindStringSubmatch(message); match != nil {
		return match[1]
	}
	return ""
}

// isLeaving finds the taints of nodes that an autoscaler removes.
var isLeaving = regexp.MustCompile(`^(?:ToBeDeletedByClusterAutoscaler|karpenter\.sh/disrupt)`)

// startups are the taints that a component removes once it has set up a new node.
var startups = map[string]string{
	"node.cloudprovider.kubernetes.io/uninitialized": "the cloud-controller-manager",
	"node.cilium.io/agent-not-ready":                 "the CNI plugin Cilium",
	"ebs.csi.aws.com/agent-not-ready":                "CSI driver ebs.csi.aws.com",
	"efs.csi.aws.com/agent-not-ready":                "CSI driver efs.csi.aws.com",
	"karpenter.sh/unregistered":                      "Karpenter",
}

// whyTainted says which taint keeps the pod away. If a condition of the node has caused the taint,
// that condition is the problem.
func (p pendingPod) whyTainted(o obstacle) finding.Finding {
	found := finding.Finding{Reason: reasons.UntoleratedTaint}
	taint := &corev1.Taint{Key: taintIn(o.message)}
	look := fix.Look("", "get nodes -o custom-columns=NAME:.metadata.name,TAINTS:.spec.taints[*].key")
	if len(o.nodes) > 0 {
		taint = o.refusals[0].Taint
		look = fix.DescribeNode(o.nodes[0].Name)
		found.Culprit = plan.RefTo(o.nodes[0])
		if ill := nodes.WhyUnhealthy(p.Cluster, o.nodes[0]); ill != nil && nodes.IsConditionTaint(taint) {
			return *ill
		}
	}
	found.Fixes = look
	name := strings.TrimSuffix(taint.Key+"="+taint.Value, "=")
	switch by := startups[taint.Key]; {
	case taint.Key == "":
		found.Cause = "the pod does not tolerate a taint of " + o.where()
	case taint.Key == corev1.TaintNodeUnschedulable:
		return p.whyCordoned(o)
	case nodes.IsConditionTaint(taint):
		found.Reason = nodes.BadConditions[slices.IndexFunc(nodes.BadConditions, func(i nodes.BadCondition) bool {
			return i.Taint == taint.Key
		})].Reason
		found.Cause = fmt.Sprintf("%s%sunhealthy, with the taint %s", o.where(), words.IsOrAre(o.count), name)
	case isLeaving.MatchString(taint.Key):
		found.Reason, found.Cause = reasons.NodeInitializing, fmt.Sprintf("the autoscaler is removing %s, and has set the taint %s", o.where(), taint.Key)
		found.Fixes = fix.Look("", "get nodes").With("check whether a new node is joining")
	case by != "":
		found.Reason = reasons.NodeInitializing
		found.Cause = fmt.Sprintf("%s has not initialized %s, so the taint %s remains", by, o.where(), taint.Key)
		found.Fixes = fix.Look("", "get pods -A -o wide").
			With("check that %s is running. Do not add a toleration for this taint", by)
	case isControlPlane(taint.Key):
		found.Cause = fmt.Sprintf("only control plane nodes match, and the pod does not tolerate their taint %s", name)
		if len(p.Nodes()) == 1 {
			found.Cause = "the only node is a control plane node, with the taint " + name
		}
		found.Fixes = p.Correct("add a toleration for the taint, or add a worker node")
		if len(o.nodes) > 0 && len(o.nodes) == len(p.Nodes()) {
			untaint := fix.Change("", "taint node %s %s:%s-", o.nodes[0].Name, taint.Key, taint.Effect)
			found.Fixes = untaint.With("run this only if workloads may run on the control plane, as in a test cluster. Otherwise add a worker node")
		}
	default:
		found.Cause = fmt.Sprintf("the pod does not tolerate the taint %s of %s", name, o.where())
		found.Fixes = found.Fixes.
			Then(p.Correct("if the pod should run on such a node, add a toleration for the taint"))
		found.Permanent = true
	}
	return found
}

// whyNotSelected says which label the pod selects, and no node has.
func (p pendingPod) whyNotSelected(all []candidate) finding.Finding {
	found := finding.Finding{Reason: reasons.NodeSelectorMismatch, Permanent: true}
	for _, c := range all {
		if c.Name == p.target() { // the labels of other nodes do not matter
			found.Cause = fmt.Sprintf("the pod can run only on node %s, which does not match %s", c.Name, p.selects())
			found.Fixes = fix.Look("", "get node %s --show-labels", c.Name).
				Then(p.Correct("select labels that the node has, or label the node"))
			return found
		}
	}
	lacking := map[string]int{} // how many nodes miss each requirement
	for _, c := range all {
		for _, r := range c.refusals {
			if r.Requirement != nil && slices.Contains(selecting, r.Rule) {
				lacking[requirement(r)]++
			}
		}
	}
	for _, r := range all[0].refusals {
		if r.Requirement == nil || !slices.Contains(selecting, r.Rule) || lacking[requirement(r)] < len(all) ||
			r.Key == metav1.ObjectNameField {
			continue
		}
		field := map[scheduling.Rule]string{
			scheduling.NodeSelector: "nodeSelector",
			scheduling.NodeAffinity: "node affinity",
		}[r.Rule]
		found.Cause = fmt.Sprintf("no node has the label %s, which the %s requires", requirement(r), field)
		values := map[string]bool{}
		for _, c := range all {
			if value, has := c.Labels[r.Key]; has {
				values[value] = true
			}
		}
		if len(values) > 0 {
			found.Add("on the nodes, this label has the %s", words.Named("value", slices.Sorted(maps.Keys(values))))
		}
		found.Fixes = fix.Look("", "get nodes -L %s", r.Key).
			Then(p.Correct("select a label that exists, or label a node"))
		return found
	}
	found.Cause = "no node has all the labels that the pod selects" + words.Colon(p.selects())
	if node := p.target(); node != "" && p.Cluster.Get(p.Ref("Node", node)) == nil {
		found.Reason, found.Cause, found.Permanent = reasons.NodeNotFound, fmt.Sprintf("the node affinity of the pod requires node %s, which does not exist", node), false
	}
	found.Fixes = fix.Look("", "get nodes --show-labels").
		Then(p.Correct("select fewer labels, or label a node"))
	return found
}

// whySelectorFails is for nodes of which only the scheduler knows the labels.
func (p pendingPod) whySelectorFails(o obstacle) finding.Finding {
	where := o.where()
	if node := p.target(); node != "" {
		where = "node " + node
	}
	return finding.Finding{
		Reason: reasons.NodeSelectorMismatch,
		Cause: fmt.Sprintf("the label %s is missing on %s, but a nodeSelector or node affinity requires it",
			cmp.Or(p.selects(), "that the pod selects"), where),
		Fixes: fix.Look("", "get nodes --show-labels").
			Then(p.Correct("select a label that exists, or label a node")),
	}
}

// selects returns what the pod requires of the labels of a node.
func (p pendingPod) selects() string {
	var terms []string
	if required := nodematch.RequiredAffinity(&p.Spec); required != nil {
		for _, term := range required.NodeSelectorTerms {
			var all []string
			for _, r := range term.MatchExpressions {
				all = append(all, requirement(scheduling.Refusal{Requirement: &r}))
			}
			terms = append(terms, strings.Join(all, ","))
		}
	}
	return strings.Trim(labels.Set(p.Spec.NodeSelector).String()+","+strings.Join(terms, " or "), ",")
}

// requirement returns the label that a node lacks: "disk=ssd".
func requirement(r scheduling.Refusal) string {
	if r.Requirement.Operator == corev1.NodeSelectorOpIn {
		return r.Requirement.Key + "=" + strings.Join(r.Requirement.Values, "|")
	}
	return nodematch.Describe(*r.Requirement)
}
