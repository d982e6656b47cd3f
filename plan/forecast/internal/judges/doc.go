// Package judges has only tests: the real deploy tools judge what internal/input/release says
// about them. It is a module of its own, because it imports the library of Flux.
//
// A test draws a small release and a change. It installs the release on a real API server, runs
// preview, and then lets the tool carry out the change. Both must agree on whether the change is
// refused, on which objects exist afterward, on which were created again, and on their content.
// preview runs with --base, with a saved cluster, and against the server.
//
// The first command draws a few changes for each judge. The second draws more and other changes,
// and the third repeats one of them:
//
//	go test .
//	go test . -v -seed 7 -draws 300 -asks 50
//	go test . -v -seed 7 -draws 300 -run '/helm4/12$'
//
// recipes_test.go runs the workflows of examples/pull-requests with the real Helm and git. The
// folder health runs examples/health-checks.
//
// declared_test.go lists the known differences. The tests need Helm 4 as "helm" and Helm 3 as
// "helm3" in the PATH. No controller runs, so there are no pods, and no tool waits for them. The
// tests in plan/controllers/e2e cover rollouts.
package judges
