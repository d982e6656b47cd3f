package world

import (
	"reflect"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubeplan/kubeplan/internal/input/release"
	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/plan"
)

func KeyOf(obj plan.Object) plan.Ref { return release.Key(plan.RefTo(obj)) }

func IsCronJob(ref plan.Ref) bool { return IsWorkload(ref) && ref.Kind == "CronJob" }

// IsWorkload reports whether a ref names one of the six kinds that have a planner.
func IsWorkload(ref plan.Ref) bool {
	kind, _ := kinds.Named(ref.Kind)
	return kind.Has(kinds.Workload) && kind.Group() == release.Key(ref).APIVersion
}

func IsScalable(workload plan.Ref) bool {
	return workload.Kind == "Deployment" || workload.Kind == "StatefulSet" || workload.Kind == "ReplicaSet"
}

// IsSimulated reports whether an object of a change enters the simulated API server. A pod without
// a controller does not: it is usually a test, and has no rollout.
func IsSimulated(ref plan.Ref) bool {
	key := release.Key(ref)
	kind, isBuiltIn := kinds.Named(ref.Kind)
	return isBuiltIn && kind.Group() == key.APIVersion && kind.Has(kinds.Simulated) && kind.Name != "Pod"
}

// IsStored reports whether the world keeps an object of a change. Checks read autoscalers and
// Ingresses.
func IsStored(ref plan.Ref) bool {
	kind, isBuiltIn := kinds.Named(ref.Kind)
	return IsSimulated(ref) || isBuiltIn && kind.Group() == release.Key(ref).APIVersion && kind.Has(kinds.Preview) && kind.Name != "Event"
}

// ValueAt returns the value of a field, or nil if it is missing or empty.
func ValueAt(obj *unstructured.Unstructured, path string) any {
	value, _, _ := unstructured.NestedFieldNoCopy(obj.Object, strings.Split(path, ".")...)
	if v := reflect.ValueOf(value); (v.Kind() == reflect.Map || v.Kind() == reflect.Slice || v.Kind() == reflect.String) && v.Len() == 0 {
		return nil
	}
	return value
}
