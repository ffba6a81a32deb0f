package sim

import (
	"bytes"
	"fmt"
	"slices"

	"github.com/lockstepdb/lockstep/kv"
)

// Store is the reference model of the state machine. Methods that check something return a
// description of the violation, or "" if there is none.
type Store struct {
	options   kv.Options
	summaries []Summary // by log index
	keys      map[string]*keyHistory
	names     []string // all keys ever written, in the order of their first use
	// least recently used first
	sessions []*session
	opened   uint64 // the number of sessions opened so far
	// the number of sessions evicted so far
	Evicted  int
	replayed int
	// WrittenAt holds the log index at which each value was written. Clients write each value once,
	// so a second write means that a command was applied twice.
	WrittenAt map[string]uint64
	Changes   []Change // by revision-1
	// records tracks each command that an incarnation of a node was asked to propose.
	records  map[commandID]*CommandRecord
	Settings Settings
	leases   leaseTable
}

// Summary describes a state without its keys' contents.
type Summary struct {
	Revision, floor uint64
	keys, sessions  int
	leases          uint64 // see leaseDigest
}

// keyHistory holds all versions of a key, oldest first.
type keyHistory struct{ versions []KeyVersion }

// KeyVersion is the state of a key after one write or delete.
type KeyVersion struct {
	index    uint64 // the log index of the change
	revision uint64 // the revision of the change
	Exists   bool
	Item     kv.Item
}

// Change is what one revision did to a key.
type Change struct {
	Key, Value  string
	Deleted     bool
	existed     bool     // the key existed before the change
	before      kv.Item  // its previous item
	More        []Change // the revision's changes of other keys
	CommittedAt int64    // simulated time, which the caller of Apply sets
}

// session is a client session, with the results that deduplicate its retries.
type session struct {
	id, floor uint64
	nonce     [kv.NonceBytes]byte
	results   map[uint64]cachedResult
}

// cachedResult is the result of a command's first application, which its retries get.
type cachedResult struct {
	command commandID
	result  kv.Result
}

// commandID identifies a command by its contents and by the node and epoch that proposed it.
type commandID struct {
	node, epoch       uint64
	kind              kv.CommandKind
	condition         kv.Condition
	conditionRevision uint64
	session, sequence uint64
	nonce             [kv.NonceBytes]byte
	key, value        string
	newer             string // see encodeNewerFields
}

// CommandRecord counts how often a command was proposed and refused, and holds the result of each
// application.
type CommandRecord struct {
	id                commandID
	Proposed, refused int
	results           []kv.Result
}

// Init resets the store, and preallocates for about that many commands.
func (r *Store) Init(o kv.Options, commands int) {
	*r = Store{options: o.WithDefaults(), keys: map[string]*keyHistory{}, WrittenAt: make(map[string]uint64, commands), records: make(map[commandID]*CommandRecord, commands)}
	r.summaries = make([]Summary, 2, 512) // the log is empty up to and including the founding index
}

// Applied returns the index of the last applied entry.
func (r *Store) Applied() uint64 { return uint64(len(r.summaries) - 1) }

// Summary returns the summary of the current state.
func (r *Store) Summary() Summary { return r.summaries[len(r.summaries)-1] }

// Record returns the record of a command, and creates it if necessary. The key is written out in
// the map lookup, because the compiler does not allocate its strings there.
func (r *Store) Record(node, epoch uint64, c *kv.Command) *CommandRecord {
	rest := encodeNewerFields(c)
	f := r.records[commandID{
		node: node, epoch: epoch, kind: c.Kind, condition: c.Condition, conditionRevision: c.ConditionRevision,
		session: c.Session, sequence: c.Sequence, nonce: c.Nonce, key: string(c.Key), value: string(c.Value), newer: rest,
	}]
	if f == nil {
		f = &CommandRecord{id: commandID{
			node: node, epoch: epoch, kind: c.Kind, condition: c.Condition, conditionRevision: c.ConditionRevision,
			session: c.Session, sequence: c.Sequence, nonce: c.Nonce, key: string(c.Key), value: string(c.Value), newer: rest,
		}}
		r.records[f.id] = f
	}
	return f
}

// Apply applies the next committed entry, and checks that no command takes effect more often than
// it was proposed.
func (r *Store) Apply(b *kv.Batch) (wrong string) {
	r.summaries = append(r.summaries, r.Summary())
	r.advanceTime(b)
	for i := range b.Commands {
		c := &b.Commands[i]
		f := r.Record(b.ID.Node, b.ID.Epoch, c)
		result, broken := r.applyCommand(f, c)
		f.results = append(f.results, result)
		switch {
		case broken != "":
			wrong = broken
		case len(f.results)+f.refused > f.Proposed && c.Kind != kv.Upgrade && b.ID.Node != 0:
			// nodes propose upgrades on their own
			wrong = fmt.Sprintf("n%d was given %s %s %d times, refused it %d times, and it is in the log %d times", f.id.node, describeKind(c.Kind), c.Key, f.Proposed, f.refused, len(f.results))
		}
	}
	r.expireLeases()
	r.raiseFloor()
	r.summaries[len(r.summaries)-1].sessions = len(r.sessions)
	return wrong
}

func describeKind(k kv.CommandKind) string {
	return [...]string{kv.Put: "a put of", kv.Delete: "a delete of", kv.OpenSession: "the opening of a session", kv.CloseSession: "the closing of a session",
		kv.Transaction: "a transaction", kv.Compact: "a compaction", kv.Upgrade: "an upgrade", kv.SetLimits: "a change of the limits",
		kv.GrantLease: "a grant of a lease", kv.KeepAlive: "a keep-alive of a lease", kv.RevokeLease: "a revocation of a lease",
		kv.SetMemory: "a change of the budget of memory"}[k]
}

// result returns a result with that status at the current revision.
func (r *Store) result(s kv.Status) kv.Result {
	return kv.Result{Status: s, Revision: r.Summary().Revision}
}

func (r *Store) applyCommand(f *CommandRecord, c *kv.Command) (kv.Result, string) {
	switch {
	case c.BatchVersion() > uint64(max(1, r.Settings.Version)) && c.Kind != kv.Upgrade:
		return r.result(kv.NeedsUpgrade), ""
	case c.Validate(r.validationOptions()) != nil, c.Kind == kv.Transaction && c.Txn.Validate(r.validationOptions(), int(r.Settings.Limits.TxnOperations)) != nil:
		return r.result(kv.Invalid), ""
	case c.Kind == kv.Compact, c.Kind == kv.Upgrade, c.Kind == kv.SetLimits, c.Kind == kv.SetMemory:
		return r.applySetting(c), ""
	case c.Kind >= kv.GrantLease:
		return r.applyLeaseCommand(c), ""
	case len(c.RequestKey) > 0:
		return r.writeWithRequestKey(f.id, c)
	case c.Kind == kv.OpenSession:
		return r.openSession(c), ""
	case c.Kind == kv.CloseSession:
		return r.closeSession(c), ""
	case c.Session != 0:
		return r.writeInSession(f.id, c)
	}
	return r.write(c)
}

// touchSession finds a session and marks it as the most recently used. It returns nil if none
// matches.
func (r *Store) touchSession(match func(*session) bool) *session {
	i := slices.IndexFunc(r.sessions, match)
	if i < 0 {
		return nil
	}
	s := r.sessions[i]
	r.sessions = append(slices.Delete(r.sessions, i, i+1), s)
	return s
}

func (r *Store) openSession(c *kv.Command) kv.Result {
	result := r.result(kv.OK)
	if s := r.touchSession(func(s *session) bool { return s.nonce == c.Nonce }); s != nil {
		result.Session, result.Replayed = s.id, true
		return result
	}
	if len(r.sessions) == r.options.SessionsMax {
		r.sessions = r.sessions[1:]
		r.Evicted++
	}
	r.opened++
	r.sessions = append(r.sessions, &session{id: r.opened, floor: 1, nonce: c.Nonce, results: map[uint64]cachedResult{}})
	result.Session = r.opened
	return result
}

func (r *Store) closeSession(c *kv.Command) kv.Result {
	if r.touchSession(func(s *session) bool { return s.id == c.Session }) == nil {
		return r.result(kv.SessionExpired)
	}
	r.sessions = r.sessions[:len(r.sessions)-1]
	return r.result(kv.OK)
}

// writeInSession applies a write once, however often it is in the log.
func (r *Store) writeInSession(name commandID, c *kv.Command) (kv.Result, string) {
	window := uint64(r.options.SessionWindow)
	s := r.touchSession(func(s *session) bool { return s.id == c.Session })
	switch {
	case s == nil:
		return r.result(kv.SessionExpired), ""
	}
	s.floor = max(s.floor, c.Acknowledged)
	switch {
	case c.Sequence < s.floor:
		return r.result(kv.SequenceAcknowledged), ""
	case c.Sequence >= s.floor+window:
		return r.result(kv.SequenceOutOfWindow), ""
	}
	name.node, name.epoch = 0, 0 // a retry may arrive through another node
	if known, ok := s.results[c.Sequence]; ok {
		if known.command != name {
			return r.result(kv.SequenceReused), ""
		}
		return r.replayResult(known.result), ""
	}
	result, wrong := r.write(c)
	if result.Status <= kv.ConditionFailed {
		s.results[c.Sequence] = cachedResult{name, result}
	}
	return result, wrong
}

func (r *Store) write(c *kv.Command) (result kv.Result, wrong string) {
	if c.Kind == kv.Transaction {
		return r.applyTxn(c.Txn)
	}
	h := r.key(string(c.Key))
	old := h.last()
	result = r.result(kv.OK)
	result.Existed = old.Exists
	result.CreateRevision, result.ModRevision, result.Version = old.Item.CreateRevision, old.Item.ModRevision, old.Item.Version
	switch {
	case c.Condition == kv.MustExist && !old.Exists, c.Condition == kv.MustNotExist && old.Exists,
		c.Condition == kv.RevisionEquals && (!old.Exists || old.Item.ModRevision != c.ConditionRevision):
		result.Status = kv.ConditionFailed
		return result, ""
	case c.Kind == kv.Delete && !old.Exists:
		return result, ""
	case c.Kind == kv.Delete:
		result.Revision = r.commitRevision(r.remove(h, string(c.Key)))
		r.releasePrivateLeases()
		return result, ""
	}
	next, status := r.resolvePut(h, c.Value, c.Lease, c.KeepValue, c.KeepLease)
	if status != kv.OK {
		return r.result(status), ""
	}
	if c.KeyTTLMillis != 0 {
		if next.Lease = r.grantPrivate(h, c.KeyTTLMillis); next.Lease == 0 {
			return r.result(kv.LeasesFull), ""
		}
		result.Lease = next.Lease
	}
	item, change, wrong := r.put(h, c.Key, next, c.KeepValue)
	result.Revision = r.commitRevision(change)
	r.releasePrivateLeases(c.Lease)
	result.CreateRevision, result.ModRevision, result.Version = item.CreateRevision, item.ModRevision, item.Version
	return result, wrong
}

// put gives a key the value and the lease of next, at the next revision. kept means that the put
// keeps the key's value.
func (r *Store) put(h *keyHistory, key []byte, next kv.Item, kept bool) (item kv.Item, change Change, wrong string) {
	old, value := h.last(), next.Value
	item = kv.Item{Value: slices.Clone(value), CreateRevision: old.Item.CreateRevision, ModRevision: r.Summary().Revision + 1, Version: old.Item.Version + 1, Lease: next.Lease}
	if !old.Exists {
		item.CreateRevision = item.ModRevision
	}
	r.appendVersion(h, string(key), KeyVersion{Exists: true, Item: item})
	if before, ok := r.WrittenAt[string(value)]; ok && !kept {
		wrong = fmt.Sprintf("%s was written to %s at index %d and again at index %d", value, key, before, r.Applied())
	}
	r.WrittenAt[string(value)] = r.Applied()
	return item, Change{Key: string(key), Value: string(value), existed: old.Exists, before: old.Item}, wrong
}

func (r *Store) remove(h *keyHistory, key string) Change {
	old := h.last()
	r.appendVersion(h, key, KeyVersion{})
	return Change{Key: key, Deleted: true, existed: old.Exists, before: old.Item}
}

func (r *Store) key(name string) *keyHistory {
	h := r.keys[name]
	if h == nil {
		h = &keyHistory{}
		r.keys[name] = h
		r.names = append(r.names, name)
	}
	return h
}

// appendVersion adds a version to a key, at the next revision.
func (r *Store) appendVersion(h *keyHistory, key string, next KeyVersion) {
	state := &r.summaries[len(r.summaries)-1]
	r.Settings.replaced += kv.ItemOverheadBytes
	if old := h.last(); old.Exists {
		r.Settings.replaced += uint64(len(key) + len(old.Item.Value))
	}
	switch was := h.last().Exists; {
	case next.Exists && !was:
		state.keys++
	case was && !next.Exists:
		state.keys--
	}
	next.index, next.revision = r.Applied(), state.Revision+1
	h.versions = append(h.versions, next)
}

// commitRevision records a change as the next revision and returns that revision.
func (r *Store) commitRevision(change Change) uint64 {
	r.Changes = append(r.Changes, change)
	state := &r.summaries[len(r.summaries)-1]
	state.Revision++
	return state.Revision
}

func (h *keyHistory) last() (s KeyVersion) {
	if len(h.versions) > 0 {
		s = h.versions[len(h.versions)-1]
	}
	return s
}

// at returns the key's version after a log index was applied.
func (h *keyHistory) at(index uint64) (s KeyVersion) {
	for i := len(h.versions) - 1; i >= 0; i-- {
		if h.versions[i].index <= index {
			return h.versions[i]
		}
	}
	return s
}

// Diff compares a state machine that has applied a log index with the model at that index.
func (r *Store) Diff(m *kv.Machine, index uint64) string { return r.diff(m, index, false) }

// diff implements Diff and DiffBackup.
func (r *Store) diff(m *kv.Machine, index uint64, backup bool) string {
	if index > r.Applied() {
		return fmt.Sprintf("index %d is applied, and no node has committed it", index)
	}
	want, stats := r.summaries[index], m.Stats()
	if backup {
		want.floor = want.Revision
	}
	if got := (Summary{stats.Revision, m.Compacted(), stats.Keys, stats.Sessions, leaseDigestOf(m)}); got != want {
		return fmt.Sprintf("revision %d, readable from %d, %d keys, %d sessions, leases with mark %x; by the log it is %d, %d, %d, %d, %x",
			got.Revision, got.floor, got.keys, got.sessions, got.leases, want.Revision, want.floor, want.keys, want.sessions, want.leases)
	}
	// After a restore from a snapshot, the changes of the floor's own revision are missing.
	if oldest := max(want.floor, r.Settings.firstFloor+1); m.Version() > 1 && m.OldestChange() != oldest && m.OldestChange() != want.floor+1 {
		return fmt.Sprintf("changes from revision %d on; by the log from %d", m.OldestChange(), oldest)
	}
	for _, name := range r.names {
		want := r.keys[name].at(index)
		got, _, found := m.Get([]byte(name))
		if found != want.Exists || !bytes.Equal(got.Value, want.Item.Value) || got.CreateRevision != want.Item.CreateRevision ||
			got.ModRevision != want.Item.ModRevision || got.Version != want.Item.Version || got.Lease != want.Item.Lease {
			return fmt.Sprintf("%s is %s; by the log it is %s", name, itemText(found, got), itemText(want.Exists, want.Item))
		}
	}
	return ""
}

// DiffRange compares the result of a range over all keys with the model at the result's revision.
func (r *Store) DiffRange(all *kv.RangeResult) string {
	items := map[string]kv.Item{}
	for i := range all.Items {
		items[string(all.Items[i].Key)] = all.Items[i].Item
	}
	for _, name := range r.names {
		var want KeyVersion
		for _, s := range r.keys[name].versions {
			if s.revision <= all.Revision {
				want = s
			}
		}
		got, found := items[name]
		if found != want.Exists || got.ModRevision != want.Item.ModRevision || !bytes.Equal(got.Value, want.Item.Value) {
			return fmt.Sprintf("at revision %d %s is %s; by the log it is %s", all.Revision, name, itemText(found, got), itemText(want.Exists, want.Item))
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

// CheckRefusal records that a node refused the command, which promises that this proposal never
// takes effect, and checks that against the log so far.
func (f *CommandRecord) CheckRefusal() (wrong string) {
	f.refused++
	if len(f.results)+f.refused > f.Proposed {
		return fmt.Sprintf("n%d refuses a command on %q, which is in the log", f.id.node, f.id.key)
	}
	return ""
}

// CheckResult checks that a node's result for the command is one that the model has produced.
func (f *CommandRecord) CheckResult(result kv.Result) (wrong string) {
	if slices.Contains(f.results, result) {
		return ""
	}
	if len(f.results) == 0 {
		return fmt.Sprintf("n%d tells a result for a command on %q that is not in the log", f.id.node, f.id.key)
	}
	return fmt.Sprintf("n%d answers a command on %q with %+v; by the log it is %+v", f.id.node, f.id.key, result, f.results[len(f.results)-1])
}

// LastWriteBefore returns the last revision before the given one that changed a key, and whether
// the key existed after that change.
func (r *Store) LastWriteBefore(key string, revision uint64) (last uint64, there bool) {
	for last = revision - 1; last > 0; last-- {
		if c := r.Changes[last-1].ForKey(key); c != nil {
			return last, !c.Deleted
		}
	}
	return 0, false
}

// ForKey returns the part of a revision's change that concerns a key, or nil.
func (c *Change) ForKey(key string) *Change {
	if c.Key == key {
		return c
	}
	for i := range c.More {
		if c.More[i].Key == key {
			return &c.More[i]
		}
	}
	return nil
}

// Diff compares a change that a watcher received with this change, which has the given revision.
// previous says whether the watcher asked for previous values.
func (want *Change) Diff(revision uint64, got *kv.Change, previous bool) string {
	same := got.ModRevision == revision && string(got.Key) == want.Key && got.Deleted == want.Deleted && string(got.Value) == want.Value
	if !same {
		return fmt.Sprintf("%s comes, and %s was due", ChangeText(got), want.text(revision))
	}
	switch was := got.Previous; {
	case !previous && was != nil:
		return ChangeText(got) + " comes with the value before, which was not asked for"
	case !previous:
	case (was != nil) != want.existed, was != nil && (was.ModRevision != want.before.ModRevision || string(was.Value) != string(want.before.Value)):
		return fmt.Sprintf("%s comes with another value before it than the one of revision %d", ChangeText(got), want.before.ModRevision)
	}
	return ""
}

func (want *Change) text(revision uint64) string {
	if want.Deleted {
		return fmt.Sprintf("the delete of %q at revision %d", want.Key, revision)
	}
	return fmt.Sprintf("%q = %.20q at revision %d", want.Key, want.Value, revision)
}

// ChangeText describes a change for a failure message.
func ChangeText(c *kv.Change) string {
	is := Change{Key: string(c.Key), Value: string(c.Value), Deleted: c.Deleted}
	return is.text(c.ModRevision)
}
