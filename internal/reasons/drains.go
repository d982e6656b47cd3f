package reasons

// What keeps a drain from its end. A replacement that does not start has the reason of its cause.
var (
	DisruptionBudgetExhausted = finding("DisruptionBudgetExhausted", "failure, warning",
		"A PodDisruptionBudget allows no eviction of a pod on the node.",
		"Add a replica, make the other pods of the budget ready, or relax the budget.")
	DisruptionBudgetSyncFailed = finding("DisruptionBudgetSyncFailed", "failure, warning",
		"A PodDisruptionBudget allows no eviction, because its controller cannot compute the expected number of pods.",
		"Use minAvailable with an integer. maxUnavailable and percentages need a controller with a scale subresource.")
	DisruptionBudgetNotObserved = finding("DisruptionBudgetNotObserved", "failure, warning",
		"The disruption controller has not processed a PodDisruptionBudget, so the budget allows no eviction.",
		"If this state persists, check kube-controller-manager.")
	MultipleDisruptionBudgets = finding("MultipleDisruptionBudgets", "failure",
		"Several PodDisruptionBudgets select a pod, so the API server never evicts the pod.",
		"Change the selectors so that each pod has one budget.")
	PodWithoutController = finding("PodWithoutController", "failure",
		"kubectl drain refuses a node with a pod that no controller would replace.",
		"First save the manifest and the data of the pod. Then move or delete the pod, or drain with --force.")
	EmptyDirData = finding("EmptyDirData", "failure",
		"kubectl drain refuses a node with a pod whose emptyDir would be lost.",
		"First copy any data that you need. Then drain with --delete-emptydir-data.")
)
