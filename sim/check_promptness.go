package sim

// promptnessChecker verifies that a cluster serves promptly while no fault is active.
type promptnessChecker struct{ w *World }

func (c *promptnessChecker) init(w *World) { c.w = w }
