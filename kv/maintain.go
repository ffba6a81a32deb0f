package kv

// Frozen says that a snapshot is being read. Writer only; others see Stats.
func (m *Machine) Frozen() bool { return m.snapshot != nil }

// Maintain does background work (forgetting old versions, rebuilding sparse shards, packing) of at most about so many steps and
// says whether there is more to do at once. Call it now and then also if there is not. Writer only.
//
// A step costs about 0.2 to 2 µs. A rebuild costs an index for the shard's keys.
func (m *Machine) Maintain(steps int) (more bool) {
	steps = max(steps, 1)
	more = m.forget(steps) || m.clean(steps)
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
