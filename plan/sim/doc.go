// Package sim is a Kubernetes cluster in memory, on virtual time: an API server (package
// [apiserver]), a scheduler, kubelets and other components (package [components]), and hosts that
// run planners. The tests of this module use it, and you can use it to test your own planners and
// operators.
//
//	c := sim.New(sim.Options{Nodes: 3})
//	c.AddHost(workloads.ReplicaSet(replicaset.Policy{}))
//	c.Create(web)               // takes effect at once
//	c.Advance(5 * time.Second)  // what follows from it happens now
//
// Time stands still until [Cluster.Advance], [Cluster.RunUntil] or [Cluster.RunUntilQuiet] moves
// it. There are no goroutines, no clock, and no random source but the seed: the same calls always
// give the same history. [Cluster.OnWrite] calls a function after each write: check your bounds
// there.
//
// A simulation can start from the objects of a real cluster: [Cluster.Load] stores them unchanged.
// List the kinds that you have read completely in Options.Known. If a pod needs a missing object of
// such a kind (for example a Secret, a ServiceAccount or a StorageClass), the pod fails as in the
// real cluster. Missing objects of other kinds cause no failure. So you need no permission to read
// Secrets.
//
// [Cluster.SetImage] sets the behavior of containers. [Cluster.SetNodeSilent], [Cluster.Exit] and
// [Cluster.Evict] inject faults into nodes and pods. [Cluster.Fail], [Cluster.Lag], [Cluster.Crash]
// and [Cluster.SetChaos] inject faults into hosts.
//
// # What is modeled
//
// The rules are those of Kubernetes 1.37:
//
//   - Scheduler filters: cordons, taints, node selectors, required node and pod affinity, topology
//     spread constraints, host ports, nominated pods, and resources (with sidecars, pod-level
//     resources and in-place resizes).
//   - Node scores: preferred node and pod affinity, ScheduleAnyway, PreferNoSchedule, and an
//     estimate of the free resources.
//   - Preemption: the choice of the victims and of the node, with PodDisruptionBudgets.
//   - Volumes: binding, zones, attach limits, ReadWriteOncePod, disks that only one node can
//     attach, in-tree volume types, and CSIStorageCapacities.
//   - Devices: the number of devices of each driver in the ResourceSlices, also as extended
//     resources.
//   - Containers: start times, stop times, failures, and settings and image names that keep a
//     container from starting. Nodes may be NotReady or Unknown.
//   - Admission: ResourceQuotas, LimitRanges, Pod Security in the version that a namespace pins,
//     the default StorageClass, and volume expansion.
//   - Evictions: PodDisruptionBudgets, with unhealthyPodEvictionPolicy.
//   - Validation, which tolerates most missing fields. So a test can leave out what it does not
//     need, such as the handler of a probe.
//
// The [conformance tests] compare these rules with the code of Kubernetes on random input. The
// validation accepts a few invalid manifests. The other rules have one known difference: topology
// spread constraints always ignore terminating pods, and count no pods if the selector is empty.
// The scheduler does neither while it evaluates a preemption or adds nominated pods.
//
// # How the kubelets differ from real ones
//
// A test compares the simulated kubelet with recordings of real ones. These differences remain:
//
//   - A status is never late. A real one lags by seconds, so a container that exits at once can look
//     ready. During a postStart hook, a real container runs while its status is ContainerCreating.
//   - Each exit shows as terminated. After a failed liveness probe, a real container goes from
//     running to running, and its pod may stay ready.
//   - CrashLoopBackOff follows after one second. A real container can stay terminated for a minute.
//   - A container that runs is started. A real one is started only when its startup probe passes.
//   - ImagePullBackOff stays. On a real node, it alternates with ErrImagePull.
//   - An error of the configuration shows at once, without ContainerCreating.
//   - There is no StartError. A container that cannot start waits, and its pod stays Pending. A real
//     one is restarted with a back-off, and its pod is Running.
//   - A deleted container that never ran keeps its waiting state. A real one ends as
//     ContainerStatusUnknown.
//   - A kubelet never restarts. When a real one does, its pods can be unready for a moment.
//   - A node never reboots: the containers of a silent node keep running. After a real reboot, they
//     are terminated with the reason Unknown, and start again, the init containers first.
//   - A container that has run needs no Secret or ConfigMap again. A real one cannot restart
//     without them.
//   - A new image in the spec of a pod restarts its container only with Options.RestartOnNewImage.
//
// The simulated kubelet also runs no probes and no hooks, records no events, and waits for each
// claim of a pod, even if no container mounts it.
//
// [conformance tests]: https://github.com/kubeplan/kubeplan/blob/main/internal/conformance/README.md
package sim
