//go:build linux || darwin

package vfs

import (
	"bytes"
	"math/rand/v2"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestZerosWrittenAheadChangeNothing(t *testing.T) {
	name := filepath.Join(t.TempDir(), "segment")
	f, err := OS().Create(name)
	require.NoError(t, err)
	defer f.Close()
	var want []byte
	grow := func(size int) { want = append(want, make([]byte, max(0, size-len(want)))...) }
	random, ahead := rand.New(rand.NewPCG(1, 2)), 0
	for step := range 500 {
		switch at := random.IntN(3 * zeroAheadBytes); random.IntN(4) {
		case 0:
			require.NoError(t, f.Preallocate(int64(at)))
			grow(at)
		case 1:
			want = want[:min(at/4, len(want))]
			require.NoError(t, f.Truncate(int64(len(want))))
		default:
			b, before := bytes.Repeat([]byte{byte(step) | 1}, 1+random.IntN(2*zeroAheadWriteMax)),
				f.(*osFile).unwritten.from
			_, err := f.WriteAt(b, int64(at))
			require.NoError(t, err)
			grow(at + len(b))
			copy(want[at:], b)
			if f.(*osFile).unwritten.from > max(before, int64(at+len(b))) {
				ahead++
			}
		}
		got, err := os.ReadFile(name)
		require.NoError(t, err)
		require.True(t, bytes.Equal(want, got), "step %d", step)
	}
	require.Positive(t, ahead)
}
