package health

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/why/internal/finding"
	"github.com/kubeplan/kubeplan/plan/why/internal/subject"
	"github.com/kubeplan/kubeplan/plan/why/internal/words"
)

func who(obj plan.Object) string { return plan.KindOf(obj).Kind + " " + obj.GetName() }

// IsReady reports whether the conditions of an object say that it works.
// One good condition is not enough: Synced may be true while Ready is unknown.
func IsReady(obj plan.Object) bool {
	isInDoubt := func(c Condition) bool {
		good, isAboutPart := c.meaning()
		return good == "true" && c.Status != good && !isAboutPart
	}
	conditions := Conditions(obj)
	return slices.ContainsFunc(conditions, Condition.IsGood) && !slices.ContainsFunc(conditions, isInDoubt)
}

// serves reports whether a condition says more than that a controller has processed the object.
func serves(c Condition) bool {
	return c.IsGood() && !slices.Contains([]string{"Synced", "Reconciled", "Accepted", "ResolvedRefs"}, c.Type)
}

// WhyConditionIsBad finds a condition that reports a failure.
func WhyConditionIsBad(cluster *subject.Cluster, obj plan.Object) *finding.Finding {
	bad := generic.Filter(Conditions(obj), Condition.isBad)
	if len(bad) == 0 {
		return nil
	}
	isAboutAll := func(c Condition) bool {
		good, isAboutPart := c.meaning()
		return good != "" && !isAboutPart
	}
	c := words.Narrow(bad, isAboutAll)[0]
	state := " reports " + c.Reason
	if c.isOpposite() {
		state = map[string]string{"false": " is not ", "true": " is "}[c.Status] + c.Type
	}
	found := &finding.Finding{
		Cause:  who(obj) + state + words.Saying(words.Excerpt(cmp.Or(c.Message, c.Reason))),
		Detail: fmt.Sprintf("condition %s is %s", c.Type, c.Status),
		// An optional part may be turned off, so its condition alone proves no failure.
		Guess: !isAboutAll(c) && (slices.ContainsFunc(Conditions(obj), serves) || c.Message == "" && !failure.MatchString(c.Reason)),
	}
	if c.Reason != "" {
		found.Detail += ", with the reason " + c.Reason
	}
	if since := c.LastTransitionTime; !since.IsZero() {
		found.Transient = cluster.Since(since.Time) < pods.Patience
		found.GiveTime(cluster.Since(obj.GetCreationTimestamp().Time))
		found.Detail += ". It changed " + cluster.Ago(since.Time)
	}
	if words.Excerpt(c.Message) != c.Message {
		found.Detail += ". Its message is " + words.QuotedBegin(c.Message)
	}
	if others := generic.Without(bad, func(other Condition) bool { return other.Message == c.Message }); len(others) > 0 {
		found.Detail += ". It also reports " + Quote(others)
	}
	// Conditions often hide the details.
	if warning := cluster.LastWarning(obj); warning != nil && warning.Message != c.Message {
		found.Detail += ". It has the Warning " + warning.Reason + words.Saying(warning.Message)
	}
	return found
}

// WhyPhaseIsBad finds a field such as status.phase that reports a failure.
func WhyPhaseIsBad(_ *subject.Cluster, obj plan.Object) *finding.Finding {
	phases := Phases(obj)
	for _, field := range slices.Sorted(maps.Keys(phases)) {
		if badPhase.MatchString(phases[field]) && (field == "phase" || !slices.ContainsFunc(Conditions(obj), serves)) {
			message, _, _ := unstructured.NestedString(objects.Fields(obj), "status", "message")
			return &finding.Finding{
				Cause: fmt.Sprintf("status.%s of %s is %s%s",
					field, who(obj), phases[field], words.SayingBegin(message)),
				Detail: "status." + field + " is " + phases[field],
			}
		}
	}
	return nil
}

// WhyStillTerminating finds a deletion that is overdue.
func WhyStillTerminating(cluster *subject.Cluster, obj plan.Object) *finding.Finding {
	since := obj.GetDeletionTimestamp()
	if since == nil || cluster.Since(since.Time) <= subject.Late {
		return nil
	}
	found := &finding.Finding{Reason: reasons.FinalizerPending, Cause: who(obj) + " is still terminating"}
	if plan.KindOf(obj).Kind == "Namespace" && waitsForGracePeriod(cluster, obj) {
		found.Add("the grace period of its pods is not over yet")
		found.Transient = true
	}
	for _, c := range Conditions(obj) {
		switch {
		case c.Status != "true": // those of a namespace say what remains
		case words.Excerpt(c.Message) == c.Message:
			found.Add("%s", words.Reported(c.Message))
		default:
			found.Add("%s", words.Reported(words.Brief(c.Message)))
			found.AddStep(plan.RefTo(obj), words.Reported(c.Message))
		}
	}
	return found
}

// WhyItWarns quotes a recent Warning of an object that does not report that it is ready.
func WhyItWarns(cluster *subject.Cluster, obj plan.Object) *finding.Finding {
	warning := cluster.LastWarning(obj)
	if warning == nil || IsReady(obj) {
		return nil
	}
	return &finding.Finding{
		Cause:  fmt.Sprintf("%s reports %s%s", who(obj), warning.Reason, words.SayingBrief(warning.Message)),
		Detail: words.Reported(warning.Message),
		// A built-in object has a status that would show a failure.
		Guess: !kinds.IsCustom(plan.RefTo(obj)),
	}
}
