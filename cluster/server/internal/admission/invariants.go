package admission

import "github.com/lockstepdb/lockstep/internal/lib/invariant"

// recountedClaimsMax bounds the claims of a Budget that is recounted after every change.
const recountedClaimsMax = 16

// assertInvariants checks a budget whose decisions have been delivered. The caller holds b.mu.
func (b *Budget) assertInvariants() {
	if !invariant.Enabled() {
		return
	}
	invariant.Assert(b.charged+min(b.reserved, b.Limit/8*5) <= b.Limit,
		"%d charged bytes fit next to %d reserved ones into %d", b.charged, b.reserved, b.Limit)
	if len(b.claims) > recountedClaimsMax {
		return
	}
	var reserved, charged int64
	var inClass, waiting [len(b.classes)]int64
	sharing := 0
	for c := range b.claims {
		invariant.Equal(c.waiter != nil, c.queued != nil, "a claim has a waiter exactly while it is queued")
		charged += c.counted
		if c.queued != nil {
			invariant.Equal(c.evictions, 0, "a waiting claim has had no evictions")
			waiting[c.class]++
			continue
		}
		inClass[c.class] += c.size.total()
		reserved += c.size.total()
		if c.size.Key != 0 {
			reserved -= c.size.Shared
			sharing++
		}
	}
	for _, s := range b.shares {
		reserved += s.bytes
		sharing -= s.claims
	}
	invariant.Equal(sharing, 0, "the shares count the claims that refer to them")
	invariant.Equal(b.reserved, reserved, "the reserved bytes are those of all claims, with each share once")
	invariant.Equal(b.charged, charged, "the charged bytes are those of all claims")
	for i := range b.classes {
		invariant.Equal(b.classes[i].reserved, inClass[i], "a size class counts the reservations of its claims")
		invariant.Equal(int64(b.classes[i].queue.Len()), waiting[i], "a size class queues its waiting claims")
		invariant.Assert(waiting[i] == 0 || inClass[i] > 0, "size class %d has waiters only while it is in use", i)
	}
}

// assertInvariants checks a gate. The caller holds g.mu.
func (g *Gate) assertInvariants() {
	invariant.Assert(g.inside >= 0, "only calls that have entered leave the gate (%d inside)", g.inside)
	mayWait := g.inside >= g.bound()
	invariant.Assert(mayWait || g.waiting.Len() == 0,
		"no call waits at a gate with room (%d of %d inside)", g.inside, g.bound())
}
