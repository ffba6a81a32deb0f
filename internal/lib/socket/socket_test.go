package socket

import (
	"bytes"
	"crypto/rand"
	"io"
	"net"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/net/nettest"
)

func pair() (a, b net.Conn, stop func(), err error) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return nil, nil, nil, err
	}
	defer l.Close()
	if a, err = net.Dial("tcp", l.Addr().String()); err != nil {
		return nil, nil, nil, err
	}
	b, err = l.Accept()
	return Wrap(a), Wrap(b), func() { a.Close(); b.Close() }, err
}

func TestItIsANetConn(t *testing.T) { nettest.TestConn(t, pair) }

func TestTryWriteStopsAtAFullSocket(t *testing.T) {
	a, b, stop, err := pair()
	require.NoError(t, err)
	defer stop()
	require.NoError(t, a.(*conn).Conn.(*net.TCPConn).SetWriteBuffer(256<<10))
	sent := make([]byte, 16<<20)
	rand.Read(sent)
	n, err := TryWrite(a, sent)
	require.NoError(t, err)
	require.Positive(t, n)
	require.Less(t, n, len(sent))
	a.Close()
	got, err := io.ReadAll(b)
	require.NoError(t, err)
	require.True(t, bytes.Equal(sent[:n], got))
}

func TestErrorsAreThoseOfPackageNet(t *testing.T) {
	a, b, stop, err := pair()
	require.NoError(t, err)
	defer stop()
	require.NoError(t, a.(*conn).Conn.(*net.TCPConn).SetLinger(0))
	a.Close()
	for c, want := range map[net.Conn]error{a: net.ErrClosed, b: syscall.ECONNRESET} {
		_, err := c.Read(make([]byte, 1))
		require.ErrorIs(t, err, want)
		require.Equal(t, "read", err.(*net.OpError).Op)
	}
}
