package host

import (
	"net"
	"testing"

	"github.com/stretchr/testify/require"
)

// boundListener is a listener that only has an address.
type boundListener struct {
	net.Listener
	ip string
}

func (l boundListener) Addr() net.Addr { return &net.TCPAddr{IP: net.ParseIP(l.ip), Port: 1} }

func TestLoopbackWarning(t *testing.T) {
	t.Parallel()
	warning := func(listen, bound string) string {
		address, l := net.JoinHostPort(listen, "1"), boundListener{ip: bound}
		return loopbackWarning(&Config{PeerAddress: address, AdminAddress: address}, Listeners{Peer: l, Admin: l})
	}
	require.Contains(t, warning("own", "127.0.1.1"), ": peer-address own is 127.0.1.1. ")
	require.Empty(t, warning("own", "10.0.0.1"))
	require.Empty(t, warning("localhost", "127.0.0.1"))
	require.Empty(t, warning("127.0.1.1", "127.0.1.1"))
}
