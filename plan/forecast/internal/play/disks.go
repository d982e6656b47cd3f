package play

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/internal/kube/scheduling"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/world"
)

// The scheduler does not look at where a ReadWriteOnce volume is attached. A new pod that shares
// such a volume with a running pod starts only if it happens to get the same node. Which node it
// gets depends on the load of that moment, so the forecast reports the unlucky choice.

// sharesDisk reports whether a new pod of a workload may mount a disk that a running pod has.
func (p *Player) sharesDisk(m *member) bool {
	if m.Desired == nil {
		return false
	}
	cluster := scheduling.New(p.Current, nil)
	return slices.ContainsFunc(world.ClaimNames(m.Template()), func(name string) bool {
		claim, _ := p.FindCurrent(kinds.Ref("PersistentVolumeClaim", m.Ref.Namespace, name)).(*corev1.PersistentVolumeClaim)
		if claim == nil || claim.Spec.VolumeName == "" {
			return claim != nil && m.Replicas() > 1
		}
		volume := scheduling.Find[*corev1.PersistentVolume](cluster, "", claim.Spec.VolumeName)
		return volume != nil && cluster.IsAttachedOnce(volume)
	})
}

// wholePreference is by how much a preference of a pod raises the score of a node at least.
const wholePreference = 200

// steer keeps a new pod off the nodes on which other pods mount one of its claims, if another node
// is about as good.
func (s *scene) steer(pod *corev1.Pod) {
	mine := sets.New(world.ClaimNames(&pod.Spec)...)
	var holders []string
	for _, other := range objects.List[*corev1.Pod](s.state(), pod.Namespace) {
		if mine.HasAny(world.ClaimNames(&other.Spec)...) && other.Spec.NodeName != "" && pods.IsActive(other) {
			holders = append(holders, other.Spec.NodeName)
		}
	}
	if len(holders) == 0 || pod.Spec.NodeName != "" {
		return
	}
	scores := s.rules().Fit(pod).Scores()
	best, other := -1, ""
	for node, score := range scores {
		best = max(best, score)
		if !slices.Contains(holders, node) && (other == "" || score > scores[other] || score == scores[other] && node < other) {
			other = node
		}
	}
	if other == "" || scores[other] <= best-wholePreference {
		return
	}
	generic.SetDefault(&pod.Spec.Affinity, corev1.Affinity{})
	pod.Spec.Affinity.NodeAffinity = &corev1.NodeAffinity{RequiredDuringSchedulingIgnoredDuringExecution: &corev1.NodeSelector{
		NodeSelectorTerms: []corev1.NodeSelectorTerm{
			{MatchFields: []corev1.NodeSelectorRequirement{objects.KeyIn(metav1.ObjectNameField, other)}},
		},
	}}
}

// waitsForDisk reports whether a workload hangs since its volume is attached to another node.
func (s *scene) waitsForDisk(m *member) bool { return len(s.attachErrors(m)) > 0 }

// attachErrors returns the Multi-Attach errors of the first pod of a workload that has any.
func (s *scene) attachErrors(m *member) []scheduling.Refusal {
	if m.Desired == nil || m.IsDone() {
		return nil
	}
	cluster := scheduling.New(s.state(), nil)
	for _, pod := range objects.List[*corev1.Pod](s.state(), m.Ref.Namespace) {
		if pod.Spec.NodeName == "" || pod.Status.Phase != corev1.PodPending || s.memberOf(pod) != m {
			continue
		}
		if refusals := cluster.AttachedElsewhere(pod, pod.Spec.NodeName); len(refusals) > 0 {
			return refusals
		}
	}
	return nil
}

// otherDiskUser names a pod outside a workload that mounts a volume for which the workload waits.
// That pod may hold the volume, or wait for it, too. The name is empty if there is no such pod.
func (s *scene) otherDiskUser(m *member) string {
	for _, refusal := range s.attachErrors(m) {
		holders := objects.OfType[*corev1.Pod](refusal.Objects) // also of a disk that has no claim
		for _, pod := range objects.List[*corev1.Pod](s.state(), m.Ref.Namespace) {
			mounts := slices.Contains(holders, pod) || slices.Contains(world.ClaimNames(&pod.Spec), refusal.Key)
			if mounts && !pods.IsFinished(pod) && s.memberOf(pod) != m {
				return pod.Name
			}
		}
	}
	return ""
}
