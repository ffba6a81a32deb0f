package grpcapi

import (
	"context"
	"time"

	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
	"github.com/lockstepdb/lockstep/kv/kvpb"
	"google.golang.org/grpc/mem"
	"google.golang.org/grpc/peer"
	protobuf "google.golang.org/protobuf/proto"
)

// gRPC waits without a bound for a client that has asked for an answer and gives it no room: one that answers pings would hold memory for as long as it
// likes. This file has the bound on that; incoming has the one on the way in.

// untakenBytesMin is the smallest answer that is watched. Below it the bound on a connection's calls bounds the bytes well enough.
const untakenBytesMin = 4 << 10

// largeAnswer is a message whose client must take it within Options.BodyTimeout.
type largeAnswer struct {
	message protobuf.Message
	bound   time.Duration
	late    func()
	call    context.Context
}

// watched makes a largeAnswer of a large response, and leaves others as they are.
func (s *Server) watched(ctx context.Context, response any) any {
	switch r := response.(type) {
	case *kvpb.GetResponse:
		if len(r.GetValue()) >= untakenBytesMin {
			return &largeAnswer{r, s.BodyTimeout, s.cutting(ctx), ctx}
		}
	case *kvpb.TxnResponse:
		if len(r.GetResults()) > 0 {
			return &largeAnswer{r, s.BodyTimeout, s.cutting(ctx), ctx}
		}
	case *kvpb.RangeResponse:
		if len(r.GetItems()) > 0 {
			return &largeAnswer{r, s.BodyTimeout, s.cutting(ctx), ctx}
		}
	}
	return response
}

// cutting returns what closes the connection of a call.
func (s *Server) cutting(ctx context.Context) func() {
	return func() {
		p, ok := peer.FromContext(ctx)
		if ok && (s.grpcListener.Cut(p.Addr.String()) || s.etcdListener != nil && s.etcdListener.Cut(p.Addr.String())) {
			s.Metrics.ConnectionsCut.Inc()
		}
	}
}

// marshal encodes an answer into a buffer that tells when gRPC has written it.
func (a *largeAnswer) marshal() (mem.BufferSlice, error) {
	return a.encode(func(pool mem.BufferPool, _ int) mem.BufferPool {
		late := time.AfterFunc(a.bound, a.late)
		return &untaken{pool, untilSent(a.call, func() { late.Stop() })}
	})
}

// encode encodes an answer. If it is large, its buffer goes back to the pool that follows returns.
func (a *largeAnswer) encode(follows func(mem.BufferPool, int) mem.BufferPool) (mem.BufferSlice, error) {
	o := protobuf.MarshalOptions{UseCachedSize: true}
	pool := mem.DefaultBufferPool()
	buffer := pool.Get(protobuf.Size(a.message))
	if _, err := o.MarshalAppend((*buffer)[:0], a.message); err != nil {
		pool.Put(buffer)
		return nil, err
	}
	if mem.IsBelowBufferPoolingThreshold(cap(*buffer)) { // gRPC would never give it back, and the client pass for one that does not take it
		return mem.BufferSlice{mem.SliceBuffer(*buffer)}, nil
	}
	return mem.BufferSlice{mem.NewBuffer(buffer, follows(pool, len(*buffer)))}, nil
}

// untaken is the pool that a watched buffer goes back to.
type untaken struct {
	mem.BufferPool
	sent func()
}

// Put is called once at most, when the last byte has left or the call has ended.
func (u *untaken) Put(b *[]byte) {
	u.sent()
	u.BufferPool.Put(b)
}

// unhurriedAnswer is a batch of a watch. Its client may take as long as it likes, unless such clients hold too much memory together.
type unhurriedAnswer struct {
	largeAnswer
	watches *service.WatchRegistry
	taken   chan struct{} // closed when gRPC has written it; nil: it is small, and need not be waited for
}

func (a *unhurriedAnswer) marshal() (mem.BufferSlice, error) {
	return a.encode(func(pool mem.BufferPool, bytes int) mem.BufferPool {
		taken, d := make(chan struct{}), a.watches.Deliver(bytes, a.bound, a.late)
		a.taken = taken
		return &untaken{pool, untilSent(a.call, func() {
			d.Done()
			close(taken)
		})}
	})
}
