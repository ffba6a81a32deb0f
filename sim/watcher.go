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

// watcher is a client that watches: one range after the other, from revisions that are old, future, or gone. Each stream may break, or end with its node, and the
// client goes on by the real client's rules: policy.Client says where, and policy.Watch from which revision and what of it is new.
//
// What it delivers is compared with the changes that the committed log comes to.
type watcher struct {
	w      *World
	number int
	random *plan.Stream
	policy *policy.Client
	config policy.Config

	life     uint64 // counts watches, with the breaks between them
	watches  bool
	request  watch.Request
	rule     policy.Watch
	resume   watch.Resume           // from its last batch, of any watch
	etcd     *pb.WatchCreateRequest // what it asks for next if it follows etcd's rules; nil: it does not
	op       policy.Operation       // that opens a stream
	opening  bool
	openings uint64 // how often one was asked for: what comes late of an earlier time is no answer
	stream   *feed  // that is open; nil: none

	// What comes next: of the wanted changes of revision next, all but the first had. next is 0 until the first answer to a watch from now on.
	next uint64
	had  int
	// clear is a revision: there is nothing wanted from next up to it.
	clear uint64
}

// feed is the stream that a node sends for a watch.
type feed struct {
	watcher  *watcher
	life     uint64 // of the watcher
	node     *process
	nodeLife uint64
	number   uint64 // at the node's hub; 0: it is not there
	request  watch.Request
	etcd     *etcdWatch // nil: it is of the node's own API
	attempt  uint32
	opening  uint64 // the watcher's openings then
	asked    uint64 // the newest committed revision when the node was asked
	arrives  int64  // when its latest batch does: a stream keeps the order
	broken   bool
	source   watch.Source // of the node when the watch began

	machine    *kv.Machine // of the node when the watch began
	belowFloor bool        // it began there, and has not got its first batch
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

// emit tells what a watcher does.
func (c *watcher) emit(what string, node, revision uint64, changes int) {
	c.w.emit(trace.Event{Kind: trace.Watch, Node: node, What: what, Numbers: numbers{uint64(c.number), revision, uint64(changes)}})
}

// beginWatch is the task that begins another watch.
func beginWatch(w *World, t *task) {
	c := w.watcher(t.a)
	if c.life != t.b || w.ended {
		return
	}
	c.life++
	c.watches, c.request = true, c.draw()
	c.rule, c.next, c.had, c.clear = policy.NewWatch(c.request.From), c.request.From, 0, 0
	if c.number > w.plan.Clients.Watchers {
		c.etcd = etcdRequest(&c.request)
	}
	c.emit("begin", 0, c.request.From, 0)
	c.open()
	w.later(c.random.Between(0, 30_000_000_000), endWatch, t.a, c.life, nil)
}

// endWatch is the task that gives a watch up, for another one.
func endWatch(w *World, t *task) {
	if c := w.watcher(t.a); c.life == t.b && !w.ended {
		c.rest()
	}
}

// rest ends the watch, and begins another one after a while.
func (c *watcher) rest() {
	c.leave()
	if c.opening {
		c.opening = false
		c.policy.Expired(c.w.now, &c.op, false)
	}
	c.life++
	c.watches = false
	c.w.later(c.random.Between(0, 2_000_000_000), beginWatch, uint64(c.number), c.life, nil)
}

// draw says what to watch.
func (c *watcher) draw() watch.Request {
	r := watch.Request{Key: []byte{0}, End: []byte{0}} // all keys
	if o := c.w.plan.Operations; len(o) > 0 {
		if key := o[c.random.Below(len(o))].Key; key != "" && len(key) < plan.KeyBytesMax && c.random.Below(3) > 0 {
			r.Key, r.End = []byte(key), nil
			if c.random.Below(2) == 0 {
				r.End = kv.PrefixEnd(r.Key)
			}
		}
	}
	newest := int(c.w.checks.replay.state().revision)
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

// open asks for a stream, from where the last one ended.
func (c *watcher) open() {
	c.op, c.opening = policy.Operation{Kind: policy.Read, Owner: c}, true
	c.openings++
	c.follow(c.policy.Start(c.w.now, c.random.Next(), &c.op), nil)
}

// reopen is the task at the end of the wait before the next stream.
func reopen(w *World, t *task) {
	if c := w.watcher(t.a); c.life == t.b && c.stream == nil {
		c.open()
	}
}

// follow does what the policy decides about the operation that opens a stream.
func (c *watcher) follow(d policy.Decision, s *feed) {
	switch d.Action {
	case policy.Send:
		c.ask(&d)
	case policy.Wait:
		c.w.at(d.At, wakeWatcher, uint64(c.number), c.life, nil)
	case policy.Finish:
		c.opening = false
		if d.Outcome == policy.Done {
			c.stream = s
			return
		}
		c.again()
	}
}

// wakeWatcher is the task at the end of a wait.
func wakeWatcher(w *World, t *task) {
	if c := w.watcher(t.a); c.life == t.b {
		c.follow(c.policy.Wake(w.now, c.random.Next(), &c.op), nil)
	}
}

// ask sends a node the question for a stream.
func (c *watcher) ask(d *policy.Decision) {
	p := c.w.process(uint64(d.Node + 1))
	s := &feed{watcher: c, life: c.life, node: p, request: c.request, attempt: d.Attempt, opening: c.openings}
	if c.etcd != nil {
		c.resumeAsEtcd(s)
	} else {
		s.request.From, s.request.Resume = c.rule.Begin(), c.resume
	}
	if c.w.network.cut[0][p.number] == 0 {
		c.w.later(c.latency(p), watchArrives, p.number, 0, s)
	}
	if d.At > 0 {
		c.w.at(d.At, watchLate, 0, 0, s)
	}
}

func (c *watcher) latency(p *process) int64 {
	n := &c.w.plan.Network
	return c.random.Between(int64(n.LatencyMin), int64(n.LatencyMax)) + c.w.network.slow[p.number]
}

// watchLate is the task at the end of an attempt's time.
func watchLate(w *World, t *task) { t.it.(*feed).answer(policy.LostAnswer()) }

// answer gives the policy the answer to the question for a stream.
func (s *feed) answer(a policy.Answer) {
	c := s.watcher
	if c.life != s.life || c.stream != nil || c.openings != s.opening {
		return
	}
	if a.Outcome != policy.Done {
		s.close()
	}
	c.follow(c.policy.Answered(c.w.now, c.random.Next(), &c.op, s.attempt, a), s)
}

// leave closes the stream.
func (c *watcher) leave() {
	if c.stream != nil {
		c.stream.close()
	}
	c.stream = nil
}

// again asks for the next stream after a while.
func (c *watcher) again() {
	c.w.later(c.rule.Ended(c.random.Next(), c.config.BackoffMin, c.config.BackoffMax), reopen, uint64(c.number), c.life, nil)
}

// breaks ends a stream that the client has: it goes on with another one.
func (s *feed) breaks() {
	c := s.watcher
	s.close()
	if c.stream != s {
		return
	}
	c.emit("break", s.node.number, c.next, c.had)
	c.w.probe(probeWatchResumed)
	if c.etcd != nil {
		c.w.probe(probeEtcdResumed)
	}
	c.stream = nil
	c.policy.Left(c.w.now, int(s.node.number)-1)
	c.again()
}

// batchArrives is the task of a batch that reaches its client.
func batchArrives(w *World, t *task) {
	d := t.it.(*delivery)
	s, b := d.stream, d.batch
	c := s.watcher
	if s.broken || c.life != s.life {
		return
	}
	if t.a == 0 { // the first one answers the question
		s.answer(policy.Answer{Outcome: policy.Done})
	}
	if c.stream != s {
		s.close() // its time was over
		return
	}
	if c.resume.Source = s.source; b.Revision >= s.request.From {
		c.resume.Seen = b.Revision
	}
	c.emit("batch", s.node.number, b.Revision, len(b.Changes))
	if b.Compacted != 0 {
		c.compacted(s, b)
		return
	}
	take := c.take
	if c.etcd != nil {
		take = c.takeAsEtcd
	}
	if wrong := take(s, b, t.a == 0); wrong != "" {
		w.fail("watch", "watcher %d of %s, from revision %d, by n%d: %s", c.number, c.subject(), c.request.From, s.node.number, wrong)
		return
	}
	if c.random.Below(40) == 0 && !w.ended { // a fault, which ends with the others
		s.breaks()
	}
}

func (c *watcher) subject() string {
	return fmt.Sprintf("%q to %q", c.request.Key, c.request.End)
}

// compacted checks that a watch which ends for want of history has missed some.
func (c *watcher) compacted(s *feed, b *watch.Batch) {
	if floor := c.w.checks.replay.settings.floor; c.next > floor || b.Compacted > floor || b.Compacted < c.next {
		c.w.fail("watch", "watcher %d needs revision %d, and n%d says that %d is the oldest that can be read; by the log it is %d", c.number, c.next, s.node.number, b.Compacted, floor)
	}
	c.w.probe(probeWatchCompacted)
	c.rest()
}

// take checks a batch. It says what must not be.
func (c *watcher) take(s *feed, b *watch.Batch, first bool) (wrong string) {
	newest := c.w.checks.replay.state().revision
	if c.next == 0 {
		switch {
		case !first || len(b.Changes) > 0:
			return "changes come before it is said where the watch begins"
		case b.Revision < s.asked:
			return fmt.Sprintf("it begins after revision %d, and %d was committed before", b.Revision, s.asked)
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
	old := c.rule.Take(policy.Batch{Revision: b.Revision, More: b.More, Revisions: revisions})
	for _, change := range b.Changes[old:] {
		want := c.following(newest)
		if want == nil {
			return fmt.Sprintf("%s comes, and no change was due", changeText(change))
		}
		if wrong := want.differs(c.next, change, c.request.Previous && !s.lacksPrevious(change)); wrong != "" {
			return wrong
		}
		c.had++
	}
	if b.More {
		c.w.probe(probeWatchDivided)
		if len(b.Changes) == 0 || b.Changes[len(b.Changes)-1].ModRevision != b.Revision+1 {
			return fmt.Sprintf("revision %d is to continue, and nothing of it is there", b.Revision+1)
		}
		return ""
	}
	if want := c.following(b.Revision); want != nil {
		return fmt.Sprintf("everything up to revision %d is there, but not %s of revision %d", b.Revision, want.key, c.next)
	}
	if b.Revision >= c.next {
		c.next, c.had = b.Revision+1, 0
	}
	return ""
}

// following returns the next wanted change up to a revision, and goes on to its revision; nil: there is none.
func (c *watcher) following(revision uint64) *change {
	all := c.w.checks.replay.changes
	for ; c.next <= min(revision, uint64(len(all))); c.next, c.had = c.next+1, 0 {
		did, n := &all[c.next-1], 0
		for i := -1; i < len(did.more); i++ {
			one := did
			if i >= 0 {
				one = &did.more[i]
			}
			if !c.wants(one) {
				continue
			}
			if n == c.had {
				return one
			}
			n++
		}
	}
	return nil
}

func (c *watcher) wants(one *change) bool {
	key, from, end := one.key, string(c.request.Key), string(c.request.End)
	within := key == from
	if end != "" {
		within = key >= from && (end == "\x00" || key < end)
	}
	return within && (one.deleted && !c.request.NoDeletes || !one.deleted && !c.request.NoPuts)
}

// lacks says that there are changes which the watcher did not get yet.
func (c *watcher) lacks() bool {
	if !c.watches || c.w.checks.replay.settings.version < 2 { // a member that is lost for good can keep a cluster from switching
		return false
	}
	if c.next == 0 || c.stream == nil {
		return true
	}
	newest := c.w.checks.replay.state().revision
	if c.clear >= newest {
		return false
	}
	before, had := c.next, c.had
	missing := c.following(newest) != nil
	c.next, c.had = before, had
	if !missing {
		c.clear = newest
	}
	return missing
}

// differs says in which way a change is another one than this of a revision; "" if it is the same.
func (want *change) differs(revision uint64, got *kv.Change, previous bool) string {
	same := got.ModRevision == revision && string(got.Key) == want.key && got.Deleted == want.deleted && string(got.Value) == want.value
	if !same {
		return fmt.Sprintf("%s comes, and %s was due", changeText(got), want.text(revision))
	}
	switch was := got.Previous; {
	case !previous && was != nil:
		return changeText(got) + " comes with the value before, which was not asked for"
	case !previous:
	case (was != nil) != want.existed, was != nil && (was.ModRevision != want.before.ModRevision || string(was.Value) != string(want.before.Value)):
		return fmt.Sprintf("%s comes with another value before it than the one of revision %d", changeText(got), want.before.ModRevision)
	}
	return ""
}

func (want *change) text(revision uint64) string {
	if want.deleted {
		return fmt.Sprintf("the delete of %q at revision %d", want.key, revision)
	}
	return fmt.Sprintf("%q = %.20q at revision %d", want.key, want.value, revision)
}

func changeText(c *kv.Change) string {
	is := change{key: string(c.Key), value: string(c.Value), deleted: c.Deleted}
	return is.text(c.ModRevision)
}
