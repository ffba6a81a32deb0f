package workload

import (
	"sync"
	"sync/atomic"
)

// insertCounter assigns numbers to new keys and tracks which of them have been written. It is like
// YCSB's AcknowledgedCounterGenerator, except that YCSB counts failed inserts as written. Here the
// next insert reuses the key of a failed one, so that no client reads a key that was never written.
//
// failed holds the keys that await another attempt. outOfOrder grows until the lowest unwritten key
// is written, which may take several attempts.
type insertCounter struct {
	// written is the number below which all keys exist. Reads choose among those keys.
	written atomic.Uint64

	mu         sync.Mutex
	next       uint64              // the lowest key that was never assigned
	failed     []uint64            // keys to assign again
	outOfOrder map[uint64]struct{} // written keys that follow a key that is not written yet
}

// init sets the number of preloaded keys.
func (n *insertCounter) init(keys int) {
	n.next = uint64(keys)
	n.written.Store(n.next)
}

// begin returns the key for a new insert.
func (n *insertCounter) begin() uint64 {
	n.mu.Lock()
	defer n.mu.Unlock()
	if last := len(n.failed) - 1; last >= 0 {
		key := n.failed[last]
		n.failed = n.failed[:last]
		return key
	}
	n.next++
	return n.next - 1
}

// end records whether the insert of key succeeded.
func (n *insertCounter) end(key uint64, written bool) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if !written {
		n.failed = append(n.failed, key)
		return
	}
	if n.outOfOrder == nil {
		n.outOfOrder = map[uint64]struct{}{}
	}
	n.outOfOrder[key] = struct{}{}
	for next := n.written.Load(); ; next++ {
		if _, written := n.outOfOrder[next]; !written {
			return
		}
		delete(n.outOfOrder, next)
		n.written.Store(next + 1)
	}
}
