package grpcapi

import (
	"slices"
	"time"

	"github.com/lockstepdb/lockstep/cluster/etcd"
	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc"
)

// This file decides what a call of etcd's API does on a node without a leader. With etcd's
// require-leader flag it fails. Without the flag it waits, unless clientv3 repeats it elsewhere.

// leaderlessStreamMax is how long a stream with the require-leader flag outlives the leader. It is
// longer than a new call waits, because clientv3 cancels all watches of a stream that ends.
const leaderlessStreamMax = 2 * time.Second

// noLeaderDelay delays the refusal of a call that clientv3 repeats. clientv3 gives up after 100
// attempts, which would otherwise take less than 3 s, and so not outlast a short outage.
const noLeaderDelay = 100 * time.Millisecond

// isRepeated reports whether clientv3 repeats the unary call on its next endpoint after
// UNAVAILABLE. It repeats no put, delete or transaction, not even one that only reads.
func (c *callState) isRepeated() bool {
	switch c.method {
	case service.MethodRange, service.MethodMembers, service.MethodGrantLease, service.MethodRevokeLease,
		service.MethodGetLease, service.MethodListLeases:
		return true
	}
	return false
}

// requiresLeader reports whether the client has set etcd's require-leader flag.
func (c *callState) requiresLeader() bool {
	return slices.Contains(c.headers[rpctypes.MetadataRequireLeaderKey], rpctypes.MetadataHasLeader)
}

// waitsForLeader reports whether the call's writes and reads wait for a leader until their timeout.
// Those of etcd's clients do, except for watches, keep-alives and repeated calls: if only this node
// is cut off, a refusal takes them to another node.
func (c *callState) waitsForLeader() bool {
	return c.transport == service.OverEtcd && c.method != service.MethodWatches &&
		c.method != service.MethodKeepAlive && !c.isRepeated() && !c.requiresLeader()
}

// delayRefusal waits for noLeaderDelay if err refuses a repeated call for want of a leader.
func (c *callState) delayRefusal(err error) {
	if err == nil || !c.isRepeated() || etcd.Error(err) != rpctypes.ErrGRPCNoLeader {
		return
	}
	select {
	case <-time.After(noLeaderDelay):
	case <-c.Done():
	case <-c.s.Draining:
	}
}

// checkLeader refuses a call with the require-leader flag if this node knows no leader.
//
// clientv3 cancels its watches on that refusal, and a stopping leader sends its clients to the
// other nodes just while it transfers leadership. So checkLeader uses a read barrier: that waits
// for an election that has just begun, and fails at once on a node that has been without a leader
// for longer.
func (s *Server) checkLeader(c *callState) error {
	if !c.requiresLeader() || s.Backend.Status().Role.Leader != 0 {
		return nil
	}
	_, err := s.readBarrier(c, c.method)
	return err
}

// interceptEtcdStream is interceptStream with the checks of the require-leader flag.
func (s *Server) interceptEtcdStream(
	impl any, stream grpc.ServerStream, info *grpc.StreamServerInfo, handle grpc.StreamHandler,
) error {
	switch c := callOf(stream.Context()); {
	case c == nil: // a method that does not exist
		return handle(impl, stream)
	case !c.requiresLeader():
		return s.interceptStream(impl, stream, info, handle)
	}
	return s.interceptStream(impl, stream, info, func(impl any, stream grpc.ServerStream) error {
		return s.handleWhileLeaderKnown(impl, stream, handle)
	})
}

// handleWhileLeaderKnown runs a stream's handler. It checks for a leader before, and again whenever
// the node has not been ready for leaderlessStreamMax. If a check fails it ends the stream, which
// in turn ends the handler.
func (s *Server) handleWhileLeaderKnown(impl any, stream grpc.ServerStream, handle grpc.StreamHandler) error {
	c := callOf(stream.Context())
	if err := s.checkLeader(c); err != nil {
		return err
	}
	ended := make(chan error, 1)
	go func() { ended <- s.handleWithRecovery(impl, stream, handle) }()
	s.readiness.subscribe()
	defer s.readiness.unsubscribe()
	for {
		var due <-chan time.Time
		ready, changed := s.readiness.check()
		if !ready {
			due = time.After(leaderlessStreamMax)
		}
		select {
		case err := <-ended:
			return err
		case <-changed:
		case <-due:
			if err := s.checkLeader(c); err != nil {
				return err
			}
		}
	}
}
