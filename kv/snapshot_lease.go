package kv

import (
	"cmp"
	"encoding/binary"
	"slices"
)

// From snapshot version 3 on, the settings chunk has lease fields at its end, and lease chunks
// follow the request keys:
//
//	settings  ... | most leases u64 | shortest time to live u64 | longest value u64 |
//	          seed of the ids u64 | number of leases in the snapshot u64
//	leases    by ascending id: id u64 | time to live in ms u64 | expiry in log time u64
//
// The keys of a lease follow from the items and writes. If an item or write has a lease, the
// highest bit of its key length is set, and the lease id precedes the key. From version 4 on, the
// highest bit of the time to live marks a private lease.
const (
	leaseSettingsBytes = 5 * 8
	leaseRecordBytes   = 3 * 8

	leasedKey  = 1 << 31
	privateTTL = 1 << 63
)

// flaggedTTL returns the time to live with the private flag, as snapshots and hashes encode it.
func (r *leaseRecord) flaggedTTL() uint64 { return r.ttlMillis | bit(r.private)*privateTTL }

// leasesCapture is a copy of the leases at the start of a snapshot.
type leasesCapture struct {
	seed    uint64
	count   int
	records []leaseRecord // leases not written yet; includes free slots until sort is called
}

// capture copies the lease records for a snapshot, at 32 bytes each.
func (l *leaseTable) capture() leasesCapture {
	return leasesCapture{l.seed, len(l.slots), slices.Clone(l.records)}
}

// sort orders the captured leases by id, and drops the unused records, whose id is 0. It runs on
// the snapshot's goroutine, so that it does not delay the writer.
func (c *leasesCapture) sort() {
	slices.SortFunc(c.records, func(a, b leaseRecord) int { return cmp.Compare(a.id, b.id) })
	c.records = c.records[len(c.records)-c.count:]
}

func (c *leasesCapture) appendSettings(dst []byte, l *Limits) []byte {
	return appendUint64s(dst, l.Leases, l.LeaseMillisMin, l.ValueBytes, c.seed, uint64(c.count))
}

// appendLeases encodes the next leases of the snapshot, as many as keep len(dst) at or below end.
func (c *leasesCapture) appendLeases(dst []byte, end int) []byte {
	n := min(len(c.records), (end-len(dst))/leaseRecordBytes)
	for _, t := range c.records[:n] {
		dst = appendUint64s(dst, t.id, t.flaggedTTL(), t.expiryMillis)
	}
	c.records = c.records[n:]
	return dst
}

// restoreLeaseSettings reads the lease fields of the settings chunk, and returns the number of
// leases in the snapshot. why is not empty if the fields are invalid.
func (m *Machine) restoreLeaseSettings(c *cursor) (leases uint64, why string) {
	m.limits.Leases, m.limits.LeaseMillisMin, m.limits.ValueBytes, m.leases.seed = c.u64(), c.u64(), c.u64(), c.u64()
	if leases = c.u64(); leases > LeasesLimit {
		return 0, "more leases than there can be"
	}
	return leases, ""
}

// restoreLease reads the next lease of a snapshot. Its id must be greater than the previous lease's
// id (before). It returns the id, or the reason why the lease is invalid.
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
	var sum uint64 // a sum of hashes, so the order of the leases is irrelevant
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

// appendLease appends the lease id of v to a snapshot's record of v, if v has a lease.
func appendLease(dst []byte, v *version) []byte {
	if lease := v.lease(); lease != 0 {
		return binary.LittleEndian.AppendUint64(dst, lease)
	}
	return dst
}

func (v *version) leaseAndKeyBytes() int { return v.keyBytes() + 8*int(bit(v.lease() != 0)) }

// keyLength returns the key length field that a snapshot stores for v. Its highest bit is set if
// the key has a lease.
func keyLength(v *version) uint32 {
	length := uint32(v.keyBytes())
	if v.lease() != 0 {
		length |= leasedKey
	}
	return length
}

// lease reads the lease id of an item or write if the flag in keyLength announces one, and clears
// the flag. ok is false if the id is truncated or out of range.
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
