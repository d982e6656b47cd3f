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

func (o claimOwner) omitVolumes() {
	o.pod.Spec.Volumes, o.claim.Spec.VolumeName, o.claim.Status.Phase = nil, "", ""
}

// breakImage gives the pod a cause that only another template cures.
func (o claimOwner) breakImage() {
	state := corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: "InvalidImageName"}}
	o.pod.Spec.Containers = []corev1.Container{{Name: "db", Image: "DB"}}
	o.sts.Spec.Template.Spec.Containers = o.pod.Spec.Containers
	o.pod.Status = corev1.PodStatus{Phase: corev1.PodPending, ContainerStatuses: []corev1.ContainerStatus{{Name: "db", State: state}}}
}

func (o claimOwner) explain(more ...plan.Object) Answer {
	return Explain(snapshot.New(noon().Add(time.Hour), append(more, o.sts, o.pod, o.claim)...), plan.RefTo(o.pod))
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
		"a claim without a volume": {
			edit: func(o claimOwner) { o.claim.Spec.VolumeName, o.claim.Status.Phase = "", corev1.ClaimPending },
		},
		"the input lacks the volumes": {edit: claimOwner.omitVolumes, warning: disown},
		"the input lacks the volume of a terminating claim": {
			edit: func(o claimOwner) {
				o.omitVolumes()
				o.claim.DeletionTimestamp = &o.pod.CreationTimestamp
			},
			warning: "First set the reclaim policy of the volume to Retain",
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
		answer := o.explain()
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

func TestVolumeOfTerminatingClaim(t *testing.T) {
	for policy, needsRetain := range map[corev1.PersistentVolumeReclaimPolicy]bool{"Delete": true, "Retain": false} {
		o := newClaimOwner()
		o.claim.DeletionTimestamp = &o.pod.CreationTimestamp
		volume := &corev1.PersistentVolume{ObjectMeta: metav1.ObjectMeta{Name: "disk"}}
		volume.Spec.PersistentVolumeReclaimPolicy = policy
		said := o.explain(volume).Summary
		if strings.Contains(said, "set the reclaim policy") != needsRetain {
			t.Errorf("%s: wrong advice about the policy: %s", policy, said)
		}
		if !strings.Contains(said, "gets a new PVC, so you have to bind volume disk again") {
			t.Errorf("%s: no advice to bind the volume: %s", policy, said)
		}
		if !strings.Contains(said, "Do not scale down for that") {
			t.Errorf("%s: no warning of whenScaled: %s", policy, said)
		}
	}
}

func TestSurplusPodIsNotRecreated(t *testing.T) {
	for policy, losesClaims := range map[appsv1.PersistentVolumeClaimRetentionPolicyType]bool{"Delete": true, "Retain": false} {
		o := newClaimOwner()
		o.breakImage()
		o.sts.Spec.Replicas = new(int32(0))
		o.sts.Spec.PersistentVolumeClaimRetentionPolicy.WhenScaled = policy
		said := o.explain().String()
		if !strings.Contains(said, "does not create this pod again") || strings.Contains(said, "also deletes the PVCs") != losesClaims {
			t.Errorf("%s: wrong note for the deletion:\n%s", policy, said)
		}
	}
}

func TestOnDeleteAsksForNoDeletionBeforeSafeStep(t *testing.T) {
	o := newClaimOwner()
	o.breakImage()
	o.sts.Spec.UpdateStrategy.Type = appsv1.OnDeleteStatefulSetStrategyType
	o.pod.Labels = map[string]string{appsv1.ControllerRevisionHashLabelKey: "db-old"}
	o.sts.Spec.Selector = &metav1.LabelSelector{MatchLabels: o.pod.Labels}
	revision := func(name string, number int64) plan.Object {
		r := &appsv1.ControllerRevision{Revision: number}
		r.Namespace, r.Name, r.OwnerReferences = "shop", name, o.pod.OwnerReferences
		r.Labels = o.pod.Labels
		r.Data.Raw = []byte(`{"spec":{"template":{"spec":{"containers":[{"name":"db"}]}}}}`)
		return r
	}
	said := o.explain(revision("db-old", 1), revision("db-new", 2)).Summary
	before, _, warns := strings.Cut(said, "First remove pod")
	if !warns || !strings.Contains(said, "OnDelete") || strings.Contains(before, "delete the pod") {
		t.Errorf("the safe step does not come first: %s", said)
	}
}
