package plantest

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// GoString is what a failed test prints: a line or two for each object, the workload first. Times
// are relative to Now. Names of fields are shortened, and fields that planners hardly read are left
// out. An object belongs to the workload unless its line names another controller.
func (s Snapshot) GoString() string {
	lines := []string{"the cluster at " + s.Now.Format(time.RFC3339Nano)}
	if s.Workload != nil {
		lines = append(lines, s.describe(s.Workload))
	}
	for _, kind := range s.Server.Kinds() {
		for _, obj := range s.Server.List(kind, "") {
			if s.Workload == nil || obj.GetUID() != s.Workload.GetUID() {
				lines = append(lines, s.describe(obj))
			}
		}
	}
	if policy := compact(s.Policy); policy != "null" && policy != "{}" {
		lines = append(lines, "policy "+policy)
	}
	for _, u := range s.Undone {
		lines = append(lines, fmt.Sprintf("not done: %s", u.Action))
	}
	if s.Memory != nil {
		lines = append(lines, "memory "+compact(s.Memory))
	}
	return strings.Join(lines, "\n  ")
}

func (s Snapshot) describe(obj plan.Object) string {
	var fields any
	_ = json.Unmarshal([]byte(compact(withoutDaemonTolerations(obj))), &fields)
	words := s.flatten(nil, fields)
	controller := metav1.GetControllerOf(obj)
	switch {
	case controller == nil && obj.GetNamespace() != "" && obj != s.Workload:
		words = append(words, "controller=none")
	case controller != nil && (s.Workload == nil || controller.UID != s.Workload.GetUID()):
		words = append(words, fmt.Sprintf("controller=%s/%s(%s)", controller.Kind, controller.Name, controller.UID))
	}
	const width = 100
	line := plan.KindOf(obj).Kind + " " + obj.GetName() + ":"
	var lines []string
	for _, word := range words {
		if len(line)+len(word) >= width {
			lines, line = append(lines, line), "     "
		}
		line += " " + word
	}
	return strings.Join(append(lines, line), "\n")
}

// withoutDaemonTolerations leaves out the tolerations that every pod of a DaemonSet gets: those for
// the conditions of a node, without a time limit.
func withoutDaemonTolerations(obj plan.Object) plan.Object {
	pod, isPod := obj.(*corev1.Pod)
	if !isPod {
		return obj
	}
	pod = pod.DeepCopy()
	pod.Spec.Tolerations = generic.Without(pod.Spec.Tolerations, func(t corev1.Toleration) bool {
		return strings.HasPrefix(t.Key, "node.kubernetes.io/") && t.Operator == corev1.TolerationOpExists &&
			t.TolerationSeconds == nil
	})
	return pod
}

var (
	// labelFields are maps whose keys users choose, so no key may be taken for the name of a field.
	labelFields = strings.Fields("labels annotations nodeSelector matchLabels")
	// omittedFields are the same in most objects, or mean nothing to a planner.
	omittedFields = strings.Fields(`apiVersion kind name namespace uid resourceVersion ownerReferences $patch selector
		resources accessModes volumes nodeInfo daemonEndpoints deletionGracePeriodSeconds`)
	// omittedSegments are left out of the path of a field.
	omittedSegments = strings.Fields("metadata spec data template jobTemplate containers containerStatuses state")
)

// flatten returns the fields below a path as words, such as replicas=2.
func (s Snapshot) flatten(at []string, value any) (words []string) {
	switch value := value.(type) {
	case nil:
		return nil
	case []any:
		for _, item := range value {
			words = append(words, s.flatten(at, item)...)
		}
		return words
	case map[string]any:
		if slices.Contains(at, "conditions") {
			return []string{s.describeCondition(value)}
		}
		hasLabels := len(at) > 0 && slices.Contains(labelFields, at[len(at)-1])
		for _, key := range slices.Sorted(maps.Keys(value)) {
			isOfTemplate := key == "metadata" && len(at) > 0
			if hasLabels {
				words = append(words, shortPath(at)+"."+shortKey(key)+"="+s.relative(value[key]))
			} else if isOfTemplate { // only a finalizer changes what becomes of the pods
				metadata, _ := value[key].(map[string]any)
				words = append(words, s.flatten([]string{"templateFinalizers"}, metadata["finalizers"])...)
			} else if !slices.Contains(omittedFields, key) {
				words = append(words, s.flatten(append(at, path.Base(key)), value[key])...)
			}
		}
		return words
	}
	// In a spec, a zero differs from a missing field.
	if text := fmt.Sprint(value); text == "" || at[0] == "status" && (text == "0" || text == "false") {
		return nil
	}
	return []string{shortPath(at) + "=" + s.relative(value)}
}

// shortPath leaves out the segments that say little. It keeps the last one, which names the field.
func shortPath(at []string) string {
	parents, name := at[:len(at)-1], at[len(at)-1]
	parents = generic.Without(parents, func(segment string) bool { return slices.Contains(omittedSegments, segment) })
	return strings.Join(append(parents, name), ".")
}

// shortKey leaves out the prefix of the labels and annotations of Kubernetes itself.
func shortKey(key string) string {
	if prefix, name, hasPrefix := strings.Cut(key, "/"); hasPrefix && strings.HasSuffix("."+prefix, ".kubernetes.io") {
		return name
	}
	return key
}

func (s Snapshot) describeCondition(condition map[string]any) string {
	word := fmt.Sprintf("%v=%v", condition["type"], condition["status"])
	if since := condition["lastTransitionTime"]; since != nil {
		word += "(" + s.relative(since) + ")"
	}
	return word
}

// relative shows a time as its distance from Now, and other values as they are.
func (s Snapshot) relative(value any) string {
	text := strings.Trim(compact(value), `"`)
	if instant, err := time.Parse(time.RFC3339, text); err == nil {
		return instant.Sub(s.Now.Truncate(time.Second)).String()
	}
	return text
}

func lines(log []logged) string {
	var text strings.Builder
	for _, l := range log {
		fmt.Fprintf(&text, "  %s\n", l)
	}
	return text.String()
}

// text is a plan for people.
func text(result workloads.Result) string {
	var lines []string
	for _, a := range result.Actions {
		lines = append(lines, "  "+a.String())
	}
	if !result.Wake.IsZero() {
		lines = append(lines, "  wake at "+result.Wake.String())
	}
	for _, e := range result.Events {
		lines = append(lines, fmt.Sprintf("  event %s %s: %s", e.Type, e.Reason, e.Message))
	}
	return cmp.Or(strings.Join(lines, "\n"), "  (empty)")
}

// differences names the fields in which two values differ, as in "status.replicas is 3, not 2". It
// is empty if their JSON is the same.
func differences(root string, got, want any) string {
	const most = 6
	tree := func(value any) (tree any) {
		_ = json.Unmarshal([]byte(compact(value)), &tree)
		return tree
	}
	word := func(value any) string {
		if value == nil {
			return "unset"
		}
		return compact(value)
	}
	var phrases []string
	for _, d := range objects.Differences(tree(want), tree(got)) {
		phrases = append(phrases, fmt.Sprintf("%s is %s, not %s", strings.TrimPrefix(root+d.Path, "."), word(d.After), word(d.Before)))
	}
	if len(phrases) > most {
		phrases = append(phrases[:most], "and more")
	}
	return strings.Join(phrases, "; ")
}

// checkStatus compares a status with the one that the objects call for.
func checkStatus(got, want any) error {
	if equality.Semantic.DeepEqual(got, want) {
		return nil
	}
	return fmt.Errorf("the fields do not agree with the observed objects: %s", differences("status", got, want))
}

// ofResult says that an error is about Result.Status. The action that writes the status may have
// another one.
func ofResult(err error) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("in Result.Status, %w", err)
}

// describePlans says how a plan differs from an earlier one. It shows the two plans only if they do
// other things, and else the fields of the first action that differs.
func describePlans(later, earlier workloads.Result) string {
	if text(later) != text(earlier) {
		return fmt.Sprintf("the plan becomes\n%s\nBefore, it was\n%s", text(later), text(earlier))
	}
	for i, a := range later.Actions {
		if fields := differences("", a, earlier.Actions[i]); fields != "" {
			return fmt.Sprintf("%q changes: %s", a, fields)
		}
	}
	return differences("Result", later, earlier)
}

func deletedOrNot(mustBeDeleted bool) string {
	if mustBeDeleted {
		return "has to be deleted"
	}
	return "has to stay"
}
