package sim

import (
	"slices"
	"strconv"

	"github.com/cespare/xxhash/v2"
	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/client/policy"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/linearizability/history"
	"github.com/lockstepdb/lockstep/sim/plan"
	"github.com/lockstepdb/lockstep/sim/trace"
)

// client is a user of the store: the policy of the real client, over the simulated network.
type client struct {
	w      *World
	number int
	life   uint64 // counts deaths
	random *plan.Stream
	policy *policy.Client
	open   int // calls under way
	// waiting are calls whose time has come while the pipeline was full, in order.
	waiting []int
	// seen is the newest mod revision of each key that this client knows of, for conditions.
	seen map[string]uint64
	// revisions are some of those that the client saw, to read at.
	revisions [8]uint64
}

// call is an operation under way.
type call struct {
	client   *client
	life     uint64
	plan     *plan.Operation
	asks     *plan.Operation // what it asks for: plan, or what another call asked for that it repeats
	repeats  *call
	repeated bool      // it is one of several calls under one request key
	list     *kv.Range // of a read of several keys
	page     int       // how many pages came before it
	op       policy.Operation
	expected uint64 // the revision of a condition
	// key and value are those of every attempt. Nobody changes them.
	key, value []byte
	recorded   int  // place in the history; -1 if it is not recorded
	examined   bool // it is one of the final checks
	done       bool
	attempt    uint32     // the last one
	probed     uint64     // the node that was probed with it; 0: none
	opening    bool       // it opened a session
	unknown    bool       // an attempt may have had its effect
	told       *kv.Result // of a write with a request key that was done
}

func newClient(w *World, number int) *client {
	c := &client{w: w, number: number, random: plan.NewStream(w.plan.Seed, "client", uint64(number)), seen: map[string]uint64{}}
	c.reset()
	return c
}

// reset begins anew, as a new process of the same user does.
func (c *client) reset() {
	p := &c.w.plan.Clients
	var err error
	c.policy, err = policy.New(policy.Config{
		Nodes: c.w.plan.Nodes + c.w.plan.Spares, Sessions: p.Sessions, Identity: c.random.Next(), BackoffMin: 10_000_000, BackoffMax: 500_000_000,
		AttemptTime: int64(p.Attempt), InFlightMax: p.Pipeline, WaitingMax: p.Pipeline,
	})
	if err != nil {
		panic(err)
	}
	c.life++
	c.open = 0
}

// arrive is the task of an operation whose time has come.
func arrive(w *World, t *task) {
	o := &w.plan.Operations[t.a]
	c := w.clients[o.Client-1]
	w.arrived++
	if o.Do == plan.Backup {
		if !w.ended {
			w.backUp(o)
		}
		return
	}
	if o.Do == plan.Again && w.keyed == nil {
		return
	}
	if c.open >= w.plan.Clients.Pipeline {
		c.waiting = append(c.waiting, int(t.a))
		return
	}
	c.start(int(t.a))
}

// start begins the call of an operation of the plan.
func (c *client) start(number int) { c.begin(&call{plan: &c.w.plan.Operations[number]}) }

// begin begins a call, of which its operation is known.
func (c *client) begin(k *call) {
	k.client, k.life, k.recorded, k.asks = c, c.life, -1, k.plan
	if k.plan.Do == plan.Again {
		k.repeats = c.w.keyed
		k.asks, k.expected = k.repeats.asks, k.repeats.expected
	}
	o := k.asks
	k.key = []byte(o.Key)
	if kinds[o.Do] == history.Put || o.Do == plan.Txn {
		k.value = value(c.w.plan, o)
	}
	deadline := int64(c.w.plan.Clients.Deadline)
	if k.examined {
		deadline = finalCheckTime
	}
	k.op = policy.Operation{Kind: policy.Write, Deadline: c.w.now + deadline, Owner: k}
	switch o.Do {
	case plan.Get:
		k.op.Kind = policy.Read
	case plan.List, plan.Past, plan.Pages:
		k.op.Kind = policy.Read
		c.prepareList(k)
	case plan.Compact:
		k.op.Sessionless, k.op.Repeatable = true, true
		k.expected = max(1, c.earlier(o.Number))
	case plan.GetFollower, plan.GetStale:
		k.op.Kind, k.op.Pinned, k.op.Node = policy.Read, o.Node > 0, o.Node-1
	case plan.AddMember, plan.Promote, plan.Remove, plan.Transfer:
		k.op.Sessionless = true
	case plan.Swap, plan.DeleteSwap, plan.Txn:
		if k.repeats == nil {
			k.expected = c.seen[o.Key]
		}
	}
	if o.Keyed {
		k.op.Sessionless, k.op.Repeatable = true, true
		if k.repeats == nil {
			c.w.keyed = k
		}
	}
	if p := c.w.leading(o.Target); p != nil {
		k.op.Pinned, k.op.Node = true, int(p.number)-1
	}
	c.open++
	c.w.history.invoke(c.w.now, k)
	c.w.emit(trace.Event{Kind: trace.Invoke, Client: c.number, What: string(k.plan.Do), Text: o.Key, Numbers: numbers{uint64(k.plan.Number)}})
	c.w.at(k.op.Deadline, expire, 0, 0, k)
	c.follow(k, c.policy.Start(c.w.now, c.random.Next(), &k.op), nil)
}

// follow does what the policy decides.
func (c *client) follow(k *call, d policy.Decision, a *answer) {
	switch d.Action {
	case policy.Send, policy.Open:
		c.send(k, &d)
	case policy.Wait:
		c.w.at(d.At, awake, c.life, 0, k)
	case policy.Finish:
		c.finish(k, &d, a)
	}
	for op := c.policy.Ready(); op != nil; op = c.policy.Ready() {
		next := op.Owner.(*call)
		c.follow(next, c.policy.Wake(c.w.now, c.random.Next(), op), nil)
	}
}

// send puts an attempt on its way.
func (c *client) send(k *call, d *policy.Decision) {
	if k.unknown && k.op.Kind == policy.Write && d.Action == policy.Send {
		c.w.probe(probeRetryAfterUnknown)
	}
	k.attempt, k.opening = d.Attempt, d.Action == policy.Open
	r := &request{call: k, attempt: d.Attempt, node: d.Node}
	if d.Action == policy.Open {
		r.do, r.command = askWrite, kv.Command{Kind: kv.OpenSession, Nonce: d.Nonce}
	} else {
		k.fill(r, d)
	}
	node := uint64(d.Node + 1)
	if k.probed = 0; d.Probe {
		k.probed = node
	}
	if c.w.network.cut[0][node] == 0 {
		c.w.later(c.w.network.latency(0, node), arrives, node, 0, r)
	}
	if d.At > 0 && d.At < k.op.Deadline {
		c.w.at(d.At, attemptOver, uint64(d.Attempt), 0, k)
	}
}

// fill says what the request asks for.
func (k *call) fill(r *request, d *policy.Decision) {
	o := k.asks
	r.command = kv.Command{Key: k.key, Session: d.Session, Sequence: d.Sequence, Acknowledged: d.Acknowledged}
	switch o.Do {
	case plan.Get, plan.GetFollower:
		r.do = askRead
		return
	case plan.GetStale:
		r.do = askStale
		return
	case plan.List, plan.Past, plan.Pages:
		r.do, r.list = askRead, k.list
		return
	case plan.Compact:
		r.do, r.command = askWrite, kv.Command{Kind: kv.Compact, Revision: k.expected}
		return
	case plan.AddMember, plan.Promote, plan.Remove:
		r.do, r.change = askChange, k.change()
		return
	case plan.Transfer:
		r.do, r.peer = askTransfer, uint64(o.Node)
		return
	}
	r.do = askWrite
	r.command.Kind, r.command.Value = kv.Put, k.value
	switch o.Do {
	case plan.Txn, plan.Clear:
		r.command = kv.Command{Kind: kv.Transaction, Txn: k.transaction(), Session: d.Session, Sequence: d.Sequence, Acknowledged: d.Acknowledged}
	case plan.PutAbsent:
		r.command.Condition = kv.MustNotExist
	case plan.PutPresent:
		r.command.Condition = kv.MustExist
	case plan.Swap:
		k.expect(&r.command)
	case plan.Delete, plan.DeleteSwap:
		r.command.Kind, r.command.Value = kv.Delete, nil
		if o.Do == plan.DeleteSwap {
			k.expect(&r.command)
		}
	}
	if o.Keyed {
		r.command.RequestKey = strconv.AppendInt([]byte("request "), int64(o.Number), 10)
	}
}

// expect sets the condition on the revision that the client saw last; if it saw none, on absence.
func (k *call) expect(c *kv.Command) {
	c.Condition, c.ConditionRevision = kv.RevisionEquals, k.expected
	if k.expected == 0 {
		c.Condition = kv.MustNotExist
		if c.Kind == kv.Delete {
			c.Condition = kv.Always
		}
	}
}

// value returns what an operation writes: nobody else writes it.
func value(p *plan.Plan, o *plan.Operation) []byte {
	if o.Number == p.Clients.Empty {
		return []byte{}
	}
	b := strconv.AppendUint(append(make([]byte, 0, 21), 'v'), uint64(o.Number), 10)
	if every := p.Clients.PaddingEvery; every > 0 && o.Number%every > 0 {
		return b
	}
	padding := min(p.Clients.Padding, plan.ValueBytesMax-len(b))
	for b = slices.Grow(b, padding); padding > 0; padding-- {
		b = append(b, '-')
	}
	return b
}

func (k *call) change() *cluster.MemberChange {
	p := k.client.w.process(uint64(k.plan.Node))
	change := &cluster.MemberChange{Member: p.member()}
	switch k.plan.Do {
	case plan.AddMember:
		change.Kind = cluster.AddLearner
	case plan.Promote:
		change.Kind = cluster.Promote
	case plan.Remove:
		change.Kind = cluster.Remove
	}
	return change
}

// answered is the task of an answer that reaches its client.
func answered(w *World, t *task) {
	v := t.it.(*response)
	k := v.r.call
	c := k.client
	if k.done || k.life != c.life || w.network.cut[uint64(v.r.node+1)][0] > 0 {
		return
	}
	if wrong := misjudged(v); wrong != "" {
		w.fail("validation", "n%d %s: number %d", v.r.node+1, wrong, k.plan.Number)
		return
	}
	if wrong := misnumbered(v); wrong != policy.ReasonNone {
		w.fail("session", "client %d gets %q for operation %d, which it has not finished", c.number, wrong, k.plan.Number)
		return
	}
	k.unknown = k.unknown || v.a.Outcome == policy.Unknown && v.r.command.Kind != kv.OpenSession
	c.follow(k, c.policy.Answered(w.now, c.random.Next(), &k.op, v.r.attempt, v.a.Answer), &v.a)
}

// misnumbered returns what a node says of a write that the client numbered wrong: no client does.
func misnumbered(v *response) policy.Reason {
	switch v.a.Reason {
	case policy.ReasonSequenceAcknowledged, policy.ReasonSequenceOutOfWindow, policy.ReasonSequenceReused:
		return v.a.Reason
	}
	return policy.ReasonNone
}

// attemptOver is the task at the end of an attempt's time.
func attemptOver(w *World, t *task) {
	k := t.it.(*call)
	if k.done || k.life != k.client.life {
		return
	}
	c := k.client
	if w.plan.Clients.Doubling && uint32(t.a) == k.attempt && k.probed != 0 && w.answersProbe(k.probed) {
		if end := c.policy.AttemptEnd(&k.op, policy.Traffic{ProbedAt: w.now}); end > w.now {
			w.probe(probeAttemptDoubled)
			if end < k.op.Deadline {
				w.at(end, attemptOver, t.a, 0, k)
			}
			return
		}
	}
	k.unknown = k.unknown || uint32(t.a) == k.attempt && !k.opening
	c.follow(k, c.policy.Answered(w.now, c.random.Next(), &k.op, uint32(t.a), policy.LostAnswer()), nil)
}

// answersProbe reports whether a client hears from a node that it asks who leads, and learns that.
func (w *World) answersProbe(node uint64) bool {
	p, cut := w.process(node), w.network.cut
	return p.up && p.paused == 0 && p.role.Leader != 0 && cut[0][node] == 0 && cut[node][0] == 0
}

// awake is the task at the end of a wait.
func awake(w *World, t *task) {
	k := t.it.(*call)
	if k.done || k.life != k.client.life {
		return
	}
	k.client.follow(k, k.client.policy.Wake(w.now, k.client.random.Next(), &k.op), nil)
}

// expire is the task at a call's deadline.
func expire(w *World, t *task) {
	k := t.it.(*call)
	if k.done || k.life != k.client.life {
		return
	}
	k.client.follow(k, k.client.policy.Expired(w.now, &k.op, false), nil)
}

// finish records the outcome and lets the next call begin.
func (c *client) finish(k *call, d *policy.Decision, a *answer) {
	k.done = true
	c.open--
	c.w.history.done(c.w.now, k, d, a)
	c.w.emit(trace.Event{Kind: trace.Return, Client: c.number, What: d.Outcome.String(), Text: reasonText(d), Numbers: a.numbers(k)})
	if k.examined {
		c.w.checkFinalRequest(k, d, a)
	}
	if d.Outcome == policy.Done {
		c.learn(k, a)
	}
	if next := k.nextPage(d, a); next != nil {
		c.open++ // its place is kept
		c.w.later(pause(k.plan), turnPage, c.life, 0, next)
		return
	}
	if len(c.waiting) > 0 {
		next := c.waiting[0]
		c.waiting = c.waiting[1:]
		c.start(next)
	}
}

// numbers are those of the event in which a client learns an answer; nil: there was none.
func (a *answer) numbers(k *call) numbers {
	n := numbers{uint64(k.plan.Number)}
	if a != nil {
		n[1], n[2] = max(a.at, a.result.Revision), xxhash.Sum64(a.item.Value)
	}
	return n
}

// reasonText says why an operation was not done.
func reasonText(d *policy.Decision) string {
	if d.Reason == policy.ReasonNone {
		return ""
	}
	return d.Reason.String()
}

// die forgets all calls: their outcomes stay unknown.
func (c *client) die() {
	c.reset()
	c.w.probe(probeClientDied)
	for len(c.waiting) > 0 && c.open < c.w.plan.Clients.Pipeline {
		next := c.waiting[0]
		c.waiting = c.waiting[1:]
		c.start(next)
	}
}
