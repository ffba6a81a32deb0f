// Package echo has the servers that do nothing: what a client gets from them is the most that this machine can do with this
// protocol and this generator. With a Pace they are slow in a known way, and show what a generator makes of that.
package echo

import (
	"context"
	"errors"
	"fmt"
	"net"
	"strings"
	"time"

	"github.com/lockstepdb/lockstep/bench/driver/kvstorepb"
	"github.com/lockstepdb/lockstep/internal/lib/socket"
	"google.golang.org/grpc"
)

// Protocols are those that Serve knows.
var Protocols = []string{"grpc", "http", "tcp"}

const (
	// ValueBytesMax is the largest value that reads may get.
	ValueBytesMax = 1 << 20
	// copyBytes is how much is sent back at once.
	copyBytes = 64 << 10
)

// The gRPC connections are as those of a node of Lockstep, which would have a higher ceiling otherwise.
const (
	grpcBufferBytes           = 64 << 10
	grpcStreamWindowBytes     = 1 << 20
	grpcConnectionWindowBytes = 4 << 20
	grpcWorkers               = 256
)

// Serve answers until ctx ends. Reads get a value of valueBytes; over tcp everybody gets back what he sent.
func Serve(ctx context.Context, protocol string, l net.Listener, valueBytes int, pace Pace) error {
	if err := pace.check(); err != nil {
		return err
	}
	if valueBytes < 0 || valueBytes > ValueBytesMax {
		return fmt.Errorf("values of %d bytes are not from 0 to %d", valueBytes, ValueBytesMax)
	}
	value := strings.Repeat("x", valueBytes)
	p := &pacer{pace, time.Now()}
	l = listener{l}
	switch protocol {
	case "grpc":
		return serveGRPC(ctx, l, value, p)
	case "http":
		return serveHTTP(ctx, l, value, p)
	case "tcp":
		return serveTCP(ctx, l, p)
	}
	return fmt.Errorf("unknown protocol %q: use %s", protocol, strings.Join(Protocols, " or "))
}

// listener gives out connections as a node's does.
type listener struct{ net.Listener }

func (l listener) Accept() (net.Conn, error) {
	c, err := l.Listener.Accept()
	return socket.Wrap(c), err
}

func serveGRPC(ctx context.Context, l net.Listener, value string, p *pacer) error {
	s := grpc.NewServer(grpc.WriteBufferSize(grpcBufferBytes), grpc.ReadBufferSize(grpcBufferBytes), grpc.StaticStreamWindowSize(grpcStreamWindowBytes),
		grpc.StaticConnWindowSize(grpcConnectionWindowBytes), grpc.NumStreamWorkers(grpcWorkers))
	kvstorepb.RegisterKVStoreServer(s, &noop{value: value, pacer: p})
	defer context.AfterFunc(ctx, s.Stop)()
	if err := s.Serve(l); err != nil && ctx.Err() == nil {
		return err
	}
	return nil
}

// noop stores nothing.
type noop struct {
	kvstorepb.UnimplementedKVStoreServer
	value string
	pacer *pacer
}

func (n *noop) Get(_ context.Context, r *kvstorepb.GetReq) (*kvstorepb.GetResp, error) {
	n.pacer.await()
	return &kvstorepb.GetResp{Entry: &kvstorepb.Entry{Key: r.Key, Value: n.value}}, nil
}

func (n *noop) Put(context.Context, *kvstorepb.PutReq) (*kvstorepb.PutResp, error) {
	n.pacer.await()
	return &kvstorepb.PutResp{}, nil
}

func (n *noop) Delete(context.Context, *kvstorepb.DeleteReq) (*kvstorepb.DeleteResp, error) {
	n.pacer.await()
	return &kvstorepb.DeleteResp{}, nil
}

func serveTCP(ctx context.Context, l net.Listener, p *pacer) error {
	defer context.AfterFunc(ctx, func() { l.Close() })()
	for {
		conn, err := l.Accept()
		if errors.Is(err, net.ErrClosed) {
			return nil
		}
		if err != nil {
			return err
		}
		go sendBack(ctx, conn, p)
	}
}

// sendBack has the bytes pass through this process, as a server would. io.Copy would leave them in the kernel.
func sendBack(ctx context.Context, conn net.Conn, p *pacer) {
	defer conn.Close()
	defer context.AfterFunc(ctx, func() { conn.Close() })()
	buffer := make([]byte, copyBytes)
	for {
		n, err := conn.Read(buffer)
		if err != nil {
			return
		}
		p.await()
		if _, err := conn.Write(buffer[:n]); err != nil {
			return
		}
	}
}
