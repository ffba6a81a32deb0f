package service

import (
	"fmt"
	"log/slog"

	"github.com/lockstepdb/lockstep/kv/kvpb"
	"google.golang.org/grpc/status"
)

// historyAdvice says how an operator prevents the failures of long reads.
const historyAdvice = "compact older revisions than the newest, keep more history with `lockstep kv limits`, " +
	"or let the client read fewer keys at once"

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
	s.Log.Limited(slog.LevelWarn, "connection closed: the rest of a large response is no longer readable",
		"transport", OverEtcd.String(), "method", m.String(), "error", status.Convert(err).Message(),
		"advice", historyAdvice)
}
