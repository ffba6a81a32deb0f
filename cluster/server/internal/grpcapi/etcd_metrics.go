package grpcapi

import (
	"errors"
	"time"

	"github.com/lockstepdb/lockstep/cluster/etcd"
	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

// AddEtcdMetrics creates the series of each method of etcd's API that g serves. Health checks are
// left out, since a call does not know on which port it arrived.
func (s *Server) AddEtcdMetrics(g *grpc.Server) {
	s.Metrics.Etcd.SetVersion(etcd.Version)
	for name, info := range g.GetServiceInfo() {
		for _, m := range info.Methods {
			if service.TransportOf("/"+name+"/"+m.Name) == service.OverEtcd {
				s.Metrics.Etcd.AddMethod(name, m)
			}
		}
	}
}

// errConnectionClosed equals gRPC's error for a send to a client that has disconnected. The send
// may fail before the call's context ends.
var errConnectionClosed = status.Error(codes.Unavailable, "transport is closing")

// handledCode returns the code under which etcd's series count a call that has ended with err
// after the time took. If the client gave up first, the handler's error is only an effect of that,
// such as a failed send, and etcd's alerts must not take it for the node's fault. They should see
// a call that the node did not answer within the client's deadline.
func (c *callState) handledCode(err error, took time.Duration) codes.Code {
	code := status.Code(err)
	switch code {
	case codes.Canceled, codes.DeadlineExceeded, codes.Unknown, codes.Unavailable:
	default:
		return code
	}
	if errors.Is(err, errConnectionClosed) {
		return codes.Canceled
	}
	// A refusal also ends the context. The call receives nothing more, so c.refusal is final.
	if c.Err() == nil || c.refusal != nil {
		return code
	}
	// A client resets the stream at its deadline, and that may arrive just before this node's timer
	// for the same deadline fires. The deadline of a watch, or of a wait for a lock, only says for
	// how long the client is interested.
	if deadline, ok := c.Deadline(); ok && time.Until(deadline) <= took/10 && !c.method.IsLongLived() {
		return codes.DeadlineExceeded
	}
	return codes.Canceled
}
