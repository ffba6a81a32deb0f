package service

import (
	"context"
	"fmt"
	"time"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/kv"
)

// Execute is the path of every write, except that pipelines submit theirs in batches. It reserves
// bytes of Options.InflightBytesMax, checks the caller's access to the command's leases, proposes
// c.Command, which must be valid, and waits for the outcome. It takes ownership of c.
//
// The failure is nil if the command was applied, even if its condition did not hold. The reply is
// meaningful in either case.
func (s *Service) Execute(ctx context.Context, o Origin, c *Call, bytes int) (cluster.Reply, *Failure) {
	f := c.Reserve(bytes)
	if f == nil {
		check := LeaseCheck{Service: s}
		f = check.Authorize(ctx, o, &c.Command)
	}
	if f != nil {
		c.Release()
		return cluster.Reply{Outcome: cluster.Refused}, f
	}
	c.Kind, c.NoForward, c.WaitForLeader = Write, s.RedirectsWrites(o.Transport), o.WaitForLeader
	reply := c.submit(ctx)
	if f = FailureOf(&reply); reply.Txn != nil && o.Hold != nil {
		s.holdReads(o.Hold, &reply)
	}
	// A result does not carry the oldest readable revision, so this node's is reported. It may lag
	// a little behind the leader's.
	switch reply.Result.Status {
	case kv.Compacted:
		oldest := s.Backend.Machine().Compacted()
		f = f.withFacts(fmt.Sprintf("the oldest readable one is %d", oldest), Facts{OldestRevision: &oldest})
	case kv.FutureRevision:
		newest := reply.Result.Revision
		f = f.withFacts(fmt.Sprintf("the newest one is %d", newest), Facts{NewestRevision: &newest})
	}
	return reply, f.WithLeader(reply.Leader)
}

// ExecuteCommand is Execute for a command that does not point into the buffers of a Call. bytes is
// what the command counts against Options.InflightBytesMax.
func (s *Service) ExecuteCommand(
	ctx context.Context, o Origin, command *kv.Command, bytes int,
) (cluster.Reply, *Failure) {
	c := s.NewCall()
	c.Command = *command
	return s.Execute(ctx, o, c, bytes)
}

// RedirectsWrites reports whether a follower refuses the writes of a transport and names the
// leader, instead of forwarding them.
func (s *Service) RedirectsWrites(t Transport) bool {
	switch t {
	case OverHTTP:
		return s.Writes != WritesForward
	case OverEtcd: // its clients follow no redirect
		return false
	}
	return s.Writes == WritesRedirect
}

// ReadBarrier waits until this node has applied every write that was acknowledged before the call,
// and returns the log index that covers them (Raft's ReadIndex). A read of the state machine is
// linearizable afterwards. m is the read that follows: that of one key need not wait for a large
// delete. ReadBarrier also works on followers that Options.FollowerReads excludes; see Linearize.
func (s *Service) ReadBarrier(ctx context.Context, m Method) (index uint64, f *Failure) {
	return s.ReadBarrierFor(ctx, Origin{Method: m})
}

// ReadBarrierFor is ReadBarrier for o.Method, and also follows o.WaitForLeader.
func (s *Service) ReadBarrierFor(ctx context.Context, o Origin) (index uint64, f *Failure) {
	c := s.NewCall()
	c.Kind, c.Get, c.WaitForLeader = Read, o.Method == MethodGet || o.Method == MethodHead, o.WaitForLeader
	reply := c.submit(ctx)
	return reply.Index, ReadFailure(&reply).WithLeader(reply.Leader)
}

// catchUpTimeout bounds the wait of CatchUp. etcd's API has the same bound.
const catchUpTimeout = time.Second

// CatchUp precedes a stale read at a revision, which the client may have from a node that is
// slightly ahead. If this node has not reached that revision, CatchUp tries a read barrier. It
// ignores a failure, because a stale read needs no quorum.
func (s *Service) CatchUp(ctx context.Context, revision uint64) {
	if revision > s.Backend.Machine().Revision() {
		bounded, cancel := context.WithTimeout(ctx, catchUpTimeout)
		defer cancel()
		_, _ = s.ReadBarrier(bounded, MethodList)
	}
}

var failFollowerRead = FailNotLeader.WithDetail(
	"By its configuration this node serves linearizable reads only while it leads.")

// Linearize is ReadBarrier for a client's read, which a follower refuses without
// Options.FollowerReads.
func (s *Service) Linearize(ctx context.Context, m Method) *Failure {
	if s.RefusesReads() {
		return failFollowerRead
	}
	_, f := s.ReadBarrier(ctx, m)
	return f
}
