package proxy

import (
	"fmt"
	"net"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestTheLookupAgreesWithTheTable(t *testing.T) {
	server, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	defer server.Close()
	c, err := net.Dial("tcp", server.Addr().String())
	require.NoError(t, err)
	defer c.Close()
	inode := diagInode(c.LocalAddr().(*net.TCPAddr).AddrPort(), c.RemoteAddr().(*net.TCPAddr).AddrPort())
	if inode == 0 {
		t.Skip("this kernel has no sock_diag for TCP")
	}
	listed, found := "", false
	for try := 0; try < ownerAttemptsMax && !found; try++ {
		listed, found = tableInode(c.LocalAddr(), c.RemoteAddr())
	}
	require.Equal(t, listed, fmt.Sprint(inode))
}
