package grpcapi

import (
	"context"
	"math"
	"time"

	"github.com/lockstepdb/lockstep/cluster/etcd"
	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/mem"
	"google.golang.org/grpc/status"
	protobuf "google.golang.org/protobuf/proto"
)

// etcdResponseBytesMax is how much the responses above Options.ResponseBytes hold together until their clients have taken them. The node's own API has none
// that large; etcd's clients expect any range in one message.
const etcdResponseBytesMax = 256 << 20

// etcdEventBytesMax is how much the revisions that exceed a watcher's batch hold together while they are sent. etcd's clients expect each in one piece.
const etcdEventBytesMax = 256 << 20

// Revisions up to etcdSmallEventBytesMax share a second etcdEventBytesMax, so that they never wait behind a huge one. The largest value fits, with
// the one that it replaces.
const etcdSmallEventBytesMax = 4 << 20

// etcdAnswer is a largeAnswer of etcd's API.
type etcdAnswer struct {
	untaken
	call    context.Context
	message any // *etcd.Page or protobuf.Message
	size    int
}

// etcdResponse returns what gRPC is to send for a response, once there is memory for it.
func (s *Server) etcdResponse(ctx context.Context, response any) (any, error) {
	if n := etcd.ValueBytes(response); n > 0 {
		s.Metrics.SentBytes[service.OverEtcd].Add(float64(n))
	}
	size, refusal := 0, service.FailUnknown // a write has taken effect by now
	switch r := response.(type) {
	case *etcd.Page:
		size, refusal = r.Size(), service.FailOverloaded
	case *pb.PutResponse:
		size = len(r.PrevKv.GetValue())
		if size >= untakenBytesMin {
			size = protobuf.Size(r)
		}
	case protobuf.Message:
		size = protobuf.Size(r)
	}
	if size < untakenBytesMin {
		return response, nil
	}
	if size > math.MaxInt32 && refusal == service.FailOverloaded {
		return nil, status.Error(codes.ResourceExhausted, "etcdserver: the response exceeds gRPC's 2 GiB: set a limit, or use RangeStream")
	}
	release := func() {}
	if size > s.ResponseBytes {
		waiting, cancel := context.WithTimeout(ctx, s.RequestTimeout)
		defer cancel()
		if release = nil; size <= math.MaxInt32 {
			release = s.etcdBytes.Reserve(waiting, size)
		}
		if release == nil {
			return nil, s.failOrContext(ctx, refusal)
		}
	}
	cut := s.cutting(ctx)
	late := time.AfterFunc(s.BodyTimeout, func() {
		cut()
		release() // also if gRPC never encoded it
	})
	sent := func() {
		late.Stop()
		release()
	}
	return &etcdAnswer{untaken{mem.DefaultBufferPool(), sent}, ctx, response, size}, nil
}

func (a *etcdAnswer) marshal() (_ mem.BufferSlice, err error) {
	buffer := a.Get(a.size)
	switch m := a.message.(type) {
	case *etcd.Page:
		*buffer = m.Append((*buffer)[:0])
	case protobuf.Message:
		_, err = protobuf.MarshalOptions{UseCachedSize: true}.MarshalAppend((*buffer)[:0], m)
	}
	if a.message = nil; err != nil {
		a.Put(buffer)
		return nil, err
	}
	a.sent = untilSent(a.call, a.sent) // not before: encoding takes the memory, even for a call that was canceled
	return mem.BufferSlice{mem.NewBuffer(buffer, a)}, nil
}

// etcdStream bounds what a client that does not read makes a stream hold.
type etcdStream struct {
	grpc.ServerStream
	s *Server
}

// SendMsg waits until the client has taken a large batch of events, as a watch of the node's own API does.
func (e *etcdStream) SendMsg(message any) error {
	s, ctx := e.s, e.Context()
	events, ok := message.(*pb.WatchResponse)
	if !ok {
		response, err := s.etcdResponse(ctx, message)
		if err != nil {
			return err
		}
		return e.ServerStream.SendMsg(response)
	}
	s.Metrics.SentBytes[service.OverEtcd].Add(float64(etcd.ValueBytes(events)))
	answer := &unhurriedAnswer{largeAnswer: largeAnswer{events, s.BodyTimeout, s.cutting(ctx), ctx}, watches: &s.Watches}
	if err := e.ServerStream.SendMsg(answer); err != nil || answer.taken == nil {
		return err
	}
	select {
	case <-answer.taken:
	case <-ctx.Done():
	}
	return nil
}
