package replica

import "github.com/lockstepdb/lockstep/cluster"

// SnapshotReceiver arbitrates between incoming snapshots. Only one is received at a time, and only
// the one that the node accepted last is installed. The zero value is ready to use.
type SnapshotReceiver struct {
	term       uint64 // term of the leader whose snapshot is being received, or 0
	installing cluster.SnapshotMark
}

// Place is the result of SnapshotReceiver.Receive: whether the caller may receive a snapshot now.
type Place uint8

const (
	Busy   Place = iota // another snapshot is being received
	Taken               // the caller may receive, and must then call Received
	Yields              // an earlier leader is sending: abort its transfer, and ask again
)

// Receive asks for permission to receive a snapshot from the leader of the given term; only one is
// received at a time. If the transfer in progress is from an earlier term, Receive returns Yields
// and the caller must abort that transfer, because the old leader's disk may be hung.
func (r *SnapshotReceiver) Receive(term uint64) Place {
	switch {
	case r.term == 0:
		r.term = term
		return Taken
	case term > r.term:
		return Yields
	}
	return Busy
}

// Received ends the incoming transfer, whether or not it succeeded, so that another may begin.
func (r *SnapshotReceiver) Received() { r.term = 0 }

// Install records which snapshot the node has accepted.
func (r *SnapshotReceiver) Install(mark cluster.SnapshotMark) { r.installing = mark }

// Installs reports whether mark is the snapshot that the node accepted last. Any other snapshot
// must not be installed, and its file may be gone.
func (r *SnapshotReceiver) Installs(mark cluster.SnapshotMark) bool { return r.installing == mark }
