package controllers_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/kubeplan/kubeplan/plan/controllers"
	"github.com/kubeplan/kubeplan/plan/controllers/testenv"
)

// The plan deletes db-2, db-1 and db-0, in this order. Only db-1 has a claim.
func TestSteerChecksTheOwnersOfClaims(t *testing.T) {
	forbidden := apierrors.NewForbidden(corev1.Resource("persistentvolumeclaims"), "", errors.New("no"))
	for name, test := range map[string]struct {
		owner           types.UID
		readError       error
		remaining, says string
	}{
		"the pod owns its claim":    {owner: "db-1", remaining: "01", says: "kubectl -n shop edit pvc data-db-1"},
		"an earlier pod owned it":   {owner: "earlier"},
		"the permission is missing": {readError: forbidden},
		"the read fails":            {readError: errors.New("timeout"), remaining: "012", says: "timeout"},
	} {
		t.Run(name, func(t *testing.T) {
			clients, set := withCache("ooo", "ooo"), &appsv1.StatefulSet{}
			succeed(t, clients.live.Get(t.Context(), client.ObjectKey{Namespace: "shop", Name: "db"}, set))
			set.Spec.VolumeClaimTemplates = []corev1.PersistentVolumeClaim{{ObjectMeta: metav1.ObjectMeta{Name: "data"}}}
			succeed(t, clients.live.Update(t.Context(), set))
			succeed(t, clients.live.Create(t.Context(), &corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{
				Namespace: "shop", Name: "data-db-1",
				OwnerReferences: []metav1.OwnerReference{{Kind: "Pod", Name: "db-1", UID: test.owner}},
			}}))
			clients.live = interceptor.NewClient(clients.live, interceptor.Funcs{Get: func(
				ctx context.Context, store client.WithWatch, key client.ObjectKey, obj client.Object, _ ...client.GetOption,
			) error {
				if _, isClaim := obj.(*corev1.PersistentVolumeClaim); isClaim && test.readError != nil {
					return test.readError
				}
				return store.Get(ctx, key, obj)
			}})

			steered, err := controllers.Steer(t.Context(), clients, controllers.Application{
				Namespace: "shop", StatefulSets: []string{"db"}, MaxUnavailable: 3,
			})
			if remaining := remainingPods(t, clients.live); remaining != test.remaining {
				t.Errorf("pods %q remain (%v), want %q", remaining, err, test.remaining)
			}
			if steered.Done || !strings.Contains(fmt.Sprint(steered.Plan.Actions, err), test.says) {
				t.Errorf("got %+v (%v), want %q", steered, err, test.says)
			}
		})
	}
}

// A scale-down makes two failed pods the owners of their claims, and then cannot continue. The user
// cancels it, changes whenScaled to Retain, and releases a fix.
func testCanceledScaleDown(t *testing.T, c *testenv.Cluster) {
	set := c.Apply(t, workload("StatefulSet", "ledger"))[0].(*appsv1.StatefulSet)
	updated(t, c, set, "server:1")
	for _, pod := range pods(t, c, "ledger")[1:] {
		patch(t, c, &pod, `{"spec":{"containers":[{"name":"main","image":"failing-probe"}]}}`)
	}
	n := tenant{Cluster: c, t: t, namespace: "default"}
	n.await("two failed pods", func() bool {
		n.refresh(set)
		return set.Status.Replicas == 3 && set.Status.ReadyReplicas == 1
	})
	patch(t, c, set, `{"spec":{"replicas":1}}`)
	claim := &corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "data-ledger-1"}}
	n.await("the new owner of the claim", func() bool {
		n.refresh(claim)
		return slices.ContainsFunc(claim.OwnerReferences, func(o metav1.OwnerReference) bool { return o.Kind == "Pod" })
	})

	patch(t, c, set, `{"spec":{
		"replicas": 3,
		"persistentVolumeClaimRetentionPolicy": {"whenScaled": "Retain"},
		"updateStrategy": {"type": "OnDelete", "rollingUpdate": null}
	}}`)
	setImage(t, c, set, "slow:2")
	annotate(t, c, "{maxUnavailable: 2}", set)
	awaitEvent(t, c, "ledger", "ManualActionRequired", "edit pvc data-ledger-1")
	if missing := lacksImages(t, c, "ledger", "server:1", "failing-probe", "failing-probe"); missing != "" {
		t.Fatal(missing)
	}

	for _, claim.Name = range []string{"data-ledger-1", "data-ledger-2"} {
		n.patch(claim, `{"metadata":{"ownerReferences":null}}`)
	}
	labelPod(t, c, "ledger-1", `{"checked":"yes"}`) // without an event, the next plan comes after 30 seconds
	updated(t, c, set, "slow:2")
}
