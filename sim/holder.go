package sim

import (
	"fmt"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/client/policy"
	"github.com/lockstepdb/lockstep/cluster/replica"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/sim/plan"
	"github.com/lockstepdb/lockstep/sim/trace"
)

// holder is a client that takes locks which end with it: a lease, a key that is attached to it, and what the key protects. It renews the lease by the real
// client's rule (policy.Lease), and at last releases the lock, revokes the lease, or dies.
type holder struct {
	w      *World
	number int
	random *plan.Stream
	policy *policy.Client

	life   uint64 // counts leases
	lease  uint64 // 0: none was granted yet
	rule   policy.Lease
	dying  bool // nothing is renewed any more
	given  bool // the lease is to be revoked: it may end at any time
	lock   string
	fence  uint64 // of the lock that it holds; 0: none
	writes int
}

// locksCount is how many locks there are. Their keys are behind those that other clients list.
const locksCount = 2

// held is what a lock protects: it takes nothing from whom it knows to be replaced.
type held struct {
	fence uint64 // the highest so far
	by    int
}

// asking is a command of a holder on its way through the policy.
type asking struct {
	holder  *holder
	life    uint64
	op      policy.Operation
	command kv.Command
	over    bool
	done    func(d *policy.Decision, a *answer, sent int64)
}

// attempted is one attempt at it.
type attempted struct {
	*asking
	number uint32
	sent   int64
	node   int
}

func newHolder(w *World, number int) *holder {
	h := &holder{w: w, number: number, random: plan.NewStream(w.plan.Seed, "holder", uint64(number))}
	var err error
	h.policy, err = policy.New(policy.Config{
		Nodes: w.plan.Nodes + w.plan.Spares, BackoffMin: 10_000_000, BackoffMax: 500_000_000, AttemptTime: int64(w.plan.Clients.Attempt), InFlightMax: 1 << 10,
	})
	if err != nil {
		panic(err)
	}
	return h
}

func (w *World) holder(number uint64) *holder { return w.holders[number-1] }

func (h *holder) emit(what string, revision uint64) {
	h.w.emit(trace.Event{Kind: trace.Watch, What: what, Text: h.lock, Numbers: numbers{uint64(h.number), revision}})
}

// holds says that the holder takes itself for that of its lock.
func (h *holder) holds() bool { return h.fence > 0 && h.w.now < h.rule.LostAt() }

const holderTTLMillisMax = 6000

// takeLease is the task that begins with another lease.
func takeLease(w *World, t *task) {
	h := w.holder(t.a)
	if h.life != t.b || w.ended {
		return
	}
	number := t.a // the task is another one by the time of an answer
	h.life++
	h.lease, h.rule, h.dying, h.given, h.fence = 0, policy.Lease{}, false, false, 0
	h.lock = fmt.Sprintf("lock%d", 1+h.random.Below(locksCount))
	ttl := h.random.Between(1000, holderTTLMillisMax)
	h.ask(kv.Command{Kind: kv.GrantLease, TTLMillis: uint64(ttl)}, true, func(d *policy.Decision, a *answer, sent int64) {
		if d.Outcome != policy.Done {
			h.another(2_000_000_000)
			return
		}
		h.lease = a.result.Lease
		h.rule.Renewed(w.now, sent, int64(a.result.TTLMillis)*1_000_000)
		h.emit("grant", h.lease)
		w.at(max(w.now, h.rule.RenewAt()), renewLease, number, h.life, nil)
		w.later(0, takeLock, number, h.life, nil)
	})
}

// another begins anew after a while.
func (h *holder) another(after int64) {
	h.life++
	h.fence, h.lease = 0, 0
	h.w.later(h.random.Between(0, after), takeLease, uint64(h.number), h.life, nil)
}

// renewLease is the task of a keep-alive. The next one is due a while after the last that was acknowledged.
func renewLease(w *World, t *task) {
	h := w.holder(t.a)
	if h.life != t.b || h.dying || w.ended {
		return
	}
	number, life := t.a, t.b // the task is another one by the time of an answer
	if w.now >= h.rule.LostAt() {
		h.emit("lose", h.lease)
		w.probe(probeLeaseLost)
		h.another(1_000_000_000)
		return
	}
	h.ask(kv.Command{Kind: kv.KeepAlive, Lease: h.lease}, true, func(d *policy.Decision, a *answer, sent int64) {
		if d.Outcome == policy.Done {
			h.rule.Renewed(w.now, sent, int64(a.result.TTLMillis)*1_000_000)
		}
		w.at(max(w.now+50_000_000, h.rule.RenewAt()), renewLease, number, life, nil)
	})
}

// takeLock is the task that tries to get the lock.
func takeLock(w *World, t *task) {
	h := w.holder(t.a)
	if h.life != t.b || w.ended || w.now >= h.rule.LostAt() {
		return
	}
	number, life := t.a, t.b // the task is another one by the time of an answer
	h.writes++
	key, value := []byte(h.lock), fmt.Appendf(nil, "h%d.%d", h.number, h.writes)
	h.ask(kv.Command{Kind: kv.Transaction, Txn: &kv.Txn{
		Compares: []kv.Compare{{Key: key, Target: kv.CompareCreateRevision}},
		Then:     []kv.Op{{Kind: kv.OpPut, Key: key, Value: value, Lease: h.lease}},
	}}, false, func(d *policy.Decision, a *answer, _ int64) {
		switch {
		case d.Outcome == policy.Done && a.result.Branch&1 != 0:
			h.took(a.result.Revision)
		case d.Outcome == policy.Unknown, d.Outcome == policy.Refused && d.Reason == policy.ReasonLeaseNotFound:
			h.die() // it may have got it
		default:
			w.later(h.random.Between(10_000_000, 1_000_000_000), takeLock, number, life, nil)
		}
	})
}

// took checks a lock that was acquired: nobody else takes himself for its holder.
func (h *holder) took(fence uint64) {
	w := h.w
	h.fence = fence
	if !h.holds() {
		h.die()
		return
	}
	h.emit("acquire", fence)
	w.probe(probeLockTaken)
	for _, o := range w.holders {
		if o != h && o.lock == h.lock && o.holds() {
			w.fail("lock", "holder %d gets %s with fence %d, and holder %d relies on it with fence %d for %.3f s longer", h.number, h.lock, fence, o.number, o.fence, float64(o.rule.LostAt()-w.now)/1e9)
			return
		}
	}
	w.later(h.random.Between(0, 500_000_000), useLock, uint64(h.number), h.life, nil)
	w.later(h.random.Between(0, 8_000_000_000), leaveLock, uint64(h.number), h.life, nil)
}

// useLock is the task that changes what the lock protects. The write may be long under way, and so arrive when another one holds the lock.
func useLock(w *World, t *task) {
	h := w.holder(t.a)
	if h.life != t.b || !h.holds() || w.ended {
		return
	}
	lock, fence := h.lock, h.fence
	late := h.random.Between(0, 20_000_000)
	if h.random.Below(8) == 0 {
		late = h.random.Between(0, 10_000_000_000)
	}
	w.later(late, func(*World, *task) {
		switch p := w.protected[lock]; {
		case fence < p.fence:
			w.probe(probeFenced)
		case fence == p.fence && h.number != p.by:
			w.fail("fence", "holders %d and %d of %s both have fence %d", p.by, h.number, lock, fence)
		default:
			w.protected[lock] = held{fence, h.number}
		}
	}, 0, 0, nil)
	w.later(h.random.Between(50_000_000, 1_000_000_000), useLock, uint64(h.number), t.b, nil)
}

// leaveLock is the task that ends it.
func leaveLock(w *World, t *task) {
	h := w.holder(t.a)
	if h.life != t.b || w.ended {
		return
	}
	number, life := t.a, t.b // the task is another one by the time of an answer
	fence := h.fence
	h.fence = 0
	switch h.random.Below(3) {
	case 0:
		h.die()
	case 1:
		h.given = true
		h.ask(kv.Command{Kind: kv.RevokeLease, Lease: h.lease}, true, func(*policy.Decision, *answer, int64) { h.another(1_000_000_000) })
	default: // the lease goes on
		h.ask(kv.Command{Kind: kv.Delete, Key: []byte(h.lock), Condition: kv.RevisionEquals, ConditionRevision: fence}, false, func(d *policy.Decision, a *answer, _ int64) {
			if d.Outcome != policy.Done {
				h.die()
				return
			}
			w.later(h.random.Between(0, 1_000_000_000), takeLock, number, life, nil)
		})
	}
}

// die renews nothing any more: the lease ends by itself, and the lock with it.
func (h *holder) die() {
	h.dying, h.fence = true, 0
	life := h.life
	h.w.at(max(h.w.now, h.rule.LostAt()), func(*World, *task) {
		if h.life == life {
			h.another(2_000_000_000)
		}
	}, 0, 0, nil)
}

// leasesLast checks, whenever something was committed, that no lease is gone before its holder counts it for lost.
func (w *World) leasesLast() {
	for _, h := range w.holders {
		if h.lease != 0 && !h.given && w.now < h.rule.LostAt() && w.checks.replay.lease(h.lease) == nil {
			w.fail("lease", "lease %d of holder %d ends %.3f s too early", h.lease, h.number, float64(h.rule.LostAt()-w.now)/1e9)
		}
	}
}

// leasesEnd says whether all leases are gone, once everything else is at rest: by then their time passes, though nothing is written.
func (w *World) leasesEnd() bool {
	left := w.checks.replay.leases.list
	if len(left) == 0 {
		return true
	}
	// Time without a leader does not count for leases, and a bad network deposes leaders even now.
	if term := w.checks.committed[len(w.checks.committed)-1].mark.term; w.restsTerm != term {
		w.restsSince, w.restsTerm = w.now, term
	}
	const slack = 4_000_000_000
	if ttl := int64(max(left[0].ttl, holderTTLMillisMax)) * 1_000_000; w.now-w.restsSince > ttl*11/10+slack {
		w.fail("lease", "lease %d is still there %.1f s after its cluster came to rest, and no client renews it", left[0].id, float64(w.now-w.restsSince)/1e9)
	}
	return false
}

// ask brings a command to its end. One that is repeatable does no harm if it takes effect twice.
func (h *holder) ask(c kv.Command, repeatable bool, done func(d *policy.Decision, a *answer, sent int64)) {
	k := &asking{holder: h, life: h.life, command: c, done: done}
	k.op = policy.Operation{Kind: policy.Write, Sessionless: true, Repeatable: repeatable, Deadline: h.w.now + int64(h.w.plan.Clients.Deadline), Owner: k}
	h.w.at(k.op.Deadline, func(*World, *task) {
		if !k.over {
			k.follow(h.policy.Expired(h.w.now, &k.op, false), nil, 0)
		}
	}, 0, 0, nil)
	k.follow(h.policy.Start(h.w.now, h.random.Next(), &k.op), nil, 0)
}

// follow does what the policy decides. sent is when the attempt was sent that is answered.
func (k *asking) follow(d policy.Decision, a *answer, sent int64) {
	h := k.holder
	w := h.w
	switch d.Action {
	case policy.Send:
		one := &attempted{k, d.Attempt, w.now, d.Node}
		p := w.process(uint64(d.Node + 1))
		if w.network.cut[0][p.number] == 0 {
			w.later(h.latency(p), askArrives, p.number, 0, one)
		}
		if d.At > 0 && d.At < k.op.Deadline {
			w.at(d.At, func(*World, *task) { one.answer(&answer{Answer: policy.LostAnswer()}) }, 0, 0, nil)
		}
	case policy.Wait:
		w.at(d.At, func(*World, *task) {
			if !k.over {
				k.follow(h.policy.Wake(w.now, h.random.Next(), &k.op), nil, 0)
			}
		}, 0, 0, nil)
	case policy.Finish:
		k.over = true
		if h.life == k.life {
			k.done(&d, a, sent)
		}
	}
}

func (h *holder) latency(p *process) int64 {
	n := &h.w.plan.Network
	return h.random.Between(int64(n.LatencyMin), int64(n.LatencyMax)) + h.w.network.slow[p.number]
}

// answer gives the policy the answer to an attempt.
func (one *attempted) answer(a *answer) {
	if h := one.holder; !one.over {
		one.follow(h.policy.Answered(h.w.now, h.random.Next(), &one.op, one.number, a.Answer), a, one.sent)
	}
}

// askArrives is the task of an attempt that reaches a node.
func askArrives(w *World, t *task) {
	p, one := w.process(t.a), t.it.(*attempted)
	switch {
	case w.network.cut[0][p.number] > 0:
	case !p.up, p.leaving != nil:
		if one.holder.random.Below(2) == 0 {
			a := policy.UnsentAnswer()
			if t.b > 0 {
				a = policy.LostAnswer()
			}
			one.respond(p, &answer{Answer: a})
		}
	case p.asleep > 0:
		w.later(50_000_000, askArrives, t.a, 1, one)
	default:
		r := &request{do: askWrite, command: one.command, holder: one}
		q := r.replicas()
		q.Stays, q.Deadline = !w.plan.Clients.Forward, p.clock.now(w.now)+int64(w.plan.Clients.Attempt)
		p.admit(r, q)
	}
}

// answered sends the node's answer back.
func (one *attempted) answered(p *process, q *replica.Response) {
	a := answerTo(q.Owner.(*request), &q.Reply)
	if q.Reply.Outcome == cluster.Unknown {
		a.Outcome = policy.Unknown
		early := q.Reply.Reason == cluster.ReasonExpired && p.clock.now(p.w.now) < q.Deadline
		if early && one.command.Kind == kv.KeepAlive {
			p.w.probe(probeKeepAliveGivenUp)
		}
	}
	one.respond(p, &a)
}

func (one *attempted) respond(p *process, a *answer) {
	if w := p.w; w.network.cut[p.number][0] == 0 {
		w.later(one.holder.latency(p), func(*World, *task) { one.answer(a) }, 0, 0, nil)
	}
}
