package process

import (
	"net"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestTwoProcessesGetDifferentPorts(t *testing.T) {
	first, err := FreePorts(3)
	require.NoError(t, err)
	other := portAllocator{next: first - portsLowest}
	for _, p := range []*portAllocator{&other, &ownPorts} {
		next, err := p.take(1)
		require.NoError(t, err)
		require.NotContains(t, []int{first, first + 1, first + 2}, next)
	}
}

func TestAClaimedPortCanBeListenedOn(t *testing.T) {
	port, err := FreePorts(1)
	require.NoError(t, err)
	l, err := net.Listen("tcp", Loopback(port))
	require.NoError(t, err)
	defer l.Close()
	require.Error(t, tryBind(port))
}

func TestARowOfPortsDoesNotWrapAround(t *testing.T) {
	p := portAllocator{next: portsHighest - portsLowest - 2}
	first, err := p.take(4)
	require.NoError(t, err)
	require.GreaterOrEqual(t, first, portsLowest)
	require.LessOrEqual(t, first+4, portsHighest)
}
