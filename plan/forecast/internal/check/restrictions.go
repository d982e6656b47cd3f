package check

import (
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/internal/kube/references"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/planner/templates"
	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/apply"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/finding"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/words"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/world"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// checkSettings names the changes of [settings], with one finding for each object.
func checkSettings(p *change) (found finding.List) {
	for _, m := range p.Rollouts {
		if m.Earlier() != nil {
			found = append(found, p.checkContainers(m)...)
		}
	}
	for _, step := range p.Release.Steps {
		e := p.edits[step]
		if e.differences == nil || world.IsWorkload(step.Ref) || kinds.IsCustom(step.Ref) {
			continue
		}
		taken := takenAway(objectScopes(e.before), objectScopes(e.after))
		if lost := lostPermissions(e.before, e.after); lost != nil {
			taken = append(taken, fmt.Sprintf("the role no longer allows %s (%s)", words.Some(lost), clientsFail))
			found.Checked(step.Ref)
		}
		for _, s := range settings {
			if e.after[s.path] != nil && s.describe(scopes{e.before}, scopes{e.after}) != "" {
				found.Checked(step.Ref)
				found.Names(step.Ref, "."+s.path)
			}
		}
		if taken != nil {
			found.Add(finding.Note, reasons.SettingRestricted, step.Ref, "%s", strings.Join(taken, "; "))
		}
	}
	return found
}

func (p *change) checkContainers(m *apply.Rollout) (found finding.List) {
	oldPod, oldScopes := podScopes(p.before, m.Earlier())
	pod, newScopes := podScopes(p.after, m.Desired)
	var taken []string
	containers, pairs := map[string][]string{}, 0 // by what is taken from them
	severity := finding.Note
	for old, next := range world.Pairs(oldPod, pod) {
		pairs++
		found = append(found, p.checkExpansions(m.Ref, old, next)...)
		var notes finding.List
		old.Env, notes = p.unmovedVariables(m.Ref, old, next)
		found = append(found, notes...)
		before, after := oldScopes.with(withStartupOf(old, next)), newScopes.with(next)
		for _, text := range takenAway(before, after) {
			if containers[text] == nil {
				taken = append(taken, text)
			}
			containers[text] = append(containers[text], next.Name)
		}
		if locksOut(m, next.Name, before, after) {
			severity = finding.Warning
		}
	}
	for i, text := range taken {
		if len(containers[text]) < pairs {
			taken[i] = "in container " + strings.Join(containers[text], ", ") + ", " + text
		}
	}
	taken = slices.Concat(taken, smallerVolumes(oldPod, pod), lostTolerations(oldPod, pod))
	if severity == finding.Warning {
		taken = append(taken, "no fsGroup gives the new user the existing files in the claims")
	}
	if taken != nil {
		found.Add(severity, reasons.SettingRestricted, m.Ref, "%s", strings.Join(taken, "; "))
	}
	return found
}

// unmovedVariables returns the variables of an old container that envFrom does not provide now.
func (p *change) unmovedVariables(workload plan.Ref, old, next corev1.Container) (left []corev1.EnvVar, notes finding.List) {
	for _, v := range old.Env {
		stays := slices.ContainsFunc(next.Env, func(other corev1.EnvVar) bool { return other.Name == v.Name })
		if isProvided, unread := envFromProvides(p.FindCurrent, workload, next, v.Name); stays || !isProvided && unread == nil {
			left = append(left, v)
		} else if unread != nil {
			notes.NotChecked("whether %s provides the variable %s, which %s no longer sets in env", unread, v.Name, workload)
		}
	}
	return left, notes
}

// withStartupOf returns an old container without the times that a new startup probe makes up for.
func withStartupOf(old, next corev1.Container) corev1.Container {
	if next.StartupProbe == nil {
		return old
	}
	old, allowed := *old.DeepCopy(), objects.GivesUpAfter(next.StartupProbe)
	if old.StartupProbe != nil && allowed >= objects.GivesUpAfter(old.StartupProbe) {
		old.StartupProbe = next.StartupProbe
	}
	if old.LivenessProbe != nil && allowed.Seconds() >= float64(old.LivenessProbe.InitialDelaySeconds) {
		old.LivenessProbe.InitialDelaySeconds = 0
	}
	return old
}

// smallerVolumes names each emptyDir that gets a lower limit.
func smallerVolumes(before, after *corev1.PodSpec) (taken []string) {
	limit := func(v corev1.Volume) []string { return objects.Texts(objects.Fields(&v), "emptyDir.sizeLimit") }
	for _, old := range before.Volumes {
		if change := lowerResource(limit(old), limit(objects.Volume(after, old.Name))); change != "" {
			taken = append(taken, fmt.Sprintf("in volume %s, sizeLimit %s (%s)", old.Name, change, evicted))
		}
	}
	return taken
}

// lostTolerations names the taints that only the old pods tolerate. An empty key or effect matches all.
func lostTolerations(before, after *corev1.PodSpec) (taken []string) {
	for _, old := range before.Tolerations {
		covers := func(t corev1.Toleration) bool {
			coversValue := t.Operator == corev1.TolerationOpExists || old.Operator != corev1.TolerationOpExists && t.Value == old.Value
			return coversValue && (t.Key == "" || t.Key == old.Key) && (t.Effect == "" || t.Effect == old.Effect)
		}
		if !slices.ContainsFunc(after.Tolerations, covers) {
			taint := corev1.Taint{Key: old.Key, Value: old.Value, Effect: old.Effect}
			taken = append(taken, strings.TrimSpace("the pods no longer tolerate every taint "+strings.TrimPrefix(taint.ToString(), ":")))
		}
	}
	return taken
}

// locksOut reports whether a container gets another user for the claim that it has written. If the
// old user is that of the image, it may be the same. An init container that runs as root usually
// changes the owner of the files.
func locksOut(m *apply.Rollout, container string, before, after scopes) bool {
	const user = "securityContext.runAsUser"
	old, next := before.valuesAt(user), after.valuesAt(user)
	isMount := func(mount references.Mount) bool { return mount.Container == container }
	return old != nil && next != nil && otherID(old, next) != "" && after.valuesAt("securityContext.fsGroup") == nil &&
		!slices.Contains(after.valuesAt("initContainers."+user), "0") && slices.ContainsFunc(references.Mounts(m.Before()), isMount)
}

func takenAway(before, after scopes) (taken []string) {
	for _, s := range settings {
		if text := s.describe(before, after); text != "" {
			taken = append(taken, text)
		}
	}
	return taken
}

// scopes are the places in which a setting may stand, in their JSON form. The first value counts,
// so a setting that only moves from a container to its pod does not change.
type scopes []any

func (s scopes) valuesAt(path string) []string {
	for _, scope := range s {
		if values := objects.Texts(scope, path); values != nil {
			return values
		}
	}
	return nil
}

// podScopes returns the pod of a workload, and the scopes that its containers share. The
// ServiceAccount comes last: it has the default for automountServiceAccountToken.
func podScopes(s *state, workload plan.Object) (*corev1.PodSpec, scopes) {
	pod := &templates.WithDefaults(workloads.Template(workload)).Spec
	account := references.AccountOf(workload.GetNamespace(), pod)
	fields := objects.Fields(pod)
	fields["containerNames"] = append(objects.At(fields, "containers.name"), objects.At(fields, "initContainers.name")...)
	shared := scopes{fields, objects.Fields(workload)}
	if stored, exists := s.find(account).(*corev1.ServiceAccount); exists {
		shared = append(shared, objects.Fields(stored))
	}
	return pod, shared
}

// with returns the scopes of a container of the pod.
func (s scopes) with(c corev1.Container) scopes {
	own := append(scopes{objects.Fields(&c)}, s...)
	for _, probe := range []string{"startupProbe", "livenessProbe"} {
		if own.valuesAt(probe) != nil { // JSON leaves out a delay of 0
			own = append(own, map[string]any{probe: map[string]any{"initialDelaySeconds": 0}})
		}
	}
	// With a user other than root, runAsNonRoot asks nothing of the image.
	if user := own.valuesAt("securityContext.runAsUser"); user != nil && user[0] != "0" {
		own = append(scopes{map[string]any{"securityContext": map[string]any{"runAsNonRoot": false}}}, own...)
	}
	return own
}

// objectScopes returns the scopes of an object that is no workload.
func objectScopes(fields map[string]any) scopes {
	return scopes{map[string]any{"servedVersions": objects.At(versionsWith(fields, "served"), "name")}, fields}
}
