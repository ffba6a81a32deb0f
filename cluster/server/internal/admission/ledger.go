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
	Limit int64 // in bytes; it never changes
	// timeout is how long a client that is expected to send or read may transfer no byte before its
	// claim is evicted.
	timeout time.Duration
	// grace is how far a client's transfer may fall behind rateMin before its claim may be evicted
	// for the sake of waiting claims.
	grace   time.Duration
	now     time.Duration
	hurried bool // see Budget.Hurry; advance clears it

	memoryShort bool // see Budget.SetMemoryShort

	// claims has every claim that holds memory, waits for some, or whose client is expected to send
	// or read.
	claims map[*Claim]struct{}
	// reserved is the bytes of all reservations. Bytes that several claims share count once.
	reserved int64
	// charged is the bytes that claims hold beyond their reservations. After settle it is at most
	// Limit - min(reserved, 5/8 Limit).
	charged int64
	classes [len(classBytesMax) + 1]sizeClass
	shares  map[uint64]*share // by Size.Key
	links   map[any]*link     // by connection; those that had timed claims at the last advance

	granted, evicted []*Claim // decisions that the caller has not taken yet
}

// rateMin is the rate in bytes per second below which a claim may be evicted while others wait.
const rateMin = 128 << 10

// link is the progress of a connection, whose transfers share its bandwidth. gRPC sends one frame
// of each stream in rotation, so a stream can be slow or silent although its client reads at full
// speed. Such a stream is excused as long as the connection itself keeps up.
type link struct {
	pace
	transfers int   // timed claims, at the last advance
	bytes     int64 // moved by all of them
}

// turnBytes is how much a connection may move for each of its transfers before one that got nothing
// counts as skipped, which means that its client does not read it. It is four frames of gRPC.
const turnBytes = 64 << 10

// pace records whether a client moves bytes, and whether it keeps up with rateMin.
type pace struct {
	movedAt time.Duration // when the client last sent or read a byte
	// lateAt is when the client will be more than ledger.grace behind rateMin, unless it transfers
	// more bytes.
	lateAt time.Duration
}

// SmallBytesMax is the size up to which a request or response never waits for a Budget. The limits
// on connections and streams bound the total memory of such small messages.
const SmallBytesMax = 4 << 10

// classBytesMax divides reservations into size classes; the last class has no upper bound. Each
// class has a queue and a guaranteed part of the limit. With a single queue a small reservation
// would wait behind a large one, and with smallest-first a large one could starve.
var classBytesMax = [...]int64{64 << 10, 512 << 10, 4 << 20}

// sizeClass is the state of the reservations of one size class.
type sizeClass struct {
	// reserved is the bytes reserved in this class. Bytes that several claims share count once for
	// each of those claims.
	reserved int64
	queue    list.List // of *Claim, oldest first; bounded by the limits on connections and streams
}

// Size is the memory that a claim reserves.
type Size struct {
	Own int64
	// Shared is bytes that count once for all claims with the same Key. Such claims belong to
	// watchers that send the same encoded changes, and must have the same value of Shared.
	Shared int64
	Key    uint64
}

func (s Size) total() int64 { return s.Own + s.Shared }

// AddChange hashes one change of a watch into s.Key, so that watchers that send the same bytes get
// the same Key. form is any comparable value that identifies the encoding. withPrevious says
// whether the key's previous state is sent too. The hash has a secret seed, so that a client can't
// choose keys that collide with those of another client.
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
	bytes   int64
	claims  int
	encoded func() []byte // see Claim.EncodeShared
}

// account is the state that the ledger keeps for one claim: its memory, its place in a queue, and
// its client's transfer rate.
type account struct {
	size   Size // reserved, or wanted while the claim is queued
	class  int
	queued *list.Element
	// held is the bytes that the claim really has in memory. What exceeds its reservation counts in
	// ledger.charged.
	held    int64
	counted int64 // the claim's part of ledger.charged

	// timed is true while the client is expected to send or read, and can be evicted for being
	// slow.
	timed bool
	pace
	// servedUntil is the value of link.bytes up to which the claim has had its turns.
	servedUntil int64

	evictions int
	// stalled is true if the last eviction was because the client transferred no byte for
	// ledger.timeout.
	stalled bool
}

// reserve gives up the claim's current reservation and asks for one of the given size, which is
// granted or queued. With force it is granted at once, even beyond the limit. A claim that had a
// reservation goes to the front of the queue: its request has waited before, and the bytes that it
// holds count in l.charged meanwhile.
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

// shrink lowers a claim's reservation. If the new one would have to wait, the claim stays in its
// size class. Otherwise any number of claims could pass through that class's single reservation of
// any size, and pile up in a smaller class.
func (l *ledger) shrink(c *Claim, size Size) {
	class := c.class
	l.unreserve(c)
	c.size = size
	if c.class, _ = slices.BinarySearch(classBytesMax[:], size.total()); !l.fits(c) {
		c.class = class
	}
	l.grant(c)
}

// cost returns the bytes that granting the claim's size adds to l.reserved. They exclude shared
// bytes that another claim has reserved already.
func (l *ledger) cost(c *Claim) int64 {
	if l.shares[c.size.Key] != nil {
		return c.size.Own
	}
	return c.size.total()
}

// fits reports whether the size that the claim asks for can be reserved now. All reservations share
// half of the limit, or an eighth while memory is short. Beyond that each size class may have a
// 32nd of the limit, or a single reservation of any size. A small reservation always fits.
func (l *ledger) fits(c *Claim) bool {
	cost, inClass := l.cost(c), l.classes[c.class].reserved
	shared := l.Limit / 2
	if l.memoryShort {
		shared = l.Limit / 8
	}
	return cost <= SmallBytesMax || l.reserved+cost <= shared || inClass+cost <= l.Limit/32 || inClass == 0
}

func (l *ledger) grant(c *Claim) {
	l.reserved += l.cost(c)
	l.classes[c.class].reserved += c.size.total()
	if key := c.size.Key; key != 0 {
		if l.shares[key] == nil {
			l.shares[key] = &share{bytes: c.size.Shared}
		}
		l.shares[key].claims++
	}
	l.granted = append(l.granted, c)
}

// unreserve takes a waiting claim out of its queue, or frees the reservation of any other claim.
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

func (l *ledger) restartClock(c *Claim) {
	c.pace, c.servedUntil = pace{l.now, l.now + l.grace}, 0
	if k := l.links[c.connection]; k != nil {
		c.servedUntil = k.bytes
	}
}

// progress records that the client has sent or read bytes. timed says whether it is expected to
// transfer more. A client can get at most l.grace ahead of rateMin, or a burst into a socket's
// buffer would excuse a long stall. How far it falls behind is not capped, since the claim that is
// furthest behind is evicted first.
func (l *ledger) progress(c *Claim, bytes int, timed bool) {
	if !c.timed {
		l.restartClock(c)
	}
	if c.timed = timed; bytes <= 0 {
		return
	}
	credit := func(p *pace) {
		*p = pace{l.now, min(p.lateAt+time.Duration(bytes)*time.Second/rateMin, l.now+l.grace)}
	}
	credit(&c.pace)
	if k := l.links[c.connection]; k != nil {
		credit(&k.pace)
		k.bytes += int64(bytes)
		// A quarter of an equal share is enough, since the frames of streams differ in size.
		c.servedUntil = min(c.servedUntil+4*int64(bytes*k.transfers), k.bytes)
	}
}

// settle must be called after every change of a claim. It grants the waiting reservations that fit,
// and evicts the slowest claims while l.charged (the bytes held beyond reservations) exceeds its
// bound.
func (l *ledger) settle(changed *Claim) {
	l.recount(changed)
	for i := range l.classes {
		for queue := &l.classes[i].queue; queue.Len() > 0; {
			// Memory that an eviction frees goes to the newest waiting claim. The older ones
			// arrived with the evicted claim and may be as slow, and each would delay a fast client
			// by l.grace.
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

// recount updates the bytes that the claim holds beyond its reservation (its part of l.charged),
// and whether it is in l.claims. An evicted claim stops counting at once, so that one excess of
// l.charged does not evict further claims. Its reservation stays until it is released.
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

// evict adds the claim to l.evicted, so that its request or stream is ended. stalled is true if the
// cause is that its client transferred no byte for l.timeout. A claim that is not released within
// another l.grace or l.timeout is evicted again.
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

// advance moves the ledger's time forward by d, and evicts the claims of clients that are expected
// to send or read but are too slow:
//
//   - A claim whose client has transferred no byte for l.timeout is evicted.
//   - While claims wait for memory, those furthest behind rateMin are evicted, until their
//     reservations add up to the bytes waited for. Size classes below the smallest waiting one are
//     exempt, since a class never needs their memory. So is a connection to which all waiting
//     claims belong: its link is the bottleneck, and evictions would not help.
//   - If stopping is set (the server is stopping), all claims that are behind rateMin are evicted.
//   - After Budget.Hurry, all that are late are evicted.
//   - If Resize has raised the reservations far beyond the limit, claims are evicted as if others
//     waited for the excess.
//
// A claim that only waits for its turn on a connection that keeps up is not too slow: see link.
func (l *ledger) advance(d time.Duration, stopping bool) {
	hurried := l.hurried
	l.now, l.hurried = l.now+d, false
	var wanted int64
	var waiter *Claim // a waiting claim of the smallest class that has any
	oneConnection := true
	for i := range l.classes {
		for e := l.classes[i].queue.Front(); e != nil; e = e.Next() {
			c := e.Value.(*Claim)
			waiter = cmp.Or(waiter, c)
			wanted += l.cost(c)
			oneConnection = oneConnection && c.connection == waiter.connection
		}
	}
	transfers := l.slowestFirst(func(c *Claim) bool { return c.timed && c.queued == nil })
	l.updateLinks(transfers)
	// One reservation in each size class may be beyond the limit anyway.
	excess, largest := -l.Limit-2*classBytesMax[len(classBytesMax)-1], int64(0)
	for _, c := range transfers {
		excess, largest = excess+c.size.Own, max(largest, c.size.Own)
	}
	for _, c := range transfers {
		k := l.links[c.connection]
		isSkipped := k.bytes-c.servedUntil > int64(k.transfers)*turnBytes
		isStalled := l.now-c.movedAt > l.timeout && (isSkipped || l.now-k.movedAt > l.timeout)
		isLate := l.now > c.lateAt && (isSkipped || l.now > k.lateAt || stopping)
		isWanted := wanted > 0 && c.size.total() > 0 && c.class >= waiter.class &&
			!(oneConnection && c.connection == waiter.connection)
		if isStalled || isLate && (stopping || hurried || isWanted || excess > largest && c.size.Own > SmallBytesMax) {
			wanted, excess = wanted-l.cost(c), excess-c.size.Own
			l.evict(c, isStalled)
		}
	}
}

// updateLinks keeps the links of the given timed claims, and counts their transfers. A new link
// starts with the pace of its fastest claim, which is the last one.
func (l *ledger) updateLinks(transfers []*Claim) {
	links := map[any]*link{}
	for _, c := range slices.Backward(transfers) {
		old := l.links[c.connection]
		if links[c.connection] == nil {
			links[c.connection] = &link{pace: c.pace}
			if old != nil {
				links[c.connection] = &link{pace: old.pace, bytes: old.bytes}
			}
		}
		links[c.connection].transfers++
	}
	l.links = links
}
