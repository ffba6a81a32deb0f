package versions

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/require"
)

// The bitset gives the same answers as a scan of all keys, at any size.
func TestSpaceFindsAndCounts(t *testing.T) {
	for _, size := range []int{1, 63, 64, 65, 4096, 9000} {
		r := rand.New(rand.NewPCG(uint64(size), 1))
		names := make([]string, size)
		for i := range names {
			names[i] = fmt.Sprintf("%06d", i)
		}
		s := newKeyspace(names, true)
		there := make([]bool, size)
		for round := range 300 {
			k := r.IntN(size)
			there[k] = r.IntN(3) == 0
			s.set(int32(k), entry{present: there[k]})
			if round%50 == 49 { // and back again
				s.set(int32(k), entry{present: !there[k]})
				s.rollBack(len(s.undo) - 1)
			}
			lo := r.IntN(size + 1)
			hi := lo + r.IntN(size+1-lo)
			next, previous, count := hi, lo-1, int64(0)
			for i := hi - 1; i >= lo; i-- {
				if there[i] {
					next = i
					count++
					previous = max(previous, i)
				}
			}
			require.Equal(t, int32(next), s.next(int32(lo), int32(hi)), "%d: next in %d to %d", size, lo, hi)
			require.Equal(t, int32(previous), s.previous(int32(hi), int32(lo)), "%d: previous in %d to %d",
				size, lo, hi)
			require.Equal(t, count, s.count(int32(lo), int32(hi)))
		}
	}
}
