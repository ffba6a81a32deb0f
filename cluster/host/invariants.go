package host

import (
	"time"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/internal/lib/invariant"
)

// assertPublished checks what other goroutines see of the node after the turn that began at now.
func (l *loop) assertPublished(now int64) {
	if !invariant.Enabled() {
		return
	}
	h := l.host
	invariant.Assert(h.Machine() == l.replica.Node().Machine(), "reads are served from the node's state machine")
	role := h.status.Load().Role
	invariant.Equal(role.State, l.role.State, "the status shows a new role at once")
	invariant.Equal(role.Leader, cluster.NodeNumber(l.role.Leader), "the status shows a new leader at once")
	age := time.Duration(now - l.statusAt)
	invariant.Assert(age < statusInterval, "the status is recent after a turn (%v old)", age)
}

// assertInvariants checks a dispatcher. The caller holds w.mu.
func (w *watchDispatcher) assertInvariants() {
	inHub, open := w.hub.Len(), len(w.watchers)
	invariant.Assert(inHub <= open, "the hub's %d watchers are among the %d open ones", inHub, open)
	invariant.Assert(inHub == 0 || w.hasWatchers.Load(), "changes wake the dispatcher of %d watchers", inHub)
	invariant.Assert(open == 0 || !w.stopped, "a stopped node has no watchers (%d)", open)
}

// trackAppends checks that the log gets each append of the node once, in order.
func (w *logWriter) trackAppends(appends []cluster.Append) {
	for i := range appends {
		w.written++
		invariant.Equal(appends[i].ID, w.written, "appends are written in the order of their ids")
	}
}
