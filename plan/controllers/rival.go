package controllers

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// rival notices that kube-controller-manager runs the same kind. Two controllers of one kind undo
// each other's work without end, so this controller stops.
//
// The evidence is the status of a workload: in kube-controller-manager only the controller of that
// kind writes it, and the API server notes the writer in metadata.managedFields.
type rival struct {
	once  sync.Once
	found chan struct{} // closed when err is set
	err   error
}

// rivalManagers are the field managers under which the controllers of Kubernetes write. In k3s and
// in MicroK8s, they are part of a larger program.
var rivalManagers = []string{"kube-controller-manager", "k3s", "kubelite"}

// mayHaveRival reports whether kube-controller-manager has a controller that does the same.
func (r *reconciler) mayHaveRival() bool {
	return !r.dryRun && !r.isCustom() && !r.cleansUp() && isBuiltIn(r.kind.GroupKind())
}

// rivalWrite returns when a controller of Kubernetes last changed the status of an object. The time
// is zero if none did.
func rivalWrite(obj client.Object) (last time.Time) {
	for _, entry := range obj.GetManagedFields() {
		isRival := entry.Subresource == "status" && slices.Contains(rivalManagers, entry.Manager)
		if isRival && entry.Time != nil && entry.Time.After(last) {
			last = entry.Time.Time
		}
	}
	return last
}

// isRivalWrite reports whether a controller of Kubernetes has made a change of a workload. A new
// entry in managedFields does not prove it, since a restore from a backup writes old entries back.
// But such an entry is older than the restored object, and that write cannot change the status.
//
// The times are not compared with the clock of this process, which may differ from the clock of the
// API server.
func isRivalWrite(before, after client.Object) bool {
	written := rivalWrite(after)
	if !written.After(rivalWrite(before)) || written.Before(after.GetCreationTimestamp().Time) {
		return false
	}
	return !equality.Semantic.DeepEqual(statusIn(before), statusIn(after))
}

// lookForRival compares two versions of a workload.
func (r *reconciler) lookForRival(before, after client.Object) {
	if !r.mayHaveRival() || !isRivalWrite(before, after) {
		return
	}
	r.rival.once.Do(func() {
		r.rival.err = fmt.Errorf("kube-controller-manager still runs %ss: it has written the status of %s. "+
			"Add -%s-controller to its flag --controllers, and start this program again",
			r.kind.Kind, client.ObjectKeyFromObject(after), strings.ToLower(r.kind.Kind))
		r.logger.Error(r.rival.err, "this controller stops", "controller", r.name)
		r.events.Event(after, corev1.EventTypeWarning, "ControllerConflict", r.rival.err.Error())
		close(r.rival.found)
	})
}

func (r *reconciler) hasRival() bool {
	select {
	case <-r.rival.found:
		return true
	default:
		return false
	}
}

// checkHealth fails once the controller has stopped. It is a health check of the manager.
func (r *reconciler) checkHealth(*http.Request) error {
	if r.hasRival() {
		return r.rival.err
	}
	return nil
}

// awaitRivals returns an error once all reconcilers have stopped. Until then the program has to go
// on: no other controller runs the remaining kinds.
func awaitRivals(ctx context.Context, reconcilers []*reconciler) error {
	var errs []error
	for _, r := range reconcilers {
		select {
		case <-r.rival.found:
			errs = append(errs, r.rival.err)
		case <-ctx.Done():
			return nil
		}
	}
	return errors.Join(errs...)
}
