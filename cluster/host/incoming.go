package host

import (
	"sync"
	"time"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/replica"
)

// incoming is replica.SnapshotReceiver for all goroutines, and carries out what it says of the one snapshot that is being received.
type incoming struct {
	mu     sync.Mutex
	rules  replica.SnapshotReceiver
	cancel func()
	ended  chan struct{} // closed when the place is free again
}

// begin takes the place for the snapshot of a term's leader, until end is called. cancel has its transfer end soon. It is false while another
// snapshot has a right to the place.
func (i *incoming) begin(term uint64, cancel func()) (end func(), ok bool) {
	patience := time.After(replica.ResendNanos)
	for {
		i.mu.Lock()
		place := i.rules.Receive(term)
		if place == replica.Taken {
			i.cancel, i.ended = cancel, make(chan struct{})
		}
		stop, ended := i.cancel, i.ended
		i.mu.Unlock()
		switch place {
		case replica.Taken:
			return i.end, true
		case replica.Busy:
			return nil, false
		}
		stop()
		select {
		case <-ended:
		case <-patience: // it is this node's disk that hangs
			return nil, false
		}
	}
}

func (i *incoming) end() {
	i.mu.Lock()
	defer i.mu.Unlock()
	i.rules.Received()
	close(i.ended)
}

// install notes which snapshot was accepted.
func (i *incoming) install(mark cluster.SnapshotMark) {
	i.mu.Lock()
	defer i.mu.Unlock()
	i.rules.Install(mark)
}

// installs says whether a snapshot is still to be installed.
func (i *incoming) installs(mark cluster.SnapshotMark) bool {
	i.mu.Lock()
	defer i.mu.Unlock()
	return i.rules.Installs(mark)
}
