package cluster

import (
	"fmt"

	"github.com/lockstepdb/lockstep/internal/lib/manual"
)

// Contradiction is evidence that some data directory is not the one that the cluster relies on. It
// can't arise from crashes or network faults, and only an operator can resolve it.
type Contradiction struct {
	Kind ContradictionKind
	// Peer is the other node. It is 0 for OutdatedDirectory.
	Peer uint64
	// Index is a log index at or before which the logs differ, for DivergedLogs.
	Index uint64
}

// ContradictionKind says what a Contradiction proves.
type ContradictionKind uint8

const (
	// DivergedLogs means that one of the two nodes has committed an entry that the other lacks or
	// has replaced. No Raft message passes between them.
	DivergedLogs ContradictionKind = iota + 1
	// OutdatedDirectory means that this node has stopped, because its directory is not its newest.
	OutdatedDirectory
	// OutdatedPeer means that the peer has reported OutdatedDirectory.
	OutdatedPeer
	// EarlierCluster means that this node founded an empty cluster, although the peer is a member
	// of an earlier cluster in which this node had another directory.
	EarlierCluster
)

// String returns the kind as a name for APIs and metrics.
func (k ContradictionKind) String() string {
	return [...]string{"", "diverged_logs", "outdated_directory", "outdated_peer", "earlier_cluster"}[k]
}

// Error makes a Contradiction the error of a node that it has stopped.
func (c Contradiction) Error() string { return "this node has stopped, because " + c.String() }

// String returns what the contradiction proves, from the view of the node that reports it, and what
// an operator should do. The first sentence is the evidence, and the others are advice.
func (c Contradiction) String() string {
	const procedure = "see " + manual.Dir + "recovery.md#a-contradiction"
	peer := NodeNumber(c.Peer)
	switch c.Kind {
	case DivergedLogs:
		return fmt.Sprintf("its log and that of node %d differ at or before entry %d, so either may have the only "+
			"copy of acknowledged writes. Keep every data directory, and %s", peer, c.Index, procedure)
	case OutdatedDirectory:
		return "its directory is not the one that it last ran on. Keep every data directory, and " + procedure
	case OutdatedPeer:
		return fmt.Sprintf("node %d has stopped, because its directory is not the one that it last ran on. Keep "+
			"every data directory, and %s", peer, procedure)
	}
	return fmt.Sprintf("it founded an empty cluster, but node %d is a member of an earlier cluster in which it had "+
		"another directory. Keep the directories of both, and %s. If the new cluster is the right one, run "+
		"`lockstep keep-cluster` on each of its founding nodes", peer, procedure)
}
