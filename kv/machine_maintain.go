package kv

// Frozen says that a snapshot is being read. Writer only; others see Stats.
func (m *Machine) Frozen() bool { return m.snapshot != nil }

// maintenanceState is how things were after the last Maintain.
type maintenanceState struct {
	work, writes uint64 // of the meter, and of the history
	backlog      bool   // it left writes to be forgotten
}

// writeOverheadBytes is about what a write in the history takes besides the version that it
// replaced: its entry, and the version of a delete.
const writeOverheadBytes = 64

// HeldBytes estimates the memory of all keys and old versions. transient is the part that will be
// freed without further commands: by Maintain, or when the snapshot ends. Writer only.
func (m *Machine) HeldBytes() (all, transient uint64) {
	old := m.retainedBytes - m.sharedBytes
	all = uint64(m.dataBytes) + old + (m.history.end-m.history.begin)*writeOverheadBytes
	if m.maintenance.backlog {
		transient = min(old, m.retainedBytes-min(m.retainedBytes, m.historyBytes+m.unsegmentedBytes))
	}
	return all + m.snapshotPinnedBytes, transient + m.snapshotPinnedBytes
}

// catchUpKeysMax bounds what one Maintain does beyond its steps: more than one Continue of a node.
const catchUpKeysMax = 1024

// Maintain does background work (forgetting old versions, rebuilding sparse shards, packing) of at most about so many steps and
// says whether there is more to do at once. Call it now and then also if there is not. Writer only.
//
// A step costs about 0.2 to 2 µs. A rebuild costs an index for the shard's keys. Forgetting may
// also take as much work as was done since the last call: otherwise a writer that is never idle
// would replace versions faster than they are freed.
func (m *Machine) Maintain(steps int) (more bool) {
	steps = max(steps, 1)
	since := &m.maintenance
	m.meter.allow(steps + int(min((m.meter.used-since.work)/KeyWork, catchUpKeysMax)))
	since.backlog = m.trimHistory(steps + int(m.history.end-since.writes))
	more = since.backlog || m.clearFreedCells(steps)
	m.meter.endStep()
	since.work, since.writes = m.meter.used, m.history.end
	if !more && !m.Frozen() {
		m.history.shrink()
		more = m.rebuildShard() || m.defragment(steps)
	}
	m.publish()
	return more
}

func (s *store) clearFreedCells(steps int) (more bool) {
	s.btree.mu.Lock()
	oldest := s.btree.oldestView()
	s.btree.mu.Unlock()
	return s.cells.clearFreed(oldest, steps)
}

// queueIfSparse remembers a shard that has become sparse, once.
func (s *store) queueIfSparse(number int32) {
	if shard := &s.shards[number]; !shard.queued && shard.isSparse(&s.options) {
		shard.queued = true
		s.sparseShards = append(s.sparseShards, number)
	}
}

// rebuildShard gives a shard that is still sparse a table of the right length, and says whether there was one.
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
