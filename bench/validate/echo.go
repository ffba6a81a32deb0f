package main

import (
	"context"
	"errors"
	"net"
	"path/filepath"

	"github.com/lockstepdb/lockstep/internal/harness/launch"
	"github.com/lockstepdb/lockstep/internal/lib/process"
)

// echoServer is a process of `lockstep bench echo`: a no-op server with a known latency.
type echoServer struct {
	launch.Server
	address string
}

// startEcho starts a no-op HTTP server and waits until it listens. pace holds the flags that set
// its delay or its stalls.
func (s *settings) startEcho(ctx context.Context, pace ...string) (*echoServer, error) {
	port, err := process.FreePorts(1)
	if err != nil {
		return nil, err
	}
	address := process.Loopback(port)
	e := &echoServer{launch.Server{Path: s.binary, Log: filepath.Join(s.dir, "echo.log"),
		Args: append([]string{"bench", "echo", "http", "--address", address}, pace...)}, address}
	if err := e.Start(); err != nil {
		return nil, err
	}
	err = e.AwaitReady(ctx, func(context.Context) error {
		conn, err := net.Dial("tcp", address)
		if err != nil {
			return err
		}
		return conn.Close()
	})
	if err != nil {
		return nil, errors.Join(err, e.Kill())
	}
	return e, nil
}
