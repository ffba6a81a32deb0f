package policy

// LeaseDrift sets the allowed clock drift: during one TTL, the cluster's clocks may run ahead of
// the client's by TTL/LeaseDrift.
const LeaseDrift = 16

// Lease decides when a client renews a lease, and when the client must consider it lost: one TTL,
// less the allowed drift, after the last acknowledged keep-alive was sent. By then the cluster may
// have expired the lease and given a lock to another client, so the decision must not depend on any
// response.
//
// Times are nanoseconds of a clock that keeps running while the machine is suspended. The zero
// value is a lease that was lost long ago: call Renewed for the grant.
type Lease struct {
	ttl  int64
	sent int64 // when the last acknowledged grant or keep-alive was sent
	lost int64 // when the lease is lost without another keep-alive
}

// Renewed records at time now that a grant or keep-alive was acknowledged, with a TTL of ttl
// nanoseconds. `sent` is when the acknowledged attempt was sent, not when its response arrived. A
// lost lease stays lost, since its holder may already have acted on the loss.
func (l *Lease) Renewed(now, sent, ttl int64) {
	if l.ttl > 0 && now >= l.lost {
		return
	}
	l.ttl, l.sent = ttl, max(l.sent, sent)
	l.lost = max(l.lost, sent+ttl-ttl/LeaseDrift)
}

// LostAt returns the time at which the lease is lost unless a keep-alive is acknowledged first.
func (l *Lease) LostAt() int64 { return l.lost }

// RenewAt returns when the next keep-alive is due. That is after a third of the TTL, so that one
// keep-alive may be lost and the next still be in time.
func (l *Lease) RenewAt() int64 { return l.sent + l.ttl/3 }
