//go:build unix && (!linux || race)

package socket

import "syscall"

const hasSystemCalls = true

// These functions use package syscall instead of raw calls. Only Linux has stable system call
// numbers, and the race detector must see the ordering that a socket creates.

func read(fd int, b []byte) (int, error)  { return syscall.Read(fd, b) }
func write(fd int, b []byte) (int, error) { return syscall.Write(fd, b) }
