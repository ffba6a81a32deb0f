package proxy

import (
	"sync"

	"github.com/lockstepdb/lockstep/chaos/network"
)

// gate holds the current condition of one link, and notifies connections when it changes.
type gate struct {
	mu        sync.Mutex
	condition network.Condition
	changed   chan struct{} // closed and replaced when condition changes
}

func newGate(c network.Condition) *gate { return &gate{condition: c, changed: make(chan struct{})} }

// current returns the condition, and a channel that is closed when the condition changes.
func (g *gate) current() (network.Condition, <-chan struct{}) {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.condition, g.changed
}

func (g *gate) set(c network.Condition) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.condition == c {
		return
	}
	g.condition = c
	close(g.changed)
	g.changed = make(chan struct{})
}
