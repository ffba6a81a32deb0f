package replica

import (
	"github.com/lockstepdb/lockstep/kv"
)

// A write whose leader has failed waits until its deadline, because the next leader may still
// commit it and the client cannot safely repeat it. A keep-alive can be repeated, and must not
// wait: the next leader keeps counting down the lease, and clients such as clientv3 try another
// node only after an error.
//
// A shorter deadline for all keep-alives would be simpler, but then no keep-alive would be
// acknowledged while a working leader is slow.

// abortStrandedKeepAlives ends keep-alive requests early, as if their deadline had passed. It ends
// one that waits for a leader once it is Config.ElectionNanos old, and one whose leader has changed
// once it is half as old. The outcome is unknown if the keep-alive may be in a Raft log.
func (r *Replica) abortStrandedKeepAlives() {
	r.checkKeepAlives = false
	for _, id := range r.requests.all() {
		e := r.requests.get(id)
		if !e.isKeepAlive() || e.canceled {
			continue
		}
		var timeout int64
		switch {
		case e.waiting:
			timeout = r.config.ElectionNanos
		case e.dispatchRole.Term != r.role.Term || e.dispatchRole.Leader != r.role.Leader:
			// The leader has changed. Wait a little, because after a leader transfer the
			// keep-alive's result is about to arrive.
			timeout = r.config.ElectionNanos / 2
		default:
			continue
		}
		if r.now-e.began >= timeout {
			r.expireRequest(id)
		} else {
			r.checkKeepAlives = true
		}
	}
}

func (e *openRequest) isKeepAlive() bool { return e.Kind == Write && e.Command.Kind == kv.KeepAlive }
