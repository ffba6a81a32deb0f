//go:build simnodes

package kv

// stripe selects the round of defragmentation that copies v. In sim/nodes it must not depend on an
// address, which the seed does not determine: each atomic operation of a copy may delay the node.
func (v *version) stripe() uint64 { return v.modRevision }
