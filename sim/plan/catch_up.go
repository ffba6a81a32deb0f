package plan

// catchUpTime returns how much longer than usual a healed cluster may need to become quiescent
// under the plan's limits. With small messages and few in flight, a member needs many round trips
// to get the entire log, and applying it takes time at the plan's prices. The result is 0 for a
// node's defaults if work is free.
//
// The result is twice the mean catch-up time, because a lost message costs more than its round
// trip.
func (p *Plan) catchUpTime() Duration {
	n, all := &p.Node, Duration(0)
	if n.MessageBytes > 0 && n.Inflight > 0 {
		all += Duration(p.expectedEntries()/entriesWithin(n.MessageBytes)/n.Inflight) * p.roundTrip()
	}
	if chunk := int(n.Knobs.SnapshotChunkBytes); chunk > 0 {
		// A snapshot travels one chunk at a time. A few of them hold a quarter of all written
		// values.
		all += Duration(len(p.Operations)*p.Clients.Padding/4/chunk) * (p.Network.LatencyMin + p.Network.LatencyMax) / 2
	}
	all += Duration(p.expectedEntries()) * entryPrices * (p.Cost.Key + p.Cost.Event)
	return 2 * all
}

// entriesWithin estimates how many log entries fit into a limit in bytes. The result is at least 1,
// because a single entry may exceed any limit.
func entriesWithin(bytes int) int { return max(1, bytes/entryBytes) }

const (
	// entryBytes is the approximate size of an entry with one write.
	entryBytes = 100
	// entriesPerOperation bounds the entries that an operation causes, including retries. The
	// observed value is 4.6.
	entriesPerOperation = 5
	// entryPrices is about how many keys and events an entry costs a node that catches up.
	entryPrices = 4
)

// expectedEntries estimates the length of the log.
func (p *Plan) expectedEntries() int { return entriesPerOperation * len(p.Operations) }

// roundTrip returns the mean time from sending entries to their acknowledgement, including the
// follower's fsync.
func (p *Plan) roundTrip() Duration {
	n := &p.Network
	late := Duration(int64(n.ReorderMax) / 2 * int64(n.ReorderPPM) / 1_000_000)
	return n.LatencyMin + n.LatencyMax + 2*late + (p.Disk.SyncMin+p.Disk.SyncMax)/2
}
