package cluster

// A leader refuses puts while its free disk space is below the reserve. It hands over if the voters
// that report room form a quorum. Otherwise it stays: another leader would accept puts until a node
// that the quorum needs has used up its reserve, and then even reads and deletes would fail.

const (
	// A leader with a full disk waits for the ends of fullDiskWaitIntervalsMin intervals, so that
	// the reports of disks that fill at the same pace arrive first. The first end may come at once.
	// With the default timings, a follower measures its disk up to two intervals later, and reports
	// within a third. The wait doubles with each hand-over, so that leadership does not circle
	// among disks that are full now and then.
	fullDiskWaitIntervalsMin = 5
	fullDiskWaitIntervalsMax = 48
	// fullDiskResetIntervals is for how long a disk must have room before the wait is short again.
	fullDiskResetIntervals = 600
)

// fullDiskWait times the hand-overs of a leader whose disk is full.
type fullDiskWait struct {
	backoffIntervals int // what earlier hand-overs add to the wait
	waitedIntervals  int // in a row, as leader with a full disk
	roomIntervals    int // in a row, with room on the disk
}

// handOverIfDiskFull runs at the end of each interval.
func (n *Node) handOverIfDiskFull() {
	w := &n.health.fullDisk
	if w.roomIntervals++; n.diskLow {
		w.roomIntervals = 0
	} else if w.roomIntervals >= fullDiskResetIntervals {
		w.backoffIntervals = 0
	}
	if !n.isLeader() || !n.yieldsForFullDisk() {
		w.waitedIntervals = 0
		return
	}
	wait := fullDiskWaitIntervalsMin + w.backoffIntervals
	if w.waitedIntervals++; w.waitedIntervals < wait || n.transfer.active || n.transfer.waiting || n.isDiskHung() {
		return
	}
	// This leader refuses all puts, so a voter with doubtful links is worth a try.
	to := bestTransferee(n.candidates(func(c candidate) bool {
		return n.peers.has(c.id, peerCanServe) && c.flaws&(peerSlow|peerCannotServe|peerBehind|peerSilent) == 0
	})).id
	if to != 0 {
		*w = fullDiskWait{backoffIntervals: min(2*wait, fullDiskWaitIntervalsMax) - fullDiskWaitIntervalsMin}
		n.handOver(HandOver{To: to, DiskFull: true})
	}
}

// yieldsForFullDisk reports whether this node's disk is full, while a quorum of other voters has
// lately reported that it could accept puts.
func (n *Node) yieldsForFullDisk() bool {
	return n.diskLow && n.peers.quorumHas(n.conf.GetVoters(), peerCanServe)
}
