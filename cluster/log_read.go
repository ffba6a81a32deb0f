package cluster

import (
	"slices"

	"go.etcd.io/raft/v3/raftpb"
)

// A leader reads the retained entries (see retainedLog) ahead of each laggard, outside the event
// loop. Raft takes them from logCache.Entries, so its flow control applies as to all others. Until
// they have arrived it gets none, and asks again at the next write, acknowledgement or heartbeat.
// Its documentation does not allow that; TestRaftWaitsForEntriesThatAreBeingRead pins it.

// readMessages is the size of a read, in multiples of Config.MessageBytesMax. The leader holds the
// entries of at most two reads for each laggard.
const readMessages = 2

// LogRead asks the driver to read entries from the log on disk. They are applied and durable.
type LogRead struct {
	// First and Last bound the indexes. The driver may stop after about BytesMax bytes.
	First, Last, BytesMax uint64
	// Entries is the result, which begins at First. It is empty if the read must be tried again.
	Entries []*raftpb.Entry
}

// logReader tracks the node's only read. It outlives a leadership, so that reads can't pile up
// behind a disk that hangs.
type logReader struct {
	pending bool
	peer    uint64 // for which the pending read is, or the last one was
	retryAt uint64 // tick before which no read starts
}

// readAhead holds the entries that were read for one laggard, and that raft has not sent yet.
type readAhead struct {
	entries []*raftpb.Entry
	next    uint64 // the next index that raft sends to the laggard
	newest  uint64 // the first index of the last read
}

// advance drops the entries before next. It drops all if raft has gone back to an earlier index.
func (a *readAhead) advance(next uint64) {
	a.entries, a.next = entriesFrom(a.entries, next), next
}

// end returns the first index that remains to be read.
func (a *readAhead) end() uint64 { return a.next + uint64(len(a.entries)) }

// entriesFrom returns the part of consecutive entries that begins at index, or nil if none does.
func entriesFrom(entries []*raftpb.Entry, index uint64) []*raftpb.Entry {
	if len(entries) == 0 || index < entries[0].GetIndex() || index > entries[len(entries)-1].GetIndex() {
		return nil
	}
	return entries[index-entries[0].GetIndex():]
}

// readForLaggards offers raft the entries that were read, and starts the next read. That may reach
// into the log cache, so that it need not follow each trim with a few entries.
func (n *Node) readForLaggards() {
	c, r := n.log, &n.logReader
	c.readAhead = nil
	var chosen *laggard
	for i := range n.snapshots.laggards {
		l := &n.snapshots.laggards[i]
		a := &l.ahead
		if a.next <= c.base() || a.next > c.offset {
			a.entries = nil
			continue
		}
		c.readAhead = append(c.readAhead, a.entries)
		hasRoom := len(a.entries) == 0 || a.next >= a.newest
		takesTurn := chosen == nil || (chosen.peer <= r.peer && l.peer > r.peer)
		if hasRoom && takesTurn && a.end() <= c.offset {
			chosen = l
		}
	}
	if chosen == nil || r.pending || n.clock.ticks < r.retryAt {
		return
	}
	r.pending, r.peer = true, chosen.peer
	n.effects.LogRead = &LogRead{
		First: chosen.ahead.end(), Last: n.trimmableIndex(), BytesMax: readMessages * n.config.MessageBytesMax,
	}
}

// onLogRead handles EventLogRead. If the entries are gone or damaged, the laggard gets another
// snapshot.
func (n *Node) onLogRead(read *LogRead, failed bool) {
	n.logReader.pending = false
	l := n.findLaggard(n.logReader.peer)
	switch {
	case l == nil || read == nil || read.First != l.ahead.end() || read.First <= n.log.base():
		// Raft has moved on meanwhile.
	case failed || !n.log.matches(read.First, read.Entries):
		n.releaseUnreadable(read.First)
	case len(read.Entries) == 0:
		n.logReader.retryAt = n.clock.ticks + 1
	default:
		l.ahead.entries, l.ahead.newest = slices.Concat(l.ahead.entries, read.Entries), read.First
	}
}

// matches reports whether entries are the log's, from the index first on. Segments also hold
// entries that were overwritten, but those have other terms.
func (c *logCache) matches(first uint64, entries []*raftpb.Entry) bool {
	for i, e := range entries {
		term, err := c.Term(first + uint64(i))
		if err != nil || e.GetIndex() != first+uint64(i) || e.GetTerm() != term {
			return false
		}
	}
	return true
}
