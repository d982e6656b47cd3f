package workloadtest

import (
	"context"
	"os"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	"k8s.io/apimachinery/pkg/util/uuid"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/leaderelection/resourcelock"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// lease is held by every kube-controller-manager while it runs, and by a Cluster.
var lease = client.ObjectKey{Namespace: "kube-system", Name: "kube-controller-manager"}

// A busy machine is no reason to stop, so the Lease lasts long.
const (
	leaseDuration = time.Minute
	renewDeadline = 50 * time.Second
)

// newLock returns the lock with which a Cluster holds the Lease.
func (c *Cluster) newLock(cfg *rest.Config) resourcelock.Interface {
	c.t.Helper()
	host, err := os.Hostname()
	c.check(err)
	holder := resourcelock.ResourceLockConfig{Identity: host + "_" + string(uuid.NewUUID())}
	lock, err := resourcelock.NewFromKubeconfig(resourcelock.LeasesResourceLock, lease.Namespace, lease.Name, holder, cfg, renewDeadline)
	c.check(err)
	return patientLock{lock}
}

// patientLock waits for the answer to a renewal, even if the Cluster stops meanwhile. The API
// server can still store a canceled renewal. The release of the Lease then conflicts with it, and
// client-go 0.36 does not try again. So the next Cluster would find the Lease held.
type patientLock struct{ resourcelock.Interface }

// Update ends only with the answer, or with the timeout of the lock's client.
func (l patientLock) Update(ctx context.Context, record resourcelock.LeaderElectionRecord) error {
	return l.Interface.Update(context.WithoutCancel(ctx), record)
}

// checkAlone fails the test if no API server answers, or if others run its workloads already.
func (c *Cluster) checkAlone(host string) {
	c.t.Helper()
	held := &coordinationv1.Lease{}
	err := c.client.Get(c.ctx, lease, held)
	if client.IgnoreNotFound(err) != nil {
		c.t.Fatalf("workloadtest: no API server answers at %s: "+
			"start one, for example with envtest.Environment.Start: %v", host, err)
	}
	spec := held.Spec
	if spec.HolderIdentity == nil || *spec.HolderIdentity == "" || spec.RenewTime == nil || spec.LeaseDurationSeconds == nil {
		return
	}
	if time.Since(spec.RenewTime.Time) < time.Duration(*spec.LeaseDurationSeconds)*time.Second {
		c.t.Fatalf("workloadtest: another controller manager (%s) already runs the workloads of %s. "+
			"If it is a kube-controller-manager, you do not need workloadtest. "+
			"If it belongs to another test, do not run these tests in parallel",
			*spec.HolderIdentity, host)
	}
	c.check(client.IgnoreNotFound(c.client.Delete(c.ctx, held))) // it is out of date
}
