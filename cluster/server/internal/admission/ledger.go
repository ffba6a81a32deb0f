package admission

import (
	"cmp"
	"container/list"
	"hash/maphash"
	"slices"
	"time"
)

// ledger makes all decisions of a Budget: which claim gets memory, which one waits, and which one
// is evicted. It has no clock, lock or goroutine. The caller passes time in by advance, and finds
// the decisions in granted and evicted.
//
// A claim gets memory in one of two ways:
//
//   - It reserves bytes before it needs them, and waits until they are available. A reservation is
//     granted completely or not at all, and no claim waits while it has one. So claims cannot
//     deadlock: each reservation ends without another.
//   - It is charged for bytes that exist already, beyond its reservation. HTTP/2, for example, lets
//     every stream send 64 KiB without asking. If charges exceed their part of the limit, claims
//     are evicted at once.
type ledger struct {
	Limit   int64         // in bytes; it never changes
	timeout time.Duration // how long a timed claim may move no byte
	grace   time.Duration // how far a timed claim may fall behind rateMin while others wait
	now     time.Duration

	claims   map[*Claim]struct{} // those that hold memory, wait, or are timed
	reserved int64               // with each share once
	charged  int64               // <= Limit - min(reserved, 5/8 Limit) after settle
	classes  [len(classBytesMax) + 1]sizeClass
	shares   map[uint64]*share // by Size.Key

	granted, evicted []*Claim // decisions that the caller has not taken yet
}

// rateMin is the rate in bytes per second below which a claim may be evicted while others wait.
const rateMin = 128 << 10

// SmallBytesMax is the size up to which a request or response never waits for a Budget. The limits
// on connections and streams bound those.
const SmallBytesMax = 4 << 10

// classBytesMax divides reservations into size classes; the last class has no upper bound. Each
// class has a queue and a guaranteed part of the limit. With a single queue a small reservation
// would wait behind a large one, and with smallest-first a large one could starve.
var classBytesMax = [...]int64{64 << 10, 512 << 10, 4 << 20}

// sizeClass is the state of the reservations of one size class.
type sizeClass struct {
	reserved int64     // with a share once for each of its claims
	queue    list.List // of *Claim, oldest first; bounded by the limits on connections and streams
}

// Size is the memory that a claim reserves.
type Size struct {
	Own int64
	// Shared bytes count once for all claims with the same Key. Those are the watchers of the same
	// changes, and have the same Shared.
	Shared int64
	Key    uint64
}

func (s Size) total() int64 { return s.Own + s.Shared }

// AddChange adds a change to the Key. form is comparable, and identifies the encoding. The hash has
// a secret seed, so that a client can't choose keys that collide with those of another.
func (s *Size) AddChange(form any, revision uint64, key []byte, withPrevious bool) {
	type change struct {
		form           any
		hash, revision uint64
		withPrevious   bool
	}
	s.Key = maphash.Comparable(keySeed, change{form, s.Key ^ maphash.Bytes(keySeed, key), revision, withPrevious})
}

var keySeed = maphash.MakeSeed()

// share is memory that several claims refer to.
type share struct {
	claims  int
	encoded func() []byte // see Claim.EncodeShared
}

// account is the ledger's record of a claim.
type account struct {
	size    Size // reserved, or wanted while the claim is queued
	class   int
	queued  *list.Element
	held    int64 // what exceeds the reservation is charged
	counted int64 // the claim's part of ledger.charged

	timed   bool          // the claim's client is expected to move bytes
	movedAt time.Duration // when it last did
	lateAt  time.Duration // when it falls behind rateMin by more than the grace period

	evictions int
	stalled   bool // the last eviction was for the timeout
}

// reserve returns the claim's reservation, and queues it for a new one unless force is set. A claim
// that had one continues a request that has waited before. It goes first, since its bytes are
// charged meanwhile.
func (l *ledger) reserve(c *Claim, size Size, force bool) {
	continues := c.queued == nil && c.size.Own > 0
	l.unreserve(c)
	c.size = size
	c.class, _ = slices.BinarySearch(classBytesMax[:], size.total())
	switch queue := &l.classes[c.class].queue; {
	case force || l.cost(c) <= SmallBytesMax || queue.Len() == 0 && l.fits(c):
		l.grant(c)
	case continues:
		c.queued = queue.PushFront(c)
	default:
		c.queued = queue.PushBack(c)
	}
}

// cost is what the claim's size adds to the reservations.
func (l *ledger) cost(c *Claim) int64 {
	if l.shares[c.size.Key] != nil {
		return c.size.Own
	}
	return c.size.total()
}

// fits reports whether the claim may have its size. Reservations share half of the limit. Beyond
// that each class may have a 32nd of the limit, or a single reservation of any size.
func (l *ledger) fits(c *Claim) bool {
	cost, inClass := l.cost(c), l.classes[c.class].reserved
	return cost <= SmallBytesMax || l.reserved+cost <= l.Limit/2 || inClass+cost <= l.Limit/32 || inClass == 0
}

func (l *ledger) grant(c *Claim) {
	l.reserved += l.cost(c)
	l.classes[c.class].reserved += c.size.total()
	if key := c.size.Key; key != 0 {
		if l.shares[key] == nil {
			l.shares[key] = new(share)
		}
		l.shares[key].claims++
	}
	l.granted = append(l.granted, c)
}

// unreserve takes the claim out of its queue, or returns its reservation.
func (l *ledger) unreserve(c *Claim) {
	if class := &l.classes[c.class]; c.queued != nil {
		class.queue.Remove(c.queued)
	} else {
		if s := l.shares[c.size.Key]; s != nil {
			if s.claims--; s.claims == 0 {
				delete(l.shares, c.size.Key)
			}
		}
		l.reserved -= l.cost(c)
		class.reserved -= c.size.total()
	}
	c.size, c.queued = Size{}, nil
}

func (l *ledger) restartClock(c *Claim) { c.movedAt, c.lateAt = l.now, l.now+l.grace }

// progress records moved bytes, and starts or stops the claim's clock. Credit is capped, or a burst
// into a socket's buffer would excuse a long stall. Debt is not: the claim with most is evicted
// first.
func (l *ledger) progress(c *Claim, bytes int, timed bool) {
	if !c.timed {
		l.restartClock(c)
	}
	if c.timed = timed; bytes > 0 {
		c.movedAt = l.now
		c.lateAt = min(c.lateAt+time.Duration(bytes)*time.Second/rateMin, l.now+l.grace)
	}
}

// settle follows every change of a claim. It grants what fits, and evicts while charges overflow.
func (l *ledger) settle(changed *Claim) {
	l.recount(changed)
	for i := range l.classes {
		for queue := &l.classes[i].queue; queue.Len() > 0; {
			// The memory of an evicted claim goes to the newest waiter. Those that came with the
			// evicted one may be as slow, and each would delay a good client by a grace period.
			next := queue.Front()
			if changed.evictions > 0 {
				next = queue.Back()
			}
			c := next.Value.(*Claim)
			if !l.fits(c) {
				break
			}
			queue.Remove(next)
			c.queued = nil
			l.restartClock(c) // its client could not move bytes while it waited
			l.grant(c)
			l.recount(c)
		}
	}
	if l.charged > l.Limit-min(l.reserved, l.Limit/8*5) {
		l.evict(l.slowestFirst(func(c *Claim) bool { return c.counted > 0 })[0], false)
	}
}

// recount updates the claim's charge, and whether it is in l.claims. An evicted claim's charge ends
// at once, so that one overflow has one victim. Its reservation stays until it is released.
func (l *ledger) recount(c *Claim) {
	l.charged -= c.counted
	if c.counted = c.held; c.evictions > 0 {
		c.counted = 0
	} else if c.queued == nil {
		c.counted = max(0, c.held-c.size.total())
	}
	l.charged += c.counted
	if c.timed || c.held+c.size.total() > 0 {
		l.claims[c] = struct{}{}
	} else {
		delete(l.claims, c)
	}
}

// slowestFirst returns the claims that match, beginning with the one furthest behind rateMin.
func (l *ledger) slowestFirst(matches func(*Claim) bool) (found []*Claim) {
	for c := range l.claims {
		if matches(c) {
			found = append(found, c)
		}
	}
	slices.SortFunc(found, func(a, b *Claim) int { return cmp.Compare(a.lateAt, b.lateAt) })
	return found
}

// evict decides that the claim loses its stream. If it is still there after another grace period
// or timeout, it is evicted again.
func (l *ledger) evict(c *Claim, stalled bool) {
	if c.queued != nil {
		l.unreserve(c)
	}
	c.evictions++
	c.stalled = stalled
	l.restartClock(c)
	l.evicted = append(l.evicted, c)
	l.settle(c)
}

// advance lets time pass, and applies the rule for slow clients to the timed claims:
//
//   - A claim that has moved no byte for the timeout is evicted.
//   - While claims wait, those furthest behind rateMin are evicted, until they cover what is waited
//     for. Smaller classes are exempt, since a class never needs their memory. So is a connection
//     that has all the waiters: its link is the bottleneck, and evictions would not help.
//   - While the server is stopping, all claims that are behind rateMin are evicted.
func (l *ledger) advance(d time.Duration, stopping bool) {
	l.now += d
	var wanted int64
	var waiter *Claim // of the smallest class that has one
	oneConnection := true
	for i := range l.classes {
		for e := l.classes[i].queue.Front(); e != nil; e = e.Next() {
			c := e.Value.(*Claim)
			waiter = cmp.Or(waiter, c)
			wanted += l.cost(c)
			oneConnection = oneConnection && c.connection == waiter.connection
		}
	}
	isStalled := func(c *Claim) bool { return l.now-c.movedAt > l.timeout }
	for _, c := range l.slowestFirst(func(c *Claim) bool {
		return c.timed && c.queued == nil && (l.now > c.lateAt || isStalled(c))
	}) {
		if isStalled(c) || stopping || wanted > 0 && c.size.total() > 0 && c.class >= waiter.class &&
			!(oneConnection && c.connection == waiter.connection) {
			wanted -= l.cost(c)
			l.evict(c, isStalled(c))
		}
	}
}
