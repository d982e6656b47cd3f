// Package scheduling holds the rules of the scheduler, the kubelet and the admission plugins of the
// API server. The simulator, the forecast and the diagnosis all use this package, so they cannot
// disagree. internal/conformance compares the rules with the code of Kubernetes.
//
// Start with [New], on a snapshot or on the simulated API server:
//
//	does a pod fit a node?             Cluster.Fit, then Fit.On, Fit.Nodes, Fit.Best, Fit.Preempt
//	does the kubelet admit it?         KubeletRefusal, Cluster.AttachedElsewhere
//	may it be evicted?                 Cluster.MayEvict, Cluster.BudgetStatus, DrainRefusal
//	which volume fits a claim?         Cluster.VolumeFor, Mismatches
//	does the API server admit it?      Cluster.Admit, Cluster.QuotaRefusals
//
// The answer is a list of [Refusal] values, which is empty if all rules are met. A rule treats an
// object as missing only if the list of its kind is complete.
//
// To add a rule of the scheduler, write a function that returns a filter, and add it to the table
// in fit.go. Make the generators in internal/conformance/rules set the new field at random, so that
// the tests compare the rule with Kubernetes.
package scheduling
