package admission

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/lockstepdb/lockstep/internal/lib/invariant"
)

// Budget bounds the memory that clients can make a node hold, and evicts clients that hold it
// without making progress. A node has one for arriving requests and one for leaving responses.
// Each request or response uses it through a Claim.
//
// The rules are in ledger. Budget adds the lock, the clock and the callbacks.
type Budget struct {
	// Holders names the users of the memory in error messages, such as "unsent responses".
	Holders string

	mu sync.Mutex
	ledger
	stopping  bool
	ticking   bool // a timer runs; true while the ledger has claims
	evictions int
}

// tickMax is the longest interval at which a Budget looks for slow clients.
const tickMax = 100 * time.Millisecond

// NewBudget returns a budget of limit bytes. holders names its users in error messages. A client
// that is expected to send or read is evicted if it transfers no byte for the duration timeout.
// While other claims wait for memory, it may also be evicted once it is more than the duration
// grace behind the minimum transfer rate.
func NewBudget(holders string, limit int64, timeout, grace time.Duration) *Budget {
	return &Budget{Holders: holders, ledger: ledger{
		Limit: limit, timeout: timeout, grace: grace, claims: map[*Claim]struct{}{}, shares: map[uint64]*share{},
	}}
}

// Usage is the state of a Budget.
type Usage struct {
	Limit     int64
	Bytes     int64 // reserved, or held beyond reservations
	Waiting   int   // number of claims that wait for memory
	Evictions int   // since the start
}

// Usage returns the budget's current state.
func (b *Budget) Usage() Usage {
	b.mu.Lock()
	defer b.mu.Unlock()
	u := Usage{Limit: b.Limit, Bytes: b.reserved + b.charged, Evictions: b.evictions}
	for i := range b.classes {
		u.Waiting += b.classes[i].queue.Len()
	}
	return u
}

// SharedBytes returns the Size.Shared of the reservations with the given Size.Key, or 0 if there is
// none. It spares a watcher from measuring changes that another one has measured.
func (b *Budget) SharedBytes(key uint64) int64 {
	b.mu.Lock()
	defer b.mu.Unlock()
	if s := b.shares[key]; s != nil {
		return s.bytes
	}
	return 0
}

// Stop makes the budget evict every client that is below the minimum transfer rate, even if no
// claim waits for memory, so that slow clients don't delay a graceful stop.
func (b *Budget) Stop() {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.stopping = true
}

// Hurry makes the next tick evict slow clients as if others waited. It is for a caller that lacks
// other memory, which those clients may hold too.
func (b *Budget) Hurry() {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.hurried = true
}

// SetMemoryShort says whether the budget must grant fewer reservations at a time.
func (b *Budget) SetMemoryShort(short bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.memoryShort = short
}

// unlock notifies the claims that the ledger has granted or evicted, sets the timer that looks for
// slow clients, and unlocks b.mu.
func (b *Budget) unlock() {
	defer b.mu.Unlock()
	for _, c := range b.evicted {
		c.holder.Evict(c.stalled, c.evictions > 1)
		c.notify(false)
	}
	for _, c := range b.granted {
		c.notify(true)
	}
	b.evictions += len(b.evicted)
	b.evicted, b.granted = nil, slices.Delete(b.granted, 0, len(b.granted))
	b.assertInvariants()
	if b.ticking || len(b.claims) == 0 {
		return
	}
	// The ledger's time counts ticks, however late they come. So a node that is paused or starved
	// of CPU does not blame its clients, and no request has to read a clock.
	b.ticking = true
	tick := min(tickMax, max(b.timeout/4, time.Millisecond))
	time.AfterFunc(tick, func() {
		b.mu.Lock()
		defer b.unlock()
		b.ticking = false
		b.advance(tick, b.stopping)
	})
}

// Holder is the request or stream that a Claim belongs to.
type Holder interface {
	// Evict must end the stream and have the claim released. stalled means that the client has
	// moved no byte for the timeout; otherwise others need the memory. again means that an earlier
	// eviction had no effect. Evict is called under the budget's lock, and so never after Close. It
	// must not block or use a claim.
	Evict(stalled, again bool)
}

// Claim is what one request or stream holds of a Budget. Init must be called first. The methods are
// safe for concurrent use, and have no effect after Close.
type Claim struct {
	budget     *Budget
	holder     Holder
	connection any
	// Close takes no lock for a claim that was never used, such as that of a small request.
	used, closed atomic.Bool

	// Guarded by Budget.mu.
	waiter func(granted bool) // callback of the pending Request, or nil
	pinned bool               // the reservation stays until Unpin or Close
	account
}

// Init prepares a zero claim. connection is comparable, and identifies the client's connection.
func (c *Claim) Init(b *Budget, holder Holder, connection any) {
	c.budget, c.holder, c.connection = b, holder, connection
}

// change runs f under the budget's lock, unless the claim is closed. It reports whether the claim
// is neither closed nor evicted.
func (c *Claim) change(f func()) bool {
	c.used.Store(true)
	c.budget.mu.Lock()
	defer c.budget.unlock()
	if c.closed.Load() {
		return false
	}
	f()
	c.budget.settle(c)
	return c.evictions == 0
}

func (c *Claim) notify(granted bool) {
	if c.waiter != nil {
		c.waiter(granted)
		c.waiter = nil
	}
}

// Request replaces the claim's reservation, and calls done when the new one is granted or the claim
// stops waiting for it. done runs under the budget's lock, as Holder.Evict does. If the claim is
// closed or evicted, Request returns false and done may never be called.
func (c *Claim) Request(size Size, done func(granted bool)) bool {
	return c.change(func() {
		c.notify(false)
		if c.waiter = done; c.pinned || c.evictions > 0 {
			c.notify(c.evictions == 0)
		} else {
			c.budget.reserve(c, size, false)
		}
	})
}

// Reserve is Request for a caller that can wait. It returns false if ctx ends or timeout passes
// first (0: no timeout), or if the claim is closed or evicted.
func (c *Claim) Reserve(ctx context.Context, size Size, timeout time.Duration) bool {
	result := make(chan bool, 1)
	if !c.Request(size, func(granted bool) { result <- granted }) {
		return false
	}
	var expired <-chan time.Time
	if timeout > 0 && len(result) == 0 {
		expired = time.After(timeout)
	}
	select {
	case granted := <-result:
		return granted
	case <-ctx.Done():
	case <-expired:
	}
	c.Release(0)
	return false
}

// Pin is Reserve for memory that a response needs across its messages, such as the keys of a list.
// Until Unpin or Close the claim keeps this reservation, and further requests for one succeed at
// once without reserving more. A claim must not wait while it holds memory, or claims could
// deadlock.
func (c *Claim) Pin(ctx context.Context, bytes int64, timeout time.Duration) bool {
	return c.Reserve(ctx, Size{Own: bytes}, timeout) && c.change(func() { c.pinned = true })
}

// Unpin frees the reservation that Pin made.
func (c *Claim) Unpin() {
	c.change(func() { c.pinned = false })
	c.Release(0)
}

// EndPin prepares a pinned claim for its last message, which needs the given size. If the
// reservation of Pin covers that, it shrinks to it. Otherwise the next Request waits, ahead of the
// other claims, and the pinned bytes are charged meanwhile.
func (c *Claim) EndPin(size Size) {
	c.change(func() {
		if c.pinned && size.total() <= c.size.total() {
			c.budget.shrink(c, size)
		} else if c.pinned {
			c.pinned, c.held = false, c.size.total()
		}
	})
}

// Resize replaces the claim's reservation without waiting, even beyond the limit.
func (c *Claim) Resize(size Size) { c.change(func() { c.budget.reserve(c, size, true) }) }

// EncodeShared returns the result of encode, which is computed only once for all claims whose
// reservations have the same Size.Key.
func (c *Claim) EncodeShared(encode func() []byte) []byte {
	c.change(func() {
		if s := c.budget.shares[c.size.Key]; s != nil {
			if s.encoded == nil {
				s.encoded = sync.OnceValue(encode)
			}
			encode = s.encoded
		}
	})
	return encode()
}

// Progress records that the client has sent or read `bytes` more bytes, and that the claim holds
// `memory` more bytes. Memory beyond the reservation counts against the budget too. timed says
// whether the client is expected to transfer more, and so can be evicted for being slow; time spent
// waiting for a reservation does not count. Progress returns false if the claim is evicted or
// closed.
func (c *Claim) Progress(bytes int, memory int64, timed bool) bool {
	return c.change(func() {
		c.held += memory
		invariant.Assert(c.held >= 0, "a claim frees only what it holds (%d bytes are left)", c.held)
		c.budget.progress(c, bytes, timed)
	})
}

// Release frees the claim's reservation unless it is pinned, and stops measuring the client's
// transfer rate. held is the bytes that stay in memory, and still count against the budget. The
// claim can be used for the next message.
func (c *Claim) Release(held int64) { c.change(func() { c.release(held) }) }

func (c *Claim) release(held int64) {
	c.held = held
	c.budget.progress(c, 0, false)
	if c.notify(false); !c.pinned {
		c.budget.unreserve(c)
	}
}

// Close releases the claim permanently.
func (c *Claim) Close() {
	if !c.closed.Swap(true) && c.used.Load() {
		c.budget.mu.Lock()
		defer c.budget.unlock()
		c.pinned = false
		c.release(0)
		c.budget.settle(c)
	}
}
