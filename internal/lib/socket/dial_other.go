//go:build !linux && !simnodes

package socket

import (
	"net"
	"time"
)

func setUserTimeout(net.Conn, time.Duration) error { return nil }
