package sim

import (
	"fmt"

	"github.com/lockstepdb/lockstep/cluster/client/policy"
	"github.com/lockstepdb/lockstep/cluster/watch"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/sim/plan"
	"github.com/lockstepdb/lockstep/sim/trace"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
)

// watcher is a client that watches one random range after another, starting at past, future or
// compacted revisions. A stream may break or die with its node. The watcher then resumes by the
// real client's rules: policy.Client picks the node, and policy.Watch picks the revision and drops
// duplicates.
//
// Every delivered change is compared with the reference model.
type watcher struct {
	w      *World
	number int
	random *plan.Stream
	policy *policy.Client
	config policy.Config

	generation uint64 // increases when a watch begins or ends; cancels older events
	// a watch is in progress
	active      bool
	request     watch.Request
	watchPolicy policy.Watch
	resume      watch.Resume           // from the last batch of any of its watches
	etcd        *pb.WatchCreateRequest // the next request of an etcd watcher; nil for a native one
	op          policy.Operation       // the operation that opens a stream
	opening     bool
	// counts those operations, so that late answers to earlier ones are ignored
	openings uint64
	stream   *watchStream // the open stream, or nil

	// next is the revision that the watcher expects, and delivered how many of that revision's
	// matching changes it has received. For a watch from the current revision, next is 0 until the
	// first batch.
	next      uint64
	delivered int
	// caughtUpTo caches a result of isBehind: no matching change is missing up to this revision.
	caughtUpTo uint64
}

// watchStream is one stream from a node to a watcher.
type watchStream struct {
	watcher            *watcher
	generation         uint64 // of the watcher
	node               *process
	nodeIncarnation    uint64
	number             uint64 // its ID in the node's hub; 0 if it is not subscribed
	request            watch.Request
	etcd               *etcdWatch // nil for the native API
	attempt            uint32
	opening            uint64 // the watcher's openings when the stream was requested
	committedAtRequest uint64 // the committed revision when the request reached the node
	lastArrival        int64  // when the latest batch arrives; a stream preserves order
	broken             bool
	source             watch.Source // the node's identity when the watch began

	machine    *kv.Machine // the node's state machine when the watch began
	belowFloor bool        // the watch starts below the compaction floor and has had no batch yet
}

func newWatcher(w *World, number int) *watcher {
	c := &watcher{w: w, number: number, random: plan.NewStream(w.plan.Seed, "watcher", uint64(number))}
	c.config = policy.Config{
		Nodes: w.plan.Nodes + w.plan.Spares, BackoffMin: 10_000_000, BackoffMax: 500_000_000, AttemptTime: int64(w.plan.Clients.Attempt), InFlightMax: 1,
	}
	var err error
	if c.policy, err = policy.New(c.config); err != nil {
		panic(err)
	}
	return c
}

func (w *World) watcher(number uint64) *watcher { return w.watchers[number-1] }

// emit records a trace event of the watcher.
func (c *watcher) emit(what string, node, revision uint64, changes int) {
	c.w.emit(trace.Event{Kind: trace.Watch, Node: node, What: what, Numbers: numbers{uint64(c.number), revision, uint64(changes)}})
}

// onWatchBegin starts a new watch.
func onWatchBegin(w *World, ev *event) {
	c := w.watcher(ev.a)
	if c.generation != ev.b || w.healed {
		return
	}
	c.generation++
	c.active, c.request = true, c.drawRequest()
	c.watchPolicy, c.next, c.delivered, c.caughtUpTo = policy.NewWatch(c.request.From), c.request.From, 0, 0
	if c.number > w.plan.Clients.Watchers {
		c.etcd = etcdRequest(&c.request)
	}
	c.emit("begin", 0, c.request.From, 0)
	c.open()
	w.after(c.random.Between(0, 30_000_000_000), onWatchEnd, ev.a, c.generation, nil)
}

// onWatchEnd cancels a watch, so that the watcher starts another one.
func onWatchEnd(w *World, ev *event) {
	if c := w.watcher(ev.a); c.generation == ev.b && !w.healed {
		c.restart()
	}
}

// restart ends the watch and schedules the next one.
func (c *watcher) restart() {
	c.closeStream()
	if c.opening {
		c.opening = false
		c.policy.Expired(c.w.now, &c.op, false)
	}
	c.generation++
	c.active = false
	c.w.after(c.random.Between(0, 2_000_000_000), onWatchBegin, uint64(c.number), c.generation, nil)
}

// drawRequest draws the range, the start revision and the options of a watch.
func (c *watcher) drawRequest() watch.Request {
	r := watch.Request{Key: []byte{0}, End: []byte{0}} // all keys
	if o := c.w.plan.Operations; len(o) > 0 {
		if key := o[c.random.Below(len(o))].Key; key != "" && len(key) < plan.KeyBytesMax && c.random.Below(3) > 0 {
			r.Key, r.End = []byte(key), nil
			if c.random.Below(2) == 0 {
				r.End = kv.PrefixEnd(r.Key)
			}
		}
	}
	newest := int(c.w.checks.model.Summary().Revision)
	switch c.random.Below(8) {
	case 0, 1:
	case 2:
		r.From = uint64(newest + 1 + c.random.Below(30))
	case 3, 4:
		r.From = uint64(newest - min(newest-1, c.random.Below(20)))
	default:
		r.From = uint64(1 + c.random.Below(newest+1))
	}
	r.Previous, r.Progress = c.random.Below(2) == 0, c.random.Below(2) == 0
	r.NoPuts, r.NoDeletes = c.random.Below(8) == 0, c.random.Below(8) == 0
	return r
}

// open requests a stream that resumes where the last one ended.
func (c *watcher) open() {
	c.op, c.opening = policy.Operation{Kind: policy.Read, Owner: c}, true
	c.openings++
	c.execute(c.policy.Start(c.w.now, c.random.Next(), &c.op), nil)
}

// onWatchReopen requests the next stream after a backoff.
func onWatchReopen(w *World, ev *event) {
	if c := w.watcher(ev.a); c.generation == ev.b && c.stream == nil {
		c.open()
	}
}

// execute carries out a decision of the retry policy for the operation that opens a stream.
func (c *watcher) execute(d policy.Decision, s *watchStream) {
	switch d.Action {
	case policy.Send:
		c.sendAttempt(&d)
	case policy.Wait:
		c.w.at(d.At, onWatchBackoffEnd, uint64(c.number), c.generation, nil)
	case policy.Finish:
		c.opening = false
		if d.Outcome == policy.Done {
			c.stream = s
			return
		}
		c.scheduleReopen()
	}
}

// onWatchBackoffEnd resumes that operation after its backoff.
func onWatchBackoffEnd(w *World, ev *event) {
	if c := w.watcher(ev.a); c.generation == ev.b {
		c.execute(c.policy.Wake(w.now, c.random.Next(), &c.op), nil)
	}
}

// sendAttempt sends a request for a stream to a node.
func (c *watcher) sendAttempt(d *policy.Decision) {
	p := c.w.process(uint64(d.Node + 1))
	s := &watchStream{watcher: c, generation: c.generation, node: p, request: c.request, attempt: d.Attempt, opening: c.openings}
	if c.etcd != nil {
		c.resumeAsEtcd(s)
	} else {
		s.request.From, s.request.Resume = c.watchPolicy.Begin(), c.resume
	}
	if c.w.network.cut[0][p.number] == 0 {
		c.w.after(c.latency(p), onWatchRequest, p.number, 0, s)
	}
	if d.At > 0 {
		c.w.at(d.At, onWatchAttemptTimeout, 0, 0, s)
	}
}

func (c *watcher) latency(p *process) int64 {
	n := &c.w.plan.Network
	return c.random.Between(int64(n.LatencyMin), int64(n.LatencyMax)) + c.w.network.slow[p.number]
}

// onWatchAttemptTimeout ends an unanswered request for a stream as lost.
func onWatchAttemptTimeout(w *World, ev *event) {
	ev.arg.(*watchStream).deliverAnswer(policy.LostAnswer())
}

// deliverAnswer passes the answer to a request for a stream to the retry policy.
func (s *watchStream) deliverAnswer(a policy.Answer) {
	c := s.watcher
	if c.generation != s.generation || c.stream != nil || c.openings != s.opening {
		return
	}
	if a.Outcome != policy.Done {
		s.close()
	}
	c.execute(c.policy.Answered(c.w.now, c.random.Next(), &c.op, s.attempt, a), s)
}

// closeStream closes the open stream, if there is one.
func (c *watcher) closeStream() {
	if c.stream != nil {
		c.stream.close()
	}
	c.stream = nil
}

// scheduleReopen requests the next stream after a backoff.
func (c *watcher) scheduleReopen() {
	c.w.after(c.watchPolicy.Ended(c.random.Next(), c.config.BackoffMin, c.config.BackoffMax), onWatchReopen, uint64(c.number), c.generation, nil)
}

// reconnect closes a broken stream. If it is the watcher's current stream, the watcher opens
// another one.
func (s *watchStream) reconnect() {
	c := s.watcher
	s.close()
	if c.stream != s {
		return
	}
	c.emit("break", s.node.number, c.next, c.delivered)
	c.w.probe(probeWatchResumed)
	if c.etcd != nil {
		c.w.probe(probeEtcdResumed)
	}
	c.stream = nil
	c.policy.Left(c.w.now, int(s.node.number)-1)
	c.scheduleReopen()
}

// onBatchArrival delivers a batch to its watcher and checks it. ev.a is 0 for a stream's first
// batch.
func onBatchArrival(w *World, ev *event) {
	d := ev.arg.(*delivery)
	s, b := d.stream, d.batch
	c := s.watcher
	if s.broken || c.generation != s.generation {
		return
	}
	if ev.a == 0 { // the first batch answers the request for the stream
		s.deliverAnswer(policy.Answer{Outcome: policy.Done})
	}
	if c.stream != s {
		s.close() // the attempt has timed out
		return
	}
	if c.resume.Source = s.source; b.Revision >= s.request.From {
		c.resume.Seen = b.Revision
	}
	c.emit("batch", s.node.number, b.Revision, len(b.Changes))
	if b.Compacted != 0 {
		c.checkCompacted(s, b)
		return
	}
	take := c.checkBatch
	if c.etcd != nil {
		take = c.checkEtcdBatch
	}
	if wrong := take(s, b, ev.a == 0); wrong != "" {
		w.fail("watch", "watcher %d of %s, from revision %d, by n%d: %s", c.number, c.subject(), c.request.From, s.node.number, wrong)
		return
	}
	// a broken stream is a fault, so only in the safety phase
	if c.random.Below(40) == 0 && !w.healed {
		s.reconnect()
	}
}

func (c *watcher) subject() string {
	return fmt.Sprintf("%q to %q", c.request.Key, c.request.End)
}

// checkCompacted verifies that a watch that ends as compacted really needs a compacted revision.
func (c *watcher) checkCompacted(s *watchStream, b *watch.Batch) {
	if floor := c.w.checks.model.Settings.Floor; c.next > floor || b.Compacted > floor || b.Compacted < c.next {
		c.w.fail("watch", "watcher %d needs revision %d, and n%d says that %d is the oldest that can be read; by the log it is %d", c.number, c.next, s.node.number, b.Compacted, floor)
	}
	c.w.probe(probeWatchCompacted)
	c.restart()
}

// checkBatch verifies that a batch holds exactly the next matching changes, in order. It describes
// the violation, or returns "".
func (c *watcher) checkBatch(s *watchStream, b *watch.Batch, first bool) (wrong string) {
	newest := c.w.checks.model.Summary().Revision
	if c.next == 0 {
		switch {
		case !first || len(b.Changes) > 0:
			return "changes come before it is said where the watch begins"
		case b.Revision < s.committedAtRequest:
			return fmt.Sprintf("it begins after revision %d, and %d was committed before", b.Revision, s.committedAtRequest)
		}
		c.next = b.Revision + 1
	}
	if b.Revision+1 < c.next {
		return fmt.Sprintf("everything up to revision %d was there, and now it is %d", c.next-1, b.Revision)
	}
	if b.Revision > max(newest, c.next-1) {
		return fmt.Sprintf("everything up to revision %d is there, and the newest is %d", b.Revision, newest)
	}
	revisions := make([]uint64, len(b.Changes))
	for i, change := range b.Changes {
		revisions[i] = change.ModRevision
	}
	old := c.watchPolicy.Take(policy.Batch{Revision: b.Revision, More: b.More, Revisions: revisions})
	for _, change := range b.Changes[old:] {
		want := c.nextExpected(newest)
		if want == nil {
			return fmt.Sprintf("%s comes, and no change was due", ChangeText(change))
		}
		if wrong := want.Diff(c.next, change, c.request.Previous && !s.lacksPrevious(change)); wrong != "" {
			return wrong
		}
		c.delivered++
	}
	if b.More {
		c.w.probe(probeWatchRevisionSplit)
		if len(b.Changes) == 0 || b.Changes[len(b.Changes)-1].ModRevision != b.Revision+1 {
			return fmt.Sprintf("revision %d is to continue, and nothing of it is there", b.Revision+1)
		}
		return ""
	}
	if want := c.nextExpected(b.Revision); want != nil {
		return fmt.Sprintf("everything up to revision %d is there, but not %s of revision %d", b.Revision, want.Key, c.next)
	}
	if b.Revision >= c.next {
		c.next, c.delivered = b.Revision+1, 0
	}
	return ""
}

// nextExpected returns the next matching change up to a revision, or nil. It advances c.next to
// that change's revision.
func (c *watcher) nextExpected(revision uint64) *Change {
	all := c.w.checks.model.Changes
	for ; c.next <= min(revision, uint64(len(all))); c.next, c.delivered = c.next+1, 0 {
		first, n := &all[c.next-1], 0
		for i := -1; i < len(first.More); i++ {
			change := first
			if i >= 0 {
				change = &first.More[i]
			}
			if !c.matches(change) {
				continue
			}
			if n == c.delivered {
				return change
			}
			n++
		}
	}
	return nil
}

func (c *watcher) matches(change *Change) bool {
	key, from, end := change.Key, string(c.request.Key), string(c.request.End)
	within := key == from
	if end != "" {
		within = key >= from && (end == "\x00" || key < end)
	}
	return within && (change.Deleted && !c.request.NoDeletes || !change.Deleted && !c.request.NoPuts)
}

// isBehind reports whether the watcher still has changes to receive.
func (c *watcher) isBehind() bool {
	// Watches need version 2 of the command format, and a permanently lost member can prevent the
	// upgrade.
	if !c.active || c.w.checks.model.Settings.Version < 2 {
		return false
	}
	if c.next == 0 || c.stream == nil {
		return true
	}
	newest := c.w.checks.model.Summary().Revision
	if c.caughtUpTo >= newest {
		return false
	}
	before, had := c.next, c.delivered
	missing := c.nextExpected(newest) != nil
	c.next, c.delivered = before, had
	if !missing {
		c.caughtUpTo = newest
	}
	return missing
}

// Diff compares a change that a watcher received with this change, which has the given revision.
// previous says whether the watcher asked for previous values.
func (want *Change) Diff(revision uint64, got *kv.Change, previous bool) string {
	same := got.ModRevision == revision && string(got.Key) == want.Key && got.Deleted == want.Deleted && string(got.Value) == want.Value
	if !same {
		return fmt.Sprintf("%s comes, and %s was due", ChangeText(got), want.text(revision))
	}
	switch was := got.Previous; {
	case !previous && was != nil:
		return ChangeText(got) + " comes with the value before, which was not asked for"
	case !previous:
	case (was != nil) != want.existed, was != nil && (was.ModRevision != want.before.ModRevision || string(was.Value) != string(want.before.Value)):
		return fmt.Sprintf("%s comes with another value before it than the one of revision %d", ChangeText(got), want.before.ModRevision)
	}
	return ""
}

func (want *Change) text(revision uint64) string {
	if want.Deleted {
		return fmt.Sprintf("the delete of %q at revision %d", want.Key, revision)
	}
	return fmt.Sprintf("%q = %.20q at revision %d", want.Key, want.Value, revision)
}

// ChangeText describes a change for a failure message.
func ChangeText(c *kv.Change) string {
	is := Change{Key: string(c.Key), Value: string(c.Value), Deleted: c.Deleted}
	return is.text(c.ModRevision)
}
