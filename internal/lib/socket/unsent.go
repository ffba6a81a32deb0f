package socket

import (
	"net"
	"time"
)

// LimitUnsent bounds the unsent bytes that the kernel queues for a socket (TCP_NOTSENT_LOWAT);
// bytes in flight don't count. By default the queue can hold megabytes, which on a slow link delay
// everything written later. The limit costs system calls on a fast link. It has no effect unless c
// comes from Wrap.
func LimitUnsent(c net.Conn, bytes int) {
	if s, ok := c.(*conn); ok {
		_ = s.raw.Control(func(fd uintptr) { limitUnsent(int(fd), bytes) })
	}
}

// Draining reports, in ok, whether the kernel has unsent bytes for c. If so, the result `ago` is
// how long c has made no progress: the time since it last sent data or last received an
// acknowledgement, whichever is longer. Draining works only on Linux, for a connection from Wrap.
func Draining(c net.Conn) (ago time.Duration, ok bool) {
	if s, wrapped := c.(*conn); wrapped {
		_ = s.raw.Control(func(fd uintptr) { ago, ok = draining(int(fd)) })
	}
	return ago, ok
}
