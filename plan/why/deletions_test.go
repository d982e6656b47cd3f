package why

import (
	"regexp"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/snapshot"
)

// mountOwnedClaim gives a pod a bound claim that the pod owns, as after a canceled scale-down.
func mountOwnedClaim(pod *corev1.Pod, volume string) *corev1.PersistentVolumeClaim {
	claim := &corev1.PersistentVolumeClaim{
		ObjectMeta: metav1.ObjectMeta{Namespace: pod.Namespace, Name: volume + "-" + pod.Name},
		Spec:       corev1.PersistentVolumeClaimSpec{VolumeName: "disk"},
		Status:     corev1.PersistentVolumeClaimStatus{Phase: corev1.ClaimBound},
	}
	claim.OwnerReferences = []metav1.OwnerReference{{APIVersion: "v1", Kind: "Pod", Name: pod.Name, UID: pod.UID}}
	source := corev1.VolumeSource{PersistentVolumeClaim: &corev1.PersistentVolumeClaimVolumeSource{ClaimName: claim.Name}}
	pod.Spec.Volumes = append(pod.Spec.Volumes, corev1.Volume{Name: volume, VolumeSource: source})
	return claim
}

// claimOwner is a pod that owns its claim, and that an answer advises to delete.
type claimOwner struct {
	sts   *appsv1.StatefulSet
	pod   *corev1.Pod
	claim *corev1.PersistentVolumeClaim
}

func newClaimOwner() claimOwner {
	named := func(name string) metav1.ObjectMeta {
		return metav1.ObjectMeta{Namespace: "shop", Name: name, UID: types.UID(name), CreationTimestamp: metav1.NewTime(noon())}
	}
	sts := &appsv1.StatefulSet{ObjectMeta: named("db")}
	sts.Spec.VolumeClaimTemplates = []corev1.PersistentVolumeClaim{{ObjectMeta: named("data")}}
	sts.Spec.PersistentVolumeClaimRetentionPolicy = &appsv1.StatefulSetPersistentVolumeClaimRetentionPolicy{WhenScaled: "Delete"}
	pod := &corev1.Pod{ObjectMeta: named("db-0")}
	pod.OwnerReferences = []metav1.OwnerReference{*metav1.NewControllerRef(sts, appsv1.SchemeGroupVersion.WithKind("StatefulSet"))}
	pod.Spec.NodeName, pod.Status.Phase = "node", corev1.PodRunning
	pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.ContainersReady, Status: "True"}, {Type: corev1.PodReady, Status: "False"}}
	return claimOwner{sts: sts, pod: pod, claim: mountOwnedClaim(pod, "data")}
}

// The advice to delete a pod names the safe step if a claim would be deleted too.
func TestAdviceToDeleteOwnerOfClaim(t *testing.T) {
	const disown = "First remove pod db-0 from the ownerReferences of its PVCs, because deleting the pod also deletes PVC data-db-0"
	const retain = "First set the reclaim policy of volume disk to Retain, because its PVC data-db-0 is terminating"
	for name, c := range map[string]struct {
		edit    func(claimOwner)
		warning string
	}{
		"the owner":                 {edit: func(claimOwner) {}, warning: disown},
		"an earlier pod":            {edit: func(o claimOwner) { o.claim.OwnerReferences[0].UID = "gone" }},
		"a surplus pod":             {edit: func(o claimOwner) { o.sts.Spec.Replicas = new(int32(0)) }},
		"a claim without a volume":  {edit: func(o claimOwner) { o.claim.Spec.VolumeName = "" }},
		"an orphan":                 {edit: func(o claimOwner) { o.pod.OwnerReferences = nil }, warning: disown},
		"the input lacks the claim": {edit: func(o claimOwner) { o.claim.Name = "another" }, warning: "First check that no PVC"},
		"a surplus pod after a change to Retain": {
			edit: func(o claimOwner) {
				o.sts.Spec.Replicas = new(int32(0))
				o.sts.Spec.PersistentVolumeClaimRetentionPolicy.WhenScaled = "Retain"
			},
			warning: disown,
		},
		"a terminating claim": {
			edit:    func(o claimOwner) { o.claim.DeletionTimestamp, o.claim.OwnerReferences = &o.pod.CreationTimestamp, nil },
			warning: retain,
		},
		"a terminating claim that the pod owns": {
			edit:    func(o claimOwner) { o.claim.DeletionTimestamp = &o.pod.CreationTimestamp },
			warning: retain,
		},
		"an ephemeral volume": {
			edit: func(o claimOwner) {
				o.sts.Spec.VolumeClaimTemplates, o.claim.Name = nil, "db-0-data"
				ephemeral := &corev1.EphemeralVolumeSource{VolumeClaimTemplate: &corev1.PersistentVolumeClaimTemplate{}}
				o.pod.Spec.Volumes[0].VolumeSource = corev1.VolumeSource{Ephemeral: ephemeral}
			},
		},
	} {
		o := newClaimOwner()
		c.edit(o)
		answer := Explain(snapshot.New(noon().Add(time.Hour), o.sts, o.pod, o.claim), plan.RefTo(o.pod))
		if !strings.Contains(answer.String(), "delete pod db-0") {
			t.Errorf("%s: no command deletes the pod:\n%s", name, answer)
		}
		warnings := strings.Count(c.warning, "First")
		for _, said := range []string{answer.Summary, strings.Join(commands(answer), "\n")} {
			if !strings.Contains(said, c.warning) || strings.Count(said, "First") != warnings {
				t.Errorf("%s: want only the warning %q in:\n%s", name, c.warning, said)
			}
		}
	}
}

// If all pods own a claim, each command that deletes a pod has a warning, and so has the summary.
func TestEachDeletionWarns(t *testing.T) {
	deletesPods := regexp.MustCompile(` delete | drain |out-of-service|patch pod\S* .*finalizers`)
	needsNoWarning := map[string]bool{
		"steering-surplus-pod-owns-claim": true, // the scale-down is meant to delete the claim
		"volume-attached-to-dead-node":    true, // the node has no pod
	}
	for _, file := range caseFiles(t) {
		if needsNoWarning[nameOf(file)] {
			continue
		}
		whole := readCluster(t, file)
		var all []plan.Object
		for _, obj := range whole.List("", "") {
			obj = generic.DeepCopy(obj)
			all = append(all, obj)
			if pod, isPod := obj.(*corev1.Pod); isPod {
				all = append(all, mountOwnedClaim(pod, "precious"))
			}
		}
		answer := Explain(snapshot.New(whole.Now(), all...), find(t, whole, readExpectation(t, read(t, file)).why))
		for _, remedy := range answer.Remedies {
			if !deletesPods.MatchString(strings.Join(remedy.Command, " ")) {
				continue
			}
			if !strings.HasPrefix(remedy.Note, "first remove pod") || !strings.Contains(answer.Summary, "PVC precious-") {
				t.Errorf("%s: a warning is missing:\n%s", file, answer)
			}
			if answer.Reason == reasons.ManualActionRequired && !strings.HasPrefix(answer.Summary, "first remove pod") {
				t.Errorf("%s: the safe step does not come first:\n%s", file, answer)
			}
		}
	}
}
