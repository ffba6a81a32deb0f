package plan

// Stream is a deterministic random number generator: SplitMix64 (Steele, Lea and Flood, "Fast
// Splittable Pseudorandom Number Generators", OOPSLA 2014). Each part of the simulation has its own
// stream, so that an additional draw in one part changes nothing in the others.
type Stream struct{ state uint64 }

const goldenGamma = 0x9e3779b97f4a7c15

// NewStream derives a stream from a seed and from the name and number of the part that uses it.
func NewStream(seed uint64, part string, number uint64) *Stream {
	h := mix(seed + goldenGamma)
	for _, c := range []byte(part) {
		h = mix(h ^ uint64(c) + goldenGamma)
	}
	return &Stream{mix(h ^ number*goldenGamma)}
}

func mix(z uint64) uint64 {
	z = (z ^ z>>30) * 0xbf58476d1ce4e5b9
	z = (z ^ z>>27) * 0x94d049bb133111eb
	return z ^ z>>31
}

// Next returns 64 random bits.
func (s *Stream) Next() uint64 {
	s.state += goldenGamma
	return mix(s.state)
}

// Below returns a number in [0, n), or 0 if n < 1. The modulo bias is less than n in 2^64.
func (s *Stream) Below(n int) int {
	if n < 1 {
		return 0
	}
	return int(s.Next() % uint64(n))
}

// Between returns a number in [least, most].
func (s *Stream) Between(least, most int64) int64 {
	if most <= least {
		return least
	}
	return least + int64(s.Next()%uint64(most-least+1))
}

// Hit returns true with a probability of ppm in a million. It draws a number even if ppm is 0, so
// that disabling a feature does not shift later draws.
func (s *Stream) Hit(ppm int) bool { return s.Below(1_000_000) < ppm }

// Read fills b with random bytes, so that a Stream can replace crypto/rand.Reader. It never fails.
func (s *Stream) Read(b []byte) (int, error) {
	for i := 0; i < len(b); i += 8 {
		v := s.Next()
		for j := i; j < len(b) && j < i+8; j++ {
			b[j] = byte(v)
			v >>= 8
		}
	}
	return len(b), nil
}
