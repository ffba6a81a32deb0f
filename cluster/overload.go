package cluster

import (
	"slices"

	"github.com/lockstepdb/lockstep/internal/overload"
	"github.com/lockstepdb/lockstep/kv"
)

// While more writes arrive than its quorum's links or disks can carry, a leader refuses those that
// wait too long. Keep-alives overtake the queue, but no batch, so batches on a slow link are small.
// A write that is not refused still waits for the batches in flight: up to 4 s with values of
// 100 kB on a saturated link of 1 MB/s, and up to five syncs on a slow disk.
//
// The leader does not learn that a client without a deadline has hung up, if its write came through
// a follower or a pipeline. Refusals then begin later, when writes expire or fill the queue.

// overtakingMax bounds the keep-alives that overtake for one batch. It is half a batch, so that
// they can't starve other writes.
const overtakingMax = 2048

// slowQueueNanos is the wait from which a full queue is overloaded, and not filled by a burst.
const slowQueueNanos = 2_000_000_000

// refuseIfOverloaded runs at each tick. It spares enough writes to fill the next batch, because on
// a slow disk those wait for longer than overload.WaitNanos under any load.
func (n *Node) refuseIfOverloaded() {
	isLate := func(q queuedProposal) bool {
		return n.clock.now-q.arrived >= overload.WaitNanos && !hasReservedRoom(q.command)
	}
	p, surplus := &n.proposals, n.surplusCommands()
	backlog := slices.ContainsFunc(p.queue[:surplus], isLate)
	refuse := p.overload.Observe(n.clock.now, len(p.queue)+p.open, backlog)
	if !refuse {
		return
	}
	visited := 0
	n.dropQueued(ReasonOverloaded, func(q *queuedProposal) bool {
		visited++
		return visited <= surplus && isLate(*q)
	})
}

// noteFullQueue counts a write that a full and slow queue has refused as abandoned. No write may
// expire in that queue, and cancellations don't reach the leader through a follower or a pipeline.
func (n *Node) noteFullQueue(bytes int) {
	p := &n.proposals
	if p.queuedBytes >= n.config.PendingBytesMax && n.clock.now-p.queue[0].arrived >= slowQueueNanos {
		p.overload.Abandoned(bytes)
	}
}

// surplusCommands returns how many commands are queued ahead of the newest ones that fill a batch.
func (n *Node) surplusCommands() int {
	queue, bytes, work := n.proposals.queue, 0, 0
	for len(queue) > 0 && n.batchHasRoom(bytes, work) {
		q := &queue[len(queue)-1]
		queue, bytes, work = queue[:len(queue)-1], bytes+q.bytes, work+q.cost.Work()
	}
	return len(queue)
}

// prioritizeKeepAlives moves the oldest keep-alives to the front of the queue, unless the next
// batch takes all commands anyway. No command passes a keep-alive, which batchTime relies on.
func (n *Node) prioritizeKeepAlives() {
	if n.surplusCommands() == 0 {
		return
	}
	isKeepAlive := func(q queuedProposal) bool { return q.command.Kind == kv.KeepAlive }
	queue, end := n.proposals.queue, 0
	var keepAlives []queuedProposal
	for i := 0; i < len(queue) && len(keepAlives) < overtakingMax; i++ {
		if isKeepAlive(queue[i]) {
			keepAlives, end = append(keepAlives, queue[i]), i+1
		}
	}
	copy(queue[len(keepAlives):], slices.DeleteFunc(queue[:end], isKeepAlive))
	copy(queue, keepAlives)
}

// batchLimit bounds a batch to what the quorum's links carry in about an election timeout, which is
// longer than their round trip. Time in which a disk is busy does not count: a slow sync takes as
// long for a small batch, which would only lower the throughput.
type batchLimit struct {
	bytes     int // 0: no limit
	linkTicks int // for which the oldest batch in flight has waited, as the oldest, for links
	// congested is set once batches queue up on the links. Two in flight are then enough, even if
	// the distance or Config.AppendsInflightMax allows more.
	congested bool
}

// batchShrinkMax is the most by which a slow link divides Config.MessageBytesMax.
const batchShrinkMax = 64

func (l *batchLimit) isReached(bytes int) bool { return l.bytes > 0 && bytes >= l.bytes }

// onApplied adapts the limit when the oldest batch in flight has been applied. The limit doubles if
// twice that batch would still be in time, unless the batch was far from full.
func (l *batchLimit) onApplied(batch *inflightBatch, c *Config) {
	if 2*batch.linkTicks <= c.ElectionTicks {
		l.congested = false // between distant nodes, there may never be a tick without batches
	}
	bytes := batch.bytes
	switch {
	case l.linkTicks > c.ElectionTicks:
		l.bytes = max(int(c.MessageBytesMax/batchShrinkMax), bytes*c.ElectionTicks/l.linkTicks)
	case l.bytes >= int(c.MessageBytesMax):
		l.bytes = 0
	case 2*l.linkTicks <= c.ElectionTicks && 2*bytes >= l.bytes:
		l.bytes *= 2
	}
	l.linkTicks = 0
}

// timeLinks runs at each tick, and counts it if the batches in flight wait only for links.
func (n *Node) timeLinks() {
	p, election := &n.proposals, n.config.ElectionTicks
	hasBusyDisk := func(v voterProgress) bool {
		responds := v.respondedAt > 0 && n.clock.ticks-v.respondedAt < responseElections*uint64(election)
		return responds && v.flags&flagDiskIdle == 0
	}
	if len(p.inflight) == 0 {
		p.batchLimit.congested = false
	} else if n.appendTicks() <= 1 && !slices.ContainsFunc(n.stall.voters, hasBusyDisk) {
		p.batchLimit.linkTicks++
		p.batchLimit.congested = p.batchLimit.congested || p.inflight[0].linkTicks > election
		for i := range p.inflight {
			p.inflight[i].linkTicks++
		}
	}
}
