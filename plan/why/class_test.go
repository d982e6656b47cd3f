package why

import (
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/validation"

	"github.com/kubeplan/kubeplan/internal/input/manifest"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/snapshot"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// A variant changes a cluster in a way that has nothing to do with the cause.
type variant struct {
	change func(all []plan.Object, asked plan.Object) []plan.Object
	// mayGetThinner allows a reason that says less, because the variant takes evidence away.
	mayGetThinner bool
}

var variants = map[string]variant{
	"nothing":                  {change: func(all []plan.Object, _ plan.Object) []plan.Object { return all }},
	"a cordoned control plane": {change: addCordonedNode},
	"a patient sidecar":        {change: addSidecar},
	"an operator":              {change: addOwner},
	"reworded messages":        {change: reword, mayGetThinner: true},
}

// thinReasons name only the component that fails, or the symptom.
var thinReasons = []Reason{
	"", reasons.FailedCreate, reasons.FailedScheduling, reasons.ClaimPending, reasons.ProvisioningFailed, reasons.FailedMount,
	reasons.FailedAttachVolume, reasons.FailedCreatePodSandBox, reasons.ImagePullBackOff, reasons.CreateContainerError,
	reasons.CrashLoopBackOff, reasons.ContainerFailed, reasons.RejectedByNode, reasons.PodNotReady, reasons.JobFailed,
}

// TestAnswersAsAClass holds all cases against the rules for an answer, also in each variant.
func TestAnswersAsAClass(t *testing.T) {
	for _, file := range casesToVary(t) {
		data := read(t, file)
		want := readExpectation(t, data)
		items, err := manifest.Items(manifest.Input{Data: []byte(data)})
		if err != nil {
			t.Fatal(err)
		}
		for name, v := range variants {
			var all []plan.Object
			for _, item := range items {
				all = append(all, item.Object.DeepCopyObject().(plan.Object))
			}
			cluster := snapshot.New(time.Time{}, all...)
			asked := find(t, cluster, want.why)
			before := Explain(cluster, asked)
			cluster = snapshot.New(cluster.Now(), v.change(all, cluster.Find(asked))...)
			answer := Explain(cluster, asked)

			problems := brokenRules(cluster, answer)
			isSame := answer.Reason == before.Reason && answer.Culprit == before.Culprit && answer.State == before.State
			isThinner := (answer.Reason == before.Reason || slices.Contains(thinReasons, answer.Reason)) && (answer.State == Done) == (before.State == Done)
			if v.mayGetThinner && slices.Contains(want.needs, "events") {
				continue
			}
			if !isSame && !(v.mayGetThinner && isThinner) {
				problems = append(problems, fmt.Sprintf("it was %s, %s of %s, and is %s of %s", before.State, before.Reason, blamed(before), answer.Reason, blamed(answer)))
			}
			if all := answer.String(); strings.Contains(all, "bystander") && !strings.Contains(all, "object owns") && name != "an operator" {
				problems = append(problems, "it names what has nothing to do with the cause")
			}
			for _, problem := range problems {
				t.Errorf("%s with %s: %s\n%s", nameOf(file), name, problem, answer)
			}
		}
	}
}

// brokenRules checks what holds for every answer.
func brokenRules(cluster *snapshot.Cluster, answer Answer) (problems []string) {
	if _, isKnown := reasons.Find(answer.Reason); !isKnown && (answer.Reason != "" || answer.State == Stuck) {
		problems = append(problems, fmt.Sprintf("the reason %q is not in the catalog", answer.Reason))
	}
	if (answer.Reason == "") != (answer.Culprit.Name == "") {
		problems = append(problems, "a reason and a culprit come together")
	}
	if errs := validation.ValidateCondition(withTime(answer.Condition("Ready", 1)), nil); len(errs) > 0 {
		problems = append(problems, errs.ToAggregate().Error())
	}
	for _, step := range answer.Chain {
		if step.State != "" && strings.HasPrefix(answer.Summary, step.State) {
			problems = append(problems, "the chain repeats the summary: "+step.State)
		}
	}
	for _, remedy := range answer.Remedies {
		if slices.Contains(remedy.Command, "") {
			problems = append(problems, "a command has an empty word: "+remedy.String())
		}
		if remedy.Changes == slices.Contains([]string{"describe", "events", "get", "logs"}, verbOf(remedy)) {
			problems = append(problems, "a command is wrong about whether it changes the cluster: "+remedy.String())
		}
		for _, word := range remedy.Command {
			resource, name, _ := strings.Cut(word, "/")
			kind, isWorkload := workloads.Find(resource)
			if !isWorkload || name == "" || !remedy.Changes || !cluster.Knows(kind.Name) || slices.Contains(remedy.Command, "create") {
				continue
			}
			obj := cluster.Find(plan.Ref{Kind: kind.Name, Namespace: remedy.Command[2], Name: name})
			if obj == nil {
				problems = append(problems, "a command names what does not exist: "+remedy.String())
			} else if metav1.GetControllerOf(obj) != nil && !strings.Contains(remedy.String(), "finalizers") {
				problems = append(problems, "a command changes what an owner would revert: "+remedy.String())
			}
		}
	}
	return problems
}

func verbOf(remedy Remedy) string {
	if remedy.Command[1] == "-n" {
		return remedy.Command[3]
	}
	return remedy.Command[1]
}

func withTime(c metav1.Condition) metav1.Condition {
	c.LastTransitionTime = metav1.NewTime(noon())
	return c
}

// addCordonedNode adds an empty control plane node without a taint, unless the nodes were not
// saved.
func addCordonedNode(all []plan.Object, asked plan.Object) []plan.Object {
	const controlPlane = "node-role.kubernetes.io/control-plane"
	nodes := objects.OfType[*corev1.Node](all)
	if plan.KindOf(asked).Kind == "DaemonSet" { // it tolerates a cordon
		return all
	}
	isControlPlaneNode := func(node *corev1.Node) bool { return hasRole.MatchString(fmt.Sprint(node.Labels, node.Spec.Taints)) }
	if len(nodes) == 0 || slices.ContainsFunc(nodes, isControlPlaneNode) {
		return all
	}
	node := &corev1.Node{
		TypeMeta:   nodes[0].TypeMeta,
		ObjectMeta: metav1.ObjectMeta{Name: "bystander", UID: "bystander", Labels: map[string]string{controlPlane: "", corev1.LabelHostname: "bystander"}},
		Spec:       corev1.NodeSpec{Unschedulable: true},
		Status:     corev1.NodeStatus{Allocatable: nodes[0].Status.Allocatable},
	}
	for _, pod := range objects.OfType[*corev1.Pod](all) {
		for i, c := range pod.Status.Conditions {
			if match := nodeTotal.FindStringSubmatch(c.Message); match != nil && match[1] != "" {
				total, _ := strconv.Atoi(match[1])
				pod.Status.Conditions[i].Message = fmt.Sprintf("0/%d nodes are available: 1 node(s) were unschedulable, %s", total+1, c.Message[strings.Index(c.Message, match[2]):])
			}
		}
	}
	return append([]plan.Object{node}, all...)
}

// addSidecar injects a healthy proxy that may take 10 minutes to start.
func addSidecar(all []plan.Object, _ plan.Object) []plan.Object {
	for _, pod := range objects.OfType[*corev1.Pod](all) {
		proxy := corev1.Container{
			Name: "bystander", Image: "proxy:1", RestartPolicy: new(corev1.ContainerRestartPolicyAlways),
			StartupProbe: &corev1.Probe{PeriodSeconds: 1, FailureThreshold: 600},
		}
		pod.Spec.InitContainers = append([]corev1.Container{proxy}, pod.Spec.InitContainers...)
		if pod.Status.Phase == corev1.PodRunning {
			running := corev1.ContainerState{Running: &corev1.ContainerStateRunning{StartedAt: pod.CreationTimestamp}}
			pod.Status.InitContainerStatuses = append(pod.Status.InitContainerStatuses, corev1.ContainerStatus{Name: proxy.Name, Ready: true, Started: new(true), State: running})
		}
	}
	return all
}

// addOwner lets a custom resource control the workload.
func addOwner(all []plan.Object, asked plan.Object) []plan.Object {
	if workloads.Template(asked) != nil && len(asked.GetOwnerReferences()) == 0 {
		asked.SetOwnerReferences([]metav1.OwnerReference{{APIVersion: "example.com/v1", Kind: "Shop", Name: "bystander", UID: "bystander", Controller: new(true)}})
	}
	return all
}

// reword replaces each message, as a later version of Kubernetes may.
func reword(all []plan.Object, _ plan.Object) []plan.Object {
	for _, obj := range all {
		eachMessage(obj, func(string) string { return "it has gone wrong in other words" })
	}
	return all
}

// eachMessage changes all messages of a typed object.
func eachMessage(obj plan.Object, change func(string) string) {
	var visit func(reflect.Value)
	visit = func(value reflect.Value) {
		switch value.Kind() {
		case reflect.Pointer:
			if !value.IsNil() {
				visit(value.Elem())
			}
		case reflect.Slice:
			for i := range value.Len() {
				visit(value.Index(i))
			}
		case reflect.Struct:
			for i := range value.NumField() {
				if field := value.Type().Field(i); field.Name == "Message" && value.Field(i).String() != "" {
					value.Field(i).SetString(change(value.Field(i).String()))
				} else if field.IsExported() {
					visit(value.Field(i))
				}
			}
		}
	}
	visit(reflect.ValueOf(obj))
}

var (
	hasRole   = regexp.MustCompile(`node-role\.kubernetes\.io/(?:control-plane|master)`)
	nodeTotal = regexp.MustCompile(`\d+/(\d+) nodes are (?:un)?available: (\d+ .*?)(?:\. .*|\.*)$`)
)
