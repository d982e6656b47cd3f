package cronjob

import (
	"cmp"
	"strings"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	apivalidation "k8s.io/apimachinery/pkg/api/validation"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/kubeplan/kubeplan/internal/planner/speccheck"
)

// TimeZone returns the name of the time zone to load for Observed.Zone with time.LoadLocation. The
// name is empty if the CronJob has no time zone. If the zone cannot be loaded, leave Observed.Zone
// nil. [Plan] then returns an error that explains the problem.
//
// Some machines have no time zones installed. A program that imports time/tzdata has its own copy
// of the time zone database.
func TimeZone(cronJob *batchv1.CronJob) string {
	switch {
	case cronJob == nil:
		return ""
	case cronJob.Spec.TimeZone != nil:
		return *cronJob.Spec.TimeZone
	}
	zone, _ := cutTimeZone(cronJob.Spec.Schedule)
	return zone
}

// cutTimeZone splits a schedule such as "CRON_TZ=Europe/Berlin 0 5 * * *". The API server refuses
// such a schedule today, but old CronJobs still have one.
func cutTimeZone(schedule string) (zone, fields string) {
	for _, prefix := range []string{"TZ=", "CRON_TZ="} {
		if zoned, found := strings.CutPrefix(schedule, prefix); found {
			zone, fields, _ = strings.Cut(zoned, " ")
			return zone, strings.TrimSpace(fields)
		}
	}
	return "", schedule
}

// maxNameLength is the limit for the name of a CronJob. The name of a Job adds a suffix to that
// name, and may have at most 63 characters.
const maxNameLength = 52

// hasLongName reports whether the name is too long. No API server limits the name of a custom
// resource, which works as long as the names of its Jobs are valid.
func hasLongName(cronJob *batchv1.CronJob) bool {
	if isNew(cronJob) {
		return len(cronJob.Name) > maxNameLength
	}
	const suffix = len("-29000000") // the minutes since 1970
	isCustom := cronJob.APIVersion != "" && cronJob.GroupVersionKind().Group != batchv1.GroupName
	return isCustom && len(cronJob.Name)+suffix > validation.DNS1123LabelMaxLength
}

// validate reads the schedule. It lists what the API server would refuse, and what is wrong in the
// policy.
func validate(cronJob *batchv1.CronJob, observed Observed, policy Policy) (Schedule, field.ErrorList) {
	if cronJob == nil {
		return Schedule{}, field.ErrorList{field.Required(field.NewPath("cronJob"), "")}
	}
	spec, path := cronJob.Spec, field.NewPath("spec")
	errs := append(speccheck.Name(cronJob), speccheck.Now(observed.Now)...)
	if hasLongName(cronJob) {
		errs = append(errs, field.TooLong(field.NewPath("metadata", "name"), cronJob.Name, maxNameLength))
	}
	schedule, invalid := readSchedule(cronJob, observed.Zone, policy.DaylightSaving)
	for _, err := range invalid {
		// A planner reads no files, so it cannot tell whether the zone exists.
		if err.Detail == unknownZone && observed.Zone == nil && TimeZone(cronJob) != "" {
			err.Detail += ", or the caller has not loaded it into Observed.Zone"
		}
	}
	errs = append(errs, invalid...)
	if deadline := spec.StartingDeadlineSeconds; deadline != nil {
		errs = append(errs, apivalidation.ValidateNonnegativeField(*deadline, path.Child("startingDeadlineSeconds"))...)
	}
	errs = append(errs, speccheck.NonNegative(spec.SuccessfulJobsHistoryLimit, path.Child("successfulJobsHistoryLimit"))...)
	errs = append(errs, speccheck.NonNegative(spec.FailedJobsHistoryLimit, path.Child("failedJobsHistoryLimit"))...)
	errs = append(errs, speccheck.OneOf(path.Child("concurrencyPolicy"), spec.ConcurrencyPolicy,
		"", batchv1.AllowConcurrent, batchv1.ForbidConcurrent, batchv1.ReplaceConcurrent)...)

	job, path := spec.JobTemplate.Spec, path.Child("jobTemplate", "spec")
	errs = append(errs, speccheck.OneOf(path.Child("template", "spec", "restartPolicy"), job.Template.Spec.RestartPolicy,
		corev1.RestartPolicyOnFailure, corev1.RestartPolicyNever)...)
	if job.Selector != nil || job.ManualSelector != nil && *job.ManualSelector {
		errs = append(errs, field.Forbidden(path.Child("selector"), "each Job gets its own selector"))
	}
	errs = append(errs, speccheck.OneOf(field.NewPath("policy", "daylightSaving"), policy.DaylightSaving, EveryMatch, OncePerSlot)...)
	return schedule, errs
}

const unknownZone = "unknown time zone, or it is not installed"

// readSchedule reads the schedule and the time zone.
func readSchedule(cronJob *batchv1.CronJob, zone *time.Location, saving DaylightSaving) (schedule Schedule, errs field.ErrorList) {
	spec, path := cronJob.Spec, field.NewPath("spec")
	_, fields := cutTimeZone(spec.Schedule)
	schedule, err := ParseSchedule(fields)
	switch {
	case err != nil:
		errs = append(errs, field.Invalid(path.Child("schedule"), spec.Schedule, err.Error()))
	case strings.Contains(spec.Schedule, "TZ") && (isNew(cronJob) || spec.TimeZone != nil):
		errs = append(errs, field.Invalid(path.Child("schedule"), spec.Schedule, "use spec.timeZone for the time zone"))
	}
	name := TimeZone(cronJob)
	isKnown := cmp.Or(zone, time.UTC).String() == name
	if (spec.TimeZone != nil || name != "") && (!isKnown || strings.EqualFold(name, "Local")) {
		errs = append(errs, field.Invalid(path.Child("timeZone"), name, unknownZone))
	}
	return schedule.In(zone, saving), errs
}

// isNew reports whether the CronJob does not exist in an API server yet. An API server is less
// strict with a CronJob that exists already.
func isNew(cronJob *batchv1.CronJob) bool { return cronJob.UID == "" }
