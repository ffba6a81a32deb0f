package etcd

import (
	"context"
	"math"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc/status"

	"github.com/lockstepdb/lockstep/cluster/outcome"
	"github.com/lockstepdb/lockstep/internal/lib/etcdcaller"
)

const (
	// retryInterval is the pause between two attempts of a step.
	retryInterval = 100 * time.Millisecond
	// noTimeout makes retry continue until the call ends or the node stops.
	noTimeout time.Duration = math.MaxInt64
)

// isResumable reports whether a step that failed may succeed on another node, or on this one later.
func isResumable(err error) bool {
	switch reasonOf(err) {
	case outcome.ReasonNoLeader, outcome.ReasonStopping, outcome.ReasonNotLeader, outcome.ReasonDeadline,
		outcome.ReasonOverloaded, outcome.ReasonSuperseded, outcome.ReasonOutcomeUnknown:
		return true
	}
	return false
}

// retry repeats an idempotent step while its failure may be temporary. It begins no attempt after
// the timeout, but lets a running one finish.
func (s *service) retry(ctx context.Context, timeout time.Duration, step func() error) error {
	for began := s.now(); ; {
		err := step()
		if !isResumable(err) || s.now().Sub(began) >= timeout {
			return err
		}
		pause, cancel := s.withTimeout(ctx, retryInterval)
		_, _, draining := receive(s, pause.Done(), s.node.Draining())
		cancel()
		switch {
		case ctx.Err() != nil:
			return status.FromContextError(ctx.Err()).Err()
		case draining:
			return rpctypes.ErrGRPCStopped
		}
	}
}

// retryFor is retry for a step of a stream. A caller that resumes the stream gets the first error
// instead, because another node may serve it at once.
func (s *service) retryFor(ctx context.Context, c etcdcaller.Caller, timeout time.Duration, step func() error) error {
	if !c.StaysOnNode() {
		return step()
	}
	return s.retry(ctx, timeout, step)
}
