package kv

import "sync"

// shard finds the keys whose hash picks it. Its 128 bytes are two cache lines, so that neighbours' locks do not share one.
type shard struct {
	mu    sync.RWMutex // the writer holds it to change the table, not to read it
	table hashTable

	// The rest is the writer's alone.
	operations, deletes int  // since the last rebuild
	peak                int  // most keys at once since the last rebuild
	queued              bool // waits for a rebuild
	_                   [47]byte
}

func (s *shard) insert(tag, number uint32) {
	var index []uint64
	if s.table.isFull() {
		index = s.table.resized(s.table.count + 1) // before the lock, so that readers do not wait for it
	}
	s.mu.Lock()
	if index != nil {
		s.table.index = index
	}
	s.table.insert(tag, number)
	s.mu.Unlock()
	s.peak = max(s.peak, s.table.count)
}

func (s *shard) remove(tag, number uint32) {
	s.mu.Lock()
	s.table.remove(tag, number)
	s.mu.Unlock()
}

// isSparse says that a rebuild is due.
func (s *shard) isSparse(o *Options) bool {
	return s.operations >= o.RebuildOperationsMin && s.deletes >= o.RebuildDeletesMin &&
		float64(s.table.count) < o.RebuildSparseRatio*float64(s.peak)
}
