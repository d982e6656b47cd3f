// Package forecast says what happens if a change is applied, or if nodes are drained. A CI pipeline
// can call this package before the change reaches the cluster:
//
//	old, err := forecast.Manifests("default", oldManifests)
//	if err != nil {
//		log.Fatal(err)
//	}
//	cluster, err := forecast.Running(time.Now(), old...)
//	if err != nil {
//		log.Fatal(err)
//	}
//	change, err := forecast.Manifests("default", manifests)
//	if err != nil {
//		log.Fatal(err)
//	}
//	report, err := forecast.Preview(cluster, forecast.Change{Manifests: change}, forecast.Options{})
//	if err != nil {
//		log.Fatal(err)
//	}
//	fmt.Print(report)
//
// [Report.Worst] is the verdict. [Running] builds a cluster from the old manifests. To start from a
// real cluster, pass the output of "kubectl get -o yaml" to [snapshot.Read].
//
// [ReadChange] also keeps what only the text of the manifests shows, such as the template of a
// chart.
//
// The change is carried out in a simulated copy of the cluster. Package
// [github.com/kubeplan/kubeplan/plan/sim] lists what is modeled. [Preview a change] has the rules
// for findings.
//
// # What counts as known
//
// [Report.NotChecked] lists each assumption on which a change relies.
//
//   - A running pod is evidence. If a ready pod uses a Secret, a claim, a readiness gate or another
//     scheduler, the new pod can use it too. Existing pods show how long containers take to start.
//     A pod that keeps crashing, or cannot pull its image, stays broken.
//   - Nothing shows how fast a program stops. The forecast assumes one second after its preStop
//     hook, and says so if a downtime or a time limit depends on that. A hook takes as long as it
//     plainly sleeps, so one that waits for a condition counts as quick.
//   - An object is missing only if the change removes it, or if a complete list lacks it. In a
//     saved cluster, the list of a kind in a namespace counts as complete if it is not empty, and
//     has each object that a ready pod uses.
//   - A custom resource of the change, or the command of a Job, may name a Secret. The forecast
//     assumes that this Secret will be created.
//   - What is not simulated cannot fail. Of RBAC objects, CRDs and custom resources, only
//     references and a few immutable fields are checked.
//   - A program works with its new settings. The report names those that take something away, and
//     the changed fields of other objects that no check reads.
//   - If the outcome depends on which node the scheduler picks, the report shows the bad outcome.
//   - Without ResourceSlices, each ResourceClaim gets a device. Without CSIStorageCapacities, each
//     node has enough storage.
//   - Of a HorizontalPodAutoscaler, only minReplicas and maxReplicas count.
//
// # Validation
//
// Without a dry run, the forecast validates workloads, claims, Services, Ingresses, autoscalers,
// PodDisruptionBudgets, ConfigMaps and Secrets. It refuses invalid values, missing fields, fields
// that exclude each other, and changes of immutable fields. It accepts a value that depends on the
// settings of the cluster, such as a NodePort, and a value that was invalid before the change.
//
// # Deploy tools
//
// A hook is deleted and created again, unless its delete policy says otherwise. If a pre hook, a
// sync wave or an object fails, the other forecasts show what happens once it is fixed. Test,
// delete and rollback hooks do not run. With a base, the hooks of the last release are assumed to
// have succeeded, and an object that only the change has is assumed not to exist.
//
// A client-side apply removes a field that the last manifest had, and a server-side apply removes
// it if no other manager owns it. Without [Change.Previous], managedFields show these fields,
// except those that another client has changed after a client-side apply. A key that is dropped
// from the stringData of a Secret counts as removed, although it stays until the Secret is created
// again.
//
// A client-side patch deletes or mixes up entries that share a key, such as one port for TCP and
// UDP. If the version of Helm is unknown and the outcome depends on it, the forecast warns about
// the patch, and simulates a server-side apply of that object.
//
// Known limitation: if a manifest has such entries, the forecast of a server-side apply replaces
// the whole list. So it lacks the entries that other managers have added. A dry run shows them.
//
// A dry run sees the old cluster. Its refusal does not count if the change first modifies the
// cause, such as a quota or a policy.
//
// # Services
//
// Endpoints are computed as by the EndpointSlice controller: from the selector, named ports and
// their protocols, readiness, termination and publishNotReadyAddresses. Services and Ingresses are
// applied at the same time as the workloads. A Service without a ready endpoint before the change
// gets no finding. Deleting a Service is a failure only if an Ingress still uses it. A drain
// follows only Services.
//
// # Drains
//
// A refused eviction is tried again every 5 seconds. An operator, or a workload that the input
// lacks, is assumed to create a copy of its pod when the old pod is gone. The expected number of
// such pods comes from the status of their PodDisruptionBudget. A replacement with a negative
// priority is a placeholder, so it is only a warning if it gets no node.
//
// # What is not modeled
//
//   - Scheduler: other schedulers and profiles, extenders, features that nodes declare, cached
//     images, the default spreading of replicas, and gang scheduling.
//   - Volumes: failures of a provisioner. CSIStorageCapacities are read only from a saved cluster.
//   - Devices: CEL selectors (the report warns), constraints, taints and sharing. In a live
//     cluster, only the ResourceClaims in the namespaces of the change are read. A device counts
//     as taken only on the node of the pod that holds it. The report says if it may miss a holder.
//     A share of a device counts as the whole device. It does not count at all if a pod of another
//     namespace has claimed it through a template.
//   - Admission: quotas for ResourceClaims, exemptions from Pod Security, and webhooks for
//     evictions. Other webhooks and admission policies need a dry run.
//   - Traffic: Services without a selector, IP families, traffic policies, and the delay of proxies
//     and load balancers. Of a route, only the Service and its port are checked. Of a
//     NetworkPolicy, only closed ports and a total ban on egress are checked, and only after the
//     rollout.
//   - RBAC: which verbs a program needs. A role that loses verbs is a note, also if another role
//     gains them. A workload gets a warning only if it loses all its roles.
//   - Deploy tools: the settings of an Application, a Kustomization or a HelmRelease, the health of
//     objects that are no workloads, and the flags of Helm that are no options of --apply-with.
//   - Programs: load, a new image, the effect of a setting, node autoscalers, and operators. So a
//     pod that the policy hold or keep selects stays, and no failover comes before an eviction.
//
// # Large workloads
//
// An incomplete forecast fails a time limit only if the played part already takes longer. A base
// that cannot be simulated whole is an error. Two kinds of workloads are extrapolated, unless they
// have a policy:
//
//   - A DaemonSet that needs many rounds, such as more than 500 nodes with maxUnavailable 1. The
//     forecast checks the new pod on all nodes at once, and adds up their times. If the pod fails
//     on a node, the forecast plays the rollout in order as far as it can.
//   - A new Job that needs many rounds, such as more than 300 completions with parallelism 1. The
//     forecast plays the first 100, and repeats them.
//
// # Structure
//
// Each step has its own [internal package]. Package check validates the manifests. Package apply
// writes them in the order of the deploy tool, and package play simulates the workloads. They
// return outcomes. Package check turns these into findings, and this package renders the report.
//
// [Preview a change]: https://github.com/kubeplan/kubeplan/blob/main/docs/preview.md
// [internal package]: https://github.com/kubeplan/kubeplan/blob/main/plan/forecast/internal
package forecast
