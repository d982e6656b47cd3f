package job

import (
	"fmt"
	"maps"
	"math"
	"slices"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	apivalidation "k8s.io/apimachinery/pkg/api/validation"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	metavalidation "k8s.io/apimachinery/pkg/apis/meta/v1/validation"
	"k8s.io/apimachinery/pkg/labels"
	utilvalidation "k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/kubeplan/kubeplan/internal/planner/indexset"
	"github.com/kubeplan/kubeplan/internal/planner/owners"
	"github.com/kubeplan/kubeplan/internal/planner/speccheck"
)

// The API server enforces these limits to keep the status of a Job small.
const (
	manyIndexes         = 100_000 // of parallelism and maxFailedIndexes
	fewerIndexes        = 10_000  // the same, with backoffLimitPerIndex and many completions
	maxPolicyItems      = 20      // rules of a policy, and conditions of a rule
	maxExitCodes        = 255
	maxSucceededIndexes = 64 * 1024 // characters
	maxManagedBy        = 63        // characters
)

// validate lists what the API server would refuse in a Job with its defaults, and what is wrong in
// the policy.
func validate(job *batchv1.Job, now time.Time, policy Policy) field.ErrorList {
	spec, path := &job.Spec, field.NewPath("spec")
	return slices.Concat(
		speccheck.Name(job),
		speccheck.Now(now),
		validateNumbers(spec, path),
		validateSelector(job, path),
		validateManagedBy(spec.ManagedBy, path.Child("managedBy")),
		validateCompletionMode(job, path),
		validateFailurePolicy(spec, path.Child("podFailurePolicy", "rules")),
		validateTemplate(spec, path),
		speccheck.Burst(policy.Burst),
	)
}

func validateNumbers(spec *batchv1.JobSpec, path *field.Path) field.ErrorList {
	var errs field.ErrorList
	for _, number := range []struct {
		name  string
		value *int32
	}{
		{"parallelism", spec.Parallelism},
		{"completions", spec.Completions},
		{"backoffLimit", spec.BackoffLimit},
		{"ttlSecondsAfterFinished", spec.TTLSecondsAfterFinished},
		{"backoffLimitPerIndex", spec.BackoffLimitPerIndex},
		{"maxFailedIndexes", spec.MaxFailedIndexes},
	} {
		errs = append(errs, speccheck.NonNegative(number.value, path.Child(number.name))...)
	}
	if seconds := spec.ActiveDeadlineSeconds; seconds != nil {
		errs = append(errs, apivalidation.ValidateNonnegativeField(*seconds, path.Child("activeDeadlineSeconds"))...)
	}
	return errs
}

// validateSelector refuses a selector that does not match the pods of the Job, and a selector that
// a user set without manualSelector.
func validateSelector(job *batchv1.Job, path *field.Path) field.ErrorList {
	given := job.Spec.Template.Labels
	var ownLabels []string
	if *job.Spec.CompletionMode == batchv1.IndexedCompletion && job.DeletionTimestamp == nil {
		// A Job that is being deleted creates no pods, and still has to remove their finalizers.
		ownLabels = []string{batchv1.JobCompletionIndexAnnotation}
	}
	errs := speccheck.Selector(job.Spec.Selector, path.Child("selector"), ownLabels...)
	if len(errs) > 0 { // the conversion validates all labels again
		if _, err := metav1.LabelSelectorAsSelector(job.Spec.Selector); err != nil || job.Spec.Selector == nil {
			return errs
		}
	}
	selector := owners.Matcher(job.Spec.Selector)
	if !selector.Matches(labels.Set(given)) {
		errs = append(errs, field.Invalid(path.Child("template", "metadata", "labels"), given, "`selector` does not match template `labels`"))
	}
	if *job.Spec.ManualSelector {
		return errs
	}
	generated := generatedLabels(job)
	for _, label := range slices.Sorted(maps.Keys(generated)) {
		if value, exists := given[label]; exists && value != generated[label] {
			errs = append(errs, field.Invalid(path.Child("template", "metadata", "labels").Key(label), value, fmt.Sprintf("must be '%s'", generated[label])))
		}
	}
	if !selector.Matches(labels.Set(generated)) {
		errs = append(errs, field.Invalid(path.Child("selector"), job.Spec.Selector, "`selector` not auto-generated"))
	}
	return errs
}

func validateManagedBy(managedBy *string, path *field.Path) field.ErrorList {
	if managedBy == nil {
		return nil
	}
	errs := utilvalidation.IsDomainPrefixedPath(path, *managedBy)
	if len(*managedBy) > maxManagedBy {
		errs = append(errs, field.TooLong(path, "", maxManagedBy))
	}
	return errs
}

func validateCompletionMode(job *batchv1.Job, path *field.Path) field.ErrorList {
	spec := &job.Spec
	if *spec.CompletionMode == batchv1.IndexedCompletion {
		return validateIndexed(job, path)
	}
	errs := speccheck.OneOf(path.Child("completionMode"), *spec.CompletionMode, batchv1.NonIndexedCompletion, batchv1.IndexedCompletion)
	for _, option := range []struct {
		name  string
		isSet bool
	}{
		{"backoffLimitPerIndex", spec.BackoffLimitPerIndex != nil},
		{"maxFailedIndexes", spec.MaxFailedIndexes != nil},
		{"successPolicy", spec.SuccessPolicy != nil},
	} {
		if option.isSet {
			errs = append(errs, field.Forbidden(path.Child(option.name), "requires indexed completion mode"))
		}
	}
	return errs
}

func validateIndexed(job *batchv1.Job, path *field.Path) field.ErrorList {
	spec := &job.Spec
	if spec.Completions == nil {
		return field.ErrorList{field.Required(path.Child("completions"), "when completion mode is Indexed")}
	}
	var errs field.ErrorList
	completions, limit := *spec.Completions, int32(manyIndexes)
	if spec.BackoffLimitPerIndex != nil && completions > manyIndexes {
		limit = fewerIndexes
		if spec.MaxFailedIndexes == nil {
			errs = append(errs, field.Required(path.Child("maxFailedIndexes"), fmt.Sprintf("must be specified when completions is above %d", manyIndexes)))
		}
	}
	if spec.BackoffLimitPerIndex == nil && spec.MaxFailedIndexes != nil {
		errs = append(errs, field.Required(path.Child("backoffLimitPerIndex"), "when maxFailedIndexes is specified"))
	}
	errs = append(errs, validateAtMost(spec.Parallelism, limit, path.Child("parallelism"))...)
	errs = append(errs, validateAtMost(spec.MaxFailedIndexes, min(limit, completions), path.Child("maxFailedIndexes"))...)
	if host := hostname(job, int(completions)-1); completions > 0 && len(utilvalidation.IsDNS1123Label(host)) > 0 {
		errs = append(errs, field.Invalid(field.NewPath("metadata", "name"), job.Name, "will not able to create pod with invalid DNS label: "+host))
	}
	if spec.SuccessPolicy != nil {
		errs = append(errs, validateSuccessPolicy(spec.SuccessPolicy.Rules, completions, path.Child("successPolicy", "rules"))...)
	}
	return errs
}

func validateAtMost(value *int32, limit int32, path *field.Path) field.ErrorList {
	if value == nil || *value <= limit {
		return nil
	}
	return field.ErrorList{field.Invalid(path, *value, fmt.Sprintf("must be less than or equal to %d", limit))}
}

func validateSuccessPolicy(rules []batchv1.SuccessPolicyRule, completions int32, path *field.Path) field.ErrorList {
	errs := validateItems(len(rules), maxPolicyItems, path)
	for i, rule := range rules {
		path, limit := path.Index(i), completions
		if rule.SucceededCount == nil && rule.SucceededIndexes == nil {
			errs = append(errs, field.Required(path, "at least one of succeededCount or succeededIndexes must be specified"))
		}
		if text := rule.SucceededIndexes; text != nil {
			indexes, err := indexset.Parse(*text, int(completions))
			limit = int32(indexes.Size())
			if err != nil {
				errs = append(errs, field.Invalid(path.Child("succeededIndexes"), *text, err.Error()))
			}
			if len(*text) > maxSucceededIndexes {
				errs = append(errs, field.TooLong(path.Child("succeededIndexes"), "", maxSucceededIndexes))
			}
		}
		errs = append(errs, speccheck.NonNegative(rule.SucceededCount, path.Child("succeededCount"))...)
		errs = append(errs, validateAtMost(rule.SucceededCount, limit, path.Child("succeededCount"))...)
	}
	return errs
}

// validateItems refuses an empty list and a list that is too long.
func validateItems(count, limit int, path *field.Path) field.ErrorList {
	switch {
	case count == 0:
		return field.ErrorList{field.Required(path, "")}
	case count > limit:
		return field.ErrorList{field.TooMany(path, count, limit)}
	}
	return nil
}

func validateFailurePolicy(spec *batchv1.JobSpec, path *field.Path) field.ErrorList {
	if spec.PodFailurePolicy == nil {
		return nil
	}
	var errs field.ErrorList
	if count := len(spec.PodFailurePolicy.Rules); count > maxPolicyItems {
		errs = append(errs, field.TooMany(path, count, maxPolicyItems))
	}
	for i, rule := range spec.PodFailurePolicy.Rules {
		path := path.Index(i)
		errs = append(errs, speccheck.OneOf(path.Child("action"), rule.Action,
			batchv1.PodFailurePolicyActionCount, batchv1.PodFailurePolicyActionFailIndex,
			batchv1.PodFailurePolicyActionFailJob, batchv1.PodFailurePolicyActionIgnore)...)
		if rule.Action == batchv1.PodFailurePolicyActionFailIndex && spec.BackoffLimitPerIndex == nil {
			errs = append(errs, field.Invalid(path.Child("action"), rule.Action, "requires the backoffLimitPerIndex to be set"))
		}
		if (rule.OnExitCodes != nil) == (len(rule.OnPodConditions) > 0) {
			errs = append(errs, field.Invalid(path, field.OmitValueType{}, "specifying exactly one of onExitCodes and onPodConditions is required"))
		}
		if rule.OnExitCodes != nil {
			errs = append(errs, validateExitCodes(rule.OnExitCodes, &spec.Template.Spec, path.Child("onExitCodes"))...)
		}
		errs = append(errs, validateConditions(rule.OnPodConditions, path.Child("onPodConditions"))...)
	}
	return errs
}

func validateExitCodes(codes *batchv1.PodFailurePolicyOnExitCodesRequirement, pod *corev1.PodSpec, path *field.Path) field.ErrorList {
	errs := speccheck.OneOf(path.Child("operator"), codes.Operator, batchv1.PodFailurePolicyOnExitCodesOpIn, batchv1.PodFailurePolicyOnExitCodesOpNotIn)
	isNamed := func(c corev1.Container) bool { return c.Name == *codes.ContainerName }
	if codes.ContainerName != nil && !slices.ContainsFunc(slices.Concat(pod.Containers, pod.InitContainers), isNamed) {
		errs = append(errs, field.Invalid(path.Child("containerName"), *codes.ContainerName, "must be one of the container or initContainer names in the pod template"))
	}
	errs = append(errs, validateItems(len(codes.Values), maxExitCodes, path.Child("values"))...)
	for i, code := range codes.Values {
		switch path := path.Child("values").Index(i); {
		case code == 0 && codes.Operator == batchv1.PodFailurePolicyOnExitCodesOpIn:
			errs = append(errs, field.Invalid(path, code, "must not be 0 for the In operator"))
		case i > 0 && code <= codes.Values[i-1]:
			errs = append(errs, field.Invalid(path, code, "must be greater than the value before it"))
		}
	}
	return errs
}

func validateConditions(patterns []batchv1.PodFailurePolicyOnPodConditionsPattern, path *field.Path) field.ErrorList {
	var errs field.ErrorList
	if len(patterns) > maxPolicyItems {
		errs = append(errs, field.TooMany(path, len(patterns), maxPolicyItems))
	}
	for i, pattern := range patterns {
		for _, message := range utilvalidation.IsQualifiedName(string(pattern.Type)) {
			errs = append(errs, field.Invalid(path.Index(i).Child("type"), pattern.Type, message))
		}
		errs = append(errs, speccheck.OneOf(path.Index(i).Child("status"), pattern.Status,
			"", corev1.ConditionFalse, corev1.ConditionTrue, corev1.ConditionUnknown)...)
	}
	return errs
}

// validateTemplate refuses pods that would never finish or that no API server accepts.
func validateTemplate(spec *batchv1.JobSpec, path *field.Path) field.ErrorList {
	template, path := &spec.Template, path.Child("template")
	errs := metavalidation.ValidateLabels(template.Labels, path.Child("labels"))
	errs = append(errs, apivalidation.ValidateAnnotations(template.Annotations, path.Child("annotations"))...)
	if len(template.Spec.Containers) == 0 {
		errs = append(errs, field.Required(path.Child("spec", "containers"), ""))
	}
	if seconds := template.Spec.ActiveDeadlineSeconds; seconds != nil && (*seconds < 1 || *seconds > math.MaxInt32) {
		errs = append(errs, field.Invalid(path.Child("spec", "activeDeadlineSeconds"), *seconds, utilvalidation.InclusiveRangeError(1, math.MaxInt32)))
	}
	restartPolicies := []corev1.RestartPolicy{corev1.RestartPolicyOnFailure, corev1.RestartPolicyNever}
	replacementPolicies := []batchv1.PodReplacementPolicy{batchv1.Failed, batchv1.TerminatingOrFailed}
	// podFailurePolicy has to see how a pod ended. So it requires the restartPolicy Never and the
	// podReplacementPolicy Failed.
	if spec.PodFailurePolicy != nil {
		restartPolicies, replacementPolicies = restartPolicies[1:], replacementPolicies[:1]
	}
	errs = append(errs, speccheck.OneOf(path.Child("spec", "restartPolicy"), template.Spec.RestartPolicy, restartPolicies...)...)
	return append(errs, speccheck.OneOf(field.NewPath("spec", "podReplacementPolicy"), *spec.PodReplacementPolicy, replacementPolicies...)...)
}
