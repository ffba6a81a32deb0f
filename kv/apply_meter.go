package kv

import "math"

// meter counts the work of the writer, so that a step can end in time whatever its commands are.
// Work is counted where it is done: in the functions that search the table or the index, walk the
// history, allocate a version or reorder leases. A command therefore cannot forget a part of its
// cost, as it could with an estimate of its own.
//
// The count differs between nodes, since each frees memory when it suits it. So it decides only
// when a step ends, never a result.
type meter struct {
	used  uint64
	limit uint64 // of used, for the current step
}

// The unit of work is the time in which one byte of an entry is applied, about half a nanosecond.
// The costs below were measured in a store of a million keys, where most accesses miss the cache.
const (
	// KeyWork is about the work of creating or deleting one short key; see Machine.Work.
	KeyWork = 4 << 10

	commandWork = 512  // to decode and check a command, or one operation of a transaction
	findWork    = 512  // to find a key in its hash table
	versionWork = 1024 // to allocate a version and append it to the history
	searchWork  = 2048 // to descend the ordered index or a lease's keys, or to reorder the leases
	visitWork   = 512  // to look at the next key of a range, or at one write of the history
	itemWork    = 256  // to allocate an item of a result
	rehashWork  = 64   // to move an entry of a hash table that is resized

	// searchKeyWork is for each byte of a key that is searched: it is compared some twenty times,
	// and a comparison is several times faster than a copy.
	searchKeyWork = 4
)

// unlimited returns a meter that is never exhausted.
func unlimited() meter { return meter{limit: math.MaxUint64} }

// allow begins a step that may do the work of so many keys.
func (m *meter) allow(keys int) {
	m.limit = m.used + min(uint64(max(keys, 1)), (math.MaxUint64-m.used)/KeyWork)*KeyWork
}

// endStep lifts the limit.
func (m *meter) endStep() { m.limit = math.MaxUint64 }

func (m *meter) charge(work int) { m.used += uint64(work) }

// chargeSearch counts one search for a key among ordered keys.
func (m *meter) chargeSearch(key []byte) { m.charge(searchWork + searchKeyWork*len(key)) }

// exhausted reports whether the step should end at the next opportunity.
func (m *meter) exhausted() bool { return m.used >= m.limit }

// keysLeft is about how many keys the step may still write.
func (m *meter) keysLeft() uint64 { return (m.limit - min(m.used, m.limit)) / KeyWork }

// Work is how much the writer has done since the machine was made, in units of which KeyWork make
// 1 to 2 µs. It is not part of the state. Writer only.
func (m *Machine) Work() uint64 { return m.meter.used }
