package steering

import (
	"context"
	"fmt"
	"maps"
	"reflect"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubeplan/kubeplan/daemonset"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/controllers/internal/apicalls"
)

// This file decides whether the cache is recent enough to delete the pods of a DaemonSet.

// knownDeletions are the deletions that the cache has to show before the next one.
type knownDeletions struct {
	owner types.UID
	own   map[types.UID]bool // of the last step
	// An earlier process may have deleted pods, too. These pods were left at the version listedAt.
	left     map[types.UID]bool
	listedAt string
}

// listDeletions asks the API server which pods are left. A process does that once for a DaemonSet.
func listDeletions(ctx context.Context, live client.Reader, ds *appsv1.DaemonSet) (*knownDeletions, error) {
	list := &metav1.PartialObjectMetadataList{}
	list.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("PodList"))
	if err := live.List(ctx, list, selectedBy(ds)); err != nil {
		return nil, fmt.Errorf("list the pods of DaemonSet %s: %w", ds.Name, err)
	}
	known := &knownDeletions{owner: ds.UID, left: map[types.UID]bool{}, listedAt: list.ResourceVersion}
	for _, pod := range list.Items {
		known.left[pod.UID] = pod.DeletionTimestamp == nil
	}
	return known, nil
}

func (k *knownDeletions) areShownBy(cached []*corev1.Pod) bool {
	return !slices.ContainsFunc(cached, func(pod *corev1.Pod) bool {
		isDeleted := k.own[pod.UID] || !k.left[pod.UID] && apicalls.IsAtLeast(k.listedAt, pod.ResourceVersion)
		return isDeleted && pod.DeletionTimestamp == nil
	})
}

func deletedBy(result plan.Result) map[types.UID]bool {
	deleted := map[types.UID]bool{}
	for _, action := range result.Actions {
		if deletion, isDeletion := action.(plan.Delete); isDeletion {
			deleted[deletion.Object.UID] = true
		}
	}
	return deleted
}

// hasCurrentSettings compares the DaemonSet, and the nodes that would lose their pods, with the API
// server. A rollback, a pause, a hold or a taint that somebody has just written must count.
func hasCurrentSettings(ctx context.Context, live client.Reader, fleet daemonset.Fleet, next plan.Result) (bool, error) {
	deleted, losesPod := deletedBy(next), map[string]bool{}
	for _, pod := range fleet.Pods {
		if deleted[pod.UID] {
			losesPod[daemonset.NodeOf(pod)] = true
		}
	}
	for _, cached := range fleet.Nodes {
		if !losesPod[cached.Name] {
			continue
		}
		node := &corev1.Node{}
		err := live.Get(ctx, client.ObjectKeyFromObject(cached), node)
		if err != nil || !maps.Equal(node.Labels, cached.Labels) || !reflect.DeepEqual(node.Spec.Taints, cached.Spec.Taints) {
			return false, err
		}
	}
	cached, ds := fleet.DaemonSet, &appsv1.DaemonSet{}
	err := live.Get(ctx, client.ObjectKeyFromObject(cached), ds)
	return ds.UID == cached.UID && ds.Generation == cached.Generation && maps.Equal(ds.Annotations, cached.Annotations), err
}

func waitForCache(ds *appsv1.DaemonSet) plan.Result {
	return planAgain(plan.RefTo(ds), "the cache is behind the API server")
}
