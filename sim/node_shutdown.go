package sim

import (
	"errors"

	"github.com/lockstepdb/lockstep/cluster/client/policy"
	"github.com/lockstepdb/lockstep/cluster/replica"
)

// shutdown is a graceful stop in progress. As in package host, the process refuses new requests,
// transfers its leadership, answers open requests, and seals its log.
type shutdown struct {
	deadline int64 // when the process exits even with open requests
	downtime int64 // how long it stays down, in nanoseconds
}

// drainEvery is how often a stopping process checks for open requests, in nanoseconds.
const drainEvery = 20_000_000

// beginShutdown starts a graceful stop. The process restarts down nanoseconds after its exit.
func (p *process) beginShutdown(down int64) {
	if p.isAlive() && !p.up {
		p.exit(errShutdown)
		p.after(down, onStart, nil)
	}
	if !p.up || p.shutdown != nil {
		return
	}
	p.shutdown = &shutdown{deadline: p.w.now + replica.StopNanos, downtime: down}
	p.inbox.Stop(p.clock.now(p.w.now), &request{kind: kindTransfer})
	p.wake(p.random.Between(0, 20_000))
	p.after(drainEvery, onDrainCheck, nil)
}

// onDrainCheck finishes a graceful stop once no request is open, or at its deadline.
func onDrainCheck(w *World, ev *event) {
	p := w.processOf(ev)
	if !p.isRunning(ev.b) {
		return
	}
	isServing := p.openRequests() > 0 || (p.etcdServer != nil && p.etcdServer.hasLockCalls())
	if p.paused > 0 || (w.now < p.shutdown.deadline && isServing) {
		w.reschedule(ev, drainEvery)
		return
	}
	p.finishShutdown()
}

var errShutdown = errors.New("stopped, as it was asked to")

// finishShutdown ends a stopping process. The log write in progress is completed, and queued log
// writes are dropped.
func (p *process) finishShutdown() {
	down := p.shutdown.downtime
	if p.disk.hangs > 0 {
		p.interruptWrite() // the process is killed, because it would wait for its disk
	} else if !p.finishWrite() || !p.seal() || !p.recordEnd() || !p.saveRecord() {
		return
	}
	for _, r := range p.closeReplica() {
		p.Respond(&r)
	}
	p.exit(errShutdown)
	p.w.probe(probeStopped)
	if p.w.healed {
		down = 0
	}
	p.after(down, onStart, nil)
}

// refuseClient answers a request to a stopping process, which has closed its listener. If waited is
// set, the request was already in the process's socket, so the client sees a broken connection
// instead of a refused one.
func (p *process) refuseClient(r *request, waited bool) {
	a := policy.UnsentAnswer()
	if waited {
		a = policy.LostAnswer()
	}
	p.w.respond(p, r, answer{Answer: a})
}

// openRequests returns how many requests have no response yet.
func (p *process) openRequests() int { return p.inbox.Unanswered() - p.answered }
