package kv

// Frozen says that a snapshot is being read. Writer only; others see Stats.
func (m *Machine) Frozen() bool { return m.snapshot != nil }

// maintained is how things were after the last Maintain.
type maintained struct {
	work, writes uint64 // of the meter, and of the history
	behind       bool   // it left writes to be forgotten
}

// writeOverheadBytes is about what a write in the history takes besides the version that it
// replaced: its entry, and the version of a delete.
const writeOverheadBytes = 64

// HeldBytes estimates the memory of all keys and old versions. transient is the part that will be
// freed without further commands: by Maintain, or when the snapshot ends. Writer only.
func (m *Machine) HeldBytes() (all, transient uint64) {
	old := m.retained - m.reused
	all = uint64(m.dataBytes) + old + (m.history.end-m.history.begin)*writeOverheadBytes
	if m.maintained.behind {
		transient = min(old, m.retained-min(m.retained, m.historyBytes+m.written))
	}
	return all + m.pinned, transient + m.pinned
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
	since := &m.maintained
	m.meter.allow(steps + int(min((m.meter.used-since.work)/KeyWork, catchUpKeysMax)))
	since.behind = m.forget(steps + int(m.history.end-since.writes))
	more = since.behind || m.clean(steps)
	m.meter.endStep()
	since.work, since.writes = m.meter.used, m.history.end
	if !more && !m.Frozen() {
		m.history.shrink()
		more = m.rebuild() || m.pack(steps)
	}
	m.publish()
	return more
}

func (s *store) clean(steps int) (more bool) {
	s.order.mu.Lock()
	oldest := s.order.oldestView()
	s.order.mu.Unlock()
	return s.cells.clean(oldest, steps)
}

// queueIfSparse remembers a shard that has become sparse, once.
func (s *store) queueIfSparse(number int32) {
	if shard := &s.shards[number]; !shard.queued && shard.sparse(&s.options) {
		shard.queued = true
		s.sparse = append(s.sparse, number)
	}
}

// rebuild gives a shard that is still sparse a table of the right length, and says whether there was one.
func (m *Machine) rebuild() bool {
	for len(m.sparse) > 0 {
		number := m.sparse[len(m.sparse)-1]
		m.sparse = m.sparse[:len(m.sparse)-1]
		s := &m.shards[number]
		s.queued = false
		if !s.sparse(&m.options) {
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
