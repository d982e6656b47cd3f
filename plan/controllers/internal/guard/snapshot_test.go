package guard_test

import (
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/controllers/internal/apicalls"
	"github.com/kubeplan/kubeplan/plan/controllers/internal/guard"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// The garbage collector has orphaned all children but the revision. It orphans that between any two
// reads of the cache. The plan has to wait, or to adopt the revision.
func TestCacheChangesDuringATakeover(t *testing.T) {
	for _, kind := range kindsWithRevisions {
		onCluster(t, kind, kind, func(c *cluster) {
			c.settle()
			successor := c.resource()
			successor.SetUID("successor")
			for staleReads := 0; ; staleReads++ {
				reads := 0
				list := func(kind string) []plan.Object {
					reads++
					isRevision := kind == "ControllerRevision" || kind == "ReplicaSet"
					if isRevision && reads <= staleReads {
						return c.host.Store.List(kind, "")
					}
					return orphaned(c.host.Store.List(kind, ""), c.resource())
				}
				result, err := new(guard.Guard).Plan(c.Context(), guard.Input{
					Planner: c.planner, CallPlanner: c.planner.Plan,
					Resource: successor, Kind: appsv1.SchemeGroupVersion.WithKind(kind), Workload: successor,
					Observed: workloads.Observed{Now: time.Now(), List: list},
				})
				for _, action := range result.Actions {
					switch action.(type) {
					case plan.Create, plan.Delete:
						c.Errorf("the cache changes after %d reads, and the plan has: %s", staleReads, action)
					}
				}
				waits := errors.Is(err, guard.ErrTakeover)
				if isNeverOrphaned := reads <= staleReads; isNeverOrphaned {
					if !waits {
						c.Errorf("the takeover does not wait for the revision: %v", err)
					}
					return
				}
				if staleReads == 0 && result.Empty() {
					c.Errorf("the orphans are not adopted: %v", err)
				}
			}
		})
	}
}

func orphaned(objects []plan.Object, owner plan.Object) (found []plan.Object) {
	for _, obj := range objects {
		if metav1.IsControlledBy(obj, owner) {
			obj = apicalls.Copy(obj)
			obj.SetOwnerReferences(nil)
		}
		found = append(found, obj)
	}
	return found
}

// A wrapper puts the names of the nodes into the template, in the order in which it gets them.
func TestOrderOfTheCacheChangesNoTemplate(t *testing.T) {
	onCluster(t, "DaemonSet", "DaemonSet", func(c *cluster) {
		c.reorder = func(objects []plan.Object) {
			if time.Now().Unix()%4 < 2 {
				slices.Reverse(objects)
			}
		}
		c.wrap(func(workload plan.Object, observed workloads.Observed, inner planFunc) (workloads.Result, error) {
			peers := ""
			for _, node := range observed.List("Node") {
				peers = fmt.Sprint(peers, node.GetName(), ",")
			}
			setArgument(workload, peers)
			return inner(workload, observed)
		})
		c.settle()
		c.expect("at rest", "v1 v1 v1")
		c.expectNoDeletion()
	})
}
