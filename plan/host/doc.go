// Package host has the logic that all programs need to carry out plans, whatever client library
// they use. Package [github.com/kubeplan/kubeplan/plan/host/local] is a complete host for programs
// without a cluster. The [informers example] is a host on the informers of client-go.
//
// A host keeps a [Workload] for each workload, by UID. The host calls [Workload.Reconcile] when an
// object has changed, when the delay [Round].Retry has passed, and at the Wake time of the plan.
// Reconcile meets the requirements that package [plan] has for a host:
//
//   - It plans only if the view (the cache of the host) shows all writes for the workload. A host
//     that starts or becomes the leader calls [New], so Reconcile also waits for the writes of the
//     previous host.
//   - If the result of a write is unknown, Reconcile reads the object directly from the API server.
//     The next plan waits until the view shows what was read. The same applies after the HTTP
//     status 401, 408, 429 or 5xx. If the read fails, Reconcile records the event FailedGet.
//   - It tells the next plans which actions were not done, and lets refusals expire as
//     [plan.Undone] describes.
//
// # The duties of a store
//
// To keep the objects in a database, prefer the local host with one row for each object, as in the
// [database example]. That host does all these duties. But if a kind has a wrapper, you have to
// check its manifests: see [github.com/kubeplan/kubeplan/plan/host/local.Host.Apply].
//
// If other programs write the objects, too, implement [Server] and [View] on your store. Carry out
// each action as the comment of its type says, and keep these rules of the Kubernetes API server.
// Package [github.com/kubeplan/kubeplan/plan/host/hosttest] checks most of them.
//
//  1. Unique UIDs. Give each new object its own metadata.uid, and compare the UID in a Delete.
//     Otherwise a workload takes the pods of an earlier workload of the same name, and a repeated
//     Delete removes a new pod of the same name.
//  2. Creation time. Set metadata.creationTimestamp. Otherwise a CronJob never runs, because its
//     schedule starts at that time.
//  3. Generations. Set metadata.generation to 1, and raise it when the spec changes. Otherwise a
//     Deployment trusts an old status of its ReplicaSets, and exceeds maxSurge or maxUnavailable.
//  4. Resource versions. Give each write a higher decimal resourceVersion, and answer an update of
//     an older version with Conflict. Otherwise a plan overwrites a newer change, or Reconcile waits
//     forever for its own writes.
//  5. Unique names. Answer a second object of the same name with AlreadyExists. Otherwise a request
//     that is sent twice creates two pods, or runs a Job twice. Put a workload without a namespace
//     in "default", or it runs twice. Make a name from generateName, or refuse the object.
//  6. Separate status writes. UpdateStatus writes the status and the annotations. Update writes
//     everything except the status. Otherwise a status write undoes an edit of the spec. Outside
//     the status, write only what differs between Before and After, as a patch does. Otherwise you
//     store what a wrapper has only shown to its planner, such as a temporary policy. Do not let
//     users write the status of a workload: a Job that loses its counts repeats finished work.
//  7. Deletion in two steps. If a pod has a node, or an object has finalizers, a Delete only sets
//     the deletionTimestamp. Remove the object later. Otherwise a Job cannot count its pods, and
//     the processes of a pod are never stopped. Do not wait for the processes of a finished pod, or
//     a StatefulSet never replaces a failed pod.
//  8. Garbage collection. Delete an object when the owners in its ownerReferences are gone.
//     Otherwise pods leak: no planner deletes the pods of a deleted workload.
//     [github.com/kubeplan/kubeplan/plan/sim/components.CollectGarbage] returns the deletions.
//  9. Admission. Admit the writes of users as an API server does. The next section has the rules.
//
// For the policies Keep and Hold, also compare the ResourceVersion of a Delete, if it has one.
// [github.com/kubeplan/kubeplan/plan/host/hosttest.TestConditionalDelete] checks that.
//
// If you run Jobs, also run the planner that the field Cleanup of
// [github.com/kubeplan/kubeplan/plan/workloads.Kind] returns. It removes the finalizer from the pods
// of deleted Jobs.
//
// # Admission
//
// A planner sees only the present object, so it cannot notice a forbidden edit. Most of the harm
// below comes without a Warning. You need not implement these rules: copy the functions from
// the example of [github.com/kubeplan/kubeplan/plan/host/hosttest.TestAdmission], and run it.
//
// Immutable fields. Refuse a change of these fields:
//
//   - The selector of a workload. Otherwise its pods keep running, and are never updated. All kinds
//     but a StatefulSet start further pods beside them.
//   - volumeClaimTemplates, serviceName and podManagementPolicy of a StatefulSet. With a renamed
//     claim template, the next update moves all pods to empty volumes. With another serviceName,
//     each replaced pod gets another DNS name.
//   - template, completions, completionMode, managedBy, backoffLimitPerIndex, successPolicy and
//     podFailurePolicy of a Job. Otherwise the Job mixes two programs, repeats finished work, ends
//     early, or never ends. Kubernetes has exceptions for suspended and for elastic Indexed Jobs.
//   - The node of a pod, and the volume of a claim, once they are set. Otherwise the store loses
//     track of a running process, or a pod gets another disk.
//   - The data of a ControllerRevision. Otherwise a replaced pod gets a template that was never
//     rolled out.
//
// Valid objects. Refuse an invalid object. Otherwise its planner returns an error and replaces no
// lost pod, or an update replaces a working pod with one that cannot start. That example refuses
// the common mistakes, and asks the built-in planners. It accepts many omissions: see package
// [github.com/kubeplan/kubeplan/plan/sim/apiserver]. It also accepts a mistake that is already
// stored, so report the errors of Reconcile.
//
// A fresh start. A new object may be a copy from "kubectl get" or from a backup:
//
//   - Drop its status, except that of a Node. Otherwise a copy of a finished Job never runs.
//   - Replace its UID and its creationTimestamp, and drop its deletionTimestamp. Otherwise the
//     original loses its pods, a CronJob starts a past run, or the copy gets no pods.
//   - Drop the generated selector and labels of a Job, which have the old UID, or refuse that Job.
//     Otherwise it never runs.
//   - Give each new pod the phase Pending, also a pod from a plan. Otherwise a StatefulSet does not
//     create a lost claim again, and the pod waits forever.
//
// Assigned metadata. A manifest lacks the fields that the store has assigned. In an update:
//
//   - Keep the UID. Otherwise the garbage collector deletes all pods.
//   - Keep the creationTimestamp, and count from the stored generation. See duties 2 and 3.
//   - Keep the deletionTimestamp. Otherwise a pod that is being stopped counts as available again.
//   - Refuse a new finalizer on a deleted object. It can keep a StatefulSet from replacing a pod.
//
// As in Kubernetes, an update replaces all other fields, so apply a manifest as a patch. Otherwise a
// volume loses its claimRef, and another claim can get its data. The example leaves that to you.
//
// Template generations. A DaemonSet from a cluster has the annotation
// deprecated.daemonset.template.generation. Ignore the number in an update, and raise the stored one
// when the template changes. Otherwise all pods count as updated, and none gets a new image.
//
// Default completions. A Job without completions and parallelism needs one completion. Store that
// number when the Job gets a parallelism. Otherwise several pods do the same work.
//
// Ordinary edits. Accept the other edits, such as a new image or another number of replicas.
//
// [database example]: https://github.com/kubeplan/kubeplan/blob/main/examples/database/main.go
// [informers example]: https://github.com/kubeplan/kubeplan/blob/main/examples/embed/informers/controller.go
package host
