package sim

import (
	"bytes"
	"fmt"
	"slices"

	"github.com/lockstepdb/lockstep/kv"
)

// replay is the state that the committed log comes to, by the rules of docs/format/command.md written once more: Go maps, and of
// package kv only the decoder. Every index that a node has applied is compared with it, and every answer to a write.
type replay struct {
	options  kv.Options
	states   []stateMark // by index
	keys     map[string]*keyHistory
	names    []string // of keys, in the order of their first writes
	sessions []*replaySession
	opened   uint64 // sessions so far
	evicted  int
	replayed int
	// wrote tells at which index each value took effect: it may do so once.
	wrote   map[string]uint64
	changes []change // by revision-1
	// commands counts what each start of each node was asked to propose, and keeps what came of it.
	commands map[commandName]*commandFate
	settings replaySettings
	leases   replayLeases
}

// stateMark is what a state can be told by without looking at its keys.
type stateMark struct {
	revision, floor uint64
	keys, sessions  int
	leases          uint64 // see leaseMark
}

// keyHistory is every state that a key was in.
type keyHistory struct{ states []keyState }

type keyState struct {
	index    uint64 // since when
	revision uint64 // likewise
	exists   bool
	item     kv.Item
}

// change is what a revision did.
type change struct {
	key, value string
	deleted    bool
	existed    bool     // the key, before
	before     kv.Item  // what it held then
	more       []change // of a transaction
	at         int64    // when it was committed
}

type replaySession struct {
	id, floor uint64
	nonce     [kv.NonceBytes]byte
	results   map[uint64]replayResult
}

type replayResult struct {
	command commandName
	result  kv.Result
}

// commandName tells commands apart, within the start of the node that proposed it.
type commandName struct {
	node, epoch       uint64
	kind              kv.CommandKind
	condition         kv.Condition
	conditionRevision uint64
	session, sequence uint64
	nonce             [kv.NonceBytes]byte
	key, value        string
	newer             string // what only version 2 has
}

// commandFate is what became of a command: it was given to a node, refused, and applied so many times.
type commandFate struct {
	name           commandName
	given, refused int
	results        []kv.Result
}

// init begins with room for about so many commands.
func (r *replay) init(o kv.Options, commands int) {
	*r = replay{options: o.WithDefaults(), keys: map[string]*keyHistory{}, wrote: make(map[string]uint64, commands), commands: make(map[commandName]*commandFate, commands)}
	r.states = make([]stateMark, 2, 512) // nothing happens before the founding index, nor at it
}

// applied is the last index.
func (r *replay) applied() uint64 { return uint64(len(r.states) - 1) }

func (r *replay) state() stateMark { return r.states[len(r.states)-1] }

// fate finds what became of a command. The key stands where it is looked up: the compiler makes no strings for it there.
func (r *replay) fate(node, epoch uint64, c *kv.Command) *commandFate {
	rest := newer(c)
	f := r.commands[commandName{
		node: node, epoch: epoch, kind: c.Kind, condition: c.Condition, conditionRevision: c.ConditionRevision,
		session: c.Session, sequence: c.Sequence, nonce: c.Nonce, key: string(c.Key), value: string(c.Value), newer: rest,
	}]
	if f == nil {
		f = &commandFate{name: commandName{
			node: node, epoch: epoch, kind: c.Kind, condition: c.Condition, conditionRevision: c.ConditionRevision,
			session: c.Session, sequence: c.Sequence, nonce: c.Nonce, key: string(c.Key), value: string(c.Value), newer: rest,
		}}
		r.commands[f.name] = f
	}
	return f
}

// apply takes the next entry. It says what must not be, "" if all is well.
func (r *replay) apply(b *kv.Batch) (wrong string) {
	r.states = append(r.states, r.state())
	r.elapse(b)
	for i := range b.Commands {
		c := &b.Commands[i]
		f := r.fate(b.ID.Node, b.ID.Epoch, c)
		result, broken := r.command(f, c)
		f.results = append(f.results, result)
		switch {
		case broken != "":
			wrong = broken
		case len(f.results)+f.refused > f.given && c.Kind != kv.Upgrade && b.ID.Node != 0: // which a node proposes itself
			wrong = fmt.Sprintf("n%d was given %s %s %d times, refused it %d times, and it is in the log %d times", f.name.node, verb(c.Kind), c.Key, f.given, f.refused, len(f.results))
		}
	}
	r.endLeases()
	r.raiseFloor()
	r.states[len(r.states)-1].sessions = len(r.sessions)
	return wrong
}

func verb(k kv.CommandKind) string {
	return [...]string{kv.Put: "a put of", kv.Delete: "a delete of", kv.OpenSession: "the opening of a session", kv.CloseSession: "the closing of a session",
		kv.Transaction: "a transaction", kv.Compact: "a compaction", kv.Upgrade: "an upgrade", kv.SetLimits: "a change of the limits",
		kv.GrantLease: "a grant of a lease", kv.KeepAlive: "a keep-alive of a lease", kv.RevokeLease: "a revocation of a lease",
		kv.SetMemory: "a change of the budget of memory"}[k]
}

func (r *replay) refusal(s kv.Status) kv.Result {
	return kv.Result{Status: s, Revision: r.state().revision}
}

func (r *replay) command(f *commandFate, c *kv.Command) (kv.Result, string) {
	switch {
	case c.BatchVersion() > uint64(max(1, r.settings.version)) && c.Kind != kv.Upgrade:
		return r.refusal(kv.NeedsUpgrade), ""
	case c.Validate(r.bounds()) != nil, c.Kind == kv.Transaction && c.Txn.Validate(r.bounds(), int(r.settings.limits.TxnOperations)) != nil:
		return r.refusal(kv.Invalid), ""
	case c.Kind == kv.Compact, c.Kind == kv.Upgrade, c.Kind == kv.SetLimits, c.Kind == kv.SetMemory:
		return r.set(c), ""
	case c.Kind >= kv.GrantLease:
		return r.onLease(c), ""
	case len(c.RequestKey) > 0:
		return r.underKey(f.name, c)
	case c.Kind == kv.OpenSession:
		return r.open(c), ""
	case c.Kind == kv.CloseSession:
		return r.close(c), ""
	case c.Session != 0:
		return r.inSession(f.name, c)
	}
	return r.write(c)
}

// use moves a session to the end of the order of use; nil if it is not there.
func (r *replay) use(match func(*replaySession) bool) *replaySession {
	i := slices.IndexFunc(r.sessions, match)
	if i < 0 {
		return nil
	}
	s := r.sessions[i]
	r.sessions = append(slices.Delete(r.sessions, i, i+1), s)
	return s
}

func (r *replay) open(c *kv.Command) kv.Result {
	result := r.refusal(kv.OK)
	if s := r.use(func(s *replaySession) bool { return s.nonce == c.Nonce }); s != nil {
		result.Session, result.Replayed = s.id, true
		return result
	}
	if len(r.sessions) == r.options.SessionsMax {
		r.sessions = r.sessions[1:]
		r.evicted++
	}
	r.opened++
	r.sessions = append(r.sessions, &replaySession{id: r.opened, floor: 1, nonce: c.Nonce, results: map[uint64]replayResult{}})
	result.Session = r.opened
	return result
}

func (r *replay) close(c *kv.Command) kv.Result {
	if r.use(func(s *replaySession) bool { return s.id == c.Session }) == nil {
		return r.refusal(kv.SessionExpired)
	}
	r.sessions = r.sessions[:len(r.sessions)-1]
	return r.refusal(kv.OK)
}

// inSession does a write once, however often it is in the log.
func (r *replay) inSession(name commandName, c *kv.Command) (kv.Result, string) {
	window := uint64(r.options.SessionWindow)
	s := r.use(func(s *replaySession) bool { return s.id == c.Session })
	switch {
	case s == nil:
		return r.refusal(kv.SessionExpired), ""
	}
	s.floor = max(s.floor, c.Acknowledged)
	switch {
	case c.Sequence < s.floor:
		return r.refusal(kv.SequenceAcknowledged), ""
	case c.Sequence >= s.floor+window:
		return r.refusal(kv.SequenceOutOfWindow), ""
	}
	name.node, name.epoch = 0, 0 // a retry may come by another node
	if known, ok := s.results[c.Sequence]; ok {
		if known.command != name {
			return r.refusal(kv.SequenceReused), ""
		}
		return r.repeat(known.result), ""
	}
	result, wrong := r.write(c)
	if result.Status <= kv.ConditionFailed {
		s.results[c.Sequence] = replayResult{name, result}
	}
	return result, wrong
}

func (r *replay) write(c *kv.Command) (result kv.Result, wrong string) {
	if c.Kind == kv.Transaction {
		return r.transact(c.Txn)
	}
	h := r.key(string(c.Key))
	old := h.last()
	result = r.refusal(kv.OK)
	result.Existed = old.exists
	result.CreateRevision, result.ModRevision, result.Version = old.item.CreateRevision, old.item.ModRevision, old.item.Version
	switch {
	case c.Condition == kv.MustExist && !old.exists, c.Condition == kv.MustNotExist && old.exists,
		c.Condition == kv.RevisionEquals && (!old.exists || old.item.ModRevision != c.ConditionRevision):
		result.Status = kv.ConditionFailed
		return result, ""
	case c.Kind == kv.Delete && !old.exists:
		return result, ""
	case c.Kind == kv.Delete:
		result.Revision = r.turn(r.remove(h, string(c.Key)))
		r.afterWrite()
		return result, ""
	}
	next, status := r.attach(h, c.Value, c.Lease, c.KeepValue, c.KeepLease)
	if status != kv.OK {
		return r.refusal(status), ""
	}
	if c.KeyTTLMillis != 0 {
		if next.Lease = r.grantPrivate(h, c.KeyTTLMillis); next.Lease == 0 {
			return r.refusal(kv.LeasesFull), ""
		}
		result.Lease = next.Lease
	}
	item, did, wrong := r.put(h, c.Key, next, c.KeepValue)
	result.Revision = r.turn(did)
	r.afterWrite(c.Lease)
	result.CreateRevision, result.ModRevision, result.Version = item.CreateRevision, item.ModRevision, item.Version
	return result, wrong
}

// put gives a key the value and the lease of an item, under the next revision. kept: it has the value already.
func (r *replay) put(h *keyHistory, key []byte, next kv.Item, kept bool) (item kv.Item, did change, wrong string) {
	old, value := h.last(), next.Value
	item = kv.Item{Value: slices.Clone(value), CreateRevision: old.item.CreateRevision, ModRevision: r.state().revision + 1, Version: old.item.Version + 1, Lease: next.Lease}
	if !old.exists {
		item.CreateRevision = item.ModRevision
	}
	r.become(h, string(key), keyState{exists: true, item: item})
	if before, ok := r.wrote[string(value)]; ok && !kept {
		wrong = fmt.Sprintf("%s was written to %s at index %d and again at index %d", value, key, before, r.applied())
	}
	r.wrote[string(value)] = r.applied()
	return item, change{key: string(key), value: string(value), existed: old.exists, before: old.item}, wrong
}

func (r *replay) remove(h *keyHistory, key string) change {
	old := h.last()
	r.become(h, key, keyState{})
	return change{key: key, deleted: true, existed: old.exists, before: old.item}
}

func (r *replay) key(name string) *keyHistory {
	h := r.keys[name]
	if h == nil {
		h = &keyHistory{}
		r.keys[name] = h
		r.names = append(r.names, name)
	}
	return h
}

// become gives a key its next state.
func (r *replay) become(h *keyHistory, key string, next keyState) {
	state := &r.states[len(r.states)-1]
	r.settings.replaced += kv.ItemOverheadBytes
	if old := h.last(); old.exists {
		r.settings.replaced += uint64(len(key) + len(old.item.Value))
	}
	switch was := h.last().exists; {
	case next.exists && !was:
		state.keys++
	case was && !next.exists:
		state.keys--
	}
	next.index, next.revision = r.applied(), state.revision+1
	h.states = append(h.states, next)
}

// turn counts a revision that did this, and returns it.
func (r *replay) turn(did change) uint64 {
	r.changes = append(r.changes, did)
	state := &r.states[len(r.states)-1]
	state.revision++
	return state.revision
}

func (h *keyHistory) last() (s keyState) {
	if len(h.states) > 0 {
		s = h.states[len(h.states)-1]
	}
	return s
}

// at returns the state after an index was applied.
func (h *keyHistory) at(index uint64) (s keyState) {
	for i := len(h.states) - 1; i >= 0; i-- {
		if h.states[i].index <= index {
			return h.states[i]
		}
	}
	return s
}

// differs says in which way a machine at an index holds another state; "" if it holds this one.
func (r *replay) differs(m *kv.Machine, index uint64) string { return r.differsAs(m, index, false) }

// differsAs is differs, but expects no history of a backup.
func (r *replay) differsAs(m *kv.Machine, index uint64, backup bool) string {
	if index > r.applied() {
		return fmt.Sprintf("index %d is applied, and no node has committed it", index)
	}
	want, stats := r.states[index], m.Stats()
	if backup {
		want.floor = want.revision
	}
	if got := (stateMark{stats.Revision, m.Compacted(), stats.Keys, stats.Sessions, leaseMarkOf(m)}); got != want {
		return fmt.Sprintf("revision %d, readable from %d, %d keys, %d sessions, leases with mark %x; by the log it is %d, %d, %d, %d, %x",
			got.revision, got.floor, got.keys, got.sessions, got.leases, want.revision, want.floor, want.keys, want.sessions, want.leases)
	}
	// A snapshot lacks the changes of the floor's own revision.
	if oldest := max(want.floor, r.settings.began+1); m.Version() > 1 && m.OldestChange() != oldest && m.OldestChange() != want.floor+1 {
		return fmt.Sprintf("changes from revision %d on; by the log from %d", m.OldestChange(), oldest)
	}
	for _, name := range r.names {
		want := r.keys[name].at(index)
		got, _, found := m.Get([]byte(name))
		if found != want.exists || !bytes.Equal(got.Value, want.item.Value) || got.CreateRevision != want.item.CreateRevision ||
			got.ModRevision != want.item.ModRevision || got.Version != want.item.Version || got.Lease != want.item.Lease {
			return fmt.Sprintf("%s is %s; by the log it is %s", name, itemText(found, got), itemText(want.exists, want.item))
		}
	}
	return ""
}

// shows says in which way a range of all keys differs from the state at its revision; "" if it does not.
func (r *replay) shows(all *kv.RangeResult) string {
	items := map[string]kv.Item{}
	for i := range all.Items {
		items[string(all.Items[i].Key)] = all.Items[i].Item
	}
	for _, name := range r.names {
		var want keyState
		for _, s := range r.keys[name].states {
			if s.revision <= all.Revision {
				want = s
			}
		}
		got, found := items[name]
		if found != want.exists || got.ModRevision != want.item.ModRevision || !bytes.Equal(got.Value, want.item.Value) {
			return fmt.Sprintf("at revision %d %s is %s; by the log it is %s", all.Revision, name, itemText(found, got), itemText(want.exists, want.item))
		}
	}
	return ""
}

func itemText(exists bool, i kv.Item) string {
	if !exists {
		return "absent"
	}
	return fmt.Sprintf("%s (revision %d, created at %d, version %d, lease %d)", i.Value, i.ModRevision, i.CreateRevision, i.Version, i.Lease)
}

// refuse notes that a node says that a command has no effect and never will. It says what must not be.
func (f *commandFate) refuse() (wrong string) {
	f.refused++
	if len(f.results)+f.refused > f.given {
		return fmt.Sprintf("n%d refuses a command on %q, which is in the log", f.name.node, f.name.key)
	}
	return ""
}

// answer judges the result of a write. It says what must not be.
func (f *commandFate) answer(result kv.Result) (wrong string) {
	if slices.Contains(f.results, result) {
		return ""
	}
	if len(f.results) == 0 {
		return fmt.Sprintf("n%d tells a result for a command on %q that is not in the log", f.name.node, f.name.key)
	}
	return fmt.Sprintf("n%d answers a command on %q with %+v; by the log it is %+v", f.name.node, f.name.key, result, f.results[len(f.results)-1])
}
