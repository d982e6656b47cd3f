package check

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/words"
)

// setting is a field that can take something away from a program, with an effect that no simulation
// shows. A report names only such changes: one real upgrade changes about 20 values.
type setting struct {
	// path is in a container, or else in its pod, or else in the object. See [scopes] for the paths
	// that stand for several fields.
	path  string
	takes direction
	// effect follows the old and the new value in parentheses.
	effect string
}

var settings = []setting{
	{"securityContext.runAsUser", otherID, "the program may lose access to the files of the old user"},
	{"securityContext.runAsGroup", otherID, "the program may lose access to the files of the old group"},
	{"securityContext.fsGroup", other, "the files in volumes get other permissions"},
	{"securityContext.runAsNonRoot", becomes("true"), "the container starts only with a numeric user other than root"},
	{"securityContext.readOnlyRootFilesystem", becomes("true"), "the program can write only to volumes"},
	{"securityContext.privileged", leaves("true"), "the program loses its access to the node"},
	{"securityContext.allowPrivilegeEscalation", becomes("false"), "setuid and file capabilities stop working"},
	{"securityContext.capabilities.add", fewerCapabilities, needed},
	{"securityContext.capabilities.drop", moreCapabilities, needed},
	{"securityContext.seccompProfile.type", becomes("RuntimeDefault"), "some system calls fail"},
	{"automountServiceAccountToken", becomes("false"), "Kubernetes adds no token for its API"},

	{"resources.limits.memory", lowerResource, "the container is killed if it needs more"},
	{"resources.limits.cpu", lowerResource, "the container is throttled if it needs more"},
	{"resources.limits.ephemeral-storage", lowerResource, evicted},
	{"terminationGracePeriodSeconds", lower, "the program has less time to stop"},
	{"lifecycle.preStop", removed, "the container stops at once"},
	{"startupProbe", removed, restarted},
	{"startupProbe.initialDelaySeconds", lower, restarted},
	{"startupProbe.periodSeconds", lower, restarted},
	{"startupProbe.failureThreshold", lower, restarted},
	{"livenessProbe.initialDelaySeconds", lower, restarted},
	{"livenessProbe.periodSeconds", lower, restarted},
	{"livenessProbe.timeoutSeconds", lower, restarted},
	{"livenessProbe.failureThreshold", lower, restarted},
	{"spec.activeDeadlineSeconds", lowerLimit, tooLate},
	{"spec.jobTemplate.spec.activeDeadlineSeconds", lowerLimit, tooLate},

	{"containerNames", fewer, "others may need that container"},
	{"env.name", fewer, needed},
	{"env.valueFrom.secretKeyRef.key", fewer, needed},
	{"args", fewerFlags, needed},
	{"volumeMounts.mountPath", fewer, needed},
	{"ports.hostPort", fewer, "clients that rely on this may fail"}, // a nodePort may take its place
	{"hostNetwork", other, "the pods get other addresses"},
	{"dnsPolicy", other, "DNS names may resolve differently"},
	{"spec.persistentVolumeClaimRetentionPolicy.whenDeleted", becomes("Delete"), "the data is deleted with the StatefulSet"},
	{"spec.persistentVolumeClaimRetentionPolicy.whenScaled", becomes("Delete"), "scaling down deletes data"},

	{"servedVersions", fewer, clientsFail},
}

// phrases say in words what has happened to the items of a list. Other settings go by their paths.
var phrases = map[string]string{
	"securityContext.capabilities.add":  "the change no longer adds the capability",
	"securityContext.capabilities.drop": "the change drops the capability",
	"containerNames":                    "the change removes the container",
	"env.name":                          "the change removes the variable",
	"env.valueFrom.secretKeyRef.key":    "no variable is set any more from the Secret key",
	"args":                              "the change removes the flag",
	"volumeMounts.mountPath":            "nothing is mounted any more at",
	"ports.hostPort":                    "the change removes the hostPort",
	"servedVersions":                    "the API no longer serves the version",
}

const (
	needed      = "the program may need that"
	evicted     = "the pod is evicted if it needs more"
	restarted   = "a slow container may be restarted"
	tooLate     = "a longer run fails"
	clientsFail = "clients that rely on this will fail"
)

// direction describes the change of a field if it takes something away. Otherwise it returns "". A
// field that is not set has no values, and one in a list may have many.
type direction func(before, after []string) string

func other(before, after []string) string {
	if slices.Equal(before, after) {
		return ""
	}
	return cmp.Or(words.Some(before), "unset") + " → " + cmp.Or(words.Some(after), "unset")
}

// otherID leaves out a change to root.
func otherID(before, after []string) string {
	return onlyIf(!slices.Contains(after, "0"), other(before, after))
}

func becomes(value string) direction {
	return func(before, after []string) string {
		return onlyIf(slices.Contains(after, value), other(before, after))
	}
}

func leaves(value string) direction {
	return func(before, after []string) string {
		return onlyIf(slices.Contains(before, value), other(before, after))
	}
}

func removed(before, after []string) string {
	return onlyIf(before != nil && after == nil, "is removed")
}

func lower(before, after []string) string {
	if len(before) != 1 || len(after) != 1 {
		return ""
	}
	old, _ := resource.ParseQuantity(before[0]) // both are valid
	next, _ := resource.ParseQuantity(after[0])
	return onlyIf(next.Cmp(old) < 0, other(before, after))
}

// lowerLimit counts a first limit too.
func lowerLimit(before, after []string) string {
	return cmp.Or(lower(before, after), onlyIf(before == nil, other(before, after)))
}

// lowerResource is lowerLimit for a resource, where a limit of 0 is no limit.
func lowerResource(before, after []string) string {
	if slices.Contains(before, "0") {
		before = nil
	}
	return onlyIf(!slices.Contains(after, "0"), lowerLimit(before, after))
}

func fewer(before, after []string) string { return words.Some(uncovered(before, after)) }

// fewerFlags compares only the names of long flags. Other arguments may be secret.
func fewerFlags(before, after []string) string {
	names := func(args []string) []string {
		return strings.Fields(strings.Join(longFlag.FindAllString(strings.Join(args, " "), -1), " "))
	}
	return fewer(names(before), names(after))
}

var longFlag = regexp.MustCompile(`(^|\s)--\w[\w.-]*`)

func fewerCapabilities(before, after []string) string {
	isAll := func(name string) bool { return strings.EqualFold(name, "ALL") }
	return onlyIf(!slices.ContainsFunc(after, isAll), fewer(before, after))
}

func moreCapabilities(before, after []string) string { return fewerCapabilities(after, before) }

func onlyIf(condition bool, text string) string {
	if !condition {
		return ""
	}
	return text
}

// uncovered returns the items that another list lacks.
func uncovered(items, others []string) []string {
	return slices.Compact(generic.Without(items, func(item string) bool { return slices.Contains(others, item) }))
}

// describe says what a change of the setting takes away, or returns "".
func (s setting) describe(before, after scopes) string {
	change := s.takes(before.valuesAt(s.path), after.valuesAt(s.path))
	name := strings.TrimPrefix(strings.TrimPrefix(s.path, "securityContext."), "resources.")
	return onlyIf(change != "", fmt.Sprintf("%s %s (%s)", cmp.Or(phrases[s.path], name), change, s.effect))
}
