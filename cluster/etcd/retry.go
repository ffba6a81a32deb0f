package etcd

import (
	"context"
	"math"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc/status"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/outcome"
	"github.com/lockstepdb/lockstep/kv"
)

const (
	// The pause between two attempts of a step doubles from retryPauseMin to retryPauseMax.
	retryPauseMin = 100 * time.Millisecond
	retryPauseMax = 800 * time.Millisecond
	// etcdRequestTimeout is how long etcd waits for a write, and retries a keep-alive.
	etcdRequestTimeout = 7 * time.Second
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
	began := s.now()
	for length := retryPauseMin; ; length = min(2*length, retryPauseMax) {
		err := step()
		if !isResumable(err) || s.now().Sub(began) >= timeout {
			return err
		}
		pause, cancel := s.withTimeout(ctx, length)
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

// retryTimeoutOf returns the timeout of retry for a step of a stream. It is 0 for a caller that
// resumes the stream, because another node may serve that at once.
func retryTimeoutOf(resumes bool, timeout time.Duration) time.Duration {
	if resumes {
		return 0
	}
	return timeout
}

// proposeIdempotent is propose with retry, for a command that may be applied twice.
func (s *service) proposeIdempotent(ctx context.Context, timeout time.Duration, c *kv.Command,
	bytes int) (reply cluster.Reply, err error) {
	err = s.retry(ctx, timeout, func() (err error) {
		reply, err = s.propose(ctx, c, bytes)
		return err
	})
	return reply, err
}
