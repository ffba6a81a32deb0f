//go:build !linux && !darwin

package socket

import "syscall"

func limitUnsent(syscall.RawConn) {}
