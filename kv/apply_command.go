package kv

import "encoding/binary"

// apply applies one command; hash is the hash of its key. It never fails: an invalid command gets a
// status that says so.
func (m *Machine) apply(c *Command, hash uint64) Result {
	switch {
	case m.version < BatchVersion && c.BatchVersion() > m.version && c.Kind != Upgrade:
		return m.result(NeedsUpgrade)
	case c.check(&m.bounds, int(m.limits.TxnOperations)) != nil:
		return m.result(Invalid)
	case c.Kind == Upgrade:
		return m.upgrade(c.Version, c.Limits)
	case c.Kind == OpenSession:
		return m.openSession(c)
	case c.Kind == CloseSession:
		return m.closeSession(c)
	case c.Kind == Compact:
		return m.compactTo(c.Revision)
	case c.Kind == SetLimits:
		m.setLimits(c.Limits)
		return m.result(OK)
	case c.Kind == SetMemory:
		m.limits.MemoryBytes = c.Limits.MemoryBytes
		return m.result(OK)
	case c.Kind == GrantLease:
		return m.grantLease(c)
	case c.Kind == KeepAlive:
		return m.keepAlive(c.Lease)
	case c.Kind == RevokeLease:
		return m.revokeLease(c.Lease)
	case c.Session != 0:
		return m.writeInSession(c, hash)
	case len(c.RequestKey) > 0:
		return m.writeWithRequestKey(c, hash)
	default:
		return m.write(c, hash)
	}
}

// result returns a Result with the given status and the store's current revision.
func (m *Machine) result(status Status) Result {
	return Result{Status: status, Revision: m.revision.Load()}
}

func (m *Machine) openSession(c *Command) Result {
	id, replayed := m.sessions.open(c.Nonce, m.options.SessionsMax)
	if replayed {
		m.replayed++
	}
	return Result{Session: id, Replayed: replayed, Revision: m.revision.Load()}
}

func (m *Machine) closeSession(c *Command) Result {
	entry, ok := m.sessions.byID[c.Session]
	if !ok {
		return m.result(SessionExpired)
	}
	m.sessions.close(entry)
	return m.result(OK)
}

// writeInSession applies a write at most once, however often the client sends it; hash is the hash
// of c.Key. Every release must keep the order of the steps, because it affects results: the session
// is marked as used, then its lowest unacknowledged sequence number (floor) rises, and then the
// command's sequence number is checked.
func (m *Machine) writeInSession(c *Command, hash uint64) Result {
	entry, ok := m.sessions.byID[c.Session]
	if !ok {
		return m.result(SessionExpired)
	}
	m.sessions.touch(entry)
	s := &m.sessions.entries[entry]
	window := uint64(m.options.SessionWindow)
	// Accept any rise of c.Acknowledged, even beyond the sequence numbers that were applied. A node
	// refuses many writes before they reach the log, and each of those has used up a sequence
	// number.
	s.floor = max(s.floor, c.Acknowledged)
	switch {
	case c.Sequence < s.floor:
		return m.result(SequenceAcknowledged)
	case c.Sequence-s.floor >= window:
		return m.result(SequenceOutOfWindow)
	}
	return m.writeDeduplicated(s, c, hash)
}

// writeDeduplicated applies a write unless the session has a stored result for its sequence number.
// It then returns that result, or SequenceReused if the command differs. hash is the hash of c.Key.
func (m *Machine) writeDeduplicated(s *session, c *Command, hash uint64) Result {
	command := m.commandHash(c)
	if known := s.outcome(c.Sequence); known != nil {
		if known.commandHash != command {
			return m.result(SequenceReused)
		}
		return m.replay(c, known)
	}
	m.entry.commandHash = command
	r := m.write(c, hash)
	m.recordOutcome(c, &r)
	return r
}

// replay answers a retry with known, the stored result of the earlier attempt. For a transaction it
// also repeats the reads if this node responds to the client. For a put with a time to live, it
// renews the key's lease.
func (m *Machine) replay(c *Command, known *storedResult) Result {
	m.replayed++
	if c.Kind == Transaction && m.responses.wanted {
		return m.replayTxn(c.Txn, known.result())
	}
	r := known.result()
	if _, private := m.leases.findPrivate(r.Lease); private {
		m.keepAlive(r.Lease) // renew: the client counts the TTL from its last attempt
	}
	return r
}

// recordOutcome stores a command's result under its session or request key, for retries. It stores
// only the statuses OK and ConditionFailed, and nothing for a command that is itself a retry.
func (m *Machine) recordOutcome(c *Command, r *Result) {
	if !r.evaluated() || r.Replayed {
		return
	}
	switch o := outcomeOf(r, c.Sequence, m.entry.commandHash, c.Kind == Transaction); {
	case c.Session != 0:
		m.meter.charge(m.sessions.record(&m.sessions.entries[m.sessions.byID[c.Session]], o))
	case len(c.RequestKey) > 0:
		m.requests.add(requestKeyEntry{string(c.RequestKey), m.logMillis, o})
		m.meter.charge(searchWork)
	}
}

// evaluated reports whether a write took effect or failed its own condition. Only these results are
// stored for retries.
func (r *Result) evaluated() bool { return r.Status == OK || r.Status == ConditionFailed }

// commandHash distinguishes a retry from another command with the same sequence number or request
// key. Snapshots store the hash, so the algorithm must not change. It is the xxhash of kind,
// condition, condition revision, key length (all little-endian), key and value. A transaction's
// value is its encoding. If a put has lease fields, 128 is added to the condition, and its
// CommandLease precedes the key.
func (m *Machine) commandHash(c *Command) uint64 {
	var head [18]byte
	head[0], head[1] = byte(c.Kind), byte(c.Condition)
	binary.LittleEndian.PutUint64(head[2:], c.ConditionRevision)
	binary.LittleEndian.PutUint64(head[10:], uint64(len(c.Key)))
	m.digest.Reset()
	if l := c.lease(); c.Kind == Put && l != (commandLease{}) {
		head[1] |= 128
		m.digest.Write(head[:])
		m.encoded = l.append(m.encoded[:0])
		m.digest.Write(m.encoded)
	} else {
		m.digest.Write(head[:])
	}
	m.digest.Write(c.Key)
	value := c.Value
	if c.Txn != nil {
		m.encoded = c.Txn.append(m.encoded[:0])
		value = m.encoded
	}
	m.digest.Write(value)
	return m.digest.Sum64()
}

// write applies a put, a delete or a transaction; hash is the hash of c.Key. It commits a new
// revision if any key changes.
func (m *Machine) write(c *Command, hash uint64) Result {
	if c.Kind == Transaction {
		return m.applyTxn(c.Txn)
	}
	at := m.find(c.Key, hash)
	old := at.live()
	if !c.holds(old) {
		return m.resultWithKey(ConditionFailed, old)
	}
	if status := m.checkAttach(c.Lease, c.KeepValue || c.KeepLease, old); status != OK {
		return m.result(status)
	}
	r, lease := m.resultWithKey(OK, old), c.Lease
	m.shareLease(lease)
	if c.KeyTTLMillis != 0 {
		if lease = m.grantPrivateLease(c.KeyTTLMillis, old); lease == 0 {
			return m.result(LeasesFull)
		}
		r.Lease = lease
	}
	switch {
	case c.Kind == Put:
		r.Revision++
		now := m.putKey(&at, c.Key, c.Value, lease, c.KeepValue, c.KeepLease, r.Revision)
		r.CreateRevision, r.ModRevision, r.Version = now.createRevision, now.modRevision, now.version()
	case old != nil:
		r.Revision++
		m.deleteKey(&at, r.Revision)
	default:
		return r // deleting an absent key is neither a change nor an error
	}
	m.commit(r.Revision)
	return r
}

// holds reports whether the command's condition is true for old, which is nil for an absent key.
func (c *Command) holds(old *version) bool {
	switch c.Condition {
	case MustNotExist:
		return old == nil
	case MustExist:
		return old != nil
	case RevisionEquals:
		return old != nil && old.modRevision == c.ConditionRevision
	default:
		return true
	}
}

// resultWithKey returns a Result with the given status and the metadata of old, a version of the
// command's key. old is nil for an absent key.
func (m *Machine) resultWithKey(status Status, old *version) Result {
	r := m.result(status)
	if old != nil {
		r.Existed = true
		r.CreateRevision, r.ModRevision, r.Version = old.createRevision, old.modRevision, old.version()
	}
	return r
}
