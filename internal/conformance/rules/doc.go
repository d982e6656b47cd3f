// Package rules has only tests. They run the scheduler plugins, the admission plugins, the
// disruption controller and the validation of Kubernetes beside internal/kube/scheduling and
// internal/kube/apicheck, on random input. A difference is shrunk to a small counterexample. To
// search further than CI does:
//
//	go test ./rules -rapid.checks 20000 -rapid.seed 7
package rules
