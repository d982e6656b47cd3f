package main

import (
	"flag"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// steerLease is the default name of the Lease with --steer. With the usual name, the two modes
// would keep each other from running.
const steerLease = "kubeplan-steer"

// steerCache keeps only the pods of StatefulSets and DaemonSets. These workloads keep their
// managedFields, because the planners read them.
func steerCache() cache.Options {
	hasRevision, _ := labels.Parse(appsv1.ControllerRevisionHashLabelKey) // it is a valid key
	return cache.Options{
		ByObject: map[client.Object]cache.ByObject{
			&corev1.Pod{}:  {Label: hasRevision, Transform: cache.TransformStripManagedFields()},
			&corev1.Node{}: {Transform: trimNode},
		},
	}
}

// trimNode saves the memory of the two largest fields of a node.
func trimNode(cached any) (any, error) {
	if node, isNode := cached.(*corev1.Node); isNode {
		node.ManagedFields, node.Status.Images = nil, nil
	}
	return cached, nil
}

// isSet reports whether the command line has a flag.
func isSet(name string) (found bool) {
	flag.Visit(func(f *flag.Flag) { found = found || f.Name == name })
	return found
}
