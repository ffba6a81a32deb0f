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
	// listenTimeout bounds the wait for the server to listen, and listenPause is the polling
	// interval.
	listenTimeout = 10 * time.Second
	listenPause   = 20 * time.Millisecond
)

// echoServer is a process of `lockstep bench echo`: a no-op server with a known latency.
type echoServer struct {
	address string
	command *exec.Cmd
}

func startEcho(ctx context.Context, binary string, pace ...string) (*echoServer, error) {
	ports, err := testcluster.FreePorts(1)
	if err != nil {
		return nil, err
	}
	e := &echoServer{address: net.JoinHostPort("127.0.0.1", strconv.Itoa(ports.HTTP))}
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

func (e *echoServer) stop() {
	_ = e.command.Process.Signal(syscall.SIGTERM) // it may have exited already
	_ = e.command.Wait()
}
