package kv

// requestKeys stores the outcomes of requests by their client-chosen idempotency keys. Entries are
// in log order, so the oldest expire first. None is evicted early: a full table refuses new keys
// instead.
//
// Entries are immutable and stored in blocks, so a snapshot copies only the list of blocks.
type requestKeys struct {
	byKey      map[string]uint64 // entry number by key; never iterated, for determinism
	blocks     []*[requestBlock]requestKeyEntry
	begin, end uint64 // entries [begin, end) exist
	keyBytes   uint64 // total length of all keys
}

// requestKeyEntry is a request key with the outcome of its request.
type requestKeyEntry struct {
	key    string
	millis uint64 // log time of the first request
	storedResult
}

const (
	requestBlock = 256
	// requestsExpireMin is how many expired request keys any batch may remove. A batch may remove
	// two more for each of its commands.
	requestsExpireMin = 1024
)

func (t *requestKeys) count() uint64 { return t.end - t.begin }

// at returns the entry with the given number, which must be in [begin, end).
func (t *requestKeys) at(number uint64) *requestKeyEntry {
	return &t.blocks[number/requestBlock-t.begin/requestBlock][number%requestBlock]
}

func (t *requestKeys) find(key []byte) *requestKeyEntry {
	if number, ok := t.byKey[string(key)]; ok {
		return t.at(number)
	}
	return nil
}

func (t *requestKeys) add(r requestKeyEntry) {
	if t.byKey == nil {
		t.byKey = map[string]uint64{}
	}
	if t.end%requestBlock == 0 || len(t.blocks) == 0 {
		t.blocks = append(t.blocks, new([requestBlock]requestKeyEntry))
	}
	t.end++
	*t.at(t.end - 1) = r
	t.byKey[r.key] = t.end - 1
	t.keyBytes += uint64(len(r.key))
}

// expire removes up to limit request keys that are at least age milliseconds old at log time now.
func (t *requestKeys) expire(now, age uint64, limit int) {
	for ; limit > 0 && t.begin < t.end; limit-- {
		r := t.at(t.begin)
		if now-r.millis < age {
			return
		}
		delete(t.byKey, r.key)
		t.keyBytes -= uint64(len(r.key))
		if t.begin++; t.begin%requestBlock == 0 {
			t.blocks[0] = nil
			t.blocks = t.blocks[1:]
		}
	}
	if t.begin == t.end {
		t.byKey = nil // free the memory: a Go map never shrinks
	}
}

func (t *requestKeys) digest(d *digest) {
	d.numbers(t.count())
	for number := t.begin; number < t.end; number++ {
		r := t.at(number)
		d.numbers(uint64(len(r.key)), r.millis)
		d.hash.WriteString(r.key)
		d.outcome(&r.storedResult)
	}
}

// RequestKeyExpiry returns the log time at which a request key expires. For a key that is not
// stored, it returns the earliest time at which the key can expire if a later entry stores it. Only
// the goroutine that applies entries may call it.
func (m *Machine) RequestKeyExpiry(key []byte) uint64 {
	if known := m.requests.find(key); known != nil {
		return known.millis + m.limits.RequestKeyMillis
	}
	return m.logMillis + m.limits.RequestKeyMillis
}

// writeWithRequestKey applies a write unless its request key (idempotency key) is already stored.
// For a retry it returns the stored result. hash is the hash of c.Key.
func (m *Machine) writeWithRequestKey(c *Command, hash uint64) Result {
	command := m.commandHash(c)
	if known := m.requests.find(c.RequestKey); known != nil {
		if known.commandHash != command {
			return m.result(RequestKeyReused)
		}
		return m.replay(c, &known.storedResult)
	}
	if m.requests.count() >= m.limits.RequestKeys {
		return m.result(RequestKeysFull)
	}
	m.entry.commandHash = command
	r := m.write(c, hash)
	m.recordOutcome(c, &r)
	return r
}
