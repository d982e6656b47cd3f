// Package redact removes secret values from the messages in a cluster.
package redact

import (
	"encoding/json"
	"regexp"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/snapshot"
)

// quotedValue finds the "NAME=value" that older versions of runc quote when they refuse a variable.
// The group ends with the name. In JSON, the match goes on to the end of the message, so it does
// not matter how often the value was escaped.
var quotedValue = regexp.MustCompile(`(environment variable(?: \w+ can't contain null)?[^" ]* \\*"[^"=]+)=(?:[^"\\]|\\.)*`)

// Values returns a cluster whose messages lack the values of refused variables, which usually come
// from a Secret. It works on the input, because a shortened message may lack the words that mark
// the value. The given objects do not change.
func Values(cluster *snapshot.Cluster) *snapshot.Cluster {
	all := cluster.List("", "")
	if !slices.ContainsFunc(all, quotesValue) {
		return cluster
	}
	for i, obj := range all {
		if quotesValue(obj) {
			data, _ := json.Marshal(obj) // neither call fails for an object of the API
			all[i] = generic.DeepCopy(obj)
			_ = json.Unmarshal(quotedValue.ReplaceAll(data, []byte(`$1\"`)), all[i])
		}
	}
	clean := snapshot.New(cluster.Now(), all...)
	return clean.WithSome(generic.Without(clean.Kinds(), cluster.Knows)...).WithAll(generic.Filter(cluster.Kinds(), cluster.HasAll)...)
}

func quotesValue(obj plan.Object) bool {
	var messages []string
	switch obj := obj.(type) {
	case *corev1.Event:
		return quotedValue.MatchString(obj.Message)
	case *corev1.Pod:
		for _, status := range pods.Statuses(obj) {
			for _, state := range []corev1.ContainerState{status.State, status.LastTerminationState} {
				if state.Waiting != nil {
					messages = append(messages, state.Waiting.Message)
				}
				if state.Terminated != nil {
					messages = append(messages, state.Terminated.Message)
				}
			}
		}
	case *unstructured.Unstructured: // an operator may copy the message of its pod
		messages = objects.Texts(obj.Object, "status")
	}
	return slices.ContainsFunc(messages, quotedValue.MatchString)
}
