// Package replicaset plans ReplicaSets: it keeps spec.replicas pods of one template running.
//
// [Plan] takes a ReplicaSet and the objects that exist, and returns a plan: the actions to take
// next. The program that carries them out is called the host. Package
// [github.com/kubeplan/kubeplan/plan] describes the actions, and [the manual] helps you choose a
// host. [The reference] lists what this planner guarantees.
//
// # What a plan does
//
// Let R be spec.replicas, and let B be [Policy].Burst. Let A be the number of active pods that the
// ReplicaSet controls and selects, and let O be the number of orphans that the ReplicaSet adopts. A
// plan has
//
//	creates = min(B, max(0, R - A - O))    deletes = min(B, max(0, A - R))
//
// A plan never both creates and deletes pods. An orphan reduces the creations, because its adoption
// may succeed. An orphan does not increase the deletions, because its adoption may fail. [Plan]
// says which pods are deleted first.
//
// [Policy].ScaleDown chooses among the pods that are equally healthy and have the same deletion
// cost. [Policy].Keep protects the pods that match a label selector, such as busy pods. If K active
// pods match, a plan deletes at most A - K pods.
//
// For example, R is 4, and two pods are ready. The plan is
//
//	create Pod default/web-qqr6r
//	create Pod default/web-gcp9m
//	update-status ReplicaSet default/web: status.availableReplicas none -> 2, ...
//
// The status reports the two pods that exist. The next plan observes four pods and reports four.
//
// # Differences from Kubernetes
//
// The zero [Policy] does what the ReplicaSet controller of Kubernetes 1.37 does with its default
// feature gates. [The list of deviations] has the known differences.
//
// [The list of deviations]: https://github.com/kubeplan/kubeplan/blob/main/internal/conformance/DEVIATIONS.md
// [the manual]: https://github.com/kubeplan/kubeplan/blob/main/docs/embedding.md
// [The reference]: https://github.com/kubeplan/kubeplan/blob/main/docs/guarantees-reference.md#replicaset
package replicaset
