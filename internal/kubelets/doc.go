// Package kubelets has the tests that need real kubelets. They need Debian and root, and take too
// long for each change. ".ci/run kubelets" runs them all:
//
//   - TestApps runs the end-to-end tests of Kubernetes' SIG Apps against kubeplan-controllers.
//   - TestScenes plays bad releases and repairs with steering, beside RollingUpdate.
//   - TestPostgreSQL steers the real database of examples/postgresql.
//   - TestRecord plays the scenes of internal/recordings. With -update, it saves them.
//
// The package cluster starts their clusters, and the script setup prepares its programs.
package kubelets
