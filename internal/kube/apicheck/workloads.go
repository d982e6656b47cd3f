package apicheck

import (
	"fmt"
	"strings"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	utilvalidation "k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/kubeplan/kubeplan/cronjob"
	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/planner/speccheck"
)

// checkSelector requires a selector that matches the template beside it, and pods that keep
// running.
func checkSelector(p part) {
	selector := p.get("selector").Interface().(*metav1.LabelSelector)
	template := p.get("template").Addr().Interface().(*corev1.PodTemplateSpec)
	p.add(selects(selector, template, nil)...)
	p.add(tolerate(speccheck.Template(template, nil, at("template"))...)...) // in the simulator, the planner reports that
}

func selects(selector *metav1.LabelSelector, template *corev1.PodTemplateSpec, spec *field.Path) field.ErrorList {
	switch parsed, err := metav1.LabelSelectorAsSelector(selector); {
	case selector == nil:
		return field.ErrorList{field.Required(spec.Child("selector"), "")}
	case err != nil: // the rules of selectors say why
	case parsed.Empty():
		return field.ErrorList{field.Invalid(spec.Child("selector"), selector, "empty selector is invalid")}
	case !parsed.Matches(labels.Set(template.Labels)):
		return field.ErrorList{field.Invalid(spec.Child("template", "metadata", "labels"), template.Labels, "`selector` does not match template `labels`")}
	}
	return nil
}

func checkJob(p part, job *batchv1.Job) {
	p.requireIf(job.Spec.Template.Spec.RestartPolicy == "", "spec.template.spec.restartPolicy", `valid values: "OnFailure", "Never"`)
	if generic.Deref(job.Spec.ManualSelector, false) { // otherwise the server generates the selector
		p.add(selects(job.Spec.Selector, &job.Spec.Template, at("spec"))...)
	} else if job.Spec.Selector == nil { // and copies the name into a label
		p.check(labelValue, job.Name, "metadata.name")
	}
	completions := generic.Deref(job.Spec.Completions, 0)
	if objects.IsIndexed(&job.Spec) && completions > 0 && job.Name != "" {
		if longest := fmt.Sprintf("%s-%d", job.Name, completions-1); dnsLabel(longest) != nil {
			p.add(field.Invalid(at("metadata.name"), job.Name, "will not able to create pod with invalid DNS label: "+longest))
		}
	}
}

// maxCronJobName leaves room for the 11 characters that are added to the names of its Jobs.
const maxCronJobName = utilvalidation.DNS1035LabelMaxLength - 11

func checkCronJob(p part, cj *batchv1.CronJob) {
	if len(cj.Name) > maxCronJobName {
		p.add(field.Invalid(at("metadata.name"), cj.Name, fmt.Sprintf("must be no more than %d characters", maxCronJobName)))
	}
	template := &cj.Spec.JobTemplate.Spec
	p.requireIf(objects.IsIndexed(template) && template.Completions == nil,
		"spec.jobTemplate.spec.completions", "when completion mode is Indexed")
	schedule := cj.Spec.Schedule
	if p.requireIf(schedule == "", "spec.schedule", ""); strings.Contains(schedule, "TZ") {
		// Without the value, this is the same error for an old CronJob whose schedule changes.
		p.add(field.Invalid(at("spec.schedule"), field.OmitValueType{}, "cannot use TZ or CRON_TZ in schedule, use timeZone field instead"))
	} else if _, err := cronjob.ParseSchedule(schedule); err != nil && schedule != "" {
		p.add(field.Invalid(at("spec.schedule"), schedule, err.Error()))
	}
}
