package controllers_test

import (
	"fmt"
	"maps"
	"slices"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	quantity "k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/controllers/testenv"
	"github.com/kubeplan/kubeplan/plan/workloads"
	"github.com/kubeplan/kubeplan/statefulset"
)

// TestBindClaims runs the policy bindClaims. Each case has a storage class of its own.
func TestBindClaims(t *testing.T) {
	t.Parallel()
	c := startWithWidgets(t)
	t.Run("without a volume controller", func(t *testing.T) { testSixVolumes(t, c, "alone") })
	t.Run("without the permission", func(t *testing.T) { testBindsWithoutPermission(newTenant(t, c)) })
	c.RunKubernetes("persistentvolume-binder-controller")
	addVolumes(t, c, "probe", 1)
	awaitAvailable(t, c, "probe")
	t.Run("beside the volume controller", func(t *testing.T) { testSixVolumes(t, c, "beside") })
	t.Run("volumes that Kubernetes would delete", func(t *testing.T) { testLeavesOfferedVolumes(newTenant(t, c)) })
}

func awaitAvailable(t *testing.T, c *testenv.Cluster, class string) {
	testenv.Eventually(t, func() string {
		for _, volume := range volumesOf(t, c, class) {
			if volume.Status.Phase != corev1.VolumeAvailable {
				return "the volume controller does not offer " + volume.Name
			}
		}
		return ""
	})
}

// Kubernetes binds no claim of this class before a scheduler has chosen a node. So each reservation
// is the planner's.
func testLeavesOfferedVolumes(n tenant) {
	const class = "late"
	n.Apply(n.t, `{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: late},
  provisioner: kubernetes.io/no-provisioner, volumeBindingMode: WaitForFirstConsumer}`)
	addVolumes(n.t, n.Cluster, class, 3)
	awaitAvailable(n.t, n.Cluster, class)
	volumes := volumesOf(n.t, n.Cluster, class)
	tooSmall, provisioned, retained := &volumes[0], &volumes[1], &volumes[2]
	provisioned.Annotations = map[string]string{"pv.kubernetes.io/provisioned-by": "example.com/disks"}
	for _, volume := range []*corev1.PersistentVolume{tooSmall, provisioned} {
		volume.Spec.PersistentVolumeReclaimPolicy = corev1.PersistentVolumeReclaimDelete
		succeed(n.t, n.Update(n.t.Context(), volume))
	}
	n.Apply(n.t, fmt.Sprintf(`{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {namespace: %s, name: files-db-data-0},
  spec: {storageClassName: late, volumeName: %s, accessModes: [ReadWriteOnce], resources: {requests: {storage: 100Gi}}}}`,
		n.namespace, tooSmall.Name))

	n.runBinding(n.Config, class)
	n.create(n.store("db"))
	n.awaitBoundClaims(2)
	for _, volume := range volumesOf(n.t, n.Cluster, class) {
		if isReserved := volume.Spec.ClaimRef != nil; isReserved != (volume.Name == retained.Name) {
			n.t.Errorf("the claimRef of %s is %v, and only %s should have one", volume.Name, volume.Spec.ClaimRef, retained.Name)
		}
	}
}

// The volumes appear while all claims wait, so each resource chooses the same volume.
func testSixVolumes(t *testing.T, c *testenv.Cluster, class string) {
	tenants := []tenant{newTenant(t, c), newTenant(t, c), newTenant(t, c)}
	for _, n := range tenants {
		n.runBinding(c.Config, class)
		for _, name := range []string{"db", "queue"} {
			s := n.store(name)
			s.Spec.Replicas = 1
			n.create(s)
		}
	}
	for _, n := range tenants {
		n.awaitPods(2)
	}
	addVolumes(t, c, class, 6)
	claims := map[string]types.UID{} // by volume
	for _, n := range tenants {
		maps.Copy(claims, n.awaitBoundClaims(2))
	}
	for _, volume := range volumesOf(t, c, class) {
		if ref := volume.Spec.ClaimRef; ref == nil || ref.UID != claims[volume.Name] {
			t.Errorf("the claimRef of %s is %v, and the claims of the volumes are %v", volume.Name, ref, claims)
		}
	}
}

func testBindsWithoutPermission(n tenant) {
	const name = "reader"
	user := grant(n.t, n.Cluster, name, []string{n.namespace}, "*")
	meta := metav1.ObjectMeta{Name: "volume-reader"}
	read := rbacv1.PolicyRule{
		APIGroups: []string{""},
		Resources: []string{"persistentvolumes", "pods"},
		Verbs:     []string{"get", "list", "watch"},
	}
	n.create(&rbacv1.ClusterRole{ObjectMeta: meta, Rules: []rbacv1.PolicyRule{read}})
	n.create(&rbacv1.ClusterRoleBinding{
		ObjectMeta: meta,
		RoleRef:    rbacv1.RoleRef{Kind: "ClusterRole", Name: meta.Name},
		Subjects:   []rbacv1.Subject{{Kind: "User", Name: name}},
	})
	awaitPermissions(n.t, user, metav1.NamespaceAll)
	addVolumes(n.t, n.Cluster, name, 2)
	for _, volume := range volumesOf(n.t, n.Cluster, name) {
		volume.Status.Phase = corev1.VolumeAvailable
		succeed(n.t, n.Status().Update(n.t.Context(), &volume))
	}

	n.runBinding(user, name)
	n.create(n.store("db"))
	if claims := n.awaitBoundClaims(2); len(claims) != 2 {
		n.t.Errorf("two claims have the volumes %v", claims)
	}
	n.awaitEvent("VolumeNotReserved the policy bindClaims needs the permission to patch persistentvolumes")
}

func (n tenant) runBinding(user *rest.Config, class string) {
	controller := storeAs("StatefulSet")
	controller.Planner = workloads.StatefulSet(statefulset.Policy{BindClaims: true})
	convert := controller.Workload
	controller.Workload = func(s *store) plan.Object {
		set := convert(s).(*appsv1.StatefulSet)
		set.Spec.VolumeClaimTemplates[0].Spec.StorageClassName = &class
		return set
	}
	n.run(n.manager(user), controller)
}

// awaitBoundClaims returns the claims by their volumes.
func (n tenant) awaitBoundClaims(count int) map[string]types.UID {
	claims := &corev1.PersistentVolumeClaimList{}
	n.await("bound claims", func() bool {
		n.list(claims)
		isUnbound := func(claim corev1.PersistentVolumeClaim) bool { return claim.Spec.VolumeName == "" }
		return len(claims.Items) == count && !slices.ContainsFunc(claims.Items, isUnbound)
	})
	byVolume := map[string]types.UID{}
	for _, claim := range claims.Items {
		byVolume[claim.Spec.VolumeName] = claim.UID
	}
	return byVolume
}

func addVolumes(t *testing.T, c *testenv.Cluster, class string, count int) {
	for i := range count {
		volume := &corev1.PersistentVolume{ObjectMeta: metav1.ObjectMeta{Name: fmt.Sprint(class, "-", i)}}
		volume.Spec.StorageClassName = class
		volume.Spec.AccessModes = []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce}
		volume.Spec.Capacity = corev1.ResourceList{"storage": quantity.MustParse("1Gi")}
		volume.Spec.HostPath = &corev1.HostPathVolumeSource{Path: "/disks/" + volume.Name}
		succeed(t, c.Create(t.Context(), volume))
	}
}

func volumesOf(t *testing.T, c *testenv.Cluster, class string) []corev1.PersistentVolume {
	all := &corev1.PersistentVolumeList{}
	succeed(t, c.List(t.Context(), all))
	return slices.DeleteFunc(all.Items, func(v corev1.PersistentVolume) bool { return v.Spec.StorageClassName != class })
}
