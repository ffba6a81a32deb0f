package sim

// foundingChecker verifies the founding of the cluster.
type foundingChecker struct{}
