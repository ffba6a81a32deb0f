package cluster

// ReplacementState says how far the replacement of a node has come.
type ReplacementState uint8

// The states of a replacement, in their order.
const (
	NotReplaced           ReplacementState = iota
	ReplacementWaiting                     // the member is marked as lost, and has no successor yet
	ReplacementSnapshot                    // the successor receives a snapshot; only a leader knows
	ReplacementCatchingUp                  // the successor is a learner next to its predecessor
	ReplacementPromoting                   // the predecessor is removed
	ReplacementComplete                    // the successor has taken its place
)

// InProgress reports whether a replacement has begun and is not complete.
func (s ReplacementState) InProgress() bool { return s != NotReplaced && s != ReplacementComplete }

// String returns the state in words, or "" if no replacement is in progress.
func (s ReplacementState) String() string {
	if !s.InProgress() {
		return ""
	}
	return [...]string{"waiting", "snapshot", "catching up", "promoting"}[s-ReplacementWaiting]
}

// ReplacementStatus describes the latest replacement of a node.
type ReplacementStatus struct {
	Node  uint64 // the node's number
	State ReplacementState
	// Old is the instance that is being replaced. It is zero once that has been removed.
	Old Instance
}
