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
// To keep the objects in a store of your own, implement [Server] and [View]. The planners rely on
// these rules of the Kubernetes API server, which
// [github.com/kubeplan/kubeplan/plan/host/hosttest.TestStore] checks.
//
//  1. Unique UIDs. Give each new object its own metadata.uid, and compare the UID in a Delete.
//     Otherwise a workload takes the pods of an earlier workload of the same name, and a repeated
//     Delete removes a new pod of the same name.
//  2. Creation time. Set metadata.creationTimestamp. Otherwise a CronJob never runs, because its
//     schedule starts at that time.
//  3. Generations. Set metadata.generation to 1, and raise it when the spec changes. Otherwise a
//     Deployment trusts an old status of its ReplicaSets, and exceeds maxSurge or maxUnavailable.
//  4. Resource versions. Give each write a higher decimal resourceVersion, and answer an update of an
//     older version with Conflict. Otherwise a plan overwrites a newer change, or Reconcile waits
//     forever for its own writes.
//  5. Unique names. Answer a second object of the same name with AlreadyExists. Otherwise a request
//     that is sent twice creates two pods, or runs a Job twice.
//  6. Separate status writes. UpdateStatus writes the status and the annotations. Update writes
//     everything except the status. Otherwise a status write undoes an edit of the spec. Outside
//     the status, write only what differs between Before and After, as a patch does. Otherwise you
//     store what a wrapper has only shown to its planner, such as a temporary policy. TestStore
//     does not check this last rule.
//  7. Deletion in two steps. If a pod has a node, or an object has finalizers, a Delete only sets
//     the deletionTimestamp. Remove the object later. Otherwise a Job cannot count its pods, and
//     the processes of a pod are never stopped.
//  8. Garbage collection. Delete an object when the owners in its ownerReferences are gone.
//     Otherwise pods leak: no planner deletes the pods of a deleted workload.
//     [github.com/kubeplan/kubeplan/plan/sim/components.CollectGarbage] returns the deletions.
//
// For the policies Keep and Hold, also compare the ResourceVersion of a Delete, if it has one.
// [github.com/kubeplan/kubeplan/plan/host/hosttest.TestConditionalDelete] checks that.
//
// If you run Jobs, also run the planner that the field Cleanup of
// [github.com/kubeplan/kubeplan/plan/workloads.Kind] returns. It removes the finalizer from the pods
// of deleted Jobs.
//
// [informers example]: https://github.com/kubeplan/kubeplan/blob/main/examples/embed/informers/controller.go
package host
