package why

import (
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/snapshot"
)

// reinstalled is a database whose claims were deleted. Volume a has the data of db-2, b that of
// db-1, and c that of db-0. The new pod db-0 waits for its claim.
type reinstalled struct {
	pod     *corev1.Pod
	claim   *corev1.PersistentVolumeClaim
	a, b, c *corev1.PersistentVolume
}

func newReinstalled() reinstalled {
	size := func() corev1.ResourceList { return corev1.ResourceList{"storage": resource.MustParse("1Gi")} }
	released := func(name, claim string) *corev1.PersistentVolume {
		return &corev1.PersistentVolume{
			ObjectMeta: metav1.ObjectMeta{Name: name, ResourceVersion: "7"},
			Spec: corev1.PersistentVolumeSpec{
				StorageClassName: "local", Capacity: size(), PersistentVolumeReclaimPolicy: "Retain",
				ClaimRef: &corev1.ObjectReference{Namespace: "shop", Name: claim, UID: "old"},
			},
			Status: corev1.PersistentVolumeStatus{Phase: corev1.VolumeReleased},
		}
	}
	pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "db-0", CreationTimestamp: metav1.NewTime(noon())}}
	claim := mountOwnedClaim(pod, "data")
	claim.UID, claim.OwnerReferences, claim.Status.Phase = "new", nil, corev1.ClaimPending
	claim.Spec = corev1.PersistentVolumeClaimSpec{StorageClassName: new("local")}
	claim.Spec.Resources.Requests = size()
	return reinstalled{pod: pod, claim: claim, a: released("a", "data-db-2"), b: released("b", "data-db-1"), c: released("c", "data-db-0")}
}

// restoreClaim makes the claim one from a backup, which has a new UID.
func (r reinstalled) restoreClaim() {
	r.claim.Spec.VolumeName, r.claim.Status.Phase = "c", corev1.ClaimLost
}

func (r reinstalled) explain(mode storagev1.VolumeBindingMode) Answer {
	class := &storagev1.StorageClass{Provisioner: "kubernetes.io/no-provisioner", VolumeBindingMode: &mode}
	class.Name = "local"
	message := "pod has unbound immediate PersistentVolumeClaims"
	if mode == storagev1.VolumeBindingWaitForFirstConsumer && r.claim.Spec.VolumeName == "" {
		message = "1 node(s) didn't find available persistent volumes to bind"
	}
	r.pod.Status = corev1.PodStatus{Phase: corev1.PodPending, Conditions: []corev1.PodCondition{{
		Type: corev1.PodScheduled, Status: "False", Reason: "Unschedulable", Message: "0/1 nodes are available: " + message + ".",
	}}}
	return Explain(snapshot.New(noon().Add(time.Hour), class, r.pod, r.claim, r.a, r.b, r.c), plan.RefTo(r.pod))
}

// A command changes a volume only if it is clear that the volume is meant for the claim.
func TestAdviceAboutReleasedVolumes(t *testing.T) {
	bind := func(volume, uid string) string {
		return "kubectl patch pv " + volume + ` -p {"metadata":{"resourceVersion":"7"},` +
			`"spec":{"claimRef":{"namespace":"shop","name":"data-db-0","uid":` + uid + "}}}"
	}
	const recipe = "docs/guarantees.md#bind-a-retained-volume-again"
	const retain = `kubectl patch pv c -p {"spec":{"persistentVolumeReclaimPolicy":"Retain"}}`
	for name, c := range map[string]struct {
		edit         func(reinstalled)
		says, change string
	}{
		"all volumes are released": {
			edit: func(reinstalled) {},
			says: "volume c is Released", change: bind("c", "null"),
		},
		"the other replicas run": {
			edit: func(r reinstalled) { r.a.Status.Phase, r.b.Status.Phase = "Bound", "Bound" },
			says: "volume c is Released", change: bind("c", "null"),
		},
		"two volumes name the claim": {
			edit: func(r reinstalled) { r.a.Spec.ClaimRef.Name = "data-db-0" },
			says: "cannot bind to them: a and c",
		},
		"a person has chosen one of the two": {
			edit: func(r reinstalled) { r.a.Spec.ClaimRef.Name, r.c.Spec.ClaimRef.UID = "data-db-0", "" },
			says: "PVC data-db-0",
		},
		"a person has added a volume to start empty": {
			edit: func(r reinstalled) { r.a.Spec.ClaimRef, r.a.Status.Phase = nil, "Available" },
			says: "PVC data-db-0",
		},
		"the release was renamed": {
			edit: func(r reinstalled) { r.a.Status.Phase, r.c.Spec.ClaimRef.Name = "Bound", "data-pg-0" },
			says: "volumes b (shop/data-db-1) and c (shop/data-pg-0)",
		},
		"the namespace was renamed": {
			edit: func(r reinstalled) { r.c.Spec.ClaimRef.Namespace = "store" },
			says: "c (store/data-db-0)",
		},
		"the claim names another volume": {
			edit: func(r reinstalled) { r.claim.Spec.VolumeName = "b" },
			says: "the data of the earlier PVC shop/data-db-1",
		},
		"the claim names one of its two volumes": {
			edit: func(r reinstalled) { r.a.Spec.ClaimRef.Name, r.claim.Spec.VolumeName = "data-db-0", "c" },
			says: "volume c is Released", change: bind("c", "null"),
		},
		"only one of its two volumes matches": {
			edit: func(r reinstalled) { r.a.Spec.ClaimRef.Name, r.a.Spec.StorageClassName = "data-db-0", "slow" },
			says: "cannot bind to them: a and c",
		},
		"the input has no resourceVersion": {
			edit: func(r reinstalled) { r.c.ResourceVersion = "" },
			says: recipe,
		},
		"the claim has grown": {
			edit: func(r reinstalled) { r.claim.Spec.Resources.Requests["storage"] = resource.MustParse("2Gi") },
			says: "volume c does not match PVC data-db-0: the volume has 1Gi",
		},
		"a wipe may have begun": {
			edit: func(r reinstalled) { r.c.Spec.PersistentVolumeReclaimPolicy = "Delete" },
			says: "Delete can wipe the volume", change: retain,
		},
		"a wipe has failed": {
			edit: func(r reinstalled) { r.c.Spec.PersistentVolumeReclaimPolicy, r.c.Status.Phase = "Delete", "Failed" },
			says: "volume c is Failed", change: retain,
		},
		"the claim is restored": {
			edit: reinstalled.restoreClaim,
			says: "volume c of PVC data-db-0 exists", change: bind("c", `"new"`),
		},
		"the input lacks the UID of the restored claim": {
			edit: func(r reinstalled) {
				r.restoreClaim()
				r.claim.UID = ""
			},
			says: recipe,
		},
		"another claim has used the volume since the backup": {
			edit: func(r reinstalled) {
				r.restoreClaim()
				r.c.Spec.ClaimRef.Name = "uploads"
			},
			says: "the data of the earlier PVC shop/uploads",
		},
		"the volume is restored without the UID": {
			edit: func(r reinstalled) {
				r.restoreClaim()
				r.c.Spec.ClaimRef.UID, r.c.Status.Phase = "", "Available"
			},
			says: "volume c of PVC data-db-0 exists", change: bind("c", `"new"`),
		},
		"the claim is a copy of one that is in use": {
			edit: func(r reinstalled) {
				r.restoreClaim()
				r.c.Spec.ClaimRef.Namespace, r.c.Status.Phase = "store", "Bound"
			},
			says: "belongs to another PVC (store/data-db-0)",
		},
	} {
		for _, mode := range []storagev1.VolumeBindingMode{"Immediate", "WaitForFirstConsumer"} {
			r := newReinstalled()
			c.edit(r)
			answer, change := r.explain(mode), ""
			for _, remedy := range answer.Remedies {
				if remedy.Changes {
					change += strings.Join(remedy.Command, " ")
				}
			}
			if change != c.change || !strings.Contains(answer.String(), c.says) {
				t.Errorf("%s, %s: want %q and the change %q:\n%s", name, mode, c.says, c.change, answer)
			}
			for _, wrong := range []string{"remove spec.claimRef", "no longer exists", "nodeAffinity"} {
				if strings.Contains(answer.String(), wrong) {
					t.Errorf("%s, %s: the answer says %q:\n%s", name, mode, wrong, answer)
				}
			}
		}
	}
}
