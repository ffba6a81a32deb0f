package invariant

import (
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func reconfigure(on bool) {
	configured = sync.Once{}
	Configure(on)
}

func TestAFailurePrintsItsValues(t *testing.T) {
	reconfigure(true)
	require.PanicsWithError(t, `assertion failed: -1 2 0.5 true "a" "b" 1s <nil> a []int`, func() {
		Assert(false, "%d %d %g %t %q %q %v %v %v", -1, uint8(2), 0.5, true, "a", []byte("b"), time.Second, nil, []int{})
	})
	type position struct{ term, index int }
	require.PanicsWithError(t, "assertion failed: it is last: got {term:1 index:2}, want {term:1 index:3}", func() {
		Equal(position{1, 2}, position{1, 3}, "it is last")
	})
}

func TestAssertionsThatAreOffStayOff(t *testing.T) {
	reconfigure(false)
	Configure(true)
	require.NotPanics(t, func() {
		Assert(false, "it holds")
		Equal(1, 2, "they are equal")
	})
}

func TestAssertionsAllocateNothing(t *testing.T) {
	reconfigure(true)
	index, name := uint64(1000), t.Name()
	require.Zero(t, testing.AllocsPerRun(10, func() {
		var key [8]byte
		index++
		Assert(index > 0, "%d %s %q", index, name, key[:])
		Equal(index, index, "they are equal")
	}))
}
