package workload

import "math/rand/v2"

// Distribution is the distribution from which keys are chosen. The names are those of YCSB.
type Distribution string

const (
	// Uniform chooses all keys equally often.
	Uniform Distribution = "uniform"
	// Zipfian favours a few keys, which are scattered over the key space. The most popular key gets
	// 3.8% of the operations. Keys that are inserted during the run are never chosen.
	Zipfian Distribution = "zipfian"
	// Latest favours the most recently inserted keys.
	Latest Distribution = "latest"
	// Hotspot sends 80% of the operations to 20% of the keys, as YCSB does by default.
	Hotspot Distribution = "hotspot"
)

// Distributions lists all distributions.
var Distributions = []Distribution{Uniform, Zipfian, Latest, Hotspot}

const (
	hotOperations = .8
	hotKeys       = .2
)

// zipfian returns the precomputed generator that the distribution needs, if any. Each Source gets a
// copy.
func (d Distribution) zipfian(keys int) zipfian {
	switch d {
	case Zipfian:
		return newZipfian(scrambledItems, scrambledZeta)
	case Latest:
		return newZipfian(float64(keys), zeta(0, keys, 0))
	}
	return zipfian{}
}

// chooseKey returns the number of an existing key, according to the distribution.
func (s *Source) chooseKey() uint64 {
	n := s.workload.inserts.written.Load()
	switch s.workload.o.Distribution {
	case Zipfian:
		return scramble(s.zipfian.rank(s.random.Float64())) % uint64(s.workload.o.Keys)
	case Latest:
		s.zipfian.grow(n)
		return n - 1 - s.zipfian.rank(s.random.Float64())
	case Hotspot:
		return hotspot(&s.random, n)
	}
	return s.random.Uint64N(n)
}

func hotspot(r *rand.Rand, n uint64) uint64 {
	hot := max(1, uint64(hotKeys*float64(n)))
	if hot == n || r.Float64() < hotOperations {
		return r.Uint64N(hot)
	}
	return hot + r.Uint64N(n-hot)
}
