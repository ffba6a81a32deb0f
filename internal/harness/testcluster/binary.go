// Package testcluster runs a cluster of real lockstep processes for end-to-end tests and tools.
//
// Build the binary once, then Start a cluster in a directory of its own. Start runs `lockstep up
// --json` and follows its events. Nodes are killed only by the pids that `up` reports. Everything
// listens on free loopback ports, and stops with Close.
package testcluster

import (
	"fmt"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"

	"github.com/lockstepdb/lockstep/internal/lib/process"
)

// Build compiles the binary into dir and returns its path.
func Build(dir string) (string, error) {
	root, err := exec.Command("go", "list", "-m", "-f", "{{.Dir}}").Output()
	if err != nil {
		return "", fmt.Errorf("find the module: %w", err)
	}
	binary := filepath.Join(dir, "lockstep")
	c := exec.Command("go", "build", "-buildvcs=false", "-o", binary, "./cmd/lockstep")
	c.Dir = strings.TrimSpace(string(root))
	if out, err := c.CombinedOutput(); err != nil {
		return "", fmt.Errorf("build lockstep: %w\n%s", err, out)
	}
	return binary, nil
}

// Ports are the first node's ports, as the flags of `lockstep up` take them.
type Ports struct{ HTTP, GRPC, Peer, Admin int }

// Args returns the flags that select the ports.
func (p Ports) Args() []string {
	return []string{
		"--http-port", strconv.Itoa(p.HTTP), "--grpc-port", strconv.Itoa(p.GRPC), "--peer-port", strconv.Itoa(p.Peer),
		"--admin-port", strconv.Itoa(p.Admin),
	}
}

// FreePorts finds free ports for the given number of nodes.
func FreePorts(nodes int) (Ports, error) {
	first, err := process.FreePorts(4 * nodes)
	return Ports{first, first + nodes, first + 2*nodes, first + 3*nodes}, err
}
