package httpapi

import (
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"time"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
	"github.com/lockstepdb/lockstep/kv"
)

// setTTL makes a put give its key a time to live. It returns false if it has responded.
//
// From kv.KeyTTLVersion on, the TTL is a field of the command. The rest of this file serves
// clusters with an older data version, where the server grants a lease and then puts the key with
// it.
func (x *exchange) setTTL(c *kv.Command, ttl time.Duration) (l ownLease, ok bool) {
	switch has, f := x.s.HasKeyTTL(x.r.Context()); {
	case f != nil:
		x.fail(f)
		return l, false
	case !has:
		return x.grantOwnLease(c, ttl)
	}
	c.KeyTTLMillis = uint64(ttl.Milliseconds())
	return l, true
}

// ownLease is the lease that the server granted for one PUT with a ttl.
type ownLease struct {
	id       uint64
	shared   bool   // retries of the request use the same lease
	granted  bool   // this attempt created the lease
	revision uint64 // the store's revision at the grant
}

// grantOwnLease grants a lease that lasts for ttl from now, and attaches c to it. It returns false
// if it has responded.
func (x *exchange) grantOwnLease(c *kv.Command, ttl time.Duration) (l ownLease, ok bool) {
	c.Lease = deriveLeaseID(c, ttl)
	l.shared = c.Lease != 0
	grant := kv.Command{Kind: kv.GrantLease, TTLMillis: uint64(ttl.Milliseconds()), Lease: c.Lease}
	reply, f := x.executeForKey(&grant)
	if l.granted = reply.Result.Status != kv.LeaseExists; !l.granted {
		// An earlier attempt granted the lease, perhaps long ago and without writing the key. Renew
		// it.
		reply, f = x.executeForKey(&kv.Command{Kind: kv.KeepAlive, Lease: c.Lease})
	}
	if f != nil {
		// The lease may exist and will expire, or it has just expired. In both cases the key was
		// not written, and another attempt can succeed.
		if f.Effect == service.EffectUnknown || reply.Result.Status == kv.LeaseNotFound {
			f = service.FailNoLeader.WithLeader(reply.Leader)
		}
		x.fail(f.WithDetail(cmp.Or(f.Detail, "The key was not written, since its lease could not be granted.")))
		return l, false
	}
	c.Lease, l.id, l.revision = reply.Result.Lease, reply.Result.Lease, reply.Result.Revision
	return l, true
}

// executeForKey executes a command on the lease of a PUT, without responding.
func (x *exchange) executeForKey(command *kv.Command) (cluster.Reply, *service.Failure) {
	return x.s.ExecuteCommand(x.r.Context(), x.Origin, command, 0)
}

// deriveLeaseID returns the lease id for a PUT, or 0 to let the store choose one. If a client or
// proxy resends the PUT, it must become the same command, or deduplication by session or request
// key would not recognize it. With a different ttl it must become a different command.
func deriveLeaseID(c *kv.Command, ttl time.Duration) uint64 {
	if c.Session == 0 && len(c.RequestKey) == 0 {
		return 0
	}
	var b []byte
	for _, n := range [...]uint64{c.Session, c.Sequence, uint64(ttl.Milliseconds()), uint64(len(c.RequestKey))} {
		b = binary.BigEndian.AppendUint64(b, n)
	}
	sum := sha256.Sum256(append(append(b, c.RequestKey...), c.Key...))
	return max(1, binary.BigEndian.Uint64(sum[:])&kv.LeaseIDMax)
}

// revokeIfUnused revokes a lease that this attempt granted, if the reply to its put shows that no
// attempt will attach the key to it.
func (x *exchange) revokeIfUnused(l ownLease, put *cluster.Reply) {
	done, r := put.Outcome == cluster.Done, &put.Result
	switch {
	case !l.granted:
	case done && r.Status == kv.OK:
		// A result from before the grant belongs to an earlier attempt, whose lease has expired and
		// taken the key with it. The client must not be able to renew the new, empty lease instead.
		if r.Revision <= l.revision {
			x.executeForKey(&kv.Command{Kind: kv.RevokeLease, Lease: l.id})
		}
	case r.Replayed:
		// Keep the lease: the store may be about to forget the request key, and then a retry can
		// succeed.
	case done && r.Status == kv.ConditionFailed, !l.shared && (done || put.Outcome == cluster.Refused):
		x.s.RevokeLeaseAsync(l.id)
	}
}
