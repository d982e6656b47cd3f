// Package refusals distinguishes permanent errors of the API server from temporary errors, and
// moves refused objects to the end of a list.
package refusals

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/plan"
)

// MayHideWork reports whether a plan may be empty only because of undone actions. The planner then
// plans again without them: after an empty plan, a host forgets these actions and sets no timer. A
// namespace that is being deleted never accepts objects again, so nothing is left to try there.
func MayHideWork(result plan.Result, undone []plan.Undone) bool {
	return len(undone) > 0 && result.Empty() && !plan.NamespaceTerminating(undone...)
}

// IsRetried reports whether a planner should repeat an update or a deletion after this answer, and
// must not take the answer as a refusal. An internal error counts as a refusal: a failing webhook
// causes it, and must not block the other objects.
func IsRetried(answer *metav1.Status) bool {
	isStale := answer.Reason == metav1.StatusReasonConflict || answer.Reason == metav1.StatusReasonNotFound ||
		answer.Reason == "" && (answer.Code == 409 || answer.Code == 404)
	return isStale || !IsFinal(answer) && answer.Reason != metav1.StatusReasonInternalError
}

// IsFinal reports whether the API server will refuse the same request again. After any other answer
// the request may even have been carried out: the connection broke, or the API server is
// overloaded, does not accept the credentials at the moment, or gave up waiting for its storage or
// a webhook.
func IsFinal(refusal *metav1.Status) bool {
	switch refusal.Code {
	case 401, 408, 429: // Unauthorized, Request Timeout, Too Many Requests
		return false
	case 0: // not every host passes the code on
		return refusal.Reason == metav1.StatusReasonAlreadyExists
	}
	return refusal.Code < 500
}
