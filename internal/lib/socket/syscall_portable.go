//go:build unix && (!linux || race)

package socket

import "syscall"

const hasSystemCalls = true

// Only Linux keeps the numbers of its system calls, and the race detector has to see what a socket orders.

func read(fd int, b []byte) (int, error)  { return syscall.Read(fd, b) }
func write(fd int, b []byte) (int, error) { return syscall.Write(fd, b) }
