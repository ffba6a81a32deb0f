package service

import (
	"fmt"
	"log/slog"
	"time"

	"github.com/lockstepdb/lockstep/kv/kvpb"
	"google.golang.org/grpc/status"
)

// historyAdvice says how an operator prevents the failures of long reads.
const historyAdvice = "compact only revisions that are older than your longest read, " +
	"or keep more history with `lockstep kv limits`"

// statePollInterval is how often AwaitState looks at the state machine.
const statePollInterval = 10 * time.Millisecond

// AwaitState waits while the node installs a snapshot, for a read whose response has begun. It
// returns false after the timeout, or if the node stops.
func (s *Service) AwaitState(timeout time.Duration) bool {
	expired := time.After(timeout)
	for s.Backend.Machine().Released() {
		select {
		case <-time.After(statePollInterval):
		case <-expired:
			return false
		case <-s.Draining:
			return false
		}
	}
	return true
}

// failBegunList returns the failure for a list that has sent keys already, or nil if f is nil. If a
// compaction caused f, it logs that, and adds how the client can continue.
func (s *Service) failBegunList(revision uint64, f *Failure) *Failure {
	if f == nil || f.Reason != kvpb.Reason_REASON_COMPACTED {
		return f
	}
	s.Log.Limited(slog.LevelWarn, "list failed: its revision was compacted, and keys that remained have changed",
		"revision", revision, "advice", historyAdvice)
	return f.WithDetail(fmt.Sprintf("revision %d was compacted during the list, and keys that remained have changed; "+
		"continue after the last key at the newest revision, or list again from the start", revision))
}

// LogCutResponse logs that the rest of a response of etcd's API could not be read, so that its
// connection was closed.
func (s *Service) LogCutResponse(m Method, err error) {
	failure := status.Convert(err)
	args := []any{"method", m.String(), "error", failure.Message()}
	if failure.Code() != failNoState.Code {
		args = append(args, "advice", historyAdvice)
	}
	s.Log.Limited(slog.LevelWarn, "connection closed: the rest of a large response is no longer readable", args...)
}
