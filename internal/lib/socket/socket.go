// Package socket makes small reads and writes on TCP connections cheap, and offers a non-blocking
// write.
//
// Go's sockets are non-blocking, but package net still notifies the scheduler that each system call
// might block. That wakes the runtime's monitor thread (sysmon), which then polls every 20 µs and
// hands the caller's goroutines to another thread. This costs a node that exchanges small messages
// a tenth of its CPU time, so this package makes raw system calls instead. Package net still
// handles waiting, deadlines and closing.
package socket

import (
	"errors"
	"io"
	"net"
	"os"
	"sync"
	"syscall"
)

// smallBytesMax bounds the bytes that one raw system call transfers. The call must be short,
// because the garbage collector can't stop the world until it returns.
const smallBytesMax = 64 << 10

// Wrap returns a connection that behaves like c but uses raw system calls, and takes ownership of
// c. A connection that is not TCP is returned unchanged.
func Wrap(c net.Conn) net.Conn {
	tcp, ok := c.(*net.TCPConn)
	if !ok || !hasSystemCalls {
		return c
	}
	raw, err := tcp.SyscallConn()
	if err != nil {
		return c
	}
	s := &conn{Conn: c, raw: raw}
	s.in.attempt = func(fd uintptr) bool { return s.in.call(read, fd) }
	s.out.attempt = func(fd uintptr) bool { s.out.call(write, fd); return true }
	return s
}

// TryWrite writes as much of b as c accepts without blocking. It writes nothing unless c comes from
// Wrap. No Write on c may be in progress.
func TryWrite(c net.Conn, b []byte) (int, error) {
	if t, ok := c.(interface{ TryWrite([]byte) (int, error) }); ok {
		return t.TryWrite(b)
	}
	return 0, nil
}

// CloseWrite shuts down the writing side of c, which may come from Wrap.
func CloseWrite(c net.Conn) error {
	if s, wrapped := c.(*conn); wrapped {
		c = s.Conn
	}
	if half, ok := c.(interface{ CloseWrite() error }); ok {
		return half.CloseWrite()
	}
	return errors.ErrUnsupported
}

// conn is the connection that Wrap returns. It reads and writes by raw system calls.
type conn struct {
	net.Conn
	raw     syscall.RawConn
	in, out direction
}

// direction is the reading or the writing side of a connection. It holds the arguments and results
// of the current system call, so that the call does not allocate.
type direction struct {
	sync.Mutex
	attempt func(fd uintptr) (done bool)
	b       []byte
	n       int
	err     error
}

// call makes the read or write system call `transfer` on the socket fd with d's buffer, and stores
// the result in d. It returns false if the call would block.
func (d *direction) call(transfer func(fd int, b []byte) (int, error), fd uintptr) bool {
	for {
		switch n, err := transfer(int(fd), d.b); err {
		case syscall.EINTR:
		case syscall.EAGAIN:
			return false
		default:
			d.n, d.err = max(n, 0), err
			return true
		}
	}
}

func (c *conn) Read(b []byte) (int, error) {
	if len(b) == 0 || len(b) > smallBytesMax {
		return c.Conn.Read(b)
	}
	c.in.Lock()
	defer c.in.Unlock()
	c.in.b = b
	n, err := c.result("read", &c.in, c.raw.Read(c.in.attempt))
	if n == 0 && err == nil {
		return 0, io.EOF
	}
	return n, err
}

func (c *conn) Write(b []byte) (n int, err error) {
	c.out.Lock()
	defer c.out.Unlock()
	if len(b) <= smallBytesMax {
		if n, err = c.tryWrite(b); err != nil || n == len(b) {
			return n, err
		}
	}
	rest, err := c.Conn.Write(b[n:])
	return n + rest, err
}

// TryWrite writes as much of b as the socket accepts without blocking.
func (c *conn) TryWrite(b []byte) (n int, err error) {
	c.out.Lock()
	defer c.out.Unlock()
	for taken := smallBytesMax; taken == smallBytesMax && n < len(b); n += taken {
		taken, err = c.tryWrite(b[n:min(len(b), n+smallBytesMax)])
	}
	return n, err
}

func (c *conn) tryWrite(b []byte) (int, error) {
	c.out.b = b
	return c.result("write", &c.out, c.raw.Write(c.out.attempt))
}

// result returns and clears the result of d's system call. Its error, or waitErr from waiting for
// the socket, is wrapped in a *net.OpError for op ("read" or "write"), because net/http and gRPC
// inspect that type.
func (c *conn) result(op string, d *direction, waitErr error) (int, error) {
	n, err := d.n, os.NewSyscallError(op, d.err)
	d.b, d.n, d.err = nil, 0, nil
	if waitErr != nil {
		err = waitErr
		if e, ok := errors.AsType[*net.OpError](waitErr); ok {
			err = e.Err
		}
	}
	if err != nil {
		return 0, &net.OpError{Op: op, Net: "tcp", Source: c.LocalAddr(), Addr: c.RemoteAddr(), Err: err}
	}
	return n, nil
}
