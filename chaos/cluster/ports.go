package cluster

import "github.com/lockstepdb/lockstep/internal/lib/process"

// FreeAddress finds a free address on loopback.
func FreeAddress() (string, error) {
	port, err := process.FreePorts(1)
	return process.Loopback(port), err
}
