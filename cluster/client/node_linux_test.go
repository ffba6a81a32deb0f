package client

import (
	"fmt"
	"net"
	"os"
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"
	"google.golang.org/grpc"
	"google.golang.org/grpc/keepalive"
)

// gRPC silently leaves the option out if the dialer wraps its connection.
func TestAConnectionHasAUserTimeout(t *testing.T) {
	l := listen(t)
	client := &Client{}
	target, options := (&node{client: client, address: l.Addr().String()}).dialTarget()
	conn, err := grpc.NewClient(target,
		append(options,
			grpc.WithKeepaliveParams(keepalive.ClientParameters{Time: keepaliveTime, Timeout: keepaliveTimeout}))...)
	require.NoError(t, err)
	defer conn.Close()
	conn.Connect()
	accepted, err := l.Accept()
	require.NoError(t, err)
	defer accepted.Close()
	_, err = accepted.Read(make([]byte, 1)) // options are set before the preface
	require.NoError(t, err)

	files, err := os.ReadDir("/proc/self/fd")
	require.NoError(t, err)
	var millis []int
	for _, f := range files {
		fd, _ := strconv.Atoi(f.Name())
		peer, _ := unix.Getpeername(fd) // not every file is a socket
		if to, ok := peer.(*unix.SockaddrInet4); ok &&
			fmt.Sprintf("%s:%d", net.IP(to.Addr[:]), to.Port) == l.Addr().String() {
			timeout, err := unix.GetsockoptInt(fd, unix.IPPROTO_TCP, unix.TCP_USER_TIMEOUT)
			require.NoError(t, err)
			millis = append(millis, timeout)
		}
	}
	require.Contains(t, millis, int(keepaliveTimeout.Milliseconds()))
}
