package main

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// The server's memory budgets count 4, 16 or 32 KiB for a buffer of up to that length.
func TestBuffersFitAndAreNoLargerThanCounted(t *testing.T) {
	p := new(bufferPool)
	for _, foreign := range []int{0, 1, 3000, 3 << 10, 8 << 20} {
		p.Put(new(make([]byte, foreign)))
	}
	lengths := []int{0}
	for n := 1; n <= 2<<bufferBitsMax; n *= 2 {
		lengths = append(lengths, n-1, n, n+1)
	}
	for range 2 { // new buffers, and then reused ones
		for _, length := range lengths {
			b := p.Get(length)
			require.Equal(t, length, len(*b))
			require.LessOrEqual(t, cap(*b), max(2*length-1, 1<<bufferBitsMin))
			*b = (*b)[:length/2]
			p.Put(b)
		}
	}
}

func TestBuffersAreReused(t *testing.T) {
	p := new(bufferPool)
	// The average is rounded down, which hides that the race detector drops some buffers.
	require.Zero(t, testing.AllocsPerRun(1000, func() { p.Put(p.Get(33 << 10)) }))
}
