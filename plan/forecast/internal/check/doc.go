// Package check makes all findings. A check is a function from a manifest, a rollout, a change or a
// drain to findings, and changes nothing. checks.go lists the checks in their order.
//
// # Add a finding
//
// Define its reason and severity in internal/reasons/preview.go. Write a function, and add it to a
// list in checks.go. If the problem shows in one state of the cluster, choose stateChecks: then
// only what the change introduces is reported. A new reference is only a row in
// internal/kube/references, and a setting that takes something away is a row in settings.go.
//
// If a check reads another field, add it to readFields, or reports still name it as not checked.
// Advice that deletes an object belongs in advice.go, with a row in TestAdviceIsTrue. This command
// writes docs/reasons.md and the golden files:
//
//	go test ./internal/reasons ./internal/cli -update
package check
