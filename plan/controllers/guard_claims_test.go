package controllers_test

import (
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubeplan/kubeplan/plan"
)

// testRenamedClaimTemplate follows the steps of docs/operators.md, and the advice of the guard. The
// store begins with Delete in both retention policies.
func testRenamedClaimTemplate(n tenant) {
	const (
		retain = `{"metadata": {"annotations": {"retain": "true"}}}`
		rename = `{"spec": {"changed": true}}`
	)
	start := func(n tenant) *operator {
		o := &operator{tenant: n}
		o.Controller = storeAs("StatefulSet", func(w plan.Object) { w.(*appsv1.StatefulSet).Spec.VolumeClaimTemplates[0].Name = "data" })
		o.inWorkload(func(s *store, w plan.Object) {
			if s.Annotations["retain"] != "" {
				policy := w.(*appsv1.StatefulSet).Spec.PersistentVolumeClaimRetentionPolicy
				policy.WhenScaled, policy.WhenDeleted = "Retain", "Retain"
			}
		})
		o.db = n.startStore(o.Controller)
		return o
	}
	scaleToZero := func(o *operator) {
		o.patch(o.db, `{"spec": {"replicas": 0}}`)
		o.awaitStop("ControllerRevision")
	}
	keepsClaims := func(steps func(*operator)) func(tenant) {
		return func(n tenant) {
			o := start(n)
			before := n.lastingClaims()
			steps(o)
			n.patch(o.db, `{"spec": {"replicas": 2}}`)
			n.awaitPods(2)
			after := n.lastingClaims()
			isLost := func(uid types.UID) bool { return !slices.Contains(after, uid) }
			if len(after) != 4 || slices.ContainsFunc(before, isLost) {
				n.t.Errorf("the claims are %q, want two new ones beside %q", after, before)
			}
			if owned := n.ownedPodsAndClaims(); len(owned) != 2 {
				n.t.Errorf("%q would be deleted with the store, want only its two pods", owned)
			}
		}
	}
	n.runSideBySide(map[string]func(tenant){
		"as the manual says": keepsClaims(func(o *operator) {
			o.patch(o.db, retain)
			scaleToZero(o)
			o.patch(o.db, rename)
		}),
		"as the event says": keepsClaims(func(o *operator) {
			o.patch(o.db, rename)
			o.awaitEvent("undo it for now. Set whenScaled and whenDeleted to Retain, then scale to 0, and repeat the change")
			o.patch(o.db, `{"spec": {"changed": false}}`)
			o.patch(o.db, retain)
			scaleToZero(o)
			o.patch(o.db, rename)
		}),
		"without Retain, the claims are lost": func(n tenant) {
			scaleToZero(start(n))
			if claims := n.lastingClaims(); len(claims) > 0 {
				n.t.Errorf("the claims %q stay, so the other cases show nothing", claims)
			}
		},
	})
}

// lastingClaims lists the claims that are not being deleted, and will not be deleted with a pod.
func (n tenant) lastingClaims() (uids []types.UID) {
	n.t.Helper()
	claims := &corev1.PersistentVolumeClaimList{}
	n.list(claims)
	for _, claim := range claims.Items {
		belongsToPod := len(claim.OwnerReferences) > 0 && claim.OwnerReferences[0].Kind == "Pod"
		if claim.DeletionTimestamp == nil && !belongsToPod {
			uids = append(uids, claim.UID)
		}
	}
	return uids
}
