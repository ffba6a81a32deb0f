package workload

import (
	"sync"
	"sync/atomic"
)

// insertCounter assigns numbers to new keys and tracks which of them have been written. It is like
// YCSB's AcknowledgedCounterGenerator, except that YCSB counts failed inserts as written. Here the
// next insert reuses the key of a failed one, so that no client reads a key that was never written.
//
// The field failed holds the keys that await another attempt. The field outOfOrder holds the
// written keys above the lowest unwritten one, and grows until that key is written, which may take
// several attempts.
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

// begin returns the key number for a new insert: that of a failed insert if there is one, and
// otherwise the next unused number.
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

// end records the outcome of the insert of a key number; written says whether it succeeded. The
// number of a failed insert is reused by a later one.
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
