package statefulset

import (
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/plan"
)

// Application is the input of [Steer]: StatefulSets that Kubernetes runs, and their pods.
type Application struct {
	// Now is the current time.
	Now time.Time
	// StatefulSets are the parts of the application, such as its zones or node groups. Each has the
	// update strategy OnDelete. They are updated in this order, so sort them if they come from a
	// cache. Pass all of them: the pods of a StatefulSet that is left out are not counted.
	StatefulSets []*appsv1.StatefulSet
	// Pods are the pods of the StatefulSets, in any order. Pods of other workloads are ignored.
	Pods []*corev1.Pod
	// Claims are optional. They show whether the deletion of a pod would delete its data. Read them
	// from the API server, after the StatefulSets. The claims of the pods that a plan without them
	// deletes, or names in a [plan.WaitPerson], are enough. Other claims are ignored.
	Claims []*corev1.PersistentVolumeClaim
	// Facts is optional. Steer calls it once for each pod that the StatefulSets keep, except for
	// terminating and finished pods. It must not block or change the pod: ask your application
	// before you call Steer. If a pod did not answer, report it as Unknown.
	Facts func(*corev1.Pod) PodFacts
	// MaxUnavailable is the number of pods that may be down at once. 0 means 1. Steer never
	// takes down pods of two StatefulSets at once.
	MaxUnavailable int
	// BrokenAfter is how long a pod may be not ready until it counts as broken. Then an outdated pod
	// may be replaced beyond the bound, if the kubelet reports its failure: see [Steer]. 0 means 10
	// minutes. Choose a time that is longer than a healthy pod needs to start and to catch up.
	//
	// A pod in CrashLoopBackOff may be ready for a moment after each restart. So once the back-off
	// has grown to five minutes, each restart beyond the fifth counts as five minutes. The time
	// before a reboot of the node does not count.
	BrokenAfter time.Duration
	// Pause is a reason to stop the update. Empty means that the update goes on. During a pause, the
	// plan deletes no pod and names no held pod. If a pod is outdated, the first action is a
	// [plan.WaitPaused]. Kubernetes still uses the new template for each pod that it creates, for
	// example after an eviction.
	Pause string
	// Veto is optional. It returns a reason not to delete a working pod while the pods in down are
	// down, or "" to allow the deletion. Steer then tries the next pod of the same StatefulSet. Use
	// Veto to keep one replica of each shard when MaxUnavailable is more than 1. Veto is not asked
	// about a pod that is down already. It must not block or change its arguments.
	//
	// down includes the pods that this plan has chosen so far. For a missing pod, it has a
	// placeholder with only the namespace, the name, and the labels of the template.
	Veto func(pod *corev1.Pod, down []*corev1.Pod) string
}

// PodFacts is what only the application knows about a pod. The zero value says nothing.
type PodFacts struct {
	// Leader marks a pod to replace last: when all other pods of all StatefulSets are updated and
	// none is down. The leader may change during the update. Several leaders are replaced in the
	// usual order. A leader that is Behind stops the update of the other pods, but not its own.
	// [Steer] has the rule for a leader that is not ready.
	Leader bool
	// Behind counts the pod as down although it is ready, for example while it catches up.
	// Such a pod never counts as broken. If the pod is outdated, it is replaced first, like any pod
	// that is down. A leader still waits for its turn.
	Behind bool
	// Unknown says that the pod has not answered. While such a pod is ready, it counts as down and
	// is not deleted, since it may be the leader. Unknown is ignored for a pod that is not ready, so
	// a pod that crashes does not block its own fix.
	Unknown bool
	// Restart counts the pod as outdated although it has the newest revision, for example after a
	// change of its configuration. Restart must be false for the pod that replaces it, or the
	// restarts never end. So derive it from the UID, the creation time or an annotation of the pod,
	// and never from its name.
	Restart bool
	// Hold is a reason not to delete the pod, such as "a backup is running". Empty means that the
	// pod is not held. A hold prevents neither an eviction nor a scale-down.
	//
	// Use Hold if a pod needs preparation before its deletion, such as a switchover or a drain.
	// Hold the pod, begin the preparation when a Wait of the type [plan.WaitPodHeld] names the pod,
	// and end the hold when the pod is prepared. A hold never expires. So do not hold a leader that
	// is not ready or has no follower: that leader cannot hand over, and would block the update.
	Hold string
	// Rank orders the pods of one StatefulSet: a lower rank is replaced first. Among pods of the same
	// rank, the highest ordinal is first. A pod does not wait for a lower rank that is held or has a
	// veto, and a leader is last whatever its rank is.
	Rank int
}

// Steer says which pods to delete now in order to update StatefulSets that Kubernetes runs with the
// update strategy OnDelete. Kubernetes creates the new pods. The plan has only Deletes and Waits. A
// plan without a Delete says what it waits for. A plan without any action means that all pods are
// updated and available.
//
// # Working pods
//
// A pod is outdated if it does not have status.updateRevision, or if it is to be restarted. A pod
// is down if it is missing, terminating, being evicted, not yet ready for minReadySeconds, Behind
// or Unknown. Each other pod is a working pod.
//
// Steer updates one StatefulSet after the other, from the highest ordinal down, and the leaders at
// the very end. It deletes a working pod only if at most MaxUnavailable pods are down afterward,
// all of them in one StatefulSet. It deletes none during a scale-down. If each StatefulSet elects
// its own leader, call Steer for one StatefulSet at a time.
//
// A ready pod may be between two crashes. So during an update, an updated pod that has crashed is
// down until it has run for twice as long as before plus one minute, or for ten minutes. An
// outdated pod in that state is the first working pod to be deleted. Steer cannot foresee the first
// crash, so set minReadySeconds.
//
// # Outdated pods that are down
//
// One bound applies: at most MaxUnavailable replacements are unfinished, all in one StatefulSet. A
// replacement is unfinished from the deletion of a pod until its new pod works. So a template that
// crashes or cannot start costs at most MaxUnavailable pods, unless the kubelet reports that
// further pods fail. An outdated pod that is not ready is replaced:
//
//   - As a rule, at once, within the bound. The failed attempt of an earlier template goes first,
//     and a pod that has only just gone down goes last.
//   - If it may still lead, after BrokenAfter, and after the other pods that are not ready.
//   - After BrokenAfter, beyond the bound, if the kubelet reports the longest back-off, or an error
//     of the image or the configuration before the first start, and nothing else runs in the pod.
//   - At once, beyond the bound, if no container has ever run, the pod has such an error or no node,
//     and an updated pod of its StatefulSet works.
//
// A new pod that has run for BrokenAfter and never crashed may be waiting for a quorum. It no longer
// holds back the pods that have been down for that long.
//
// While more than MaxUnavailable pods are down, or pods of two StatefulSets, a pod that is ready
// stays. With OrderedReady, the first rule then waits for BrokenAfter, too. A bad template can cost
// one more pod after that time, because Kubernetes replaces no pod above the one that is down.
//
// # Pods that have to stay
//
// A held pod is skipped within its StatefulSet, but the next StatefulSet and the leaders wait for
// it. When only holds block the update, a [plan.WaitPodHeld] names each held pod that would be
// deleted next. It names a working pod only while no pod is down.
//
// With OrderedReady, Kubernetes creates no pod while a lower ordinal is unavailable. So if web-1 is
// unavailable, Steer does not delete web-2, and deletes web-0 only if web-0 is down, too.
//
// After a canceled scale-down with whenScaled: Delete, a pod may still own its claims, and deleting
// the pod would delete its data. If Claims show that, the pod stays, and a [plan.WaitPerson] names
// the claim. If Claims lack a claim of the pod, Steer can only be cautious: with OrderedReady and
// whenScaled: Delete, it deletes the pod only while the status counts all pods as available, and
// otherwise asks you to check the claims. That caution ends if whenScaled changes, so pass Claims.
//
// No pod is deleted while a StatefulSet is being deleted, or its status does not reflect its spec.
//
// # Calling Steer
//
// Call Steer again when a StatefulSet or a pod has changed, and at the time Wake. Wake is at most
// 10 seconds away while the plan waits for Facts or Veto. If the pods that are down have blocked
// the update for BrokenAfter, a [plan.WaitPerson] names a pod, and a command that helps. For pods
// that keep failing and recovering, that takes longer, and needs the metadata.managedFields of the
// StatefulSets.
//
// The rules hold only if the input shows your earlier deletions, and a cache may be out of date.
// So if a plan made from a cache deletes a pod, names a held pod or asks a person, plan again:
//
//  1. List the pods from the API server, without a resourceVersion, and ask them for their facts.
//  2. Get the StatefulSets, and then list the pods again.
//  3. Call Steer with these objects and the saved facts. Report a pod with a new UID as Unknown.
//  4. Get the claims of each pod that the plan deletes or names in a [plan.WaitPerson], and call
//     Steer again with them. Repeat that if the plan names another pod.
//  5. Carry out the last plan. Send the preconditions of each Delete: the UID, and with Facts also
//     the resourceVersion that the pod had in step 1.
//
// The module plan/controllers does that for you. Only one program at a time may steer an
// application. No read can foresee a failure, an eviction or a scale-down that follows it, or a
// deletion that the API server carries out after its request has timed out.
//
// The error lists the fields of the Application that are invalid.
func Steer(app Application) (plan.Result, error) {
	if errs := validateApplication(app); len(errs) > 0 {
		return plan.Result{}, errs.ToAggregate()
	}
	if waits := waitForStatus(app.StatefulSets); len(waits.Actions) > 0 {
		return waits, nil
	}
	s, errs := observeApplication(app)
	switch {
	case len(errs) > 0:
		return plan.Result{}, errs.ToAggregate()
	case !s.isUpdating:
		return s.waits(s.waitForLastOldPod()), nil
	case app.Pause != "":
		return s.waits(s.waitForResume(app.Pause)), nil
	}
	due, vetoes := s.due()
	if len(due) == 0 {
		return s.waits(s.waitForPerson(), s.waitForTimer(), s.waitForVeto(vetoes)), nil
	}
	return plan.Assemble(s.deleteOrName(due, app.Facts != nil), s.waits(), plan.Result{Wake: s.waitForTimer().Wake}), nil
}

// deleteOrName returns a Delete for each pod, or a Wait that names the pod if it has to stay.
func (s steering) deleteOrName(due []podToDelete, hasFacts bool) plan.Result {
	var result plan.Result
	for _, pod := range due {
		switch owned, isAtRisk := s.claimRisk(pod.member); {
		case pod.held:
			result.Actions = append(result.Actions, waitFor(plan.WaitPodHeld, pod.Pod,
				"the update waits for pod %s, which is held: %s", pod.Name, s.facts[pod.Pod].Hold))
			result.Wake = s.now.Add(factsPeriod)
		case isAtRisk:
			result.Actions = append(result.Actions, s.waitForClaimOwners(pod.member))
			if owned != nil {
				return result // the later pods keep their turn
			}
		default:
			result.Actions = append(result.Actions, deletePod(s.partOf[pod.Pod].set, pod, hasFacts))
		}
	}
	return result
}

// factsPeriod is how often to ask for the facts again. It is the default period of a probe.
const factsPeriod = 10 * time.Second
