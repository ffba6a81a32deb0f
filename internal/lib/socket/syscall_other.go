//go:build !unix

package socket

// Raw system calls are unavailable on this platform, so Wrap changes nothing. The file exists
// because the Go client imports this package on Windows too.
var read, write func(fd int, b []byte) (int, error)

const hasSystemCalls = false
