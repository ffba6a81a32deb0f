package socket

import (
	"context"
	"net"
	"time"
)

// Dial returns a wrapped TCP connection. On Linux the connection fails when sent bytes stay
// unacknowledged for userTimeout (TCP_USER_TIMEOUT). gRPC sets that option itself, but only on a
// *net.TCPConn. Without it a connection to a dead machine would stay in use until a ping fails.
func Dial(ctx context.Context, d *net.Dialer, address string, userTimeout time.Duration) (net.Conn, error) {
	c, err := d.DialContext(ctx, "tcp", address)
	if err != nil {
		return nil, err
	}
	if err := setUserTimeout(c, userTimeout); err != nil {
		c.Close()
		return nil, err
	}
	return Wrap(c), nil
}
