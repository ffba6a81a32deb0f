package lookup

import (
	"context"
	"net"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestDialPassesOverDeadAddresses(t *testing.T) {
	working, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	defer working.Close()
	_, port, _ := net.SplitHostPort(working.Addr().String())

	// A listener whose queue is full ignores further connections.
	silent, err := net.Listen("tcp", "127.0.0.2:"+port)
	require.NoError(t, err)
	defer silent.Close()
	raw, err := silent.(*net.TCPListener).SyscallConn()
	require.NoError(t, err)
	require.NoError(t, raw.Control(func(fd uintptr) { require.NoError(t, syscall.Listen(int(fd), 0)) }))
	queued, err := net.Dial("tcp", silent.Addr().String())
	require.NoError(t, err)
	defer queued.Close()

	names := Names{Resolve: func(context.Context, string) ([]string, error) {
		return []string{"127.0.0.2", "127.0.0.3", "127.0.0.1"}, nil
	}}
	conn, err := names.Dial(t.Context(), "a.test:"+port, 0)
	require.NoError(t, err)
	defer conn.Close()
	require.Equal(t, working.Addr().String(), conn.RemoteAddr().String())
}

// A follower begins an election at once if its leader's machine refuses the connection.
func TestAnUnroutableAddressHidesNoRefusal(t *testing.T) {
	working, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	defer working.Close()
	_, port, _ := net.SplitHostPort(working.Addr().String())

	const unroutable = "224.0.0.1" // Linux refuses TCP to a multicast address, and sends nothing
	names := Names{Resolve: func(context.Context, string) ([]string, error) {
		return []string{unroutable, "127.0.0.3"}, nil
	}}
	_, err = names.Dial(t.Context(), "a.test:"+port, 0)
	require.ErrorIs(t, err, syscall.ECONNREFUSED)
}
