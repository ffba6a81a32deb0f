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

// setTTL makes a put give its key a time to live, or answers. From kv.KeyTTLVersion on that is a
// field of the command. The rest of this file serves upgraded clusters that have not switched yet.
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

// ownLease is the lease of a PUT with a ttl that is a grant followed by a put.
type ownLease struct {
	id       uint64
	shared   bool   // copies of the request have the same one
	granted  bool   // by this copy
	revision uint64 // of the store at that grant
}

// grantOwnLease gives the key of a PUT a lease that lasts for the ttl from now, or answers.
func (x *exchange) grantOwnLease(c *kv.Command, ttl time.Duration) (l ownLease, ok bool) {
	c.Lease = deriveLeaseID(c, ttl)
	l.shared = c.Lease != 0
	grant := kv.Command{Kind: kv.GrantLease, TTLMillis: uint64(ttl.Milliseconds()), Lease: c.Lease}
	reply, f := x.executeForKey(&grant)
	if l.granted = reply.Result.Status != kv.LeaseExists; !l.granted {
		// An earlier copy granted it, perhaps long ago and without writing the key.
		reply, f = x.executeForKey(&kv.Command{Kind: kv.KeepAlive, Lease: c.Lease})
	}
	if f != nil {
		// The lease may exist and will expire, or it has just expired. In both cases the key was not
		// written, and another attempt can succeed.
		if f.Effect == service.EffectUnknown || reply.Result.Status == kv.LeaseNotFound {
			f = service.FailNoLeader.WithLeader(reply.Leader)
		}
		x.fail(f.WithDetail(cmp.Or(f.Detail, "The key was not written, since its lease could not be granted.")))
		return l, false
	}
	c.Lease, l.id, l.revision = reply.Result.Lease, reply.Result.Lease, reply.Result.Revision
	return l, true
}

func (x *exchange) executeForKey(command *kv.Command) (cluster.Reply, *service.Failure) {
	return x.s.ExecuteCommand(x.r.Context(), x.Origin, command, 0)
}

// deriveLeaseID is the number of the lease for a PUT; 0: the store chooses one. If a client or proxy sends the PUT again, it must become the same command, or
// session and request key would not recognize it. With another ttl it must not.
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

// revokeIfUnused ends a lease that this request has granted, if its put shows that no copy will give it the key.
func (x *exchange) revokeIfUnused(l ownLease, put *cluster.Reply) {
	done, r := put.Outcome == cluster.Done, &put.Result
	switch {
	case !l.granted:
	case done && r.Status == kv.OK:
		// A put from before the grant: its lease has ended, and the key with it. The client must not be able to renew this one instead.
		if r.Revision <= l.revision {
			x.executeForKey(&kv.Command{Kind: kv.RevokeLease, Lease: l.id})
		}
	case r.Replayed: // the store may be about to forget the request key, after which a copy can succeed
	case done && r.Status == kv.ConditionFailed, !l.shared && (done || put.Outcome == cluster.Refused):
		x.s.RevokeLeaseAsync(l.id)
	}
}
