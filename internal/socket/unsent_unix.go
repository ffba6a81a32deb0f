//go:build linux || darwin

package socket

import (
	"syscall"

	"golang.org/x/sys/unix"
)

// limitUnsent is best effort: without it a connection works all the same.
func limitUnsent(raw syscall.RawConn) {
	_ = raw.Control(func(fd uintptr) {
		_ = unix.SetsockoptInt(int(fd), unix.IPPROTO_TCP, unix.TCP_NOTSENT_LOWAT, unsentBytesMax)
	})
}
