package cluster

import (
	"errors"
	"fmt"
	"os/exec"
	"strconv"
	"strings"
)

// containers holds the names of the nodes' containers, which are controlled through the docker
// command. Nodes are numbered from 1, so the name of node i is at index i-1.
type containers []string

// docker runs a docker command on a node's container and returns its output.
func (c containers) docker(slot int, args ...string) (string, error) {
	out, err := exec.Command("docker", append(args, c[slot-1])...).CombinedOutput()
	text := strings.TrimSpace(string(out))
	if err != nil {
		return "", fmt.Errorf("docker %s %s: %w: %s", args[0], c[slot-1], err, text)
	}
	return text, nil
}

// ensureRunning unpauses or starts each container that is not running. That also repairs what a
// killed run left behind.
func (c containers) ensureRunning() error {
	var err error
	for i := range c {
		state, e := c.docker(i+1, "inspect", "--format", "{{.State.Status}}")
		switch {
		case e != nil:
		case state == "paused":
			_, e = c.docker(i+1, "unpause")
		case state != "running":
			_, e = c.docker(i+1, "start")
		}
		err = errors.Join(err, e)
	}
	return err
}

// stop stops a container gracefully and returns how its node exited.
func (c containers) stop(slot int) (Ending, error) {
	if _, err := c.docker(slot, "stop", "--time", strconv.Itoa(int(stopTimeout.Seconds()))); err != nil {
		return Ending{}, err
	}
	text, err := c.docker(slot, "inspect", "--format", "{{.State.ExitCode}}")
	if err != nil {
		return Ending{}, err
	}
	code, err := strconv.Atoi(text)
	return Ending{Code: code, Reason: "exited with code " + text}, err
}
