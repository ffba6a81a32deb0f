package host

import (
	"log/slog"
	"time"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/statustext"
)

// stallLog logs when this node can't commit as a leader or is overloaded, or can't forward writes
// as a follower. Its fields are what it has logged last.
type stallLog struct {
	resignations            uint64
	stalled, cannotForward  bool
	stalledAt, overloadedAt time.Time
}

// stallLogEvery is the least time between two warnings of a stall, or of overload. With very slow
// disks, each write would cause one.
const stallLogEvery = 30 * time.Second

// update logs what has changed since the last call. s must have node numbers.
func (l *stallLog) update(log *slog.Logger, s *cluster.Status) {
	stalled := s.StallNanos > 0 && (l.stalled || time.Since(l.stalledAt) >= stallLogEvery)
	switch {
	case s.Resignations > l.resignations:
		log.Warn("this leader stepped down because writes did not get through: " + statustext.StallAdvice)
	case stalled && !l.stalled:
		l.stalledAt = time.Now()
		log.Warn("nothing commits, and this node remains the leader for now: "+statustext.StallAdvice,
			"for", time.Duration(s.StallNanos))
	case !stalled && l.stalled && s.Role.State == cluster.Leader:
		log.Info("this leader makes progress again")
	}
	l.resignations, l.stalled = s.Resignations, stalled
	if s.Overloaded && time.Since(l.overloadedAt) >= stallLogEvery {
		l.overloadedAt = time.Now()
		log.Warn(statustext.Overloaded)
	}
	if s.Role.Leader == 0 || s.CannotForward == l.cannotForward {
		return // an election says nothing about the link
	}
	l.cannotForward = s.CannotForward
	if s.CannotForward {
		log.Warn("this node is not ready because it can't forward writes to the leader: "+statustext.LinkAdvice,
			"leader", s.Role.Leader)
	} else {
		log.Info("this node can serve writes again", "leader", s.Role.Leader)
	}
}
