package sim

import (
	"cmp"
	"encoding/binary"
	"slices"

	"github.com/cespare/xxhash/v2"
	"github.com/lockstepdb/lockstep/kv"
)

// replayLeases is what version 3 adds to the state.
type replayLeases struct {
	list []*replayLease
	seed uint64
}

type replayLease struct {
	id, ttl, end uint64
	private      bool // granted by a put, and named by none since
}

func (r *replay) lease(id uint64) *replayLease {
	for _, l := range r.leases.list {
		if l.id == id {
			return l
		}
	}
	return nil
}

func (r *replay) onLease(c *kv.Command) kv.Result {
	now, result := r.settings.millis, r.refusal(kv.OK)
	l := r.lease(c.Lease)
	switch {
	case c.Kind == kv.GrantLease && l != nil:
		result.Status = kv.LeaseExists
	case c.Kind == kv.GrantLease && len(r.leases.list) >= int(r.settings.limits.Leases):
		return r.refusal(kv.LeasesFull)
	case c.Kind == kv.GrantLease:
		l = r.grant(c.Lease, c.TTLMillis)
	case l == nil:
		return r.refusal(kv.LeaseNotFound)
	case c.Kind == kv.KeepAlive:
		l.end = now + l.ttl
	default:
		result.Changed = r.endLease(l)
		result.Revision = r.state().revision
		return result
	}
	result.Lease, result.TTLMillis = l.id, l.ttl
	return result
}

func (r *replay) grant(id, ttl uint64) *replayLease {
	l := &replayLease{id: id, ttl: max(ttl, r.settings.limits.LeaseMillisMin)}
	for l.id == 0 || r.lease(l.id) != nil {
		r.leases.seed = hashOf(r.leases.seed, r.state().revision, r.settings.millis)
		l.id = r.leases.seed >> 1
	}
	l.end = r.settings.millis + l.ttl
	r.leases.list = append(r.leases.list, l)
	return l
}

// grantPrivate returns the lease for a put with a time to live, or 0 if there are too many.
func (r *replay) grantPrivate(h *keyHistory, ttl uint64) uint64 {
	old := r.lease(h.last().item.Lease)
	if (old == nil || !old.private) && len(r.leases.list) >= int(r.settings.limits.Leases) {
		return 0
	}
	l := r.grant(0, ttl)
	l.private = true
	return l.id
}

// afterWrite applies the rules of private leases to a command that took effect. named are the
// leases of its puts.
func (r *replay) afterWrite(named ...uint64) {
	r.leases.list = slices.DeleteFunc(r.leases.list, func(l *replayLease) bool {
		l.private = l.private && !slices.Contains(named, l.id)
		return l.private && len(r.held(l)) == 0
	})
}

// repeat returns the first result to a retry, and renews the private lease that it names.
func (r *replay) repeat(first kv.Result) kv.Result {
	if l := r.lease(first.Lease); l != nil && l.private {
		l.end = r.settings.millis + l.ttl
	}
	r.replayed++
	first.Replayed = true
	return first
}

func hashOf(numbers ...uint64) uint64 {
	var b []byte
	for _, n := range numbers {
		b = binary.LittleEndian.AppendUint64(b, n)
	}
	return xxhash.Sum64(b)
}

// held lists the keys of a lease in their order.
func (r *replay) held(l *replayLease) (names []string) {
	for _, name := range r.names {
		if now := r.keys[name].last(); now.exists && now.item.Lease == l.id {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return names
}

// endLease deletes the keys of a lease under one revision. It returns how many there were.
func (r *replay) endLease(l *replayLease) uint64 {
	r.leases.list = slices.DeleteFunc(r.leases.list, func(other *replayLease) bool { return other == l })
	var did []change
	for _, name := range r.held(l) {
		did = append(did, r.remove(r.keys[name], name))
	}
	if len(did) > 0 {
		did[0].more = did[1:]
		r.turn(did[0])
	}
	return uint64(len(did))
}

// endLeases ends a batch: the leases go whose time has come, until they had 4,096 keys.
func (r *replay) endLeases() {
	slices.SortFunc(r.leases.list, func(a, b *replayLease) int { return cmp.Or(cmp.Compare(a.end, b.end), cmp.Compare(a.id, b.id)) })
	for count := 0; len(r.leases.list) > 0 && r.leases.list[0].end <= r.settings.millis; {
		weight := 1 + len(r.held(r.leases.list[0]))
		if count > 0 && count+weight > 4096 {
			break
		}
		count += weight
		r.endLease(r.leases.list[0])
	}
	r.states[len(r.states)-1].leases = r.leaseMark()
}

// leaseMark tells apart the leases of two states: it is 0 if there are none.
func (r *replay) leaseMark() (mark uint64) {
	for _, l := range r.leases.list {
		mark += hashOf(l.id, l.ttl, l.end-min(l.end, r.settings.millis), uint64(len(r.held(l))))
	}
	return mark
}

func leaseMarkOf(m *kv.Machine) (mark uint64) {
	for _, id := range m.LeaseIDs(0, 0) {
		l, _ := m.Lease(id)
		mark += hashOf(l.ID, l.TTLMillis, l.RemainingMillis, uint64(l.Keys))
	}
	return mark
}

// attach finds the value and the lease that a put gives its key.
func (r *replay) attach(h *keyHistory, value []byte, lease uint64, keepValue, keepLease bool) (kv.Item, kv.Status) {
	old := h.last()
	next := kv.Item{Value: value, Lease: lease}
	switch {
	case (keepValue || keepLease) && !old.exists:
		return next, kv.KeyNotFound
	case lease != 0 && r.lease(lease) == nil:
		return next, kv.LeaseNotFound
	}
	if keepValue {
		next.Value = old.item.Value
	}
	if keepLease {
		next.Lease = old.item.Lease
	}
	return next, kv.OK
}

// bounds are the options by which a command is checked: the state may allow longer keys and values.
func (r *replay) bounds() *kv.Options {
	o := r.options
	o.ValueBytesMax = max(o.ValueBytesMax, int(r.settings.limits.ValueBytes))
	if r.settings.version >= 4 {
		o.KeyBytesMax = 65535
	}
	return &o
}
