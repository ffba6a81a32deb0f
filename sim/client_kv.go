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

// client runs the plan's key-value and membership operations. It uses the real client's retry
// policy over the simulated network.
type client struct {
	w           *World
	number      int
	incarnation uint64 // increases with each crash of the client
	random      *plan.Stream
	policy      *policy.Client
	inFlight    int
	// waiting holds, in order, the indexes of operations that became due while the pipeline was
	// full.
	waiting []int
	// seen is the newest mod revision that this client has seen of each key. Conditional writes use
	// it.
	seen map[string]uint64
	// revisions is a sample of the revisions that the client has seen. Reads of the past use it.
	revisions [8]uint64
}

// call is a client's operation in progress, across all its attempts.
type call struct {
	client      *client
	incarnation uint64
	plan        *plan.Operation
	effective   *plan.Operation // plan, or the operation of the call that this one repeats
	// repeats is the call whose request key this one reuses, or nil.
	repeats  *call
	repeated bool      // several calls share this call's request key
	list     *kv.Range // the range to read, or nil
	page     int       // the number of earlier pages
	op       policy.Operation
	expected uint64 // the revision that a condition expects, or that a compaction names
	// key and value are shared by all attempts and never modified.
	key, value   []byte
	historyIndex int  // the operation's index in the history; -1 if it is not recorded
	isFinalCheck bool // see finalChecks
	done         bool
	attempt      uint32     // the number of the latest attempt
	probed       uint64     // the node that the latest attempt probes for liveness, or 0
	opening      bool       // the latest attempt opens a session
	unknown      bool       // some attempt may have taken effect
	firstResult  *kv.Result // the first result under this call's request key
}

// isObsolete reports whether the call has finished, or its client has crashed since it began.
func (k *call) isObsolete() bool { return k.done || k.incarnation != k.client.incarnation }

func (w *World) addClients() {
	for i := 1; i <= w.plan.Clients.Count; i++ {
		c := newClient(w, i)
		w.clients, w.actors = append(w.clients, c), append(w.actors, c)
	}
}

// The plan's operations drive a client, and World.pendingWork waits for them.
func (c *client) start()              {}
func (c *client) pendingWork() string { return "" }
func (c *client) finish()             {}

func (c *client) reseed(seed uint64) { c.random = plan.NewStream(seed, "client", uint64(c.number)) }

func newClient(w *World, number int) *client {
	c := &client{
		w: w, number: number, random: plan.NewStream(w.plan.Seed, "client", uint64(number)), seen: map[string]uint64{},
	}
	c.reset()
	return c
}

// reset gives the client a new identity and no calls, like a restarted process.
func (c *client) reset() {
	p := &c.w.plan.Clients
	var err error
	c.policy, err = policy.New(policy.Config{
		Nodes: c.w.plan.Nodes + c.w.plan.Spares, Sessions: p.Sessions, Identity: c.random.Next(),
		BackoffMin: 10_000_000, BackoffMax: 500_000_000, AttemptTime: int64(p.Attempt), InFlightMax: p.Pipeline,
		WaitingMax: p.Pipeline,
	})
	if err != nil {
		panic(err)
	}
	c.incarnation++
	c.inFlight = 0
}

// onOperationDue starts or queues the plan's operation ev.a.
func onOperationDue(w *World, ev *event) {
	o := &w.plan.Operations[ev.a]
	c := w.clients[o.Client-1]
	w.operationsDue++
	if o.Do == plan.Backup {
		if !w.healed {
			w.startBackup(o)
		}
		return
	}
	if o.Do == plan.Again && w.lastKeyedCall == nil {
		return
	}
	if c.inFlight >= w.plan.Clients.Pipeline {
		c.waiting = append(c.waiting, int(ev.a))
		return
	}
	c.beginOperation(int(ev.a))
}

// beginOperation begins the call for the plan's operation with that index.
func (c *client) beginOperation(number int) { c.begin(&call{plan: &c.w.plan.Operations[number]}) }

// begin records the invocation of k and starts its first attempt. k.plan must be set.
func (c *client) begin(k *call) {
	k.client, k.incarnation, k.historyIndex, k.effective = c, c.incarnation, -1, k.plan
	if k.plan.Do == plan.Again {
		k.repeats = c.w.lastKeyedCall
		k.effective, k.expected = k.repeats.effective, k.repeats.expected
	}
	o := k.effective
	k.key = []byte(o.Key)
	if historyKinds[o.Do] == history.Put || o.Do == plan.Txn {
		k.value = valueOf(c.w.plan, o)
	}
	deadline := int64(c.w.plan.Clients.Deadline)
	if k.isFinalCheck {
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
		k.expected = max(1, c.pastRevision(o.Number))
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
			c.w.lastKeyedCall = k
		}
	}
	if p := c.w.findLeader(o.Target); p != nil {
		k.op.Pinned, k.op.Node = true, int(p.number)-1
	}
	c.inFlight++
	c.w.history.recordInvoke(c.w.now, k)
	c.w.emit(trace.Event{
		Kind: trace.Invoke, Client: c.number, What: string(k.plan.Do), Text: o.Key,
		Numbers: numbers{uint64(k.plan.Number)},
	})
	c.w.at(k.op.Deadline, onCallDeadline, 0, 0, k)
	c.execute(k, c.policy.Start(c.w.now, c.random.Next(), &k.op), nil)
}

// execute carries out a decision of the retry policy for call k, and then resumes the calls that
// the policy has unblocked. a is the answer that led to the decision, or nil.
func (c *client) execute(k *call, d policy.Decision, a *answer) {
	switch d.Action {
	case policy.Send, policy.Open:
		c.send(k, &d)
	case policy.Wait:
		c.w.at(d.At, onBackoffEnd, c.incarnation, 0, k)
	case policy.Finish:
		c.endCall(k, &d, a)
	}
	for op := c.policy.Ready(); op != nil; op = c.policy.Ready() {
		next := op.Owner.(*call)
		c.execute(next, c.policy.Wake(c.w.now, c.random.Next(), op), nil)
	}
}

// send sends one attempt of call k to the node that the retry policy's decision d names. The
// attempt may be a request to open a session.
func (c *client) send(k *call, d *policy.Decision) {
	if k.unknown && k.op.Kind == policy.Write && d.Action == policy.Send {
		c.w.probe(probeRetryAfterUnknown)
	}
	k.attempt, k.opening = d.Attempt, d.Action == policy.Open
	r := &request{call: k, attempt: d.Attempt, node: d.Node}
	if d.Action == policy.Open {
		r.kind, r.command = kindWrite, kv.Command{Kind: kv.OpenSession, Nonce: d.Nonce}
	} else {
		k.fillRequest(r, d)
	}
	node := uint64(d.Node + 1)
	if k.probed = 0; d.Probe {
		k.probed = node
	}
	if c.w.network.cut[0][node] == 0 {
		c.w.after(c.w.network.latency(0, node), onRequestArrival, node, 0, r)
	}
	if d.At > 0 && d.At < k.op.Deadline {
		c.w.at(d.At, onAttemptTimeout, uint64(d.Attempt), 0, k)
	}
}

// fillRequest sets the kind and the arguments of an attempt's request.
func (k *call) fillRequest(r *request, d *policy.Decision) {
	o := k.effective
	r.command = kv.Command{Key: k.key, Session: d.Session, Sequence: d.Sequence, Acknowledged: d.Acknowledged}
	switch o.Do {
	case plan.Get, plan.GetFollower:
		r.kind = kindRead
		return
	case plan.GetStale:
		r.kind = kindStaleRead
		return
	case plan.List, plan.Past, plan.Pages:
		r.kind, r.list = kindRead, k.list
		return
	case plan.Compact:
		r.kind, r.command = kindWrite, kv.Command{Kind: kv.Compact, Revision: k.expected}
		return
	case plan.AddMember, plan.Promote, plan.Remove:
		r.kind, r.change = kindMemberChange, k.memberChange()
		return
	case plan.Transfer:
		r.kind, r.peer = kindTransfer, uint64(o.Node)
		return
	}
	r.kind = kindWrite
	r.command.Kind, r.command.Value = kv.Put, k.value
	switch o.Do {
	case plan.Txn, plan.Clear:
		r.command = kv.Command{
			Kind: kv.Transaction, Txn: k.transaction(), Session: d.Session, Sequence: d.Sequence,
			Acknowledged: d.Acknowledged,
		}
	case plan.PutAbsent:
		r.command.Condition = kv.MustNotExist
	case plan.PutPresent:
		r.command.Condition = kv.MustExist
	case plan.Swap:
		k.setCondition(&r.command)
	case plan.Delete, plan.DeleteSwap:
		r.command.Kind, r.command.Value = kv.Delete, nil
		if o.Do == plan.DeleteSwap {
			k.setCondition(&r.command)
		}
	}
	if o.Keyed {
		r.command.RequestKey = strconv.AppendInt([]byte("request "), int64(o.Number), 10)
	}
}

// setCondition makes c conditional on the revision that the client saw last. If the client saw
// none, a put requires that the key is absent, and a delete is unconditional.
func (k *call) setCondition(c *kv.Command) {
	c.Condition, c.ConditionRevision = kv.RevisionEquals, k.expected
	if k.expected == 0 {
		c.Condition = kv.MustNotExist
		if c.Kind == kv.Delete {
			c.Condition = kv.Always
		}
	}
}

// valueOf returns the value that an operation writes. No other operation writes the same value.
func valueOf(p *plan.Plan, o *plan.Operation) []byte {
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

func (k *call) memberChange() *cluster.MemberChange {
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

// onAnswer delivers a node's answer to the client that asked, unless the call is over or the link
// is cut.
func onAnswer(w *World, ev *event) {
	v := ev.arg.(*response)
	k := v.r.call
	c := k.client
	if k.isObsolete() || w.network.cut[uint64(v.r.node+1)][0] > 0 {
		return
	}
	if wrong := checkValidation(v); wrong != "" {
		w.fail("validation", "n%d %s: number %d", v.r.node+1, wrong, k.plan.Number)
		return
	}
	if wrong := sequenceError(v); wrong != policy.ReasonNone {
		w.fail("session", "client %d gets %q for operation %d, which it has not finished",
			c.number, wrong, k.plan.Number)
		return
	}
	k.unknown = k.unknown || v.a.Outcome == policy.Unknown && v.r.command.Kind != kv.OpenSession
	c.execute(k, c.policy.Answered(w.now, c.random.Next(), &k.op, v.r.attempt, v.a.Answer), &v.a)
}

// onAttemptTimeout ends attempt ev.a as lost, unless the retry policy extends the attempt because
// the node answers a liveness probe.
func onAttemptTimeout(w *World, ev *event) {
	k := ev.arg.(*call)
	if k.isObsolete() {
		return
	}
	c := k.client
	if w.plan.Clients.Doubling && uint32(ev.a) == k.attempt && k.probed != 0 && w.canAnswerProbe(k.probed) {
		if end := c.policy.AttemptEnd(&k.op, policy.Traffic{ProbedAt: w.now}); end > w.now {
			w.probe(probeAttemptDoubled)
			if end < k.op.Deadline {
				w.at(end, onAttemptTimeout, ev.a, 0, k)
			}
			return
		}
	}
	k.unknown = k.unknown || uint32(ev.a) == k.attempt && !k.opening
	c.execute(k, c.policy.Answered(w.now, c.random.Next(), &k.op, uint32(ev.a), policy.LostAnswer()), nil)
}

// canAnswerProbe reports whether a client's liveness probe would reach the node, and the node would
// name a leader.
func (w *World) canAnswerProbe(node uint64) bool {
	p, cut := w.process(node), w.network.cut
	return p.up && p.paused == 0 && p.role.Leader != 0 && cut[0][node] == 0 && cut[node][0] == 0
}

// onBackoffEnd resumes a call after its backoff.
func onBackoffEnd(w *World, ev *event) {
	k := ev.arg.(*call)
	if k.isObsolete() {
		return
	}
	k.client.execute(k, k.client.policy.Wake(w.now, k.client.random.Next(), &k.op), nil)
}

// onCallDeadline ends a call at its deadline.
func onCallDeadline(w *World, ev *event) {
	k := ev.arg.(*call)
	if k.isObsolete() {
		return
	}
	k.client.execute(k, k.client.policy.Expired(w.now, &k.op, false), nil)
}

// endCall records the outcome of a call and starts the next page or the next waiting call.
func (c *client) endCall(k *call, d *policy.Decision, a *answer) {
	k.done = true
	c.inFlight--
	c.w.history.recordReturn(c.w.now, k, d, a)
	c.w.emit(trace.Event{
		Kind: trace.Return, Client: c.number, What: d.Outcome.String(), Text: reasonText(d), Numbers: a.numbers(k),
	})
	if k.isFinalCheck {
		c.w.checkFinalRequest(k, d, a)
	}
	if d.Outcome == policy.Done {
		c.recordAnswer(k, a)
	}
	if next := k.nextPage(d, a); next != nil {
		c.inFlight++ // the next page still counts as in progress
		c.w.after(pageDelay(k.plan), onNextPage, c.incarnation, 0, next)
		return
	}
	if len(c.waiting) > 0 {
		next := c.waiting[0]
		c.waiting = c.waiting[1:]
		c.beginOperation(next)
	}
}

// numbers returns the numeric fields of the trace event for the end of call k: the operation's
// number, the revision, and a hash of the value read. a is nil if no answer arrived.
func (a *answer) numbers(k *call) numbers {
	n := numbers{uint64(k.plan.Number)}
	if a != nil {
		n[1], n[2] = max(a.at, a.result.Revision), xxhash.Sum64(a.item.Value)
	}
	return n
}

// reasonText returns why an operation was not done, or "".
func reasonText(d *policy.Decision) string {
	if d.Reason == policy.ReasonNone {
		return ""
	}
	return d.Reason.String()
}

// crash makes the client forget all calls in progress. Their outcomes stay unknown.
func (c *client) crash() {
	c.reset()
	c.w.probe(probeClientDied)
	for len(c.waiting) > 0 && c.inFlight < c.w.plan.Clients.Pipeline {
		next := c.waiting[0]
		c.waiting = c.waiting[1:]
		c.beginOperation(next)
	}
}
