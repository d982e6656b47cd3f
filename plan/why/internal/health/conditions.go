// Package health reads what an object of any kind reports: its conditions, its phase and its
// deletion.
package health

import (
	"encoding/json"
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/why/internal/words"
)

// A condition of any kind of object.
type Condition struct {
	Type, Status, Reason, Message string
	LastTransitionTime            metav1.Time
}

// Conditions returns the conditions in the status of an object, also those of its parts, such as
// the listeners of a Gateway. Some operators write booleans for the status of a condition.
func Conditions(obj plan.Object) []Condition {
	status := statusOf(obj)
	// The API version autoscaling/v1 has no field for conditions.
	var annotated []any
	// Most objects lack the annotation.
	_ = json.Unmarshal([]byte(obj.GetAnnotations()["autoscaling.alpha.kubernetes.io/conditions"]), &annotated)
	return conditionsOf(slices.Concat(objects.At(status, "conditions"), annotated,
		objects.At(status, "parents.conditions"), objects.At(status, "listeners.conditions")))
}

// statusOf returns the status as JSON has it. It does not convert the rest of a typed object.
func statusOf(obj plan.Object) map[string]any {
	if field := reflect.ValueOf(obj).Elem().FieldByName("Status"); field.Kind() == reflect.Struct {
		return objects.Fields(field.Addr().Interface())
	}
	status, _ := objects.Fields(obj)["status"].(map[string]any)
	return status
}

func conditionsOf(items []any) (found []Condition) {
	for _, item := range items {
		fields, _ := item.(map[string]any)
		get := func(key string) string { value, _ := fields[key].(string); return value }
		c := Condition{
			Type:    get("type"),
			Status:  strings.ToLower(fmt.Sprint(fields["status"])),
			Reason:  get("reason"),
			Message: get("message"),
		}
		_ = c.LastTransitionTime.UnmarshalQueryParameter(get("lastTransitionTime")) // the time is optional
		found = append(found, c)
	}
	return found
}

// The conditions that mean the same for all kinds, by the conventions of the Kubernetes API. With a
// prefix, as in BrokersHealthy, they are about a part of the object.
var (
	goodType = regexp.MustCompile(`^(.*?)(?:Ready|Available|Healthy|Synced|Reconciled|Succeeded|Accepted|ResolvedRefs|Programmed)$`)
	badType  = regexp.MustCompile(`^(.*?)(?:Degraded|Failed|Failure|Stalled|(?:Reconcile)?Error|NotReady|Unhealthy|Unavailable)$`)
)

// Resources without conditions have a field such as phase, state or clusterStatus.
var (
	phaseField = regexp.MustCompile(`^(?:phase|state|status|\w*[cC]luster(?:Phase|State|Status))$`)
	badPhase   = regexp.MustCompile(`^(?i:failed|error|degraded|invalid)$|[a-z]Failed$`)
)

// Phases returns the fields of the status that sum up the state, such as "phase", with their
// values.
func Phases(obj plan.Object) map[string]string {
	status := statusOf(obj)
	phases := map[string]string{}
	for field, value := range status {
		if value, _ := value.(string); value != "" && phaseField.MatchString(field) {
			phases[field] = value
		}
	}
	if value, _, _ := unstructured.NestedString(status, "health", "status"); value != "" { // Argo CD
		phases["health.status"] = value
	}
	return phases
}

// meaning returns the status that a condition has if all is well, or "" if its type does not tell.
func (c Condition) meaning() (good string, isAboutPart bool) {
	if match := badType.FindStringSubmatch(c.Type); match != nil && !strings.HasPrefix(match[1], "No") {
		return "false", match[1] != ""
	} else if match := goodType.FindStringSubmatch(c.Type); match != nil {
		return "true", match[1] != ""
	}
	return "", false
}

// IsGood reports whether the condition says that the whole object works.
func (c Condition) IsGood() bool {
	good, isAboutPart := c.meaning()
	return good == "true" && c.Status == "true" && !isAboutPart
}

// isOpposite reports whether the condition has the opposite of its good status.
func (c Condition) isOpposite() bool {
	good, _ := c.meaning()
	return good == "true" && c.Status == "false" || good == "false" && c.Status == "true"
}

func (c Condition) isBad() bool {
	isIdle := c.Reason == "NoTraffic" // Knative has scaled to zero
	namesFailure := failure.MatchString(c.Reason) && !strings.HasPrefix(c.Reason, "No")
	return c.isOpposite() && !isIdle || namesFailure
}

// failure finds the names of conditions and reasons that report a failure, whatever the kind is.
var failure = regexp.MustCompile(`^(?:Failed|Invalid|Missing)|(?:Failed|Failing|Failure|Error|NotFound)$`)

// Remarks returns the other conditions of an object that have a message. Their meaning is unknown,
// but a person can read them. Those that are not true come first.
func Remarks(obj plan.Object) []Condition {
	var notTrue, others []Condition
	for _, c := range Conditions(obj) {
		good, _ := c.meaning()
		switch {
		case c.Message == "" || c.Status == good || c.isBad() || c.Type == "Progressing":
		case c.Status == "true":
			others = append(others, c)
		default:
			notTrue = append(notTrue, c)
		}
	}
	return append(notTrue, others...)
}

// Quote lists conditions with their messages.
func Quote(conditions []Condition) string {
	var quotes []string
	for _, c := range conditions {
		name := c.Type
		if c.Status != "true" {
			name += "=" + c.Status
		}
		quotes = append(quotes, name+words.SayingBegin(c.Message))
	}
	return words.List(quotes)
}
