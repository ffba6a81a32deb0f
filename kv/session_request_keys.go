package kv

// requestKeys remembers the outcomes of single requests by the keys that their clients gave them. Entries are in the order of the log, so that the
// oldest are forgotten first, and never early: a full table refuses new keys instead.
//
// Entries lie in blocks and never change, so that a snapshot only copies the list of blocks.
type requestKeys struct {
	byKey      map[string]uint64 // number of the entry; looked up only, never ranged over
	blocks     []*[requestBlock]requestKeyEntry
	begin, end uint64 // numbers of the oldest entry, and of the next one
	keyBytes   uint64 // of all entries
}

// requestKeyEntry is a request key with its outcome.
type requestKeyEntry struct {
	key    string
	millis uint64 // log time of the first request
	outcome
}

const (
	requestBlock = 256
	// requestsExpireMin is how many entries a batch forgets at most, if they are due; more if it brings many commands.
	requestsExpireMin = 1024
)

func (t *requestKeys) count() uint64 { return t.end - t.begin }

// at returns an entry by its number, which is within begin and end.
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

// expire forgets the entries that are old enough, at most so many.
func (t *requestKeys) expire(now, age uint64, most int) {
	for ; most > 0 && t.begin < t.end; most-- {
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
		t.byKey = nil // a map never gives back what it once had room for
	}
}

func (t *requestKeys) digest(d *digest) {
	d.numbers(t.count())
	for number := t.begin; number < t.end; number++ {
		r := t.at(number)
		d.numbers(uint64(len(r.key)), r.millis)
		d.hash.WriteString(r.key)
		d.outcome(&r.outcome)
	}
}

// writeWithRequestKey does a write once for its request key.
func (m *Machine) writeWithRequestKey(c *Command, hash uint64) Result {
	command := m.commandHash(c)
	if known := m.requests.find(c.RequestKey); known != nil {
		if known.command != command {
			return m.result(RequestKeyReused)
		}
		return m.replay(c, &known.outcome)
	}
	if m.requests.count() >= m.limits.RequestKeys {
		return m.result(RequestKeysFull)
	}
	m.entry.commandHash = command
	r := m.write(c, hash)
	m.recordOutcome(c, &r)
	return r
}
