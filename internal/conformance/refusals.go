package conformance

import (
	"errors"
	"fmt"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/sim/apiserver"
)

// refuses reports whether a lasting refusal, such as "delete Pod", covers a request.
func refuses(refusal, request string) bool {
	return refusal != "" && strings.HasPrefix(request+" ", refusal+" ")
}

// passingRefusal refuses the next writes to one object. Its zero value refuses nothing.
type passingRefusal struct {
	object    string // "Pod web-0". New pods with generated names are one object: "Pod web-*".
	accepted  int    // the number of writes that succeed first
	refused   int    // the number of writes that then fail
	byWebhook bool   // or else by a quota
}

// answer returns the error for a write, or nil.
func (r *passingRefusal) answer(target plan.Ref) error {
	if r.refused == 0 || r.object != fmt.Sprintf("%s %s", target.Kind, target.Name) {
		return nil
	}
	if r.accepted > 0 {
		r.accepted--
		return nil
	}
	r.refused--
	if r.byWebhook {
		return apierrors.NewInternalError(errors.New("failed calling webhook"))
	}
	return apiserver.OverQuota(target)
}
