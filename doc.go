// Package kubeplan is the map of the repository, and has no code. The repository holds the workload
// controllers of Kubernetes as pure functions, and what is built on them. The folder docs has the
// manual, and examples has programs to start from.
//
// # Packages for users
//
// A planner takes a workload and the objects that exist, and returns the actions to take:
//
//	replicaset, rollout (Deployments), daemonset, statefulset, job, cronjob
//
// These packages connect planners to programs:
//
//	plan                actions, results and events, and the contract between planners and hosts
//	plan/workloads      all six planners behind one signature, and the verbs of kubectl
//	plan/host           carries plans out against any store
//	plan/host/local     a complete host with a store in memory
//	plan/host/hosttest  tests the store of a host of your own
//	plan/plantest       property tests and a model checker, also for a planner of your own
//
// These packages run the planners ahead of time:
//
//	plan/sim             a simulated cluster on virtual time
//	plan/sim/apiserver   its API server, which is also the store of plan/host/local
//	plan/sim/components  its scheduler, kubelets and garbage collector, as pure functions
//	plan/snapshot        a cluster as it was at one moment
//	plan/forecast        what a change or a drain will do
//	plan/why             why a workload is stuck
//
// The module plan/controllers depends on controller-runtime:
//
//	plan/controllers               the planners as controllers of a real cluster
//	plan/controllers/workloadtest  running pods and injected faults for the tests of operators
//
// The programs are cmd/kubectl-kubeplan and plan/controllers/cmd/kubeplan-controllers.
//
// # Packages for the tests of this project
//
// Later versions keep their exported names, too, but few users need them:
//
//	plan/sim/script             plays kubectl sessions from text files on a simulated cluster
//	plan/sim/script/scripttest  runs such sessions as Go tests
//	plan/sim/table              prints objects as "kubectl get" does
//	plan/controllers/testenv    starts a real control plane with simulated kubelets
//	plan/controllers/e2e        has only tests: the command-line tool on that control plane
//
// # Where a change belongs
//
// Imports point up this list, and layers_test.go checks that:
//
//	plan              the contract
//	internal/planner  what planners share, such as owners, revisions and the validation of specs
//	the planners      their decisions. The properties of a kind are stated in plan/plantest, in the
//	                  files of that kind, and are run by the tests in the planner's folder
//	internal/kube     the rest of Kubernetes, each rule once: scheduling (the rules of the
//	                  scheduler, the kubelet, admission and eviction), apicheck (validation),
//	                  progress (kubectl rollout status), and the tables of kinds and of references
//	internal/input    manifest (all file formats), patch, and release (what deploy tools do)
//	the rest of plan  hosts, the simulation, forecasts and diagnoses
//	internal/cli      the commands, each with its flags in one file, and the kubectl client
//
// internal/conformance compares the planners and the rules with the code of Kubernetes.
// plan/forecast/internal/judges compares the deploy tools with the real programs.
// internal/promise plays the files and commands of earlier versions.
package kubeplan
