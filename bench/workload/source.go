package workload

import (
	"math/rand/v2"

	"github.com/lockstepdb/lockstep/linearizability/history"
)

// Source generates random iterations. It is not safe for concurrent use, so each goroutine has its
// own.
type Source struct {
	workload *Workload
	pcg      rand.PCG
	random   rand.Rand // draws from pcg
	// serial makes values unique. Its bits from sourceShift up identify the source, and the lower
	// bits are a counter.
	serial  uint64
	zipfian zipfian
}

// sourceShift is the number of low bits of a value's serial number that are a counter; the higher
// bits identify the Source. It allows 68 billion values per Source, and 268 million Sources.
const sourceShift = 36

// cycleKeysBase is the number from which temporary keys are counted. A temporary key is put and
// deleted again within one iteration of the workload.
const cycleKeysBase = 1 << 36

// Source returns a new source. Its operations and keys depend only on seed and on number, the index
// of its goroutine in the run. Its values differ from those of every other source.
func (w *Workload) Source(seed uint64, number int) *Source {
	s := &Source{workload: w, zipfian: w.zipfian, serial: w.sources.Add(1) << sourceShift}
	s.pcg.Seed(seed, uint64(number))
	s.random = *rand.New(&s.pcg)
	return s
}

// Next returns a random iteration, a short sequence of operations. Its kind is drawn with the
// probabilities of the workload's Mix.
func (s *Source) Next() (i Iteration) {
	m := &s.workload.mix
	share := s.random.Float64()
	// drawn reports whether share falls into the next part of the mix.
	drawn := func(probability float64) bool {
		share -= probability
		return share < 0
	}
	switch {
	case drawn(m.Read):
		s.read(&i)
	case drawn(m.Update):
		s.update(&i)
	case drawn(m.Insert):
		s.insert(&i)
	case drawn(m.Modify):
		s.modify(&i)
	case drawn(m.List):
		s.list(&i)
	case drawn(m.Pages):
		s.pages(&i)
	case drawn(m.Txn):
		s.txn(&i)
	case drawn(m.Clear):
		s.clear(&i)
	case m.Cycle > 0: // what is left is the probability m.Cycle, and any rounding error
		s.cycle(&i)
	case m.Several():
		s.list(&i)
	default:
		s.read(&i)
	}
	return i
}

func (s *Source) read(i *Iteration)   { i.add(Step{Kind: history.Get, Key: s.chooseKey()}) }
func (s *Source) update(i *Iteration) { i.add(s.Put(s.chooseKey())) }

func (s *Source) insert(i *Iteration) {
	step := s.Put(0)
	step.Insert = true
	i.add(step)
}

func (s *Source) modify(i *Iteration) {
	key := s.chooseKey()
	i.add(Step{Kind: history.Get, Key: key})
	i.add(s.Put(key))
}

func (s *Source) cycle(i *Iteration) {
	key := cycleKeysBase + s.workload.cycled.Add(1)
	i.add(s.Put(key))
	i.add(Step{Kind: history.Get, Key: key})
	i.add(Step{Kind: history.Delete, Key: key})
}

// chooseKeyRange picks a random range of consecutive existing keys and returns the number of its
// first key. keys is the length of the range.
func (s *Source) chooseKeyRange(keys int) uint64 {
	return min(s.chooseKey(), s.workload.inserts.written.Load()-uint64(keys))
}

func (s *Source) list(i *Iteration) {
	m := &s.workload.mix
	keys := m.Span
	if m.Varied {
		keys = 1 + s.random.IntN(keys)
	}
	i.add(Step{Kind: List, Key: s.chooseKeyRange(keys), Count: keys})
}

func (s *Source) pages(i *Iteration) {
	keys := s.workload.mix.Span
	first := s.chooseKeyRange(StepsMax * keys)
	i.add(Step{Kind: List, Key: first, Count: keys})
	for i.Count < StepsMax {
		first += uint64(keys)
		i.add(Step{Kind: NextPage, Key: first, Count: keys})
	}
}

func (s *Source) txn(i *Iteration) {
	keys := s.workload.mix.Span
	i.add(s.txnStep(s.chooseKeyRange(keys), keys))
}

func (s *Source) clear(i *Iteration) {
	keys := s.workload.mix.Span
	first := cycleKeysBase + s.workload.cycled.Add(uint64(keys)) - uint64(keys)
	fill := s.txnStep(first, keys)
	fill.New = true
	i.add(fill)
	i.add(Step{Kind: DeleteRange, Key: first, Count: keys})
}

// txnStep returns a transaction that puts unique values on the given number of consecutive keys,
// starting at key number first.
func (s *Source) txnStep(first uint64, keys int) Step {
	step := Step{Kind: Txn, Key: first, Count: keys, Serial: s.serial + 1}
	s.serial += uint64(keys)
	return step
}

// Put returns a step that puts a unique value on a key.
func (s *Source) Put(key uint64) Step {
	s.serial++
	return Step{Kind: history.Put, Key: key, Serial: s.serial}
}

func (i *Iteration) add(s Step) {
	i.Steps[i.Count] = s
	i.Count++
}
