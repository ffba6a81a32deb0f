package cluster

import "slices"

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
	if len(p.inflight) == 0 {
		p.batchLimit.congested = false
	} else if !n.commitWaitsForDisk() {
		p.batchLimit.linkTicks++
		p.batchLimit.congested = p.batchLimit.congested || p.inflight[0].linkTicks > election
		for i := range p.inflight {
			p.inflight[i].linkTicks++
		}
	}
}

// commitWaitsForDisk reports whether this leader's disk is busy, or that of a follower that keeps
// up with the commit index. A follower that lags says nothing about the quorum: its disk may hang,
// or be idle because its link is slow.
func (n *Node) commitWaitsForDisk() bool {
	return n.appendTicks() > 1 || slices.ContainsFunc(n.conf.GetVoters(), func(id uint64) bool {
		diskBusy := n.peers.conditions(id)&(peerResponds|peerDiskIdle) == peerResponds
		return diskBusy && n.peers.follower(id).match >= n.stall.commit
	})
}
