package kv

import (
	"cmp"
	"encoding/binary"
	"slices"
)

// In a snapshot of version 3 the settings end with what leases add to them, and the leases have a section of their own, after the request keys:
//
//	settings  ... | most leases u64 | shortest time to live u64 | longest value u64 | seed of the ids u64 | number of leases in the snapshot u64
//	leases    by rising id: id u64 | time to live in ms u64 | log time at which it ends u64
//
// Which keys a lease has follows from the items and writes. Of one that has a lease, the key length has its highest bit set, and the lease's id is before the key.
// From version 4 on, the time to live of a private lease has its highest bit set.
const (
	leaseSettingsBytes = 5 * 8
	leaseRecordBytes   = 3 * 8

	leasedKey  = 1 << 31
	privateTTL = 1 << 63
)

// flaggedTTL is the time to live as snapshots and digests have it.
func (t *leaseRecord) flaggedTTL() uint64 { return t.ttlMillis | bit(t.private)*privateTTL }

// leasesCapture is what a snapshot needs of the leases.
type leasesCapture struct {
	seed    uint64
	count   int
	records []leaseRecord // those that are not written yet; before sort also free slots
}

// capture costs a copy of 32 bytes for each lease.
func (l *leaseTable) capture() leasesCapture {
	return leasesCapture{l.seed, len(l.slots), slices.Clone(l.records)}
}

// sort puts the leases in their order. It is not the writer that does it.
func (c *leasesCapture) sort() {
	slices.SortFunc(c.records, func(a, b leaseRecord) int { return cmp.Compare(a.id, b.id) })
	c.records = c.records[len(c.records)-c.count:]
}

func (c *leasesCapture) appendSettings(dst []byte, l *Limits) []byte {
	for _, number := range [...]uint64{l.Leases, l.LeaseMillisMin, l.ValueBytes, c.seed, uint64(c.count)} {
		dst = binary.LittleEndian.AppendUint64(dst, number)
	}
	return dst
}

// appendLeases appends the next leases, so that dst gets no longer than end.
func (c *leasesCapture) appendLeases(dst []byte, end int) []byte {
	n := min(len(c.records), (end-len(dst))/leaseRecordBytes)
	for _, t := range c.records[:n] {
		for _, number := range [...]uint64{t.id, t.flaggedTTL(), t.expiryMillis} {
			dst = binary.LittleEndian.AppendUint64(dst, number)
		}
	}
	c.records = c.records[n:]
	return dst
}

// restoreLeaseSettings reads what leases add to the settings, and says how many follow. It returns why it is refused, "" if it is not.
func (m *Machine) restoreLeaseSettings(c *cursor) (leases uint64, why string) {
	m.limits.Leases, m.limits.LeaseMillisMin, m.limits.ValueBytes, m.leases.seed = c.u64(), c.u64(), c.u64(), c.u64()
	if leases = c.u64(); leases > LeasesLimit {
		return 0, "more leases than there can be"
	}
	return leases, ""
}

// restoreLease reads the next lease, whose id is above that of the one before. It returns why it is refused, "" if it is not.
func (m *Machine) restoreLease(c *cursor, before uint64) (id uint64, why string) {
	if len(c.rest()) < leaseRecordBytes {
		return 0, "lease is cut off"
	}
	t := leaseRecord{id: c.u64(), ttlMillis: c.u64(), expiryMillis: c.u64()}
	if m.version >= KeyTTLVersion && t.ttlMillis&privateTTL != 0 {
		t.ttlMillis, t.private = t.ttlMillis&^privateTTL, true
	}
	switch {
	case t.id <= before || t.id > LeaseIDMax:
		return 0, "lease is impossible or out of order"
	case t.ttlMillis == 0 || t.ttlMillis > LeaseMillisMax || t.expiryMillis > m.logMillis+t.ttlMillis:
		return 0, "lease of an impossible time"
	}
	m.leases.add(t)
	return t.id, ""
}

func (l *leaseTable) digest(d *digest) {
	var sum uint64 // of the leases' digests: a sum does not depend on the order
	var one digest
	for _, t := range l.records {
		if t.id != 0 {
			one.start()
			one.numbers(t.id, t.flaggedTTL(), t.expiryMillis)
			sum += one.hash.Sum64()
		}
	}
	d.numbers(l.seed, uint64(len(l.slots)), sum)
}

// appendLease appends the lease of an item or write, if it has one.
func appendLease(dst []byte, v *version) []byte {
	if lease := v.lease(); lease != 0 {
		return binary.LittleEndian.AppendUint64(dst, lease)
	}
	return dst
}

func (v *version) leaseAndKeyBytes() int { return v.keyBytes() + 8*int(bit(v.lease() != 0)) }

// keyLength is the length of an item's or write's key, with a bit that says whether it has a lease.
func keyLength(v *version) uint32 {
	length := uint32(v.keyBytes())
	if v.lease() != 0 {
		length |= leasedKey
	}
	return length
}

// lease reads the lease of an item or write whose key length says that there is one. ok is false if there can't be one like that.
func (c *cursor) lease(keyLength *uint32) (lease uint64, ok bool) {
	if *keyLength&leasedKey == 0 {
		return 0, true
	}
	*keyLength &^= leasedKey
	if len(c.rest()) < 8 {
		return 0, false
	}
	lease = c.u64()
	return lease, lease != 0 && lease <= LeaseIDMax
}
