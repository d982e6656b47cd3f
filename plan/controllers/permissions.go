package controllers

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	authorizationv1 "k8s.io/api/authorization/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
)

// permission is what a controller has to be allowed in some namespaces. "" stands for all.
type permission struct {
	verb, group, resource, subresource string
	namespaces                         []string
}

type permissions []permission

// permissions returns permissions for the kind. A subresource stands behind its verb.
func (c *cache) permissions(namespaces []string, verbs ...string) (needed permissions) {
	for _, verb := range verbs {
		verb, subresource, _ := strings.Cut(verb, " ")
		needed = append(needed, permission{verb, c.kind.Group, c.resource, subresource, namespaces})
	}
	return needed
}

func (list permissions) String() string {
	var texts []string
	for _, p := range list {
		text := strings.TrimSuffix(p.verb+" "+p.resource+"/"+p.subresource, "/")
		if p.resource == "events" { // the recorder of a manager uses the other group
			text += ` (API group "", not events.k8s.io)`
		}
		if !slices.Contains(p.namespaces, metav1.NamespaceAll) {
			text += " in the namespace " + strings.Join(p.namespaces, " and ")
		}
		texts = append(texts, text)
	}
	return strings.Join(texts, ", ")
}

// checkPermissions returns an error that names all missing permissions. unreadable are those that
// are missing to read each kind.
func (s setup) checkPermissions(unreadable map[*cache]permissions) error {
	var missing permissions
	advice := ""
	for _, c := range s.caches.all() {
		unwritable, err := denied(s.clients, c.permissions(s.writesIn(c), s.writes(c)...))
		if err != nil {
			return err
		}
		missing = slices.Concat(missing, unreadable[c], unwritable)
		switch {
		case len(unreadable[c]) > 0 && !c.isNamespaced:
			advice = cmp.Or(advice, fmt.Sprintf(". Only a ClusterRole can grant access to %s", c.resource))
		case len(unreadable[c]) > 0 && c.store(metav1.NamespaceAll) != nil:
			advice = ". With a Role, limit the manager to its namespace: set Cache.DefaultNamespaces"
		}
	}
	others, err := s.deniedAroundWorkloads()
	if missing = append(missing, others...); err != nil || len(missing) == 0 {
		return err
	}
	return fmt.Errorf("%w: no permission to %s%s", errMissing, missing, advice)
}

// writes returns the verbs with which the planner changes a kind. What a user's planner does with a
// kind that it has added is not known.
func (s setup) writes(c *cache) (verbs []string) {
	isWorkload := c == s.caches.workloads
	isOnlyRead := !c.isNamespaced || c.name == "EvictionRequest" || c.name == "Pod" && s.planner.Name == "Deployment"
	switch {
	case s.dryRun, !isWorkload && (isOnlyRead || c.isAdded || s.cleansUp()):
		return nil
	case !isWorkload:
		return []string{"create", "patch", "delete"}
	case s.cleansUp():
		return []string{"patch"}
	case s.planner.Name == "Job": // it is deleted after ttlSecondsAfterFinished
		verbs = []string{"delete"}
	case s.planner.Name == "Deployment" && s.isCustom(): // for the annotation with the revision
		verbs = []string{"patch"}
	}
	return append(verbs, "update status")
}

// writesIn returns the namespaces in which the planner may change a kind: those of the owners. The
// manager may watch more, for other controllers.
func (s setup) writesIn(c *cache) []string {
	owners := s.caches.workloads
	if s.cleansUp() {
		owners = s.caches.observed[0]
	}
	if c.isNamespaced && owners.isNamespaced {
		return owners.namespaces()
	}
	return c.namespaces()
}

// deniedAroundWorkloads returns the missing permissions for events and for owner references.
func (s setup) deniedAroundWorkloads() (permissions, error) {
	if s.dryRun || s.cleansUp() {
		return nil, nil
	}
	workloads := s.caches.workloads
	namespaces := workloads.namespaces()
	if !workloads.isNamespaced {
		namespaces = []string{metav1.NamespaceDefault} // events about cluster-scoped objects are there
	}
	events, err := denied(s.clients, permissions{{verb: "create", resource: "events", namespaces: namespaces}})
	if err != nil {
		return nil, err
	}
	finalizers, err := denied(s.clients, workloads.permissions(workloads.namespaces(), "update finalizers"))
	if len(finalizers) > 0 && len(events) == 0 && !s.refusesOwnerReference(finalizers[0].namespaces[0]) {
		return nil, nil
	}
	return append(events, finalizers...), err
}

// refusesOwnerReference reports whether the API server refuses the owner reference of a child. Only
// the admission plugin OwnerReferencesPermissionEnforcement asks for the permission to update
// finalizers, and most clusters do not have it. It treats all kinds alike, so a dry run of an event
// shows whether it is on.
func (s setup) refusesOwnerReference(namespace string) bool {
	namespace = cmp.Or(namespace, metav1.NamespaceDefault)
	owner := &metav1.ObjectMeta{Name: "kubeplan", UID: "kubeplan"}
	event := &corev1.Event{
		ObjectMeta: metav1.ObjectMeta{
			GenerateName:    "kubeplan-",
			OwnerReferences: []metav1.OwnerReference{*metav1.NewControllerRef(owner, s.kind)},
		},
		InvolvedObject: corev1.ObjectReference{Namespace: namespace},
	}
	dryRun := metav1.CreateOptions{DryRun: []string{metav1.DryRunAll}}
	_, err := s.clients.CoreV1().Events(namespace).Create(context.Background(), event, dryRun)
	return apierrors.IsForbidden(err) && strings.Contains(err.Error(), "blockOwnerDeletion")
}

// denied returns the permissions that are missing, each with the namespaces in which it is missing.
func denied(clients kubernetes.Interface, needed permissions) (missing permissions, err error) {
	for _, p := range needed {
		var namespaces []string
		for _, namespace := range p.namespaces {
			review := &authorizationv1.SelfSubjectAccessReview{}
			review.Spec.ResourceAttributes = &authorizationv1.ResourceAttributes{
				Namespace: namespace, Verb: p.verb, Group: p.group, Resource: p.resource, Subresource: p.subresource,
			}
			reviews := clients.AuthorizationV1().SelfSubjectAccessReviews()
			if review, err = reviews.Create(context.Background(), review, metav1.CreateOptions{}); err != nil {
				return nil, err
			}
			if !review.Status.Allowed {
				namespaces = append(namespaces, namespace)
			}
		}
		if p.namespaces = namespaces; len(namespaces) > 0 {
			missing = append(missing, p)
		}
	}
	return missing, nil
}
