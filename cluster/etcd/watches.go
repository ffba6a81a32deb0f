package etcd

import (
	"bytes"
	"errors"
	"maps"
	"slices"
	"sort"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"

	"github.com/lockstepdb/lockstep/cluster/watch"
	"github.com/lockstepdb/lockstep/kv"
)

// Watches decides what one stream sends for all its watchers. It has no clock or goroutine: the watch service drives it, and so does the simulator.
// While it Waits, a driver passes on batches and their ends, but none of the client's requests.
//
// After a broken connection a client resumes from the header of the last response without events. So such a header is exact: a later revision would lose
// events, and an earlier one repeat them.
type Watches struct {
	driver  WatchDriver
	nextID  int64
	open    map[int64]*watcher
	barrier *barrier // nil unless a progress request waits
}

// WatchDriver carries out what Watches decides. Its methods must not call Watches.
type WatchDriver interface {
	Machine() *kv.Machine
	Header(revision uint64) *pb.ResponseHeader
	Send(*pb.WatchResponse)
	// WithMemory calls send once there is memory for so many bytes of events, unless the stream ends first.
	WithMemory(bytes int, send func())
	// Ready, Ask and Cancel are those of watch.Hub.
	Ready(id int64)
	Ask(id int64)
	Cancel(id int64)
	// Interrupt ends the stream so that its client resumes all watches. Nothing is sent after it.
	Interrupt()
}

// watcher sends the changes of one range. It holds one batch at most.
type watcher struct {
	id      int64
	request *pb.WatchCreateRequest
	atFloor bool // it began at the compacted revision
	awaited bool // by the barrier

	// A revision that comes in several batches is only measured, and read again from the history when it can be sent. It can't be sent as it comes,
	// even in fragments: clientv3 drops any other response between them.
	divided      uint64 // 0: none
	dividedBytes int
	changes      []*kv.Change // that follow it, and are not sent
	revision     uint64       // with both, the watcher has everything up to this one
}

// barrier answers a progress request. The one response counts for all watchers, so each sends its events up to the revision, and none after it until all have.
type barrier struct {
	revision uint64
	awaited  int        // watchers that have not reached it
	ahead    []*watcher // with events after it
}

// noWatcher is the id in responses that are about all watchers, or about one that was refused.
const noWatcher = -1

// NewWatches returns those of a new stream.
func NewWatches(d WatchDriver) *Watches { return &Watches{driver: d, open: map[int64]*watcher{}} }

// ChooseID returns the id for a new watcher, or why it is refused.
func (s *Watches) ChooseID(q *pb.WatchCreateRequest) (id int64, refusal string) {
	switch {
	case len(q.RangeEnd) > 0 && !bytes.Equal(q.RangeEnd, []byte{0}) && bytes.Compare(q.Key, q.RangeEnd) >= 0:
		return 0, "mvcc: watcher range is empty"
	case q.WatchId != 0 && s.open[q.WatchId] != nil:
		return 0, "mvcc: duplicate watch ID provided on the WatchStream"
	case q.WatchId != 0:
		return q.WatchId, ""
	}
	for s.open[s.nextID] != nil {
		s.nextID++
	}
	s.nextID++
	return s.nextID - 1, ""
}

// Refuse responds to a request for a watcher that does not begin.
func (s *Watches) Refuse(why string) {
	s.driver.Send(&pb.WatchResponse{Header: s.now(), WatchId: noWatcher, Created: true, Canceled: true, CancelReason: why})
}

func (s *Watches) now() *pb.ResponseHeader { return s.driver.Header(s.driver.Machine().Revision()) }

// Begin adds a watcher that the hub serves. after is the revision of its first batch.
func (s *Watches) Begin(id int64, q *pb.WatchCreateRequest, after uint64) {
	m := s.driver.Machine()
	if q.StartRevision != 0 {
		after = m.Revision()
	}
	s.open[id] = &watcher{id: id, request: q, atFloor: q.StartRevision <= revisionOut(m.Compacted())}
	s.driver.Send(&pb.WatchResponse{Header: s.driver.Header(after), WatchId: id, Created: true})
	s.driver.Ready(id)
}

// Cancel ends a watcher, if it is open. why is empty if its client asked for that.
func (s *Watches) Cancel(id int64, why string) {
	s.end(&pb.WatchResponse{Header: s.now(), WatchId: id, Canceled: true, CancelReason: why})
}

// Compacted ends a watcher whose changes are gone. Clients watch again from the revision that it names, so it is the first one whose changes are there.
func (s *Watches) Compacted(id int64) {
	r := &pb.WatchResponse{Header: s.now(), WatchId: id, Canceled: true, CompactRevision: revisionOut(s.driver.Machine().OldestChange())}
	r.Header.Revision = 0
	s.end(r)
}

func (s *Watches) end(r *pb.WatchResponse) {
	if w := s.open[r.WatchId]; w != nil {
		delete(s.open, w.id)
		s.driver.Send(r)
		s.driver.Cancel(w.id)
		s.arrive(w)
	}
}

// Take takes the next batch of an open watcher.
func (s *Watches) Take(id int64, b *watch.Batch) {
	w := s.open[id]
	w.changes, w.revision = b.Changes, b.Revision
	if silent(w.request) {
		if w.changes = nil; len(b.Changes) > 0 && !w.awaited {
			s.driver.Ready(id)
			return
		}
	} else if b.More {
		w.divided = b.Revision + 1
	}
	for _, c := range w.takeUpTo(w.divided) {
		w.dividedBytes += eventOverheadBytes + changeBytes(c)
	}
	if b.More {
		s.driver.Ready(id)
		return
	}
	s.deliver(w)
}

// takeUpTo removes the changes up to a revision, and returns them.
func (w *watcher) takeUpTo(revision uint64) []*kv.Change {
	all := w.changes
	n := sort.Search(len(all), func(i int) bool { return all[i].ModRevision > revision })
	if w.changes = all[n:]; n == len(all) {
		w.changes = nil // an empty slice would keep them in memory
	}
	return all[:n]
}

func (w *watcher) hasEvents() bool { return w.divided != 0 || len(w.changes) > 0 }

// hasStarted says that the watcher does not wait for a later revision. Progress would have its client resume before that.
func (w *watcher) hasStarted(revision uint64) bool {
	return w.request.StartRevision <= revisionOut(revision)
}

// deliver sends what a watcher has, as far as the barrier allows.
func (s *Watches) deliver(w *watcher) {
	b, upTo := s.barrier, w.revision
	if b != nil {
		upTo = min(upTo, b.revision)
	} else if !w.hasEvents() && w.request.ProgressNotify && w.hasStarted(upTo) {
		s.driver.Send(&pb.WatchResponse{Header: s.driver.Header(upTo), WatchId: w.id})
	}
	if w.divided != 0 && w.divided <= upTo && !s.sendDivided(w) {
		return
	}
	s.sendEvents(w, w.takeUpTo(upTo), upTo)
	if w.hasEvents() {
		b.ahead = append(b.ahead, w)
	} else {
		s.driver.Ready(w.id)
	}
	if b != nil && w.revision < b.revision {
		s.driver.Ask(w.id)
		return
	}
	s.arrive(w)
}

// sendDivided returns false if the watcher has ended instead. It holds memory only while it sends, so that it waits for no other watcher meanwhile.
func (s *Watches) sendDivided(w *watcher) bool {
	var err error
	s.driver.WithMemory(w.dividedBytes, func() {
		var changes []*kv.Change
		if changes, err = changesAt(s.driver.Machine(), WatchRequest(w.request), w.divided); err == nil {
			s.sendEvents(w, changes, w.divided)
		}
	})
	w.divided, w.dividedBytes = 0, 0
	if errors.Is(err, kv.ErrReleased) {
		s.driver.Interrupt()
	}
	if err != nil {
		s.Compacted(w.id)
	}
	return err == nil
}

// sendEvents sends one response, or its fragments. Events at the compacted revision have no previous values, as in etcd.
func (s *Watches) sendEvents(w *watcher, changes []*kv.Change, revision uint64) {
	for len(changes) > 0 {
		n := len(changes)
		if w.request.Fragment {
			n = fragmentLength(changes)
		}
		events := Events(changes[:n], w.request.PrevKv)
		for i := 0; w.atFloor && i < n && events[i].Kv.ModRevision == w.request.StartRevision; i++ {
			events[i].PrevKv = nil
		}
		s.driver.Send(&pb.WatchResponse{Header: s.driver.Header(revision), WatchId: w.id, Events: events, Fragment: n < len(changes)})
		changes = changes[n:]
	}
}

// RequestProgress takes a progress request. As in etcd there is no response without watchers, or while one has not started.
func (s *Watches) RequestProgress() {
	m, ids := s.driver.Machine(), slices.Sorted(maps.Keys(s.open))
	revision := m.Revision() // nothing later has been sent
	if len(ids) == 0 || m.Released() || slices.ContainsFunc(ids, func(id int64) bool { return !s.open[id].hasStarted(revision) }) {
		return
	}
	s.barrier = &barrier{revision: revision, awaited: len(ids)}
	for _, id := range ids {
		s.open[id].awaited = true
		s.driver.Ask(id)
	}
}

// Waits says that the response to a progress request is still to come.
func (s *Watches) Waits() bool { return s.barrier != nil }

// arrive counts a watcher that has reached the barrier or ended, and responds after the last one.
func (s *Watches) arrive(w *watcher) {
	if !w.awaited {
		return
	}
	w.awaited = false
	b := s.barrier
	if b.awaited--; b.awaited > 0 {
		return
	}
	s.barrier = nil
	s.driver.Send(&pb.WatchResponse{Header: s.driver.Header(b.revision), WatchId: noWatcher})
	for _, ahead := range b.ahead {
		s.deliver(ahead)
	}
}
