package plantest

import (
	"reflect"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"pgregory.net/rapid"
)

// This file draws what the objects of all kinds have in common.

const (
	teamLabel      = "example.com/team"
	noteAnnotation = "example.com/note"
	keepFinalizer  = "example.com/keep"
)

var drawnAnnotations = []string{noteAnnotation, "kubernetes.io/change-cause", corev1.LastAppliedConfigAnnotation}

// drawNotes sometimes adds labels and annotations that mean nothing to a planner, which may have to
// copy them. All objects draw from the same few, so a copy may be equal, different or missing.
func drawNotes(t *rapid.T, meta *metav1.ObjectMeta) {
	if !Rarely(t, "notes", 3) {
		return
	}
	if team := Pick(t, teamLabel, "", "a", "b"); team != "" {
		metav1.SetMetaDataLabel(meta, teamLabel, team)
	}
	for _, key := range drawnAnnotations {
		if value := Pick(t, key, "", "a", "b"); value != "" {
			metav1.SetMetaDataAnnotation(meta, key, value)
		}
	}
}

// drawTemplateNotes may also add a finalizer, which each object of the template gets.
func drawTemplateNotes(t *rapid.T, meta *metav1.ObjectMeta) {
	drawNotes(t, meta)
	if Rarely(t, "finalizer of the template", 12) {
		meta.Finalizers = []string{keepFinalizer}
	}
}

// haveSameNotes compares only what drawTemplateNotes draws.
func haveSameNotes(a, b *metav1.ObjectMeta) bool {
	differs := func(key string) bool { return a.Annotations[key] != b.Annotations[key] }
	return a.Labels[teamLabel] == b.Labels[teamLabel] && !slices.ContainsFunc(drawnAnnotations, differs) &&
		slices.Contains(a.Finalizers, keepFinalizer) == slices.Contains(b.Finalizers, keepFinalizer)
}

// drawSelector selects the pods of webTemplate. It has matchLabels, since the Draw and the rules of
// a user may rely on them.
func drawSelector(t *rapid.T) *metav1.LabelSelector {
	if Rarely(t, "matchExpressions", 4) {
		return selectWebTwice()
	}
	return selectApp("web")
}

// selectWebTwice selects these pods in both notations.
func selectWebTwice() *metav1.LabelSelector {
	selector := selectApp("web")
	selector.MatchExpressions = []metav1.LabelSelectorRequirement{
		{Key: "app", Operator: metav1.LabelSelectorOpIn, Values: []string{"web", "site"}},
	}
	return selector
}

// drawExpressionsAlone mostly takes the matchLabels from selectWebTwice. The map stays, for the Draw
// of a user.
func drawExpressionsAlone(t *rapid.T, selector *metav1.LabelSelector) {
	if reflect.DeepEqual(selector, selectWebTwice()) && !Rarely(t, "matchLabels, too", 4) {
		clear(selector.MatchLabels)
	}
}
