package workloadtest

import (
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// lease is held by every kube-controller-manager while it runs, and by a Cluster.
var lease = client.ObjectKey{Namespace: "kube-system", Name: "kube-controller-manager"}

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
