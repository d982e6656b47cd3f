package controllers

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/plan"
)

// errTakeover begins the error of a workload that is valid, and cannot have its pods yet.
var errTakeover = errors.New("waiting to take over")

// checkPredecessor lets a new workload wait while another workload of its name has the pods.
//
// The garbage collector orphans the pods and the revisions one by one, in any order. A plan in
// between would create a second revision of the same template, or a second set of pods. Later plans
// would then delete pods that run. So the workload waits until all of them are orphans.
func (g guard) checkPredecessor() error {
	kind := childKinds[g.planner.Name]
	if len(g.controlled(kind)) > 0 {
		return nil
	}
	namespace, name := g.given.GetNamespace(), g.given.GetName()
	candidates := func(kind string) []plan.Object {
		named := g.caches.named(kind).having(namespace, namedAfter(namespace, name))
		return sortedByName(slices.DeleteFunc(named, func(obj plan.Object) bool {
			return !selects(g.given, obj) && !g.needsNameOf(obj)
		}))
	}
	children := candidates(kind)
	if !slices.ContainsFunc(children, runsPods) {
		return nil
	}
	for _, child := range append(children, candidates("ControllerRevision")...) {
		owner := metav1.GetControllerOfNoCopy(child)
		if owner == nil {
			continue
		}
		isPredecessor := owner.APIVersion == g.planner.APIVersion && owner.Kind == g.planner.Name && owner.Name == name
		switch {
		case isPredecessor && !selects(g.given, child):
			return fmt.Errorf("spec.selector: %s %s has the pod names that this workload needs, and other labels: "+
				"use its selector to take over its pods, or choose another name", owner.Kind, name)
		case isPredecessor:
			return fmt.Errorf("%w the pods of %s %s: run kubectl delete %s %s -n %s --cascade=orphan",
				errTakeover, owner.Kind, name, strings.ToLower(owner.Kind), name, namespace)
		case g.needsNameOf(child) && (owner.Kind != g.kind.Kind || owner.Name != g.resource.GetName()):
			return fmt.Errorf("metadata.name: %s %s already has a workload named %q, and both would use the same claims: "+
				"let Workload derive the name from the name of the resource", owner.Kind, owner.Name, name)
		}
	}
	return nil
}

// needsNameOf reports whether the workload is a StatefulSet, and a pod that is named after it
// comes from a StatefulSet, too.
func (g guard) needsNameOf(pod plan.Object) bool {
	return g.planner.Name == "StatefulSet" && pod.GetLabels()[appsv1.StatefulSetPodNameLabel] == pod.GetName()
}
