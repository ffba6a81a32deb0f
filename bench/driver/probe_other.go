//go:build !unix

package driver

import "net"

// isReusable returns false, because this system can't test a connection without blocking.
func isReusable(net.Conn) bool { return false }
