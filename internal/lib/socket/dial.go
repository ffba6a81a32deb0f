package socket

import (
	"context"
	"net"
	"time"
)

// Dial returns a wrapped TCP connection. On Linux it fails when sent bytes stay unacknowledged for userTimeout. gRPC sets this from its keepalive
// timeout, but only on a *net.TCPConn; without it a connection to a machine that is gone stays in use until a ping fails.
func Dial(ctx context.Context, d *net.Dialer, address string, userTimeout time.Duration) (net.Conn, error) {
	c, err := d.DialContext(ctx, "tcp", address)
	if err != nil {
		return nil, err
	}
	if err := setUserTimeout(c.(*net.TCPConn), userTimeout); err != nil {
		c.Close()
		return nil, err
	}
	return Wrap(c), nil
}
