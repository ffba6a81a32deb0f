//go:build simnodes

package socket

import (
	"net"
	"time"
)

// setUserTimeout sets the option on a connection of the network of sim/nodes.
func setUserTimeout(c net.Conn, d time.Duration) error {
	return c.(interface{ SetUserTimeout(time.Duration) error }).SetUserTimeout(d)
}
