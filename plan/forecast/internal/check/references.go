package check

import (
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/input/release"
	"github.com/kubeplan/kubeplan/internal/kube/endpoints"
	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/internal/kube/references"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/apply"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/finding"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/world"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// checkReferences finds a reference that leads somewhere before the change, and nowhere after it. A
// new reference counts only if it is certain to be broken, since the input may lack its target.
func checkReferences(p *change) (found finding.List) {
	namespaces := p.Namespaces()
	for _, kind := range references.Kinds() {
		for _, obj := range p.after.List(kind, "") {
			isNear := obj.GetNamespace() == "" || slices.Contains(namespaces, obj.GetNamespace())
			// A hook may outlive its targets, and a loss of endpoints has a finding with the cause.
			if !isNear || p.Release.Tool.IsHook(obj) || p.services.isLost[world.KeyOf(obj)] {
				continue
			}
			for _, r := range references.Of(obj) {
				if state := r.Resolve(p.after); state != references.Resolved && p.breaks(r, state) {
					found = append(found, brokenReference(r, state)...)
				}
			}
		}
	}
	return found
}

// breaks reports whether the change is why a reference does not resolve.
func (p *change) breaks(r references.Reference, state references.State) bool {
	var earlier []references.Reference
	if old := p.before.find(r.From); old != nil {
		earlier = slices.DeleteFunc(references.Of(old), func(other references.Reference) bool { return other.Place != r.Place })
	}
	// Several references can have one place, as the subjects of a binding do.
	isSame := func(other references.Reference) bool {
		return other.To == r.To && other.Port.String() == r.Port.String()
	}
	if slices.ContainsFunc(earlier, isSame) {
		earlier = generic.Filter(earlier, isSame)
	}
	hasResolved := slices.ContainsFunc(earlier, func(other references.Reference) bool { return other.Resolve(p.before) == references.Resolved })
	switch {
	case r.From.Kind == "Service" && state != references.PortNotDeclared:
		return false // checkServices follows the endpoints
	case state == references.NoSuchPort:
		return hasResolved || len(earlier) == 0 && r.To.Kind == "Service"
	case state == references.NotFound && r.Selector == nil:
		isGone := p.Deleted[release.Key(r.To)] || p.before.find(r.To) != nil
		isAbsent := isGone || p.HasAll(r.To.Kind, r.To.Namespace) && r.To.Kind == "Service"
		return hasResolved && isAbsent && p.MakerOf(r.To) == ""
	}
	return hasResolved
}

func brokenReference(r references.Reference, state references.State) (found finding.List) {
	f := found.Add(finding.Warning, reasons.ReferenceBroken, r.From, "%s leads nowhere after the change, because %s", r.Place, r.Explain(state))
	if state == references.PortNotDeclared {
		f.Message = fmt.Sprintf("%s may lead nowhere after the change, because %s any more", r.Place, r.Explain(state))
	}
	return found
}

// checkSelectedPods finds a Service that begins to send a part of its requests to pods which lack
// its port, often those of a hook. If the port has a name, such pods are no endpoints.
func checkSelectedPods(p *change) (found finding.List) {
	for _, old := range p.oldServices() {
		service := serviceIn(p.Current, old.Namespace, old.Name)
		for _, m := range p.Rollouts {
			if service == nil || m.Ref.Namespace != old.Namespace || !selects(service, m.Desired) || p.hasSelected(old, m) {
				continue
			}
			for _, r := range references.Of(service) {
				target := corev1.ServicePort{TargetPort: *r.Port, Protocol: r.Protocol}
				if references.ResolveTarget(target, m.Template()) == references.PortNotDeclared && r.Resolve(p.after) == references.Resolved {
					found.Add(finding.Warning, reasons.ServiceSelectsOtherPods, r.From,
						"the Service now also sends requests to the pods of %s, which do not declare port %s", m.Ref, r.Port)
					break
				}
			}
		}
	}
	return found
}

// hasSelected reports whether a Service has selected a workload before the change. Jobs often get a
// new name in each release, so any earlier Job counts for them.
func (p *change) hasSelected(service *corev1.Service, m *apply.Rollout) bool {
	isSelected := func(workload plan.Object) bool { return selects(service, workload) }
	return isSelected(m.Earlier()) || m.IsBatch() && slices.ContainsFunc(p.Observed.List("Job", m.Ref.Namespace), isSelected)
}

func selects(service *corev1.Service, workload plan.Object) bool {
	template := workloads.Template(workload)
	return template != nil && endpoints.Selects(service, template.Labels)
}

// checkPermissions finds a workload whose ServiceAccount has roles before the change, and none
// after it.
func checkPermissions(p *change) (found finding.List) {
	before, after := references.Roles(p.before), references.Roles(p.after)
	for _, workload := range p.after.workloads() {
		old := p.before.find(plan.RefTo(workload))
		if old == nil || plan.KindOf(old).Kind == "Job" {
			continue
		}
		pod := &workloads.Template(workload).Spec
		was := references.AccountOf(old.GetNamespace(), &workloads.Template(old).Spec)
		account := references.AccountOf(workload.GetNamespace(), pod)
		// Bindings that the input does not show may serve an account that it does not show.
		isKnown := account == was || account.Name == "default" || p.after.find(account) != nil
		lost := slices.IndexFunc(before[was], p.servesProgram)
		if lost >= 0 && len(after[account]) == 0 && isKnown && generic.Deref(pod.AutomountServiceAccountToken, true) {
			found.Add(finding.Warning, reasons.PermissionsLost, plan.RefTo(workload),
				"the pods lose the permissions of %s. After the change, no binding in the manifests names their %s", before[was][lost], account)
		}
	}
	return found
}

// servesProgram reports whether a role allows more than the use of a security policy, which only
// admission asks for. A role that the input lacks may.
func (p *change) servesProgram(ref plan.Ref) bool {
	role, isRead := p.before.find(ref).(*unstructured.Unstructured)
	return !isRead || role.Object["aggregationRule"] != nil ||
		len(uncovered(objects.Texts(role.Object, "rules.verbs"), []string{"use"})) > 0
}

// checkMounts finds a workload whose new pods do not see the data that the old pods have written.
func checkMounts(p *change) (found finding.List) {
	for _, m := range p.Rollouts {
		if m.Before() == nil || m.IsBatch() {
			continue
		}
		if p.deletesNamespace(m.Ref.Namespace) {
			continue // no claim is left behind
		}
		mounts, earlier := references.Mounts(m.Desired), references.Mounts(m.Before())
		for _, name := range uncovered(world.ClaimNames(m.OldTemplate()), world.ClaimNames(m.Template())) {
			earlier = append(earlier, references.Mount{Claim: name}) // a block device has no mount
		}
		for _, old := range earlier {
			ofClaim := generic.Filter(mounts, func(other references.Mount) bool { return other.Claim == old.Claim })
			at := slices.IndexFunc(ofClaim, func(other references.Mount) bool { return other.Container == old.Container && other.Path == old.Path })
			claim := kinds.Ref("PersistentVolumeClaim", m.Ref.Namespace, old.Claim)
			// Another workload may have taken over, unless the pods get another volume in its place.
			isHandedOver := len(ofClaim) == 0 && p.isMountedElsewhere(claim) &&
				!slices.Contains(objects.Texts(objects.Fields(m.Template()), "containers.volumeMounts.mountPath"), old.Path)
			switch {
			case len(ofClaim) == 0 && !p.Deleted[release.Key(claim)] && !isHandedOver:
				found.Add(finding.Warning, reasons.DataLeftBehind, m.Ref, "the new pods do not mount the claim %s, which has their data", old.Claim)
			case at >= 0 && ofClaim[at].SubPath != old.SubPath:
				f := found.Add(finding.Warning, reasons.DataLeftBehind, m.Ref,
					"the subPath of the claim %s changes from %q to %q, so the old data is no longer at %s", old.Claim, old.SubPath, ofClaim[at].SubPath, old.Path)
				f.Fix = "Keep the old subPath, or move the data in the volume."
			}
		}
	}
	return found
}

func (p *change) isMountedElsewhere(claim plan.Ref) bool {
	return slices.ContainsFunc(p.after.workloads(), func(workload plan.Object) bool {
		isMount := func(mount references.Mount) bool { return mount.Claim == claim.Name }
		return workload.GetNamespace() == claim.Namespace && slices.ContainsFunc(references.Mounts(workload), isMount)
	})
}
