package replica

import (
	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/storage"
)

// LogReader is a Driver that has set cluster.Config.ReadsLog.
type LogReader interface {
	// ReadLog starts to read entries from the log on disk. The driver calls the function ReadLog
	// outside the event loop, and passes its event to the node.
	ReadLog(*cluster.LogRead)
}

// ReadLog performs a read, and returns the event for the node. The error is for the operator's log.
// After one that may pass, such as a lack of file descriptors, the node asks again.
func ReadLog(s *storage.Store, read *cluster.LogRead) (cluster.Event, error) {
	entries, err := s.ReadEntries(read.First, read.Last, int64(read.BytesMax))
	read.Entries = entries
	return cluster.LogReadEvent(read, storage.Unreadable(err)), err
}
