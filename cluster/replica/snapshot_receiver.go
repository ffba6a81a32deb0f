package replica

import "github.com/lockstepdb/lockstep/cluster"

// SnapshotReceiver decides about snapshots that come from leaders: one is received at a time, and only the one that was accepted last is installed. The zero
// value is ready.
type SnapshotReceiver struct {
	term       uint64 // of the leader whose snapshot is being received; 0: none is
	installing cluster.SnapshotMark
}

// Place is what becomes of a snapshot that a leader wants to send.
type Place uint8

const (
	Busy   Place = iota // another snapshot has a right to the place
	Taken               // until Received
	Yields              // an earlier leader's has it: its transfer is to be ended, and then Receive is asked again
)

// Receive asks for the place of the one that is being received, for the snapshot of a term's leader. A later leader takes it from an earlier one, whose
// disk may hang.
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

// Received frees the place, whatever came of the transfer.
func (r *SnapshotReceiver) Received() { r.term = 0 }

// Install notes which snapshot the node has accepted.
func (r *SnapshotReceiver) Install(mark cluster.SnapshotMark) { r.installing = mark }

// Installs says whether a snapshot is still to be installed: a newer one that was accepted meanwhile takes its place, and its file may be gone.
func (r *SnapshotReceiver) Installs(mark cluster.SnapshotMark) bool { return r.installing == mark }
