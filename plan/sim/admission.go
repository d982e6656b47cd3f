package sim

import (
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/internal/kube/scheduling"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/sim/apiserver"
	"github.com/kubeplan/kubeplan/plan/sim/components"
)

// admit completes or refuses an object as the admission plugins of the API server do. before is the
// object that an update replaces, or nil.
func (c *Cluster) admit(obj, before plan.Object) (plan.Object, error) {
	obj = generic.DeepCopy(obj)
	if obj.GetNamespace() == "" && kinds.HasNamespaces(plan.KindOf(obj).Kind) {
		obj.SetNamespace(metav1.NamespaceDefault)
	}
	forbidden := func(err error) error { return apierrors.NewForbidden(scheduling.ResourceOf(obj), obj.GetName(), err) }
	if before == nil {
		for _, webhook := range c.webhooks {
			if err := webhook(obj); err != nil {
				return nil, err
			}
		}
		switch obj := obj.(type) {
		case *corev1.Pod:
			if err := c.resolveReferences(obj, obj.Namespace); err != nil {
				return nil, forbidden(err)
			}
		case *corev1.PersistentVolume:
			obj.Finalizers = append(obj.Finalizers, components.VolumeProtection)
		case *corev1.PersistentVolumeClaim:
			obj.Finalizers = append(obj.Finalizers, components.ClaimProtection)
		}
	}
	err := scheduling.AdmissionError(c.rules.Admit(obj, before))
	if err == nil {
		err = c.checkQuotas(obj, before)
	}
	if err == nil {
		return obj, nil
	}
	if server := c.server; before == nil { // an object is validated after its defaults are set, and before these checks
		if _, invalid := server.Create(c.now, obj); apierrors.IsInvalid(invalid) {
			return nil, invalid
		}
	}
	return nil, forbidden(err)
}

// update replaces an object, if the admission plugins allow it.
func (c *Cluster) update(obj plan.Object) (plan.Object, error) {
	return c.admitUpdate(plan.RefTo(obj), func(server *apiserver.Server) (plan.Object, error) { return server.Update(obj) })
}

// admitUpdate tries an update on a copy of the API server, and keeps the result if the admission
// plugins allow it. So an invalid update is refused as invalid first.
func (c *Cluster) admitUpdate(ref plan.Ref, update func(*apiserver.Server) (plan.Object, error)) (plan.Object, error) {
	server := c.server
	before, _ := server.Get(ref)
	after, err := update(&server)
	if err == nil {
		_, err = c.admit(after, before)
	}
	if err != nil {
		return nil, err
	}
	c.server = server
	return after, nil
}
