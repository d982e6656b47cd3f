package conformance

import (
	"strconv"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	deploymentutil "k8s.io/kubernetes/pkg/controller/deployment/util"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/plantest"
	"github.com/kubeplan/kubeplan/plan/sim/apiserver"
)

// The ReplicaSets of a Deployment do at once what their specs say. Their pods are only the numbers
// in their statuses. New pods become available once the Deployment does nothing else, unless
// their template is broken.

// replicaSetsFollow lets the ReplicaSets work after a round. Pods that existed at the beginning are
// deleted, and with atRest also the ReplicaSets that are being deleted. It reports whether it has
// changed anything.
func (c *cluster) replicaSetsFollow(atRest bool) bool {
	if _, isDeployment := c.Workload.(*appsv1.Deployment); !isDeployment {
		return false
	}
	version := c.Server.Version()
	for _, pod := range c.List("Pod") {
		remove(&c.Server, c.Now, pod)
	}
	for _, rs := range c.List("ReplicaSet") {
		if atRest && rs.GetDeletionTimestamp() != nil {
			remove(&c.Server, c.Now, rs)
		}
	}
	reportReplicaSets(&c.Server, atRest)
	c.unseen = append(c.unseen, c.Server)
	return version != c.Server.Version()
}

// remove deletes an object whatever its finalizers are.
func remove(server *apiserver.Server, now time.Time, obj plan.Object) {
	obj = generic.DeepCopy(obj)
	obj.SetFinalizers(nil)
	_, _ = server.Update(obj)
	_, _ = server.Delete(now, plan.RefTo(obj), metav1.DeleteOptions{GracePeriodSeconds: new(int64)})
}

// reportReplicaSets writes the statuses of ReplicaSets that have as many pods as they should.
func reportReplicaSets(server *apiserver.Server, allAvailable bool) {
	for _, obj := range server.List("ReplicaSet", "") {
		rs := obj.DeepCopyObject().(*appsv1.ReplicaSet)
		size, status := *rs.Spec.Replicas, rs.Status
		if allAvailable && !isBroken(rs.Spec.Template.Spec) {
			status.ReadyReplicas, status.AvailableReplicas = size, size
		}
		rs.Status = appsv1.ReplicaSetStatus{
			ObservedGeneration:  rs.Generation,
			Replicas:            size,
			ReadyReplicas:       min(status.ReadyReplicas, size),
			AvailableReplicas:   min(status.AvailableReplicas, size),
			TerminatingReplicas: new(int32),
		}
		if !equality.Semantic.DeepEqual(obj, rs) {
			_, _ = server.UpdateStatus(rs)
		}
	}
}

// deploymentFacts are what only the rows of Deployments need to know.
func deploymentFacts(at snapshot, c comparison) (facts []string) {
	d, isDeployment := at.Workload.(*appsv1.Deployment)
	if !isDeployment {
		return nil
	}
	var progress appsv1.DeploymentCondition
	for _, c := range d.Status.Conditions {
		if c.Type == appsv1.DeploymentProgressing {
			progress = c
		}
	}
	if at.Now.After(progress.LastUpdateTime.Add(time.Duration(*d.Spec.ProgressDeadlineSeconds) * time.Second)) {
		facts = append(facts, "the progress deadline has passed")
	}
	total := int32(0)
	isScaled, revisions := map[bool]bool{}, map[int32]bool{}
	for _, obj := range at.List("ReplicaSet") {
		rs := obj.(*appsv1.ReplicaSet)
		total += *rs.Spec.Replicas
		revision, _ := recorded(rs, "revision")
		if revisions[revision] {
			facts = append(facts, "two ReplicaSets have the same revision")
		}
		revisions[revision] = true
		if desired, ok := recorded(rs, "desired-replicas"); ok && *rs.Spec.Replicas > 0 {
			isScaled[desired == *d.Spec.Replicas] = true
		}
	}
	hasPods := func(rs *appsv1.ReplicaSet) bool { return *rs.Spec.Replicas > 0 }
	if isScaled[false] && len(generic.Filter(plantest.All[*appsv1.ReplicaSet](at.Snapshot), hasPods)) > 1 {
		facts = append(facts, "spec.replicas has changed while several ReplicaSets have pods")
	}
	if isScaled[true] && isScaled[false] {
		facts = append(facts, "only some ReplicaSets are scaled already")
	}
	for _, obj := range at.List("ReplicaSet") {
		rs := obj.(*appsv1.ReplicaSet)
		if !rs.CreationTimestamp.Before(&progress.LastUpdateTime) {
			const revision = deploymentutil.RevisionAnnotation
			isNew := deploymentutil.EqualIgnoreHash(&rs.Spec.Template, &d.Spec.Template)
			if !strings.Contains(progress.Message, rs.Name) || isNew && rs.Annotations[revision] != d.Annotations[revision] {
				facts = append(facts, "Progressing does not tell of "+rs.Name+" yet")
			}
		}
		if _, ok := recorded(rs, "desired-replicas"); !ok {
			facts = append(facts, rs.Name+" does not record desired-replicas")
			if *rs.Spec.Replicas == *d.Spec.Replicas {
				facts = append(facts, "a ReplicaSet has as many pods as the Deployment, and does not record that")
			}
		}
		if limit, _ := recorded(rs, "max-replicas"); *rs.Spec.Replicas > 0 && total > limit {
			facts = append(facts, "all ReplicaSets are larger than max-replicas of "+rs.Name)
		}
	}
	for _, obj := range c.kubernetes.List("ReplicaSet") {
		rs := obj.(*appsv1.ReplicaSet)
		desired, ok := recorded(rs, "desired-replicas")
		if ok && desired != *d.Spec.Replicas && *rs.Spec.Replicas > 0 {
			facts = append(facts, "Kubernetes still counts the Deployment as scaled")
		}
	}
	return facts
}

// recorded reads a number in an annotation.
func recorded(rs *appsv1.ReplicaSet, annotation string) (number int32, ok bool) {
	n, err := strconv.ParseInt(rs.Annotations["deployment.kubernetes.io/"+annotation], 10, 32)
	return int32(n), err == nil
}
