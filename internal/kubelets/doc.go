// Package kubelets has the tests that need real kubelets. They need Debian and root, and take too
// long for each change. ".ci/run kubelets" runs them all:
//
//   - TestApps runs the end-to-end tests of Kubernetes' SIG Apps against kubeplan-controllers.
//   - TestScenes plays bad releases and repairs with steering, beside RollingUpdate.
//   - TestPostgreSQL steers the real database of examples/postgresql.
//   - TestVolumes follows the manual and why, to give each pod its disk back after a reinstall.
//   - TestAdvice runs the commands that why advises, and checks that they help.
//   - TestRecord plays the scenes of internal/recordings. With -update, it saves them.
//
// With -workloads, TestWorkloads records whole workloads for the tests of plan/why.
//
// The package cluster starts Kubernetes with kubelets, containerd and runc. It needs user
// namespaces, but no Docker. The script setup prepares its programs, or says what the machine
// lacks. Run the tests in this folder, with -timeout 80m -v. To run one scene of steering, or all
// scenes with another version:
//
//	go test -run Scenes/reboot
//	go test -run Scenes -checkout /path
//
// To run some tests of SIG Apps, or all of them against the controllers of Kubernetes:
//
//	go test -run Apps -focus CronJob
//	go test -run Apps -control
//
// A failed test keeps the logs of its cluster, and prints their folder. Timings are noisy, so a
// scene asserts only orders and counts.
//
// Before you rely on a field of a pod's status, add a scene to record_test.go, and read what the
// kubelet says.
package kubelets
