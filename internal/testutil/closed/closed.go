// Package closed gives tests addresses that refuse connections.
package closed

import (
	"net"
	"strconv"
	"syscall"
	"testing"
)

// Address returns a loopback host:port that refuses connections. The port stays bound until the
// test ends, so that the test can't reach another process by mistake.
func Address(t testing.TB) string {
	t.Helper()
	address, free, err := Bind()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(free)
	return address
}

// Bind binds a loopback port without listening on it, until free is called.
func Bind() (address string, free func(), err error) {
	syscall.ForkLock.RLock() // so that no forked child inherits the socket
	socket, err := syscall.Socket(syscall.AF_INET, syscall.SOCK_STREAM, 0)
	if err == nil {
		syscall.CloseOnExec(socket)
	}
	syscall.ForkLock.RUnlock()
	if err != nil {
		return "", nil, err
	}
	free = func() { syscall.Close(socket) }
	if err := syscall.Bind(socket, &syscall.SockaddrInet4{Addr: [4]byte{127, 0, 0, 1}}); err != nil {
		free()
		return "", nil, err
	}
	name, err := syscall.Getsockname(socket)
	if err != nil {
		free()
		return "", nil, err
	}
	return net.JoinHostPort("127.0.0.1", strconv.Itoa(name.(*syscall.SockaddrInet4).Port)), free, nil
}
