package watch

// unreadyElectionsMax is for how many times ElectionNanos a node may lag or know no leader
// before it ends its watches.
const unreadyElectionsMax = 6

// UnreadyTimeout decides when a node ends its watches because it has lagged, or known no leader,
// for too long. Another node may have the changes that the watchers wait for. The decision uses the
// node's readiness, which is confirmed with the leader, because a removed or partitioned node may
// keep believing in its last leader permanently. Watches with Request.Local are exempt.
type UnreadyTimeout struct {
	ElectionNanos int64 // how long an election may take: two election timeouts
	since         int64 // when the node became unready; 0 if it is ready
}

// Over records whether the node is ready at time now, in nanoseconds, and reports whether it has
// been unready for more than unreadyElectionsMax times ElectionNanos.
func (t *UnreadyTimeout) Over(now int64, ready bool) bool {
	switch {
	case ready:
		t.since = 0
	case t.since == 0:
		t.since = now
	}
	return t.since != 0 && now-t.since > unreadyElectionsMax*t.ElectionNanos
}
