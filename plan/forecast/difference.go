package forecast

import (
	"fmt"
	"path"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/text"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/play"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/words"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/world"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// changeOf says in a few words what a change does to a workload: its images, the other fields of
// its pods, and its replicas. It is empty if the workload stays as it is.
func changeOf(o *play.Outcome) string {
	before := o.Earlier()
	if before == nil {
		return "new"
	}
	parts := changedImages(before, o.Desired)
	fields := generic.Without(world.ChangedFields(before, o.Desired), func(name string) bool { return name == "image" })
	// Charts write their version and checksums into each template. That is news only if it is why
	// the pods restart.
	if settings := generic.Without(fields, world.Bookkeeping.MatchString); len(parts)+len(settings) > 0 {
		fields = settings
	}
	parts = append(parts, fields...)
	if old, next := objects.Replicas(before), objects.Replicas(o.Desired); old != next {
		parts = append(parts, fmt.Sprintf("%d → %s", old, text.Count(next, "replica")))
	}
	return words.OneLine(words.Some(parts))
}

// changedImages describes each new version once. The main container comes first: it has the name of
// the workload, or else it is the first one. If only its version changes, the text lacks its name,
// so that the workloads of a release share one row.
func changedImages(before, after plan.Object) []string {
	var main, others, seen []string
	pod := &workloads.Template(after).Spec
	at := slices.IndexFunc(pod.Containers, func(c corev1.Container) bool { return strings.HasSuffix(after.GetName(), c.Name) })
	for old, next := range world.Pairs(&workloads.Template(before).Spec, pod) {
		switch version := imageChange(old.Image, next.Image); {
		case old.Image == next.Image:
			continue
		case next.Name == pod.Containers[max(at, 0)].Name:
			main, seen = []string{next.Name + " " + version}, append(seen, version)
		case !slices.Contains(seen, version):
			others, seen = append(others, next.Name+" "+version), append(seen, version)
		}
	}
	if others == nil {
		return seen
	}
	return append(main, others...)
}

// imageChange shows two images by the part that differs: the tag, the name, or the registry. So the
// workloads of one release usually have the same text.
func imageChange(from, to string) string {
	oldRepository, oldVersion := world.SplitImage(from)
	repository, version := world.SplitImage(to)
	switch {
	case oldRepository != repository && oldVersion == version:
		return oldRepository + " → " + repository
	case path.Base(oldRepository) != path.Base(repository):
		return path.Base(oldRepository) + ":" + oldVersion + " → " + path.Base(repository) + ":" + version
	case oldVersion == version:
		return "another reference to " + version
	}
	if oldRepository != repository {
		version += " from " + path.Dir(repository)
	}
	return oldVersion + " → " + version
}
