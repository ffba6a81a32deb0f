package host

import (
	"context"
	"net"
	"os"
	"strings"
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
	machine, err := os.Hostname()
	require.NoError(t, err)
	isOrdinary := !strings.Contains(machine, "localhost") && net.ParseIP(machine) == nil
	resolve := func(_ context.Context, host string) ([]string, error) {
		return []string{map[string]string{"own": "127.0.1.1", "near": "127.0.1.2", "far": "10.0.0.2"}[host]}, nil
	}
	for _, c := range []struct {
		listen, bound, peers string
		warns                bool
	}{
		{"own", "127.0.1.1", "own far", true},
		{"own", "127.0.1.1", "own near far", true},
		{machine, "127.0.1.1", "own", isOrdinary},
		{machine, "127.0.1.1", "own near", false},
		{"own", "127.0.1.1", "own near", false},
		{"own", "127.0.1.1", "own", false},
		{"own", "10.0.0.1", "own far", false},
		{"localhost", "127.0.0.1", "own far", false}, // as with a proxy on the same machine
		{"127.0.1.1", "127.0.1.1", "own far", false},
	} {
		config := Config{PeerAddress: net.JoinHostPort(c.listen, "1")}
		for host := range strings.FieldsSeq(c.peers) {
			config.Peers = append(config.Peers, Peer{Peer: host + ":1"})
		}
		warning := loopbackWarning(&config, Listeners{Peer: boundListener{ip: c.bound}}, resolve)
		require.Equal(t, c.warns, warning != "", "%+v", c)
		if c.warns {
			require.Contains(t, warning, "peer-address "+strings.ToLower(c.listen)+" is 127.0.1.1")
		}
	}
}
