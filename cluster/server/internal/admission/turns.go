package admission

import (
	"time"
)

// turns is the rule by which large requests share the memory of what has not arrived completely. Each may send its beginning at once. For more than
// that it asks, and waits until the whole rest has room: what may come is promised, so that those who read on never wait for each other. Nothing that
// keeps sending ends. A request that may read on and sends nothing ends while another one waits for its room.
//
// It is a value without clock or lock: events change it, and settle says what follows.
type turns struct {
	max     int64
	spare   int64 // kept free for one that reads on, while none does
	used    int64 // <= max after settle; the sum of the senders'
	reading int64 // of that: promised to those with a turn
	begun   int64 // of that: promised beginnings
	senders map[client]*sender
	waiting [2]int  // by size
	silents [2]int  // by size: how many silent ones have ended
	newest  [2]bool // by size: who asked last is next, see first
	events  uint64  // numbers uploads and senders, so that ties have an order

	may, ended []*Upload // settle's, used again
}

// sender is a client with unfinished requests.
type sender struct {
	order   uint64
	used    int64
	reading int64
	waiting int
	reads   Upload    // ring of those that hold something and don't wait; next is the one from which nothing has come for the longest time
	waits   [2]Upload // rings by size; next has waited longest
}

// Upload is one request on its way in.
type Upload struct {
	from   client
	line   *Line         // its connection
	reader UploadReader  // told what follows
	wake   chan struct{} // of one in uploads.await

	order      uint64
	held       int64 // what has come
	due        int64 // promised, and not come
	begun      int64 // promised for its beginning
	turn       int64 // promised for a large rest; 0: it has no turn
	wants      int64 // it waits for so much; 0: it does not wait
	last       time.Time
	ended      bool
	next, prev *Upload // in one of its sender's rings, or in none
}

// Line is a connection. One that brings many requests at a time brings each one slowly.
type Line struct{ last time.Time }

// Sizes of what is asked for. A beginning does not queue behind large ones.
const (
	beginning = iota
	large

	BeginningBytesMax = 64 << 10
)

// How long nothing must have come before a request that may read on makes room: of its connection, and of itself on a busy one.
const (
	silentMax       = 2 * time.Second // a busy machine may not read for a while what has come
	silentOnBusyMax = 8 * time.Second
)

// newTurns shares max bytes. The largest request takes largest.
func newTurns(max, largest int64) *turns {
	return &turns{max: max, spare: min(largest, max/2), senders: map[client]*sender{}}
}

func (t *turns) sender(u *Upload) *sender {
	s := t.senders[u.from]
	if s == nil {
		t.events++
		s = &sender{order: t.events}
		for _, ring := range []*Upload{&s.reads, &s.waits[beginning], &s.waits[large]} {
			ring.next, ring.prev = ring, ring
		}
		t.senders[u.from] = s
	}
	return s
}

// came counts n more bytes of a request.
func (t *turns) came(u *Upload, n int64, now time.Time) {
	if u.ended {
		return
	}
	s := t.sender(u)
	promised := min(n, u.due)
	u.due -= promised
	u.held += n
	t.use(s, n-promised)
	u.last, u.line.last = now, now
	if u.wants == 0 {
		u.leave()
		s.reads.insert(u)
	}
}

// ask has a request wait until n more bytes have room.
func (t *turns) ask(u *Upload, n int64) {
	if u.ended || u.wants > 0 || n <= 0 {
		return
	}
	// gRPC reads a second message even where only one is allowed, before the handler gets the
	// first. Calls that kept their turns meanwhile could all wait for each other.
	if u.turn > 0 {
		t.keep(u, u.held)
	}
	s := t.sender(u)
	t.events++
	u.wants, u.order = n, t.events
	u.leave()
	s.waits[u.size()].insert(u)
	s.waiting++
	t.waiting[u.size()]++
}

// size returns the queue in which a request waits. The rest after a beginning always takes a turn,
// however short it is. Otherwise beginnings could fill the budget and then wait for each other.
func (u *Upload) size() int {
	if u.wants > BeginningBytesMax || u.begun > 0 {
		return large
	}
	return beginning
}

// keep says that what has come was taken except for n bytes, and that no more of it is awaited.
func (t *turns) keep(u *Upload, n int64) {
	if u.ended || u.held+u.due == 0 && u.wants == 0 {
		return
	}
	s := t.sender(u)
	t.stopWaiting(s, u)
	rest := min(u.held, n)
	t.use(s, rest-u.held-u.due)
	t.reading -= u.turn
	s.reading -= u.turn
	t.begun -= u.begun
	u.held, u.due, u.begun, u.turn = rest, 0, 0, 0
	u.leave()
	if rest > 0 {
		s.reads.insert(u)
	}
	if s.used == 0 && s.waiting == 0 {
		delete(t.senders, u.from)
	}
}

// arrived says that all of a request has come. A large one keeps its turn until it is finished, so that no more of them are in progress at a time than
// the node takes.
func (t *turns) arrived(u *Upload) {
	if u.turn == 0 {
		t.finish(u)
		return
	}
	t.use(t.senders[u.from], u.turn-u.held-u.due)
	t.begun -= u.begun
	u.held, u.due, u.begun = u.turn, 0, 0
	u.leave()
}

// finish gives everything back.
func (t *turns) finish(u *Upload) {
	t.keep(u, 0)
	u.ended = true
}

func (t *turns) use(s *sender, n int64) {
	s.used += n
	t.used += n
}

func (t *turns) stopWaiting(s *sender, u *Upload) {
	if u.wants > 0 {
		s.waiting--
		t.waiting[u.size()]--
		u.wants = 0
	}
}

// settle says which of those who wait may read on, which requests end for want of room, and after which time to ask again; 0: after the next event.
// The slices are valid until the next call.
func (t *turns) settle(now time.Time) (may, ended []*Upload, again time.Duration) {
	t.may, t.ended = t.may[:0], t.ended[:0]
	for !t.fits(0) { // beginnings come unasked over gRPC
		u := t.surplus(now)
		if u == nil {
			break
		}
		t.end(u)
	}
	for size := range t.waiting {
		for t.waiting[size] > 0 {
			u := t.first(size)
			if t.admits(u) {
				t.admit(u, now)
				continue
			}
			silent, left := t.silent(size, now)
			if silent == nil {
				break
			}
			if left > 0 {
				if again == 0 || left < again {
					again = left
				}
				break
			}
			t.end(silent)
			t.silents[size]++
			t.newest[size] = t.silents[size]%2 == 1
		}
	}
	return t.may, t.ended, again
}

// fits says that there is room for n bytes that are no turn.
func (t *turns) fits(n int64) bool { return t.used+n+max(0, t.spare-t.reading) <= t.max }

// admits says that one that waits may read on. Turns take half of the room, and those of one client three quarters of that. A quarter of the room is
// left to beginnings that come unasked.
func (t *turns) admits(u *Upload) bool {
	unasked := t.used - t.reading - t.begun
	n := u.wants + max(0, t.max/4-unasked)
	if u.size() == beginning {
		return t.fits(n)
	}
	mine := t.senders[u.from].reading
	return t.reading == 0 || t.used+n <= t.max && t.reading+u.wants <= t.max/2 && (mine == 0 || mine+u.wants <= t.max/8*3)
}

func (t *turns) admit(u *Upload, now time.Time) {
	s, n, size := t.senders[u.from], u.wants, u.size()
	t.stopWaiting(s, u)
	if size == large {
		n = min(n, t.max-t.used) // less only for one that is larger than any should be
		u.turn += n
		t.reading += n
		s.reading += n
	} else {
		u.begun += n
		t.begun += n
	}
	t.newest[size] = false
	u.due += n
	t.use(s, n)
	u.last = now // it could not send before
	if u.line.last.Before(now) {
		u.line.last = now
	}
	u.leave()
	s.reads.insert(u)
	t.may = append(t.may, u)
}

// end ends a request for want of room.
func (t *turns) end(u *Upload) {
	t.finish(u)
	t.ended = append(t.ended, u)
}

// first is who reads on next: of the clients that wait the one with least, and of its requests the one that has waited longest. Every other time that
// a silent one made room it is the last one that came: those who wait may be as silent, and would each keep it waiting.
func (t *turns) first(size int) *Upload {
	var first *Upload
	var least int64
	for _, s := range t.senders {
		u, has := s.waits[size].next, s.reading
		if t.newest[size] {
			u = s.waits[size].prev
		}
		if u == &s.waits[size] {
			continue
		}
		if size == beginning {
			has = s.used
		}
		if first == nil || has < least || has == least && u.order < first.order {
			first, least = u, has
		}
	}
	return first
}

// silent is the request that makes room first for one that waits, and how long it has until then. Only turns make room for turns.
func (t *turns) silent(size int, now time.Time) (silent *Upload, left time.Duration) {
	for _, s := range t.senders {
		for u := s.reads.next; u != &s.reads; u = u.next {
			if size == large && u.turn == 0 {
				continue
			}
			l := u.silenceLeft(now)
			if silent == nil || l < left || l == left && u.order < silent.order {
				silent, left = u, l
			}
		}
	}
	return silent, left
}

func (u *Upload) silenceLeft(now time.Time) time.Duration {
	return min(silentMax-now.Sub(u.line.last), silentOnBusyMax-now.Sub(u.last))
}

// surplus is the request that ends when more has begun than there is room for: of the client that holds most, one that is silent, or has waited longest.
func (t *turns) surplus(now time.Time) *Upload {
	var most *sender
	var ends *Upload
	for _, s := range t.senders {
		u := s.surplus(now)
		if u != nil && (most == nil || s.used > most.used || s.used == most.used && s.order < most.order) {
			most, ends = s, u
		}
	}
	return ends
}

func (s *sender) surplus(now time.Time) *Upload {
	stalest, longest := s.reads.next, s.waits[large].next
	reads, waits := stalest != &s.reads, longest != &s.waits[large] && longest.held > 0
	switch {
	case reads && (!waits || stalest.silenceLeft(now) <= 0):
		return stalest
	case waits:
		return longest
	}
	return nil
}

// insert puts a request at the end of a ring.
func (ring *Upload) insert(u *Upload) {
	u.next, u.prev = ring, ring.prev
	u.prev.next, u.next.prev = u, u
}

// leave takes a request out of its ring.
func (u *Upload) leave() {
	if u.next != nil {
		u.prev.next, u.next.prev = u.next, u.prev
		u.next, u.prev = nil, nil
	}
}
