package driver

// SelfReplacer is a Replacer whose store can replace a node that has lost its data without an
// operator. The node keeps its Place.
type SelfReplacer interface {
	Replacer
	// ReplacesItself reports whether the nodes are configured for that. If they are not, the
	// harness acts as the operator, with Leave and Enter.
	ReplacesItself() bool
	// MemberID returns the ID under which the node's data directory takes part in consensus. A
	// replacement must change it. The error means that the directory has no readable ID now.
	MemberID(p Place) (uint64, error)
}
