package host

import (
	"errors"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/replica"
	"github.com/lockstepdb/lockstep/cluster/storage"
	"github.com/lockstepdb/lockstep/internal/statustext"
)

var _ replica.LogReader = (*loop)(nil)

// ReadLog reads entries for a follower that catches up, on a new goroutine. The node has one read
// at a time.
func (l *loop) ReadLog(read *cluster.LogRead) {
	h := l.host
	h.goroutines.Go(func() {
		event, err := replica.ReadLog(h.store, read)
		if event.LogUnreadable() && !errors.Is(err, storage.ErrCompacted) && h.ctx.Err() == nil {
			text := "old entries of the log can't be read"
			if storage.Unreadable(err) { // and not, for example, a lack of file descriptors
				text += ": check this node's disk"
			}
			h.log.Error(text, "index", read.First, "error", err.Error())
		}
		h.queue.pushEvent(event)
	})
}

// logResend warns if the peer is about to get a snapshot although it has not caught up from the
// last one.
func (l *loop) logResend(peer uint64) {
	for _, p := range l.replica.Node().Status().Peers {
		if p.ID == peer && p.Resend != 0 {
			l.host.log.Warn("a follower needs another snapshot: "+statustext.Resend(p.Resend),
				"peer", cluster.NodeNumber(peer))
		}
	}
}
