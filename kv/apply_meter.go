package kv

import "math"

// meter counts the writer's work, so that a step of Continue or Maintain ends in time whatever its
// commands are. Work is charged where it is done: in the functions that search the hash table or
// the B-tree, walk the history, allocate a version or reorder leases. A command therefore cannot
// omit part of its cost, as it could with an estimate of its own.
//
// The count differs between nodes, because each node frees memory at its own pace. So it may decide
// only when a step ends, and never a result.
type meter struct {
	used  uint64
	limit uint64 // the current step ends when used reaches this value
	// visits counts the keys that iterators have fetched from the B-tree. It decides nothing, and
	// so shows whether their callers have charged for them.
	visits uint64
}

// Work is counted in units of about half a nanosecond, the time to apply one byte of a log entry.
// The costs below were measured in a store of a million keys, where most accesses miss the CPU
// cache.
const (
	// KeyWork is about the work of creating or deleting one short key; see Machine.Work.
	KeyWork = 4 << 10

	commandWork = 512  // to decode and check a command, or one operation of a transaction
	findWork    = 512  // to find a key in its hash table
	versionWork = 1024 // to allocate a version and append it to the history
	searchWork  = 2048 // to search the B-tree or a lease's keys, or to fix the lease heap
	visitWork   = 512  // to visit the next key of a range, or one write of the history
	itemWork    = 256  // to allocate an item of a result
	rehashWork  = 64   // to move an entry of a hash table that is resized

	// searchKeyWork is charged for each byte of a search key. The key is compared about twenty
	// times, and a comparison is several times faster than a copy.
	searchKeyWork = 4
)

// unlimited returns a meter that is never exhausted.
func unlimited() meter { return meter{limit: math.MaxUint64} }

// allow begins a step that may do as much work as writing the given number of keys.
func (m *meter) allow(keys int) {
	m.limit = m.used + min(uint64(max(keys, 1)), (math.MaxUint64-m.used)/KeyWork)*KeyWork
}

// endStep removes the work limit that the method allow has set.
func (m *meter) endStep() { m.limit = math.MaxUint64 }

func (m *meter) charge(work int) { m.used += uint64(work) }

// chargeSearch charges one search for key in an ordered structure.
func (m *meter) chargeSearch(key []byte) { m.charge(searchWork + searchKeyWork*len(key)) }

// exhausted reports whether the work limit is reached, so that the caller should pause at the next
// opportunity.
func (m *meter) exhausted() bool { return m.used >= m.limit }

// visitsLeft returns how many more keys may be visited before the current work limit is reached.
func (m *meter) visitsLeft() uint64 { return (m.limit - min(m.used, m.limit)) / visitWork }

// Work returns the writer's total work since the machine was created. KeyWork units take 1 to 2 µs.
// The count is not part of the replicated state. Writer only.
func (m *Machine) Work() uint64 { return m.meter.used }

// Visits returns how many keys, deleted ones included, the writer has fetched from the B-tree since
// the machine was created. It is counted independently of Work. Writer only.
func (m *Machine) Visits() uint64 { return m.meter.visits }
