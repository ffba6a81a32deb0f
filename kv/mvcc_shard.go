package kv

import "sync"

// shard is one part of the hash table, with its own lock. It is padded to 128 bytes, two cache
// lines, to avoid false sharing between the locks of adjacent shards.
type shard struct {
	mu    sync.RWMutex // the writer locks it to modify the table, but not to read it
	table hashTable

	// Only the writer uses the remaining fields.
	operations, deletes int  // since the last rebuild; a delete counts when it is purged
	peak                int  // most keys at once since the last rebuild
	queued              bool // waits for a rebuild
	_                   [47]byte
}

func (s *shard) insert(tag, number uint32) {
	var index []uint64
	if s.table.isFull() {
		// Resize outside the lock, so that readers need not wait.
		index = s.table.resized(s.table.count + 1)
	}
	s.mu.Lock()
	if index != nil {
		s.table.index = index
	}
	s.table.insert(tag, number)
	s.mu.Unlock()
	s.peak = max(s.peak, s.table.count)
}

// load is insert for a store without readers.
func (s *shard) load(tag, number uint32) {
	if s.table.isFull() {
		s.table.index = s.table.resized(s.table.count + 1)
	}
	s.table.insert(tag, number)
	s.peak = max(s.peak, s.table.count)
}

func (s *shard) remove(tag, number uint32) {
	s.mu.Lock()
	s.table.remove(tag, number)
	s.mu.Unlock()
	s.operations++
	s.deletes++
}

// isSparse reports whether the shard has shrunk enough to be rebuilt; see Options.
func (s *shard) isSparse(o *Options) bool {
	return s.operations >= o.RebuildOperationsMin && s.deletes >= o.RebuildDeletesMin &&
		float64(s.table.count) < o.RebuildSparseRatio*float64(s.peak)
}
