package main

import (
	"errors"
	"flag"
	"fmt"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/validation"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// steerLease is the default name of the Lease with --steer. With the usual name, the two modes
// would keep each other from running.
const steerLease = "kubeplan-steer"

const namespacesUsage = `With --steer, the namespaces to steer, such as "shop,billing". Roles are then enough, ` +
	"and the Lease is in the first of them by default. Steering goes on if a namespace is deleted, unless that one has the Lease. " +
	"Without this flag, all namespaces are steered."

// parseNamespaces reads the flag --namespaces. An empty value is an error: it may come from a
// variable that is not set, and must not stand for the whole cluster.
func parseNamespaces(value string, steers bool) ([]string, error) {
	if !steers {
		return nil, errors.New("only steering can be limited to namespaces: add --steer, or remove this flag")
	}
	var namespaces []string
	for name := range strings.SplitSeq(value, ",") {
		name = strings.TrimSpace(name)
		if len(validation.IsDNS1123Label(name)) > 0 {
			return nil, fmt.Errorf("%q is not the name of a namespace: write a list such as shop,billing, "+
				"or remove the flag to steer all namespaces", name)
		}
		namespaces = append(namespaces, name)
	}
	return namespaces, nil
}

// steerCache keeps only the pods of StatefulSets and DaemonSets. These workloads keep their
// managedFields, because the planners read them. No namespaces means all.
func steerCache(namespaces []string) cache.Options {
	hasRevision, _ := labels.Parse(appsv1.ControllerRevisionHashLabelKey) // it is a valid key
	options := cache.Options{
		DefaultNamespaces: map[string]cache.Config{},
		ByObject: map[client.Object]cache.ByObject{
			&corev1.Pod{}:  {Label: hasRevision, Transform: trimPod},
			&corev1.Node{}: {Transform: trimNode},
		},
	}
	for _, namespace := range namespaces {
		options.DefaultNamespaces[namespace] = cache.Config{}
	}
	return options
}

// trimPod saves the memory of the large fields that no plan reads. The status stays, because
// DaemonSets are steered from the cache. So does the node affinity, which names the node of a
// daemon pod that is not scheduled yet.
func trimPod(cached any) (any, error) {
	pod, isPod := cached.(*corev1.Pod)
	if !isPod {
		return cached, nil
	}
	pod.ManagedFields = nil
	spec := &pod.Spec
	spec.Volumes, spec.Tolerations, spec.TopologySpreadConstraints, spec.SecurityContext = nil, nil, nil, nil
	if spec.Affinity != nil {
		spec.Affinity.PodAffinity, spec.Affinity.PodAntiAffinity = nil, nil
	}
	for _, containers := range [][]corev1.Container{spec.InitContainers, spec.Containers} {
		for i := range containers {
			c := &containers[i]
			c.Command, c.Args, c.Env, c.EnvFrom = nil, nil, nil, nil
			c.StartupProbe, c.ReadinessProbe, c.LivenessProbe, c.Lifecycle = nil, nil, nil, nil
			c.VolumeMounts, c.Ports, c.SecurityContext = nil, nil, nil
			c.Resources = corev1.ResourceRequirements{}
		}
	}
	return pod, nil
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
