package socket

import (
	"net"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestAConnectionToAReceiverThatStopsDoesNotDrain(t *testing.T) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	defer l.Close()
	c, err := Dial(t.Context(), new(net.Dialer), l.Addr().String(), time.Hour)
	require.NoError(t, err)
	defer c.Close()
	LimitUnsent(c, 64<<10)
	_, waiting := Draining(c)
	require.False(t, waiting)
	go func() { _, _ = c.Write(make([]byte, 32<<20)) }()
	require.Eventually(t, func() bool {
		ago, waiting := Draining(c)
		return waiting && ago > 300*time.Millisecond
	}, time.Minute, 10*time.Millisecond)
}
