package host

import (
	"sync"
	"time"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/replica"
)

// snapshotSlot lets the node receive only one snapshot at a time. It makes replica.SnapshotReceiver
// safe for concurrent use and carries out its decisions.
type snapshotSlot struct {
	mu       sync.Mutex
	policy   replica.SnapshotReceiver
	cancel   func()
	released chan struct{} // closed when the current transfer has ended
}

// acquire reserves the right to receive a snapshot from the leader of term, until the returned
// function `end` is called. A transfer from an earlier leader is cancelled first. The function
// `cancel` is called if a later leader sends a snapshot, and must then end the caller's own
// transfer soon. ok is false if another transfer continues instead.
func (s *snapshotSlot) acquire(term uint64, cancel func()) (end func(), ok bool) {
	timeout := time.After(replica.ResendNanos)
	for {
		s.mu.Lock()
		place := s.policy.Receive(term)
		if place == replica.Taken {
			s.cancel, s.released = cancel, make(chan struct{})
		}
		stop, ended := s.cancel, s.released
		s.mu.Unlock()
		switch place {
		case replica.Taken:
			return s.release, true
		case replica.Busy:
			return nil, false
		}
		stop()
		select {
		case <-ended:
		case <-timeout: // the cancelled transfer is stuck, so this node's disk hangs
			return nil, false
		}
	}
}

func (s *snapshotSlot) release() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.policy.Received()
	close(s.released)
}

// setAccepted records the snapshot that Raft has accepted.
func (s *snapshotSlot) setAccepted(mark cluster.SnapshotMark) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.policy.Install(mark)
}

// shouldInstall reports whether the snapshot with the index and term in mark is still the last one
// that Raft has accepted.
func (s *snapshotSlot) shouldInstall(mark cluster.SnapshotMark) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.policy.Installs(mark)
}
