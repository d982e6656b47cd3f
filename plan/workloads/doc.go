// Package workloads is for code that handles any kind of workload: ReplicaSets, Deployments,
// DaemonSets, StatefulSets, Jobs and CronJobs.
//
//   - [Kind] is the table of the kinds: what each planner observes, and how it is called.
//   - [Status], [History], [Undo], [Restart], [Scale] and [SetImage] do what the kubectl
//     commands do. They write nothing: they return the changed workload.
//   - [Pods] returns the pods that a manifest creates.
//   - [WithPolicies] and [PolicyAnnotation] give policies to kinds and to single workloads.
//
// [Kind.Plan] is as pure as the planners, with one exception. For a CronJob that names a time zone,
// it reads the time zone database with [time.LoadLocation]. If your image has no such database,
// import time/tzdata. [cronjob.Plan] takes the zone as input, and reads nothing.
//
// # Equivalents of functions in Kubernetes
//
// You can import these functions without importing k8s.io/kubernetes. Tests compare them with their
// originals.
//
//	in Kubernetes or kubectl            here
//	NodeShouldRunDaemonPod, NewPod      daemonset.ShouldRun, daemonset.NewPod
//	FindNewReplicaSet, MaxUnavailable   rollout.ReplicaSets, rollout.Limits
//	mostRecentScheduleTime              cronjob.ParseSchedule
//	GetPodFromTemplate                  workloads.NewPod
//	ComputeHash, NewControllerRevision  workloads.NewRevision
//	RollbackerFor, ObjectRestarterFn    workloads.Undo, workloads.Restart
package workloads
