package kv

import (
	"encoding/binary"
	"slices"
)

// From snapshot version 2 on, the settings and the request keys have chunks of their own:
//
//	settings      log time u64 | history bytes u64 | history ms u64 | operations u64 |
//	              request keys u64 | request key ms u64 | number of request keys that follow u64
//	request keys  complete entries, the oldest first:
//	              key length u8 | key | log time u64 | command hash u64 | revision u64 |
//	              create u64 | mod u64 | version u64 | status u8 | flags u8
//
// The fields from the command hash on are those of a session's result (see snapshot_format.go).
// Flag 1 means that the key existed. Flag 2 marks a transaction: create then holds its branch bits,
// and mod the number of changed keys.
//
// In version 4 the settings end with the nonzero limits of that version, by ascending field number,
// so that further limits can be added without a new version:
//
//	limit         field number in kvpb.CommandLimits u64 | value u64
const (
	settingsBytes        = 7 * 8
	requestOverheadBytes = 1 + 8 + 5*8 + 2 // size of a request key's record, without the key
)

// settingsCapture holds the settings and request keys at the start of a snapshot. It may be read
// while the writer continues.
type settingsCapture struct {
	logMillis uint64
	limits    Limits
	requests  requestKeys // request keys that are not written yet
}

// captureSettings captures the settings for a snapshot. It copies the list of request key blocks:
// 32 bytes for 1,000 keys.
func (m *Machine) captureSettings() settingsCapture {
	t := m.requests
	return settingsCapture{
		m.logMillis, m.limits, requestKeys{blocks: slices.Clone(t.blocks), begin: t.begin, end: t.end},
	}
}

func (s *settingsCapture) appendSettings(dst []byte) []byte {
	l := &s.limits
	return appendUint64s(dst,
		s.logMillis, l.HistoryBytes, l.HistoryMillis, l.TxnOperations, l.RequestKeys, l.RequestKeyMillis,
		s.requests.count(),
	)
}

// appendNumbered encodes, for a snapshot, the nonzero limits that state version 4 introduced, each
// with its field number.
func (l *Limits) appendNumbered(dst []byte) []byte {
	for i, limit := range l.addedIn(4) {
		if *limit != 0 {
			dst = appendUint64s(dst, limitsFields[3]+1+uint64(i), *limit)
		}
	}
	return dst
}

// restoreNumberedLimits reads the limits of version 4 at the end of the settings chunk.
func (r *Restorer) restoreNumberedLimits(c *cursor) error {
	limits := r.machine.limits.addedIn(4)
	for last := limitsFields[3]; len(c.rest()) >= 2*8; {
		number, value := c.u64(), c.u64()
		switch {
		case number <= last || value == 0:
			return r.errorAt(c.at, "limit %d is out of order or zero", number)
		case number > limitsFields[4]:
			newer := &VersionError{"limits field", number, limitsFields[4]}
			return &SnapshotError{r.chunks, int64(r.bytes) + int64(c.at), newer.Error(), newer}
		}
		*limits[number-limitsFields[3]-1], last = value, number
	}
	return nil
}

// appendRequests appends the next request keys, as long as len(dst) stays at or below end. All are
// written once s.requests.count() is 0.
func (s *settingsCapture) appendRequests(dst []byte, end int) []byte {
	for t := &s.requests; t.count() > 0; {
		r := t.at(t.begin)
		if len(dst)+len(r.key)+requestOverheadBytes > end {
			break
		}
		dst = append(append(dst, byte(len(r.key))), r.key...)
		dst = binary.LittleEndian.AppendUint64(dst, r.millis)
		dst = appendOutcome(dst, &r.storedResult)
		if t.begin++; t.begin%requestBlock == 0 {
			t.blocks = t.blocks[1:]
		}
	}
	return dst
}

// appendOutcome encodes a command's stored result for a snapshot, without its sequence number.
func appendOutcome(dst []byte, o *storedResult) []byte {
	dst = appendUint64s(dst, o.commandHash, o.revision, o.createRevision, o.modRevision, o.version)
	return append(dst, byte(o.status), o.flags())
}

// restoreSettings reads the settings chunk, and returns how many request keys and leases follow.
// why is not empty if the chunk is invalid.
func (m *Machine) restoreSettings(c *cursor, version uint32) (requests, leases uint64, why string) {
	fixed := settingsBytes + int(bit(version > 2))*leaseSettingsBytes
	if len(c.rest()) < fixed || len(c.rest()) > fixed && version < 4 {
		return 0, 0, "settings of another length"
	}
	m.version, m.logMillis = uint64(version), c.u64()
	m.limits = Limits{
		HistoryBytes: c.u64(), HistoryMillis: c.u64(), TxnOperations: c.u64(), RequestKeys: c.u64(),
		RequestKeyMillis: c.u64(),
	}
	if requests = c.u64(); requests > RequestKeysLimit {
		return 0, 0, "more request keys than there can be"
	}
	if version > 2 {
		if leases, why = m.restoreLeaseSettings(c); why != "" {
			return 0, 0, why
		}
	}
	if why := m.limits.check(m.version); why != nil {
		return 0, 0, why.field + " is " + why.reason
	}
	m.updateBounds()
	return requests, leases, ""
}

// restoreRequest decodes one request key (a client's idempotency key) and its stored result from c,
// and adds them to m.requests. revision is the snapshot's revision, which the result must not
// exceed. It returns why the record is invalid, or "".
func (m *Machine) restoreRequest(c *cursor, revision uint64) (why string) {
	head := c.take(1)
	if head == nil || len(c.rest()) < int(head[0])+requestOverheadBytes-1 {
		return "request key is cut off"
	}
	key := string(c.take(int(head[0])))
	r := requestKeyEntry{key: key, millis: c.u64()}
	r.storedResult = storedResult{
		commandHash: c.u64(), revision: c.u64(), createRevision: c.u64(), modRevision: c.u64(), version: c.u64(),
	}
	flags := c.take(2)
	r.status = Status(flags[0])
	t := &m.requests
	switch _, twice := t.byKey[key]; {
	case key == "" || len(key) > RequestKeyBytesMax || twice:
		return "request key is impossible or there twice"
	case r.millis > m.logMillis || t.count() > 0 && r.millis < t.at(t.end-1).millis:
		return "request key of an impossible time"
	case !r.setFlags(flags[1]):
		return "request key with unknown flags"
	}
	if why := r.storedResult.check(revision, m.version); why != "" {
		return why
	}
	t.add(r)
	return ""
}

// check returns the reason if a store with the given revision and state version cannot have
// produced the outcome, and otherwise "".
func (o *storedResult) check(revision, version uint64) string {
	switch r := o.result(); {
	case o.status > ConditionFailed, o.txn && version == 1, o.leased && version < KeyTTLVersion:
		return "impossible status or flag"
	case o.leased && (r.Lease == 0 || r.Lease > LeaseIDMax):
		return "impossible lease"
	case r.Revision > revision, r.ModRevision > r.Revision, r.CreateRevision > r.ModRevision:
		return "impossible revisions"
	}
	return ""
}
