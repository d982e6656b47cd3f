package world

import (
	"cmp"
	"iter"
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/planner/templates"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// Pairs yields the old and the new version of each container that stays, init containers last. The
// only container of a pod may get another name.
func Pairs(before, after *corev1.PodSpec) iter.Seq2[corev1.Container, corev1.Container] {
	return func(yield func(old, next corev1.Container) bool) {
		old := slices.Concat(before.Containers, before.InitContainers)
		for i, c := range slices.Concat(after.Containers, after.InitContainers) {
			at := slices.IndexFunc(old, func(other corev1.Container) bool { return other.Name == c.Name })
			if i == 0 && len(before.Containers) == 1 && len(after.Containers) == 1 {
				at = 0
			}
			if at >= 0 && !yield(old[at], c) {
				return
			}
		}
	}
}

// Bookkeeping matches the labels and annotations that configure nothing, and those that only the
// deploy tool reads.
var Bookkeeping = regexp.MustCompile(`(?i)(label|annotation).*(version|checksum|hash$|description|chart|managed-by|` +
	`helm\.sh/|argoproj\.io/|fluxcd\.io/|last-applied|restartedAt|unknown-field)`)

// templateField finds the name for a path in a pod template: a field of a container or of the pod,
// or a label or an annotation with its key.
var templateField = regexp.MustCompile(`^\.spec\.(?:\w*ontainers\[.*?\]\.)?(\w+).*|^\.metadata\.(label|annotation)s\.(.*)`)

// ChangedFields names what differs between the pod templates of two versions of a workload, as in
// "env" or "label app". It returns no values, since they may be secret.
func ChangedFields(before, after plan.Object) (names []string) {
	fieldsOf := func(workload plan.Object) any {
		return objects.Fields(templates.WithDefaults(workloads.Template(workload)))
	}
	for _, d := range objects.Differences(fieldsOf(before), fieldsOf(after)) {
		if name := strings.TrimSpace(templateField.ReplaceAllString(d.Path, "$1$2 $3")); !isDerived.MatchString(name) {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// isDerived matches what the API server fills in: an alias, and the labels of the pods of a Job.
var isDerived = regexp.MustCompile(`^(serviceAccount|label .*(controller-uid|job-name))$`)

// SplitImage returns the repository of an image, and its tag or else the start of its digest.
func SplitImage(image string) (repository, version string) {
	repository, digest, _ := strings.Cut(strings.TrimPrefix(image, "docker.io/"), "@sha256:")
	if at := strings.LastIndex(repository, ":"); at > strings.LastIndex(repository, "/") {
		return repository[:at], repository[at+1:]
	}
	return repository, cmp.Or(digest[:min(7, len(digest))], "latest")
}
