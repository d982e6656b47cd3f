package learn

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubeplan/kubeplan/internal/kube/events"
	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/internal/planner/templates"
	"github.com/kubeplan/kubeplan/internal/text"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/sim/components"
	"github.com/kubeplan/kubeplan/plan/snapshot"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// failures are how the pods of a workload fail now. New pods fail alike, unless the change may
// help.
type failures struct {
	containers map[program]components.Behavior
	unready    map[types.UID]bool // existing pods that stay unready, whatever new pods do
	Refusal    string             // of the API server, for all new pods
	IsOfClaims bool               // the refusal is for all new claims instead
}

// program is a container of one workload. Without an image it stands for all versions.
type program struct{ container, image string }

func (f failures) failureOf(c corev1.Container) (components.Behavior, bool) {
	if failure, fails := f.containers[program{c.Name, ""}]; fails {
		return failure, true
	}
	failure, fails := f.containers[program{c.Name, c.Image}]
	return failure, fails
}

// addContainers adds the containers that crash, are never ready, or have no image.
func (l *Learner) addContainers(b *Behaviors) (fixed []string) {
	f := &b.failures
	works, failing := map[program]bool{}, map[program][]*corev1.Pod{}
	isNeverReady := map[*corev1.Pod]bool{}
	for _, pod := range b.Pods() {
		for _, status := range pods.Statuses(pod) {
			c := pods.Container(pod, status.Name)
			key, ready := program{c.Name, c.Image}, b.ReadyAfter(c)
			if failure, fails := failureOf(pod, status, ready, l.Start); fails {
				isNeverReady[pod] = isNeverReady[pod] || failure.NeverReady
				f.containers[key], failing[key] = failure, append(failing[key], pod)
			} else if running := status.State.Running; running != nil && !status.Ready && l.Start.Sub(running.StartedAt.Time) > ready &&
				!objects.IsInit(pod, c.Name) {
				// What has not been ready for a while is expected to need as long again.
				f.containers[key] = components.Behavior{Pull: assumed.Pull, Ready: 2 * l.Start.Sub(running.StartedAt.Time), Stop: assumed.Stop}
				if b.IsBatch() {
					delete(f.containers, key)
				}
			} else if hasWorked(status) {
				works[key] = true
			}
		}
	}
	for key := range works {
		for _, pod := range failing[key] { // others work, so the fault is that of these pods
			f.unready[pod.UID] = f.unready[pod.UID] || isNeverReady[pod]
		}
		delete(f.containers, key)
	}
	template := workloads.Template(b.Desired)
	isChanged := b.Before() != nil && mayFix("", workloads.Template(b.Before()), template)
	for _, c := range pods.Containers(&template.Spec) {
		key := program{c.Name, c.Image}
		switch {
		case works[key]:
		case isChanged:
			for _, pod := range failing[key] {
				if f.unready[pod.UID] = true; len(fixed) == 0 {
					fixed = append(fixed, text.OneLine(fmt.Sprintf("pod %s %s", pod.Name, pods.Problem(pod))))
				}
			}
			delete(f.containers, key)
		case failing[key] == nil:
			if failure, fails := l.failuresIn(b.Ref.Namespace).of(c, &template.Spec); fails {
				f.containers[key] = failure
			}
		}
	}
	return fixed
}

func hasWorked(status corev1.ContainerStatus) bool {
	return status.Ready || status.State.Terminated != nil && status.State.Terminated.ExitCode == 0
}

// namespaceFailures are the containers that fail in a namespace, by their image. An image that
// works in any pod is not among them.
type namespaceFailures map[string][]failedContainer

type failedContainer struct {
	corev1.Container
	restartPolicy corev1.RestartPolicy
	behavior      components.Behavior
}

func (l *Learner) failuresIn(namespace string) namespaceFailures {
	if l.failures[namespace] != nil {
		return l.failures[namespace]
	}
	found, works := namespaceFailures{}, map[string]bool{}
	for _, pod := range objects.List[*corev1.Pod](l.Observed, namespace) {
		for _, status := range pods.Statuses(pod) {
			c := pods.Container(pod, status.Name)
			works[c.Image] = works[c.Image] || hasWorked(status)
			if behavior, fails := failureOf(pod, status, assumed.Ready, l.Start); fails && !behavior.NeverReady {
				found[c.Image] = append(found[c.Image], failedContainer{c, pod.Spec.RestartPolicy, behavior})
			}
		}
	}
	maps.DeleteFunc(found, func(image string, _ []failedContainer) bool { return works[image] })
	l.failures[namespace] = found
	return found
}

// of returns how a container fails that another workload has shown. An image that cannot be pulled
// fails everywhere. A crash belongs to one program with one configuration.
func (all namespaceFailures) of(c corev1.Container, pod *corev1.PodSpec) (components.Behavior, bool) {
	for _, other := range all[c.Image] {
		isSame := equality.Semantic.DeepEqual
		isAlike := isSame(other.Command, c.Command) && isSame(other.Args, c.Args) && isSame(other.Env, c.Env) && isSame(other.EnvFrom, c.EnvFrom) &&
			(other.Name == c.Name || !hasMounts(other.Container) && !hasMounts(c)) && (other.restartPolicy == pod.RestartPolicy || pod.RestartPolicy == "" && other.restartPolicy == corev1.RestartPolicyAlways)
		if other.behavior.Missing || isAlike {
			return other.behavior, true
		}
	}
	return components.Behavior{}, false
}

// hasMounts reports whether files may configure a container. The token of its account does not.
func hasMounts(c corev1.Container) bool {
	return slices.ContainsFunc(c.VolumeMounts, func(m corev1.VolumeMount) bool { return m.MountPath != "/var/run/secrets/kubernetes.io/serviceaccount" })
}

// addRefusals adds what keeps new pods from being created or started now: the API server refuses
// them, or a Secret is missing.
func (l *Learner) addRefusals(b *Behaviors) (fixed []string) {
	f := &b.failures
	before, after := workloads.Template(b.Before()), workloads.Template(b.Desired)
	knowsQuotas := len(l.Current.List("ResourceQuota", b.Ref.Namespace)) > 0
	switch refusal, isOfClaim := events.Refusal(b.Existing, l.Observed.Events, l.Start); {
	case refusal == "" || knowsQuotas && strings.Contains(refusal, " quota: ") || brings(l.Manifests, refusal): // the simulation decides
	case mayFix(b.withoutNames(refusal), before, after):
		fixed = append(fixed, refusal)
	default:
		f.Refusal, f.IsOfClaims = refusal, isOfClaim
	}
	for _, pod := range b.Pods() {
		container := blockedContainer(l.Observed, pod)
		if pod.DeletionTimestamp != nil || container == nil || brings(l.Manifests, container.State.Waiting.Message) {
			continue
		}
		f.unready[pod.UID] = true // this pod keeps its template
		if waiting := container.State.Waiting; !mayFix(b.withoutNames(waiting.Message), before, after) {
			f.containers[program{container.Name, ""}] = components.Behavior{Waiting: waiting}
			isBlocked := func(c corev1.Container) bool { return c.Name == container.Name }
			isInTemplate := slices.ContainsFunc(pods.Containers(&after.Spec), isBlocked)
			if !isInTemplate && len(after.Spec.Containers) > 0 { // an edited dump may have none
				f.containers[program{after.Spec.Containers[0].Name, ""}] = components.Behavior{Waiting: waiting} // a webhook adds the container
			}
		} else if !slices.Contains(fixed, waiting.Message) {
			fixed = append(fixed, waiting.Message)
		}
	}
	return fixed
}

// failureOf returns what a container does that fails now. Ready is how long it takes to become
// ready if it does not fail.
func failureOf(pod *corev1.Pod, status corev1.ContainerStatus, ready time.Duration, now time.Time) (behavior components.Behavior, failed bool) {
	behavior = assumed
	patience := pods.Patience
	isAssumed := ready == assumed.Ready || ready == assumed.Ready+furtherProbes(pods.Container(pod, status.Name))
	if !isAssumed { // other pods have shown how long it takes
		patience = 20 * time.Second
	}
	if running := status.State.Running; running != nil && !status.Ready && (keepsRestarting(status) || now.Sub(running.StartedAt.Time) > ready+patience) {
		behavior.NeverReady = true
		return behavior, true
	}
	ended := status.State.Terminated
	if waiting := status.State.Waiting; waiting != nil {
		switch waiting.Reason {
		case "ErrImagePull", "ImagePullBackOff", "InvalidImageName":
			return components.Behavior{Missing: true}, true
		case "ErrImageNeverPull", "ImageInspectError", "RegistryUnavailable", "SignatureValidationFailed", "RunContainerError":
			return components.Behavior{Waiting: waiting.DeepCopy()}, true
		case "CrashLoopBackOff":
			ended = status.LastTerminationState.Terminated
		}
	}
	// The kubelet stops the containers of a deleted or evicted pod, and the sidecars of a finished
	// one.
	isStopped := pod.DeletionTimestamp != nil || pod.Status.Reason != "" || pods.IsFinished(pod) && pods.IsSidecar(pod, status.Name)
	if ended == nil || ended.ExitCode == 0 || isStopped {
		return behavior, false
	}
	behavior.Run, behavior.ExitCodes = max(time.Second, objects.RunTime(ended)), []int32{ended.ExitCode}
	if !hasProbe(pods.Container(pod, status.Name)) {
		behavior.Ready = 0
	}
	return behavior, true
}

// keepsRestarting reports whether a container that is not ready has failed several times in a row.
// After a run of 10 minutes, a kubelet forgets the earlier restarts too.
func keepsRestarting(status corev1.ContainerStatus) bool {
	last := cmp.Or(status.State.Terminated, status.LastTerminationState.Terminated)
	return status.RestartCount > 2 && (last == nil || last.StartedAt.IsZero() || objects.RunTime(last) < 10*time.Minute)
}

// lastingFailure returns the behavior that keeps a container of an existing pod as broken as it is,
// even if other pods of its workload work. isBlocked says that the change does not bring what the
// pod lacks.
func lastingFailure(pod *corev1.Pod, status corev1.ContainerStatus, isBlocked bool, now time.Time) (components.Behavior, bool) {
	if status.Ready || hasWorked(status) && objects.IsInit(pod, status.Name) || !pods.IsActive(pod) ||
		now.Sub(pod.CreationTimestamp.Time) <= pods.Patience {
		return components.Behavior{}, false
	}
	failure, _ := failureOf(pod, status, assumed.Ready, now)
	stays := components.Behavior{NeverReady: true, Waiting: status.State.Waiting}
	if stays.Waiting != nil && stays.Waiting.Reason != "CrashLoopBackOff" {
		return stays, failure.Missing || failure.Waiting != nil || isBlocked && strings.HasPrefix(stays.Waiting.Reason, "CreateContainer")
	}
	stays.Waiting = &corev1.ContainerStateWaiting{Reason: "CrashLoopBackOff"}
	if running, last := status.State.Running, status.LastTerminationState.Terminated; running != nil {
		if last == nil || last.StartedAt.IsZero() || now.Sub(running.StartedAt.Time) > objects.RunTime(last)+pods.Patience {
			return components.Behavior{}, false // this run has outlasted the previous one
		}
		stays.Run, stays.ExitCodes = max(time.Second, objects.RunTime(last)), []int32{last.ExitCode}
	}
	isRetried := pod.Spec.RestartPolicy == corev1.RestartPolicyOnFailure // a Job counts the restarts
	return stays, keepsRestarting(status) && !isRetried
}

// brings reports whether a change creates the object that a failed pod lacks: a Secret or a
// ServiceAccount, for example. Then the simulation decides. The message about a key in a volume
// does not name the object.
func brings(changes []plan.Object, failure string) bool {
	return slices.ContainsFunc(changes, func(obj plan.Object) bool {
		kind, name := plan.KindOf(obj).Kind, obj.GetName()
		known, _ := kinds.Named(kind)
		isSource := kind == "Secret" || kind == "ConfigMap"
		return known.Has(kinds.Referenced) && (strings.Contains(failure, strconv.Quote(name)+" not found") || strings.Contains(failure, " "+name+" was found")) ||
			isSource && (strings.HasSuffix(failure, " "+kind+" "+obj.GetNamespace()+"/"+name) || strings.Contains(failure, "references non-existent "))
	})
}

// blockedContainer returns a container that waits, since it cannot be created. It is nil if there
// is none.
func blockedContainer(observed *snapshot.Cluster, pod *corev1.Pod) *corev1.ContainerStatus {
	containers := pods.Statuses(pod)
	for i, c := range containers {
		if c.State.Waiting != nil && strings.HasPrefix(c.State.Waiting.Reason, "CreateContainer") {
			return &containers[i]
		}
	}
	isExplained := func(c corev1.ContainerStatus) bool { return c.State.Waiting == nil || c.State.Waiting.Message != "" }
	if len(containers) == 0 || slices.ContainsFunc(containers, isExplained) || observed.Now().Sub(pod.CreationTimestamp.Time) < pods.Patience {
		return nil
	}
	event := events.StartFailure(pod, observed.Events(pod))
	if event == nil {
		return nil
	}
	containers[0].State.Waiting = &corev1.ContainerStateWaiting{Reason: event.Reason, Message: event.Message}
	return &containers[0]
}

// withoutNames removes the name and the namespace of the workload from a message, so that a word in
// them is not taken for the subject of the message.
func (b *Behaviors) withoutNames(message string) string {
	for _, name := range []string{b.Ref.Name, b.Ref.Namespace} {
		if name != "image" && strings.Contains(name, "image") {
			message = strings.ReplaceAll(message, name, "")
		}
	}
	return message
}

// mayFix reports whether another template may end a failure. A restart does not, and another image
// only if the failure is about an image.
func mayFix(failure string, before, after *corev1.PodTemplateSpec) bool {
	before, after = before.DeepCopy(), after.DeepCopy()
	for _, template := range []*corev1.PodTemplateSpec{before, after} {
		delete(template.Annotations, "kubectl.kubernetes.io/restartedAt")
		for _, containers := range [][]corev1.Container{template.Spec.InitContainers, template.Spec.Containers} {
			for i := range containers {
				if !strings.Contains(failure, "image") {
					containers[i].Image, containers[i].ImagePullPolicy = "", ""
				}
			}
		}
	}
	return !templates.Equal(before, after)
}
