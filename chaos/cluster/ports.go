package cluster

import "github.com/lockstepdb/lockstep/internal/lib/process"

// FreeAddress returns a loopback address with a free port.
func FreeAddress() (string, error) {
	port, err := process.FreePorts(1)
	return process.Loopback(port), err
}
