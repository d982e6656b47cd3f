# The deviations that no single snapshot shows. The type row in deviations.go has the fields.

- kind: ReplicaSet, Deployment, StatefulSet, DaemonSet
  title: A write is refused during a rollout or a scale-down
  kubernetes: ends the sync, which can hold the rollout back and leave more old pods available
  ours: >-
    The other writes continue, so a broken template is still rolled out. With any template, a
    ReplicaSet, a DaemonSet, or a StatefulSet with Parallel or Recreate still deletes its other old
    or surplus pods. No fewer pods are available than at the lowest point of Kubernetes without the
    refusal. But that shortage can last: a StatefulSet with Recreate starts no new pod while one old
    pod cannot be deleted.
  ourRisk: too few pods run
  advice: Do not rely on a refusal to stop a rollout or a scale-down. Remove its cause, or roll back.

- kind: StatefulSet, DaemonSet
  title: An update cannot delete a pod
  kubernetes: tries the same pod again, so the update of a StatefulSet stops there
  ours: >-
    A DaemonSet without a surge and a Parallel StatefulSet skip the pod, and update the others
    within maxUnavailable.
  ourRisk: too few pods run
  advice: To stop an update, use a partition or OnDelete.

- kind: StatefulSet, DaemonSet
  title: >-
    A wrapper drops the creations until other pods are gone, or the deletions of a surge until all
    new pods exist
  kubernetes: has no wrappers
  ours: The planner waits for the dropped action, so each waits for the other forever.
  ourRisk: the workload is stuck
  advice: Do not let the wrapper wait for an action that comes in a later plan.

- kind: Deployment
  title: The template changes after every plan, and maxSurge is 0 or used up
  kubernetes: creates the new ReplicaSet and scales down old ones in one sync, so the rollout goes on
  ours: Each plan only creates an empty ReplicaSet, so no new pod starts.
  ourRisk: the workload is stuck
  advice: Keep each template until its first pod exists.

- kind: Deployment
  title: With Recreate, the ReplicaSet of a rollback cannot be updated
  kubernetes: ends the sync, so the running pods stay
  ours: The running pods are deleted, and no new pods start until the refusal ends.
  ourRisk: too few pods run
  advice: Remove the cause that the Warning FailedUpdate names, or undo the rollback.

- kind: Deployment
  title: With Recreate, several old ReplicaSets have pods, and one of them cannot be updated
  kubernetes: ends the sync at that ReplicaSet, so the newer ones keep their pods
  ours: The other old ReplicaSets are scaled to 0, and no new pods start until the refusal ends.
  ourRisk: too few pods run
  advice: Remove the cause that the Warning FailedUpdate names.

- kind: Deployment
  title: The API server refuses to update a ReplicaSet again and again
  kubernetes: logs the error, and records no event
  ours: From the second refusal on, the Deployment gets the Warning FailedUpdate.

- kind: Deployment
  title: The selector requires a value of the label pod-template-hash
  kubernetes: creates ReplicaSets endlessly
  ours: The selector is an error.

- kind: Deployment
  title: The annotation deprecated.deployment.rollback.to is set. kubectl has not set it for years
  kubernetes: rolls back
  ours: The annotation has no effect.

- kind: Deployment
  title: The last pods of an old ReplicaSet beyond revisionHistoryLimit are terminating
  kubernetes: >-
    deletes the ReplicaSet. Its pods are then missing in status.terminatingReplicas, and with
    Recreate new pods may start beside them.
  ours: The ReplicaSet stays until its last pod is gone.

- kind: DaemonSet
  title: A pod is not available, or must leave its node, while other pods are created
  kubernetes: starts a surge only after its deletions have succeeded
  ours: >-
    One plan deletes and creates. While a deletion is late or refused, each such pod can add one pod
    to nodes + maxSurge.
  ourRisk: too many pods run
  advice: Leave room for two pods on each node. The Warning FailedDelete names a refused deletion.

- kind: DaemonSet
  title: >-
    With maxSurge, an unavailable pod gets its replacement while another node finishes its surge
  kubernetes: gives the freed part of maxSurge to the next node in the same sync
  ours: The replacement takes the freed part, so the next node gets its new pod later.

- kind: DaemonSet
  title: An orphan cannot be adopted during an update without maxSurge, and new pods are refused, too
  kubernetes: ends the sync at the adoption, and deletes no pod
  ours: >-
    The first plan, and the first plan after a restart, expect the adoption to succeed. If no other
    node lacks its pod, they delete all unavailable old pods, even those that would recover.
  ourRisk: too few pods run
  advice: Remove the cause of the refusals. The deleted pods are then replaced.

- kind: DaemonSet
  title: A failed pod is deleted during an update without maxSurge, and its replacement is refused
  kubernetes: updates no pod until it has seen the deletion, and then stops at the refusal
  ours: >-
    No pod is missing yet. So the plan that deletes the failed pod also deletes the unavailable old
    pods of other nodes, even those that would recover.
  ourRisk: too few pods run
  advice: Remove the cause that the Warning FailedCreate names. The deleted pods are then replaced.

- kind: DaemonSet
  title: A node with an unavailable old pod also has a duplicate to delete
  kubernetes: deletes the duplicate, and then updates all nodes in one sync
  ours: >-
    The other nodes are updated one plan earlier. By then a pod may be missing, or maxSurge may be
    used up, so the update can go on later than in Kubernetes.

- kind: DaemonSet
  title: A node joins before each plan, and the host plans only once per tick
  kubernetes: has no such host
  ours: Each plan creates a missing pod. So unavailable old pods stay until no more nodes join.
  ourRisk: the workload is stuck
  advice: Let the host plan again as soon as it sees its writes.

- kind: StatefulSet
  title: With the policy replaceBrokenPods, new pods are refused while old pods are not ready
  kubernetes: has no such policy, and deletes no further pod
  ours: >-
    The policy still deletes each old pod that stays unready for long enough to count as broken.
  ourRisk: too few pods run
  advice: Correct the template, or roll back. The Warning FailedCreate names the cause.

- kind: StatefulSet
  title: With Parallel, kubelets keep rejecting two pods, and the host plans only once per tick
  kubernetes: scales down and updates, since each creation succeeds
  ours: >-
    Each plan creates one of the two pods. So a scale-down, or the update of unavailable pods, can
    wait forever.
  ourRisk: the workload is stuck
  advice: Let the host plan again as soon as it sees its writes.

- kind: StatefulSet
  title: >-
    The selector requires a value of a label that the controller sets, such as
    apps.kubernetes.io/pod-index
  kubernetes: creates pods that the selector does not match
  ours: The selector is an error.

- kind: Job
  title: The selector is empty, with manualSelector
  kubernetes: adopts every pod of the namespace that has no controller
  ours: The selector is an error.

- kind: Job
  title: >-
    The selector of an Indexed Job requires a value of the label
    batch.kubernetes.io/job-completion-index
  kubernetes: creates pods endlessly
  ours: The selector is an error.

- kind: Job
  title: >-
    ttlSecondsAfterFinished is extended so late that the host's cache lacks the edit when the old
    TTL ends
  kubernetes: reads the Job again, and keeps it
  ours: The Job is deleted.
  ourRisk: data is lost
  advice: Extend the TTL some minutes before it ends.

- kind: CronJob
  title: The schedule is edited, and the new schedule was due since the last run
  kubernetes: starts that run at its next sync, unless another run is due by then
  ours: The run starts at once.
  ourRisk: extra work runs
  advice: Set startingDeadlineSeconds in the same edit.

- kind: CronJob
  title: Daylight saving time begins or ends
  kubernetes: omits some runs, for example in time zones that skip midnight
  ours: Every local time that matches the schedule is found.
