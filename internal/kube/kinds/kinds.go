// Package kinds is the one table of the built-in kinds: their API group, resource and scope, and
// what kubeplan does with them. To read or simulate another kind, change its row.
package kinds

import (
	"fmt"
	"slices"
	"strings"

	"github.com/kubeplan/kubeplan/internal/generic"
)

// Use is a set of things that kubeplan does with the objects of a kind.
type Use uint

const (
	// Required kinds are read by every command. It is an error if the user may not list them.
	Required Use = 1 << iota
	// Why and Preview read these kinds too, as far as the user may list them.
	Why
	Preview
	// NamesOnly kinds are listed without their content, which may be large or secret.
	NamesOnly
	// Simulated kinds enter the simulated API server of a forecast. No other kind can fail there.
	Simulated
	// Referenced kinds are those that a pod names, and that manifests and dumps often leave out.
	Referenced
	// Recent kinds are not served by all supported versions of Kubernetes.
	Recent
	// Scalable kinds have the scale subresource.
	Scalable
	// Scheduling kinds decide whether a pod fits a node.
	Scheduling
	// Workload kinds have a planner.
	Workload
	// Exact kinds are refused in a manifest that has another version or spelling of them.
	Exact
	// Scripted kinds are known to the kubectl of a session file.
	Scripted
	// Signs kinds show signs of trouble. Why reads them once for an answer, as far as the user may.
	Signs
)

// Kind is a built-in kind in its most stable API version.
type Kind struct {
	Name, APIVersion, Resource, ShortName string
	Namespaced                            bool
	Use                                   Use
}

const (
	namespaced, clusterScoped = true, false

	planned = Required | Simulated | Exact | Scripted
	around  = Why | Preview | Simulated // decides on new pods, and explains stuck pods
	needed  = Preview | Simulated | Referenced
)

var table = []Kind{
	{"Deployment", "apps/v1", "deployments", "deploy", namespaced, planned | Workload | Scalable},
	{"ReplicaSet", "apps/v1", "replicasets", "rs", namespaced, planned | Workload | Scalable},
	{"DaemonSet", "apps/v1", "daemonsets", "ds", namespaced, planned | Workload},
	{"StatefulSet", "apps/v1", "statefulsets", "sts", namespaced, planned | Workload | Scalable},
	{"Job", "batch/v1", "jobs", "", namespaced, planned | Workload},
	{"CronJob", "batch/v1", "cronjobs", "cj", namespaced, planned | Workload},
	{"Pod", "v1", "pods", "po", namespaced, planned | Scheduling},
	{"PersistentVolumeClaim", "v1", "persistentvolumeclaims", "pvc", namespaced, planned | Scheduling},
	{"ControllerRevision", "apps/v1", "controllerrevisions", "", namespaced, planned},

	{"Event", "v1", "events", "ev", namespaced, Why | Preview | Exact | Scripted},
	{"Node", "v1", "nodes", "no", clusterScoped, around | Scheduling | Exact | Scripted},
	{"Namespace", "v1", "namespaces", "ns", clusterScoped, Preview | Signs | Simulated | Scheduling | Scripted},
	{"ResourceQuota", "v1", "resourcequotas", "quota", namespaced, around},
	{"LimitRange", "v1", "limitranges", "limits", namespaced, around},
	{"PodDisruptionBudget", "policy/v1", "poddisruptionbudgets", "pdb", namespaced, around},
	{"HorizontalPodAutoscaler", "autoscaling/v2", "horizontalpodautoscalers", "hpa", namespaced, Why | Preview},
	{"Service", "v1", "services", "svc", namespaced, around | Scripted},
	{"Ingress", "networking.k8s.io/v1", "ingresses", "ing", namespaced, Preview | Signs},

	{"PersistentVolume", "v1", "persistentvolumes", "pv", clusterScoped, around | Scheduling | Exact | Scripted},
	{"StorageClass", "storage.k8s.io/v1", "storageclasses", "sc", clusterScoped, around | Referenced | Scheduling | Scripted},
	{"CSIDriver", "storage.k8s.io/v1", "csidrivers", "", clusterScoped, around | Referenced | Scheduling},
	{"VolumeAttachment", "storage.k8s.io/v1", "volumeattachments", "", clusterScoped, around | Scheduling},
	{"CSINode", "storage.k8s.io/v1", "csinodes", "", clusterScoped, Preview | Simulated | Scheduling},
	{"CSIStorageCapacity", "storage.k8s.io/v1", "csistoragecapacities", "", namespaced, Simulated | Referenced | Scheduling},

	{"ConfigMap", "v1", "configmaps", "cm", namespaced, needed | NamesOnly | Scripted},
	{"Secret", "v1", "secrets", "", namespaced, needed | NamesOnly},
	{"ServiceAccount", "v1", "serviceaccounts", "sa", namespaced, needed},
	{"PriorityClass", "scheduling.k8s.io/v1", "priorityclasses", "pc", clusterScoped, needed},
	{"RuntimeClass", "node.k8s.io/v1", "runtimeclasses", "", clusterScoped, needed},
	{"ResourceClaim", "resource.k8s.io/v1", "resourceclaims", "", namespaced, needed | Recent | Scheduling},
	{"ResourceClaimTemplate", "resource.k8s.io/v1", "resourceclaimtemplates", "", namespaced, needed | Recent | Scheduling},
	{"ResourceSlice", "resource.k8s.io/v1", "resourceslices", "", clusterScoped, needed | Recent | Scheduling},
	{"DeviceClass", "resource.k8s.io/v1", "deviceclasses", "", clusterScoped, needed | Recent | Scheduling},

	{"ReplicationController", "v1", "replicationcontrollers", "rc", namespaced, Scalable},
	{"EvictionRequest", "lifecycle.k8s.io/v1alpha1", "evictionrequests", "", namespaced, Recent | Scripted},
	{"Endpoints", "v1", "endpoints", "ep", namespaced, 0},
	{"EndpointSlice", "discovery.k8s.io/v1", "endpointslices", "", namespaced, Signs},
	{"Lease", "coordination.k8s.io/v1", "leases", "", namespaced, 0},
	{"NetworkPolicy", "networking.k8s.io/v1", "networkpolicies", "netpol", namespaced, Signs},
	{"IngressClass", "networking.k8s.io/v1", "ingressclasses", "", clusterScoped, 0},
	{"VolumeAttributesClass", "storage.k8s.io/v1", "volumeattributesclasses", "vac", clusterScoped, Recent},
	{"Role", "rbac.authorization.k8s.io/v1", "roles", "", namespaced, 0},
	{"RoleBinding", "rbac.authorization.k8s.io/v1", "rolebindings", "", namespaced, 0},
	{"ClusterRole", "rbac.authorization.k8s.io/v1", "clusterroles", "", clusterScoped, 0},
	{"ClusterRoleBinding", "rbac.authorization.k8s.io/v1", "clusterrolebindings", "", clusterScoped, 0},
	{"CustomResourceDefinition", "apiextensions.k8s.io/v1", "customresourcedefinitions", "crd", clusterScoped, 0},
	{"APIService", "apiregistration.k8s.io/v1", "apiservices", "", clusterScoped, Signs},
	{"MutatingWebhookConfiguration", admission, "mutatingwebhookconfigurations", "", clusterScoped, 0},
	{"ValidatingWebhookConfiguration", admission, "validatingwebhookconfigurations", "", clusterScoped, 0},
	{"ValidatingAdmissionPolicy", admission, "validatingadmissionpolicies", "", clusterScoped, 0},
	{"ValidatingAdmissionPolicyBinding", admission, "validatingadmissionpolicybindings", "", clusterScoped, 0},
	{"MutatingAdmissionPolicy", admission, "mutatingadmissionpolicies", "", clusterScoped, Recent},
	{"MutatingAdmissionPolicyBinding", admission, "mutatingadmissionpolicybindings", "", clusterScoped, Recent},
	{"FlowSchema", "flowcontrol.apiserver.k8s.io/v1", "flowschemas", "", clusterScoped, 0},
	{"PriorityLevelConfiguration", "flowcontrol.apiserver.k8s.io/v1", "prioritylevelconfigurations", "", clusterScoped, 0},
	{"CertificateSigningRequest", "certificates.k8s.io/v1", "certificatesigningrequests", "csr", clusterScoped, 0},
}

const admission = "admissionregistration.k8s.io/v1"

var byName = func() map[string]Kind {
	m := make(map[string]Kind, len(table))
	for _, kind := range table {
		m[kind.Name] = kind
	}
	return m
}()

// Named returns the built-in kind with this name.
func Named(name string) (Kind, bool) {
	kind, found := byName[name]
	return kind, found
}

// Of returns the built-in kind of an object, in any version of its API group. A custom resource
// with the name of a built-in kind, such as a Service of Knative, is not found.
func Of(apiVersion, name string) (Kind, bool) {
	if kind, found := byName[name]; found && kind.Group() == Group(apiVersion) {
		return kind, true
	}
	return Kind{}, false
}

// Find returns the kind that a user of kubectl means by "deploy", "Deployment", "deployments" or
// "deployment.apps".
func Find(word string) (Kind, bool) {
	word, group, hasGroup := strings.Cut(strings.ToLower(word), ".")
	for _, kind := range table {
		isNamed := word == strings.ToLower(kind.Name) || word == kind.Resource || word == kind.ShortName && word != ""
		if isNamed && (!hasGroup || group == kind.Group() || group == "v1."+kind.Group()) {
			return kind, true
		}
	}
	return Kind{}, false
}

// With returns the kinds that have any of the uses, in the order of the table.
func With(use Use) []Kind {
	return generic.Filter(table, func(kind Kind) bool { return kind.Has(use) })
}

// Names returns the names of kinds.
func Names(kinds []Kind) (names []string) {
	for _, kind := range kinds {
		names = append(names, kind.Name)
	}
	return names
}

// HasNamespaces reports whether the objects of a kind are in namespaces. An unknown kind counts as
// namespaced, like most custom resources.
func HasNamespaces(name string) bool {
	kind, found := byName[name]
	return kind.Namespaced || !found
}

// Group returns the API group of an apiVersion. The core group has no name.
func Group(apiVersion string) string {
	if group, _, hasGroup := strings.Cut(apiVersion, "/"); hasGroup {
		return group
	}
	return ""
}

// QualifiedName returns "Kind.group" for the kind of a planner. A kind of another API group may
// have the same name, and the planner does not know the Go type of its objects. The result is the
// name alone if the apiVersion does not tell the group.
func QualifiedName(apiVersion, name string) string {
	group := Group(apiVersion)
	_, hasBuiltInName := Named(name)
	// The group of a custom kind has a dot. Without one, the kind has only kept the apiVersion of
	// the planner that it wraps.
	if apiVersion == "" || !hasBuiltInName && !strings.Contains(group, ".") {
		return name
	}
	return name + "." + group
}

// CheckObservesAll returns an error if Kind.ObservesAll of package workloads has a name that is not
// among the observed kinds.
func CheckObservesAll(names, observed []string) error {
	for _, name := range names {
		if !slices.ContainsFunc(observed, func(other string) bool { return WithoutGroup(other) == WithoutGroup(name) }) {
			return fmt.Errorf("ObservesAll: the kind %s is not observed: add %q to Observes, too", name, name)
		}
	}
	return nil
}

// WithoutGroup returns the kind of "Kind" or "Kind.group".
func WithoutGroup(name string) string {
	kind, _, _ := strings.Cut(name, ".")
	return kind
}

// Has reports whether the kind has any of the uses.
func (k Kind) Has(use Use) bool { return k.Use&use != 0 }

// Group returns the API group.
func (k Kind) Group() string { return Group(k.APIVersion) }

// Qualified returns the resource as kubectl needs it where a custom resource has the same name:
// "deployments.apps". kubectl prefers the core group by itself.
func (k Kind) Qualified() string { return strings.TrimSuffix(k.Resource+"."+k.Group(), ".") }
