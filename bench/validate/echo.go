package main

import (
	"context"
	"fmt"
	"net"
	"os"
	"os/exec"
	"strconv"
	"syscall"
	"time"

	"github.com/lockstepdb/lockstep/internal/harness/testcluster"
)

const (
	// listenTimeout bounds how long the server takes to listen, listenPause lies between two looks.
	listenTimeout = 10 * time.Second
	listenPause   = 20 * time.Millisecond
)

// echo is a server that does nothing, at a pace that is known.
type echo struct {
	address string
	command *exec.Cmd
}

func startEcho(ctx context.Context, binary string, pace ...string) (*echo, error) {
	ports, err := testcluster.FreePorts(1)
	if err != nil {
		return nil, err
	}
	e := &echo{address: net.JoinHostPort("127.0.0.1", strconv.Itoa(ports.HTTP))}
	e.command = exec.CommandContext(ctx, binary, append([]string{"bench", "echo", "http", "--address", e.address}, pace...)...)
	e.command.Stderr = os.Stderr
	if err := e.command.Start(); err != nil {
		return nil, err
	}
	for end := time.Now().Add(listenTimeout); time.Now().Before(end) && ctx.Err() == nil; time.Sleep(listenPause) {
		if conn, err := net.Dial("tcp", e.address); err == nil {
			return e, conn.Close()
		}
	}
	e.stop()
	return nil, fmt.Errorf("the server at %s did not listen in time", e.address)
}

func (e *echo) stop() {
	_ = e.command.Process.Signal(syscall.SIGTERM) // it may have ended
	_ = e.command.Wait()
}
