package replica

import "github.com/lockstepdb/lockstep/cluster"

// SnapshotReceiver arbitrates between incoming snapshots. Only one is received at a time, and only
// the one that the node accepted last is installed. The zero value is ready to use.
type SnapshotReceiver struct {
	term       uint64 // term of the leader whose snapshot is being received, or 0
	installing cluster.SnapshotMark
}

// Place is the answer to a request to receive a snapshot, of which only one is received at a time.
type Place uint8

const (
	Busy   Place = iota // another snapshot is being received
	Taken               // the caller may receive, and must then call Received
	Yields              // an earlier leader is sending: abort its transfer, and ask again
)

// Receive asks for permission to receive a snapshot from the leader of the given term; only one is
// received at a time. A later leader preempts an earlier one, whose disk may be hung.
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

// Installs reports whether a snapshot should still be installed. If the node has accepted a newer
// one meanwhile, it should not, and its file may be gone.
func (r *SnapshotReceiver) Installs(mark cluster.SnapshotMark) bool { return r.installing == mark }
