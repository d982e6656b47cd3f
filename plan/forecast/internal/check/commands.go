package check

import (
	"cmp"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/finding"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/world"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// script is a file of a ConfigMap or a Secret that a container runs.
type script struct {
	world.Need
	path string // in the container
	// fault is what the pod template alone shows to be wrong with the file.
	fault string
	// mayWork says that the container may start in spite of a fault.
	mayWork bool
}

const shell = `(?:\S*/)?(?:ba|da|a)?sh`

// command finds the file in "/a.sh", "sh /a.sh" and "sh -c '/a.sh --flag'", also after another
// command of a shell. The first group is an interpreter, which only reads the file.
var command = regexp.MustCompile(`(?m)(?:^` + shell + ` -e?c|^|;|&&)\s*(?:exec )?(` + shell + ` |\S*\bpython3? )?(\.?/[\w./-]+)(?:[ ;]|$)`)

// scriptsOf returns the scripts of a workload, which may be nil.
func scriptsOf(workload plan.Object) (found []script) {
	template := generic.Deref(workloads.Template(workload), corev1.PodTemplateSpec{})
	for _, c := range pods.Containers(&template.Spec) {
		if c.Command == nil {
			continue // the entrypoint of the image is unknown
		}
		line := strings.Join(slices.Concat(c.Command, c.Args), " ")
		line = strings.TrimSpace(strings.ReplaceAll(line, "\\\n", " ")) // a shell joins such lines
		for _, match := range command.FindAllStringSubmatch(line, -1) {
			if s, isFound := scriptAt(&template.Spec, c, match[2], match[1] == ""); isFound {
				s.Namespace = workload.GetNamespace()
				s.mayWork = s.mayWork || strings.ContainsAny(line, "\n;&|") // a shell may skip it, or go on
				found = append(found, s)
			}
		}
	}
	return found
}

// scriptAt follows a path in a container to the key that it is made from.
func scriptAt(pod *corev1.PodSpec, c corev1.Container, file string, isExecuted bool) (s script, isFound bool) {
	if !path.IsAbs(file) {
		file = path.Join(c.WorkingDir, file)
	}
	var mount corev1.VolumeMount // the innermost one
	for _, m := range c.VolumeMounts {
		if m.MountPath = path.Clean(m.MountPath); strings.HasPrefix(file+"/", m.MountPath+"/") && m.MountPath > mount.MountPath {
			mount = m
		}
	}
	volume, name := objects.Volume(pod, mount.Name), path.Join(".", mount.SubPath, strings.TrimPrefix(file, mount.MountPath))
	items, mode, isKeyed := keysOf(volume)
	if !isKeyed || mount.SubPathExpr != "" || strings.HasPrefix(name, ".") { // the kubelet adds "..data"
		return script{path: file, fault: "is in a projected volume", mayWork: true}, volume.Projected != nil
	}
	source := pods.VolumeSources(volume)[0]
	s = script{Need: world.NeedOf(source.Kind, "", source.Name), path: file}
	if at := slices.IndexFunc(items, func(item corev1.KeyToPath) bool { return path.Clean(item.Path) == name }); at >= 0 {
		s.Key, mode = items[at].Key, cmp.Or(items[at].Mode, mode)
	} else if s.Key = name; len(items) > 0 {
		s.fault = "is not among the items of its volume"
		return s, true
	}
	if bits := generic.Deref(mode, corev1.ConfigMapVolumeSourceDefaultMode); isExecuted && bits&0o001 == 0 {
		// Root needs any of the three bits, and the image may choose the user.
		s.fault, s.mayWork = fmt.Sprintf("has the mode %04o", bits), bits&0o110 != 0
	}
	return s, true
}

// checkScripts finds a script that the change makes missing or not executable.
func checkScripts(p *change) (found finding.List) {
	for _, m := range p.Rollouts {
		earlier := scriptsOf(m.Earlier())
		for _, s := range scriptsOf(m.Desired) {
			_, hadKey := objects.DataOf(p.FindObserved(s.Ref))[s.Key]
			if slices.Contains(earlier, s) && (s.fault != "" || !hadKey) {
				continue // the pods have run like this
			}
			if s.Key != "" && !p.IsMet(s.Need) {
				s.fault = "is missing in " + s.Ref.String()
			}
			severity, reason := finding.Warning, reasons.NextPodCannotStart
			if m.HasNewPods {
				severity, reason = finding.Failure, reasons.RolloutIncomplete
			}
			if s.fault != "" && s.mayWork {
				found.NotChecked("whether %s can run %s, which %s. The forecast assumes that it can", m.Ref, s.path, s.fault)
			} else if s.fault != "" {
				f := found.Add(severity, reason, m.Ref,
					"new pods cannot run %s, which %s. The timeline does not show that", s.path, s.fault)
				f.Fix = "Check the path of the command and the keys of the volume. To make the files executable, set defaultMode: 0755."
			}
		}
	}
	return found
}
