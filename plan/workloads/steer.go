package workloads

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/kubeplan/kubeplan/internal/input/manifest"
	"github.com/kubeplan/kubeplan/internal/planner/speccheck"
	"github.com/kubeplan/kubeplan/statefulset"
)

// SteerAnnotation asks "kubeplan-controllers --steer" to replace the outdated pods of a StatefulSet
// that Kubernetes runs with the update strategy OnDelete. Its value is YAML or JSON:
//
//	kubeplan.io/steer: "{updateLast: vault-active=true}"
//
// All fields are optional, so "{}" is enough:
//
//   - updateLast is a label selector for the pods that are replaced last.
//   - hold is a label selector for the pods that are not deleted.
//   - maxUnavailable is the number of pods that may be down at once. The default is 1.
//   - group is a name. The StatefulSets of one namespace and group are one application, and are
//     updated in the order of their names. Their annotations must have the same values.
const SteerAnnotation = "kubeplan.io/steer"

// Steered returns the application to which a StatefulSet belongs by its [SteerAnnotation]. The
// other members of its group are taken from all, which may contain any StatefulSets, and also set
// itself. Fill in Now and Pods, and pass the application to [statefulset.Steer]. It has no
// StatefulSets if set lacks the annotation.
//
// Steered returns an error if the annotation of a member is invalid, if the annotations differ, or
// if a member has another strategy than OnDelete. Then delete no pod of the group. If the group
// of an invalid annotation cannot be read, it counts for each group whose name it mentions.
func Steered(set *appsv1.StatefulSet, all []*appsv1.StatefulSet) (statefulset.Application, error) {
	if !isSteered(set) {
		return statefulset.Application{}, nil
	}
	own, err := steeringOf(set)
	if err != nil {
		return statefulset.Application{}, err
	}
	members := []*appsv1.StatefulSet{set}
	for _, other := range all {
		if isSteered(other) && other.Namespace == set.Namespace && other.Name != set.Name && isInGroup(other, own.Group) {
			members = append(members, other)
		}
	}
	slices.SortFunc(members, func(a, b *appsv1.StatefulSet) int { return cmp.Compare(a.Name, b.Name) })
	for _, member := range members {
		its, err := steeringOf(member)
		if err != nil {
			return statefulset.Application{}, err
		}
		if field := own.firstDifference(its); field != "" {
			return statefulset.Application{}, fmt.Errorf(
				"%s: %s differs between StatefulSets %s and %s: use the same annotation in all of group %s",
				steerAnnotationName, field, set.Name, member.Name, own.Group)
		}
	}
	return statefulset.Application{StatefulSets: members, Facts: own.facts, MaxUnavailable: own.MaxUnavailable}, nil
}

// steerAnnotationName begins the errors about the annotation.
const steerAnnotationName = "annotation " + SteerAnnotation

func isSteered(set *appsv1.StatefulSet) bool {
	if set == nil {
		return false
	}
	_, found := set.Annotations[SteerAnnotation]
	return found
}

// steerFields are the fields of a SteerAnnotation.
type steerFields struct {
	UpdateLast     string `json:"updateLast"`
	Hold           string `json:"hold"`
	MaxUnavailable int    `json:"maxUnavailable"`
	Group          string `json:"group"`
}

// steering is a valid SteerAnnotation.
type steering struct {
	steerFields
	leaders, held labels.Selector
}

func steeringOf(set *appsv1.StatefulSet) (s steering, err error) {
	name := fmt.Sprintf("%s of StatefulSet %s", steerAnnotationName, set.Name)
	if s.steerFields, err = readSteerFields(name, set.Annotations[SteerAnnotation]); err != nil {
		return s, err
	}
	if s.leaders, err = speccheck.ParsePolicySelector(strings.TrimSpace(s.UpdateLast)); err != nil {
		return s, fmt.Errorf("%s: updateLast: write a label selector such as role=leader: %w", name, err)
	}
	if s.held, err = speccheck.ParsePolicySelector(strings.TrimSpace(s.Hold)); err != nil {
		return s, fmt.Errorf("%s: hold: write a label selector such as backup=running: %w", name, err)
	}
	switch {
	case s.MaxUnavailable < 1: // whoever writes 0 expects a pause, and not the default
		return s, fmt.Errorf("%s: maxUnavailable: must be at least 1. To pause the update, use hold", name)
	case len(validation.IsValidLabelValue(s.Group)) > 0:
		return s, fmt.Errorf("%s: group: must be a valid label value, such as ingester", name)
	case set.Spec.UpdateStrategy.Type != appsv1.OnDeleteStatefulSetStrategyType:
		return s, fmt.Errorf("%s: Kubernetes replaces the pods itself: set spec.updateStrategy.type to OnDelete", name)
	}
	return s, nil
}

func readSteerFields(name, annotation string) (steerFields, error) {
	read := steerFields{MaxUnavailable: 1}
	fields, err := policyFields(name, []byte(annotation))
	if err != nil {
		return read, fmt.Errorf("%w: write it as {field: value, field: value}, or as {}", err)
	}
	known := fieldNames[steerFields]()
	for _, field := range slices.Sorted(maps.Keys(fields)) {
		if !slices.Contains(known, field) {
			return read, fmt.Errorf("%s: unknown field %q. Choose from %s", name, field, strings.Join(known, ", "))
		}
	}
	data, err := json.Marshal(fields)
	if err != nil {
		return read, err
	}
	err = manifest.Strict(name, data, &read)
	return read, err
}

var labelValues = regexp.MustCompile(`[\w.-]+`)

// isInGroup reports whether a steered set is a member of a group, or was meant to be one. Without
// the second case, a typo would take one zone out of the count of the pods that are down.
func isInGroup(set *appsv1.StatefulSet, group string) bool {
	annotation := set.Annotations[SteerAnnotation]
	if !slices.Contains(labelValues.FindAllString(annotation, -1), group) {
		return false
	}
	fields, _ := policyFields("", []byte(annotation))
	var named string
	if json.Unmarshal(fields["group"], &named) == nil {
		return named == group
	}
	_, err := readSteerFields("", annotation)
	return err != nil
}

// firstDifference returns the name of a field that has different values, or "".
func (s steering) firstDifference(other steering) string {
	switch {
	case s.leaders.String() != other.leaders.String():
		return "updateLast"
	case s.held.String() != other.held.String():
		return "hold"
	case s.MaxUnavailable != other.MaxUnavailable:
		return "maxUnavailable"
	}
	return ""
}

func (s steering) facts(pod *corev1.Pod) statefulset.PodFacts {
	facts := statefulset.PodFacts{Leader: s.leaders.Matches(labels.Set(pod.Labels))}
	if s.held.Matches(labels.Set(pod.Labels)) {
		facts.Hold = fmt.Sprintf("it matches %q", s.Hold)
	}
	return facts
}
