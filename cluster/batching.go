package cluster

import "cmp"

// A batch costs the same syncs and messages whatever its size, so a leader lets its queued writes
// wait for others when that costs them little:
//
//   - While a batch is in flight and the leader's disk is busy. The next one could only wait for
//     that disk.
//   - Under a heavy load, for up to batchWaitNanos, until they are a batch's share of the writes
//     that were lately concurrent.
//
// That share follows from the distance. The pipeline is one batch deep, plus one for each
// batchWaitNanos of the round trip. Between near nodes all concurrent writes therefore share a
// batch, and between distant nodes no write waits for the round trip of another.
//
// A single client never waits, because its write is all that was concurrent. Nor does a full batch.

const (
	// batchWaitNanos is the longest that a write waits for others, unless the disk is busy.
	batchWaitNanos = 2_000_000
	// batchWritesEnough is the size from which a batch waits for no timer. Many clients that all
	// share one batch would be idle while the nodes work, and the nodes while the clients do.
	batchWritesEnough = 16
	// batchBytesEnough is the same in bytes, from which those are most of a batch's cost.
	batchBytesEnough = 64 << 10
	// A load is heavy while it is more than heavyLoadWrites ahead of one write in each
	// heavyLoadGapNanos. Under a lighter load, few writes would arrive during a wait.
	heavyLoadGapNanos = 1_000_000
	heavyLoadWrites   = 32
	// concurrencyWeight is the number of batches over which a rising concurrency is averaged.
	// Otherwise each write of a second client would make a busy one wait.
	concurrencyWeight = 8
	// pipelineDepthMax is enough for a round trip of 256 ms at any load.
	pipelineDepthMax = 128
	// batchesPerDepth is how many batches may be in flight for each level of the pipeline.
	batchesPerDepth = 2
)

// batchPolicy estimates a leader's load and distance, and decides how large its batches should be.
// All times are those of clock.now.
type batchPolicy struct {
	// aheadNanos is how far the writes up to lastArrival are ahead of heavyLoadGapNanos.
	aheadNanos, lastArrival int64
	// peak is the most writes that were open at once since the last proposal. concurrency is
	// concurrencyWeight times its average, which rises slowly and falls at once.
	peak, concurrency int
	roundTrips        [2]int64 // the newest is first; 0: not measured
}

// onArrival records a write, with which that many are open.
func (b *batchPolicy) onArrival(now int64, open int) {
	b.aheadNanos = max(0, b.aheadNanos-(now-b.lastArrival)) + heavyLoadGapNanos
	b.aheadNanos = min(b.aheadNanos, 2*heavyLoadWrites*heavyLoadGapNanos)
	b.lastArrival, b.peak = now, max(b.peak, open)
}

// onProposal records a batch, with which that many writes are open.
func (b *batchPolicy) onProposal(open int) {
	peak := max(b.peak, open)
	averaged := b.concurrency + peak - b.concurrency/concurrencyWeight
	b.peak, b.concurrency = 0, min(averaged, peak*concurrencyWeight)
}

// onCommit records how long an entry waited for its commit after the leader's own sync. That is the
// round trip to the quorum, without the time of the disks.
func (b *batchPolicy) onCommit(nanos int64) { b.roundTrips = [2]int64{max(1, nanos), b.roundTrips[0]} }

// depth returns the depth of the pipeline. A single slow commit does not change it.
func (b *batchPolicy) depth() int {
	roundTrip := min(b.roundTrips[0], cmp.Or(b.roundTrips[1], b.roundTrips[0]))
	return int(min(1+roundTrip/batchWaitNanos, pipelineDepthMax))
}

// wantedWrites returns for how many writes a batch should wait. heavyWrites is heavyLoadWrites.
func (b *batchPolicy) wantedWrites(heavyWrites int) int {
	if b.aheadNanos <= int64(heavyWrites)*heavyLoadGapNanos {
		return 1
	}
	concurrent := (b.concurrency + concurrencyWeight/2 - 1) / concurrencyWeight // halves round down
	return min(concurrent/b.depth(), batchWritesEnough)
}

// waitEnd returns until when a batch may wait whose first write arrived at that time. Between near
// nodes it gives up early if writes have stopped arriving, as when their clients pause. Between
// distant nodes clients return in groups, and only a longer wait joins those.
func (b *batchPolicy) waitEnd(firstArrival int64) int64 {
	end := firstArrival + batchWaitNanos
	if b.depth() == 1 {
		end = min(end, b.lastArrival+heavyLoadGapNanos)
	}
	return end
}

// waitForWrites reports whether the queued writes should wait for others. If only a timer would end
// that wait, it asks the driver for one.
func (n *Node) waitForWrites() bool {
	p := &n.proposals
	if n.appends.withEntries > 0 && len(p.inflight) > 0 {
		return !n.queueFillsBatch()
	}
	wanted := p.policy.wantedWrites(n.knobs.HeavyLoadWrites.Or(heavyLoadWrites))
	isEnough := len(p.queue) >= wanted || p.queuedBytes >= batchBytesEnough
	left := p.policy.waitEnd(p.queue[0].arrived) - n.clock.now
	if !n.config.Wakes || isEnough || left <= 0 || n.queueFillsBatch() {
		return false
	}
	n.effects.WakeNanos = left
	return true
}

// queueFillsBatch reports whether the queued writes leave no room for another in their batch.
func (n *Node) queueFillsBatch() bool {
	p := &n.proposals
	return !n.batchHasRoom(p.queuedBytes, 0) || n.surplusCommands() > 0
}

// canPropose reports whether the limits on batches in flight allow another one, and no large
// delete is pending.
//
// By default, only the time on the wire allows more than two. They may not hold more bytes than two
// full ones, which would queue up on a narrow link, and at most two wait for the leader's disk.
func (n *Node) canPropose() bool {
	p := &n.proposals
	limit := cmp.Or(n.config.AppendsInflightMax, batchesPerDepth)
	if n.largeDeletePending() || n.appends.withEntries >= limit {
		return false
	}
	if p.batchLimit.congested {
		limit = min(limit, batchesPerDepth)
	} else if n.config.AppendsInflightMax == 0 && n.batchHasRoom(p.inflightBytes()/batchesPerDepth, 0) {
		limit *= p.policy.depth()
	}
	return len(p.inflight) < limit
}

// inflightBytes returns the size of all batches in flight.
func (p *proposalQueue) inflightBytes() (bytes int) {
	for i := range p.inflight {
		bytes += p.inflight[i].bytes
	}
	return bytes
}
