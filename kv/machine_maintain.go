package kv

import "github.com/lockstepdb/lockstep/internal/lib/invariant"

// Frozen reports whether a snapshot is in progress. Writer only; other goroutines use Stats.
func (m *Machine) Frozen() bool { return m.snapshot != nil }

// maintenanceState records the situation at the end of the last Maintain call.
type maintenanceState struct {
	work, writes uint64 // meter.used and history.end at that time
	backlog      bool   // the call could not trim all compacted writes
}

// writeOverheadBytes is about the memory that a write in the history takes besides the version that
// it replaced: its historyEntry and, for a delete, the tombstone.
const writeOverheadBytes = 64

// HeldBytes estimates the memory of all keys and old versions. transient is the part that will be
// freed without further commands, by Maintain or at the end of the snapshot. Writer only.
func (m *Machine) HeldBytes() (all, transient uint64) {
	old := m.retainedBytes - m.sharedBytes
	all = uint64(m.dataBytes) + old + (m.history.end-m.history.begin)*writeOverheadBytes
	if m.maintenance.backlog {
		transient = min(old, m.retainedBytes-min(m.retainedBytes, m.historyBytes+m.unsegmentedBytes))
	}
	return all + m.snapshotPinnedBytes, transient + m.snapshotPinnedBytes
}

// catchUpKeysMax bounds the extra trimming that one Maintain call does to keep up with the writes
// since the last call. The unit is the work of writing one key. The bound is more than a node
// applies in one Continue call.
const catchUpKeysMax = 1024

// Maintain does about the given number of steps of background work: it creates the tombstones of a
// large delete, trims the history, rebuilds sparse hash table shards, and defragments memory. It
// reports whether more work is waiting. Call it periodically even if it reported false. Writer
// only.
//
// A step takes about 0.2 to 2 µs, and a rebuild allocates one shard's table. Trimming may also do
// as much work as the writer did since the last call. Otherwise a writer that is never idle would
// replace versions faster than they are freed.
func (m *Machine) Maintain(steps int) (more bool) {
	readersEnded := m.tracked.readersEnded.Load()
	steps = max(steps, 1)
	since := &m.maintenance
	catchUp := min((m.meter.used-since.work)/KeyWork, uint64(m.knobs.CatchUpKeys.Or(catchUpKeysMax)))
	m.meter.allow(steps + int(catchUp))
	more = m.createTombstones()
	written := int(m.history.end - since.writes)
	since.backlog = m.trimHistory(steps + written)
	more = more || since.backlog || m.clearFreedCells(steps)
	m.meter.endStep()
	since.work, since.writes = m.meter.used, m.history.end
	if !more && !m.Frozen() {
		m.history.shrink()
		more = m.rebuildShard() || m.defragment(steps, written)
	}
	m.publish()
	if invariant.Enabled() {
		m.assertMaintained(more, readersEnded)
	}
	return more
}

// clearFreedCells lets the garbage collector free the tombstones of purged keys that no reader can
// see; steps is the most keys to handle. It reports whether more may be left.
func (s *store) clearFreedCells(steps int) (more bool) {
	s.btree.mu.Lock()
	oldest := s.btree.oldestView()
	s.btree.mu.Unlock()
	return s.cells.clearFreed(oldest, steps)
}

// queueIfSparse queues a shard for a rebuild if it has become sparse and is not queued yet.
func (s *store) queueIfSparse(number int32) {
	if shard := &s.shards[number]; !shard.queued && shard.isSparse(&s.options) {
		shard.queued = true
		s.sparseShards = append(s.sparseShards, number)
	}
}

// rebuildShard shrinks the hash table of one queued shard that is still sparse. It reports whether
// it found such a shard.
func (m *Machine) rebuildShard() bool {
	for len(m.sparseShards) > 0 {
		number := m.sparseShards[len(m.sparseShards)-1]
		m.sparseShards = m.sparseShards[:len(m.sparseShards)-1]
		s := &m.shards[number]
		s.queued = false
		if !s.isSparse(&m.options) {
			continue
		}
		index := s.table.resized(s.table.count)
		s.mu.Lock()
		s.table.index = index
		s.mu.Unlock()
		s.operations, s.deletes, s.peak = 0, 0, s.table.count
		m.published.rebuilds.Add(1)
		return true
	}
	return false
}
