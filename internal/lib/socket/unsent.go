package socket

import (
	"net"
	"time"
)

// LimitUnsent bounds the bytes that wait in the kernel for their turn on the link; those in flight
// don't count. By default that can be megabytes, which on a slow link delay all that is written
// later. It costs system calls on a fast link, and does nothing unless c comes from Wrap.
func LimitUnsent(c net.Conn, bytes int) {
	if s, ok := c.(*conn); ok {
		_ = s.raw.Control(func(fd uintptr) { limitUnsent(int(fd), bytes) })
	}
}

// Draining reports whether bytes wait in the kernel, and how long ago it last sent some and heard
// from the other side. Only Linux knows that, of a connection from Wrap.
func Draining(c net.Conn) (ago time.Duration, ok bool) {
	if s, wrapped := c.(*conn); wrapped {
		_ = s.raw.Control(func(fd uintptr) { ago, ok = draining(int(fd)) })
	}
	return ago, ok
}
