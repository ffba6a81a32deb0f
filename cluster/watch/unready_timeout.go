package watch

// unreadyElectionsMax is for how many election timeouts a node that is not ready keeps its watchers.
const unreadyElectionsMax = 6

// UnreadyTimeout says when a node ends its watches because it has lagged, or known no leader, for too long: another node may have what they wait for. A node
// that was removed, or is cut off, may take its last leader for the present one permanently, so that readiness decides, for which the leader is asked.
type UnreadyTimeout struct {
	ElectionNanos int64 // how long an election may take
	since         int64 // it has not been ready; 0: it is
}

// Over takes in whether the node is ready.
func (t *UnreadyTimeout) Over(now int64, ready bool) bool {
	switch {
	case ready:
		t.since = 0
	case t.since == 0:
		t.since = now
	}
	return t.since != 0 && now-t.since > unreadyElectionsMax*t.ElectionNanos
}
