package sim

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"

	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/sim/internal/model"
	"github.com/lockstepdb/lockstep/sim/plan"
)

// The keys of a commandClient begin with one of these. No client has keys above lastPrefix, so a
// delete from there on may be open-ended.
const (
	commandPrefix = "c/"
	lastPrefix    = "\xff"
)

// A commandClient asks for the lease IDs from firstLease on, or lets the store choose.
const (
	firstLease = 1001
	leaseCount = 3
)

// grammar draws one request of a commandClient. The request is valid by construction, independently
// of the validation in package kv. The grammar takes revisions, values and leases from the
// reference model, so that conditions are close to holding.
type grammar struct {
	*plan.Stream
	plan.Commands
	client *commandClient
	model  *model.Store
	number int    // distinguishes request keys
	txns   int    // the nested transactions so far
	bulk   int    // the number of keys of plan.Bulk
	newest uint64 // the newest committed revision
	// mayBeInvalid is set if the request's validity depends on the version of the node's state.
	mayBeInvalid bool
}

func newGrammar(c *commandClient, o *plan.Operation) *grammar {
	m := &c.w.checks.model
	g := &grammar{
		Stream: plan.NewStream(uint64(o.Seed), "command", 0), Commands: c.w.plan.Clients.Commands, client: c, model: m,
		number: o.Seed, bulk: c.w.plan.Bulk.Keys, newest: m.Summary().Revision,
	}
	g.Keys, g.Operations = cmp.Or(g.Keys, 1), cmp.Or(g.Operations, 2)
	g.BulkKeys = g.BulkKeys && g.bulk > 0
	return g
}

// oneOf returns a random one of its arguments.
func oneOf[T any](g *grammar, of ...T) T { return of[g.Below(len(of))] }

// oneIn reports true once in n times if a part of the grammar is enabled. It draws a number either
// way, so that disabling the part changes little else.
func (g *grammar) oneIn(n int, enabled bool) bool { return g.Below(n) == 0 && enabled }

// commandKey returns key number i. Every fourth key directly follows the one before it.
func commandKey(i int) []byte {
	if i%4 == 3 {
		return append(commandKey(i-1), 0)
	}
	return fmt.Appendf(nil, "%s%03d", commandPrefix, i)
}

// key returns a key that may be written.
func (g *grammar) key() []byte {
	key := commandKey(g.Below(g.Keys))
	switch edge, bulk := g.oneIn(8, g.EdgeKeys), g.oneIn(4, g.BulkKeys); {
	case edge:
		longest := append(key, make([]byte, plan.KeyBytesMax-len(key))...)
		return oneOf(g, []byte(lastPrefix), []byte(lastPrefix+lastPrefix), []byte(lastPrefix+"a"), longest)
	case bulk:
		return plan.BulkKey(g.Below(g.bulk))
	}
	return key
}

// readKey returns a key that may be read, compared or deleted. A few are too long before version 4.
func (g *grammar) readKey() []byte {
	key := g.key()
	if g.oneIn(16, g.EdgeKeys) {
		g.mayBeInvalid = true
		return append(key, make([]byte, plan.KeyBytesMax)...)
	}
	return key
}

// span returns one key or a range of keys, which may be empty. Unless it is for a delete, the range
// may include other clients' keys.
func (g *grammar) span(deletes bool) (key, end []byte) {
	if key = g.key(); !g.oneIn(2, g.Ranges) {
		return key, nil
	}
	switch choice := g.Below(8); {
	case key[0] == lastPrefix[0]:
		return key, oneOf(g, []byte{0}, kv.PrefixEnd(key))
	case bytes.HasPrefix(key, []byte(plan.BulkPrefix)):
		return key, plan.BulkKey(g.Below(g.bulk + 1))
	case choice == 0 && !deletes:
		return oneOf(g, key, []byte{0}), []byte{0}
	case choice == 1:
		return key, kv.PrefixEnd(key)
	case choice < 5:
		return []byte(commandPrefix), kv.PrefixEnd([]byte(commandPrefix))
	}
	return key, commandKey(g.Below(g.Keys + 1))
}

// current returns the newest committed version of a key.
func (g *grammar) current(key []byte) (v model.KeyVersion) {
	if h := g.model.Keys[string(key)]; h != nil {
		v = h.AtRevision(g.newest)
	}
	return v
}

// near returns n, or sometimes one of its neighbours.
func (g *grammar) near(n uint64) uint64 { return oneOf(g, n, n, n+1, max(n, 1)-1) }

// revision returns a revision around the ends of the readable ones, or between them.
func (g *grammar) revision() uint64 {
	floor := g.model.Settings.Floor
	recent := g.newest - min(g.newest, uint64(g.Below(8)))
	return max(1, oneOf(g, g.near(floor), g.near(g.newest), recent, recent,
		uint64(g.Between(int64(floor), int64(g.newest)))))
}

// value returns a value for a key. A few are empty, or differ from the key's value only at the end.
func (g *grammar) value(key []byte) []byte {
	v := fmt.Appendf(nil, "c%d", g.Below(1000))
	switch old := g.current(key).Item.Value; g.Below(16) {
	case 0:
		return nil
	case 1:
		return old
	case 2:
		return slices.Concat(old[:max(0, len(old)-len(v))], v)
	case 3, 4, 5, 6:
		return append(v, bytes.Repeat([]byte{'-'}, max(0, g.ValueBytes-len(v)))...)
	}
	return v
}

// lease returns the ID of a lease of this client, usually one that exists. That includes the
// private leases of its keys.
func (g *grammar) lease() uint64 {
	ids := slices.Clone(g.client.leases)
	for i := range uint64(leaseCount) {
		ids = append(ids, firstLease+i)
	}
	for range 3 {
		ids = append(ids, g.current(commandKey(g.Below(g.Keys))).Item.Lease)
	}
	if !g.oneIn(8, true) {
		ids = slices.DeleteFunc(ids, func(id uint64) bool { return g.model.Lease(id) == nil })
	}
	if len(ids) == 0 {
		return firstLease
	}
	return cmp.Or(oneOf(g, ids...), firstLease)
}

// ttlMillis returns a time to live, which may be below the store's minimum.
func (g *grammar) ttlMillis() uint64 { return oneOf[uint64](g, 1, 1000, 2000, 4000, 4000) }

// put returns a put with its options. Most of those that need an existing key or lease have one.
func (g *grammar) put() kv.Op {
	op := kv.Op{Kind: kv.OpPut, Key: g.key()}
	op.Value = g.value(op.Key)
	reckless := g.oneIn(8, true)
	if id := g.lease(); g.oneIn(2, g.Leases || g.PrivateLeases) && (reckless || g.model.Lease(id) != nil) {
		op.Lease = id
	}
	keeps := g.Keep && (reckless || g.current(op.Key).Exists)
	if op.KeepValue = g.oneIn(4, keeps); op.KeepValue {
		op.Value = nil
	}
	if op.KeepLease = g.oneIn(4, keeps); op.KeepLease {
		op.Lease = 0
	}
	return op
}

func (g *grammar) keyRange() *kv.Range {
	r := &kv.Range{}
	r.Key, r.End = g.span(false)
	if revision := g.revision(); g.oneIn(3, g.Past) {
		r.Revision = revision
	}
	if limit := 1 + g.Below(4); g.oneIn(3, g.RangeOptions) {
		r.Limit = limit
	}
	if most := 1 + g.Below(oneOf(g, 30, 300, 3000)); g.oneIn(4, g.RangeOptions) {
		r.BytesMax = most
	}
	r.Reverse, r.KeysOnly, r.CountOnly =
		g.oneIn(3, g.RangeOptions), g.oneIn(4, g.RangeOptions), g.oneIn(8, g.RangeOptions)
	return r
}

func (g *grammar) compare() kv.Compare {
	c := kv.Compare{
		Target:   oneOf(g, kv.CompareVersion, kv.CompareCreateRevision, kv.CompareModRevision, kv.CompareValue),
		Relation: oneOf(g, kv.Equal, kv.Greater, kv.Less, kv.NotEqual),
	}
	if g.oneIn(4, g.Leases) {
		c.Target = kv.CompareLease
	}
	if c.Key, c.End = g.span(false); c.End == nil {
		c.Key = g.readKey()
	}
	switch item := g.current(c.Key).Item; c.Target {
	case kv.CompareValue:
		c.Value = oneOf(g, item.Value, g.value(c.Key))
	case kv.CompareVersion:
		c.Number = g.near(item.Version)
	case kv.CompareCreateRevision:
		c.Number = oneOf(g, g.near(item.CreateRevision), g.revision())
	case kv.CompareModRevision:
		c.Number = oneOf(g, g.near(item.ModRevision), g.revision())
	case kv.CompareLease:
		c.Number = oneOf(g, g.near(item.Lease), g.lease())
	}
	return c
}

// conflicts reports whether two writes of a transaction must not take effect together, because one
// puts a key that the other puts or deletes.
func conflicts(a, b *kv.Op) bool {
	covers := func(write, put *kv.Op) bool {
		key, from, end := string(put.Key), string(write.Key), string(write.End)
		return put.Kind == kv.OpPut && (end == "" && key == from || key >= from && (end == "\x00" || key < end))
	}
	return covers(a, b) || covers(b, a)
}

// txn returns a transaction that is nested at most depth levels further. earlier lists the writes
// that may take effect together with it; txn returns them with its own added.
func (g *grammar) txn(depth int, earlier []kv.Op) (t *kv.Txn, writes []kv.Op) {
	t = &kv.Txn{}
	for range oneOf(g, 0, 1, 1, 2) {
		if g.Conditions {
			t.Compares = append(t.Compares, g.compare())
		}
	}
	t.Then, writes = g.branch(depth, slices.Clip(earlier))
	if len(t.Compares) > 0 || g.oneIn(8, true) {
		var others []kv.Op
		t.Else, others = g.branch(depth, slices.Clip(earlier))
		writes = append(writes, others[len(earlier):]...)
	}
	return t, writes
}

// branch returns the operations of one branch. Its other parameters and results are those of txn.
func (g *grammar) branch(depth int, writes []kv.Op) (ops, _ []kv.Op) {
	// Nested transactions are shorter.
	for range g.Below(1 + min(g.Operations, 1<<(2*depth+2))) {
		op := kv.Op{Kind: kv.OpRange, Range: g.keyRange()}
		var write kv.Op
		switch choice := g.Below(9); {
		case choice < 3:
			write = g.put()
		case choice < 5:
			write = kv.Op{Kind: kv.OpDelete}
			write.Key, write.End = g.span(true)
		case choice < 6 && g.Nesting && depth > 0 && g.txns < kv.TxnCountMax/4:
			g.txns++
			op = kv.Op{Kind: kv.OpTxn}
			op.Txn, writes = g.txn(depth-1, writes)
		}
		if write.Kind != 0 && !slices.ContainsFunc(writes, func(o kv.Op) bool { return conflicts(&o, &write) }) {
			write.PreviousValue = g.oneIn(2, g.Previous)
			op, writes = write, append(writes, write)
		}
		ops = append(ops, op)
	}
	return ops, writes
}

// largeTxn returns a transaction at the bound on its depth or on its nested transactions, or one
// with very many operations. A node may refuse the last for its size.
func (g *grammar) largeTxn() *kv.Txn {
	t := &kv.Txn{Then: []kv.Op{g.put()}}
	switch g.Below(4) {
	case 0:
		for range kv.TxnDepthMax - 1 {
			t = &kv.Txn{Then: []kv.Op{{Kind: kv.OpTxn, Txn: t}}}
		}
	case 1:
		for range kv.TxnCountMax - 1 {
			t.Then = append(t.Then, kv.Op{Kind: kv.OpTxn, Txn: &kv.Txn{Compares: []kv.Compare{g.compare()}}})
		}
	case 2: // more keys than the validation has in one word of its bit sets
		t.Else = []kv.Op{{Kind: kv.OpDelete, Key: commandKey(70), End: commandKey(200)}}
		for i := range 70 {
			t.Else = append(t.Else, kv.Op{Kind: kv.OpPut, Key: commandKey(i)})
		}
	default:
		count := min(int(g.limits().TxnOperations)-g.Below(2), kv.TxnOperationsLimit-1)
		t.Else = slices.Repeat([]kv.Op{{Kind: kv.OpDelete, Key: []byte(lastPrefix)}}, count)
	}
	return t
}

// wideTxn returns the transaction of a form that spans all keys of plan.Bulk, or without those all
// keys of the client.
func (g *grammar) wideTxn(form plan.Form) *kv.Txn {
	prefix, keys, keyAt := []byte(commandPrefix), g.Keys, commandKey
	if g.bulk > 0 {
		prefix, keys, keyAt = []byte(plan.BulkPrefix), g.bulk, plan.BulkKey
	}
	t, end := &kv.Txn{}, kv.PrefixEnd(prefix)
	switch form {
	case plan.KeepValues:
		r := g.model.Range(&kv.Range{Key: keyAt(g.Below(keys/2 + 1)), End: end, Limit: g.Operations}, g.newest)
		lease := uint64(0)
		if g.Leases {
			lease = g.lease()
		}
		for _, item := range r.Items {
			t.Then = append(t.Then, kv.Op{Kind: kv.OpPut, Key: item.Key, KeepValue: true, Lease: lease})
		}
	case plan.CompareAll:
		t.Compares = []kv.Compare{
			{Key: prefix, End: end, Target: kv.CompareModRevision, Relation: kv.Less, Number: g.newest + 1000},
		}
		t.Then = []kv.Op{g.put()}
	case plan.FirstKey:
		t.Then = []kv.Op{{Kind: kv.OpRange, Range: &kv.Range{Key: prefix, End: end, Limit: 1}}}
	case plan.ListAndSwap:
		put := g.put()
		put.PreviousValue = true
		t.Then = []kv.Op{{Kind: kv.OpRange, Range: &kv.Range{Key: prefix, End: end, Limit: g.Below(4)}}, put}
	case plan.DeleteMost:
		end = keyAt(max(0, keys-1-g.Below(3)))
		t.Then = []kv.Op{{Kind: kv.OpDelete, Key: prefix, End: end, PreviousValue: g.oneIn(2, g.Previous)}}
	}
	return t
}

// limits returns the store's limits, or the configured ones before it has any.
func (g *grammar) limits() kv.Limits {
	l := g.model.Settings.Limits
	if g.model.Settings.Version < 2 {
		l = configOf(&g.client.w.plan.Node).Limits
		l.Leases, l.LeaseMillisMin, l.ValueBytes, l.HistorySpareBytes = 0, 0, 0, 0
	}
	l.MemoryBytes = 0
	return l
}

// changedLimits returns the store's limits with one group of them changed. It keeps what other
// clients rely on: the lifetime of request keys, and room for their transactions.
func (g *grammar) changedLimits() *kv.Limits {
	l := g.limits()
	switch g.Below(6) {
	case 0:
		l.HistoryBytes, l.HistoryMillis = oneOf[uint64](g, 0, 500, 5000, 1<<20), oneOf[uint64](g, 0, 500, 5000, 600_000)
	case 1:
		if l.TxnOperations = kv.TxnOperationsLimit; g.bulk == 0 {
			l.TxnOperations = oneOf[uint64](g, 8, 16, 1024)
		}
	case 2:
		l.RequestKeys = oneOf[uint64](g, 0, 4, 1000, 1000)
	case 3:
		l.Leases, l.LeaseMillisMin = oneOf[uint64](g, 0, 2, 4, 1000), oneOf[uint64](g, 1, 1000, 2500)
	case 4:
		l.Leases, l.LeaseMillisMin, l.ValueBytes = 0, 0, 0 // leaves them as they are
	case 5:
		l.HistorySpareBytes = oneOf[uint64](g, 0, 10_000, 1<<30)
	}
	return &l
}

// session returns one of the client's own sessions, or one that does not exist.
func (g *grammar) session() *commandSession {
	if len(g.client.sessions) == 0 {
		return &commandSession{id: 1 << 40}
	}
	return oneOf(g, g.client.sessions...)
}

// deduplicate may give a write a request key or a sequence number of its own. Otherwise the write
// uses the retry policy's session, if the plan has sessions.
func (g *grammar) deduplicate(c *kv.Command) {
	switch keyed, numbered := g.oneIn(2, g.RequestKeys), g.oneIn(2, g.Sequences && len(g.client.sessions) > 0); {
	case keyed:
		c.RequestKey = fmt.Appendf(nil, "command %d", g.number)
		if g.oneIn(8, g.EdgeKeys) {
			c.RequestKey = append(c.RequestKey, make([]byte, kv.RequestKeyBytesMax-len(c.RequestKey))...)
		}
	case numbered:
		// Numbers may skip ahead, up to the end of the window and beyond.
		s, window := g.session(), uint64(g.client.w.machineOptions().SessionWindow)
		s.sequence += oneOf(g, 1, 1, 1, 1, 2, 7, window)
		c.Session, c.Sequence = s.id, s.sequence
		c.Acknowledged = s.sequence - min(s.sequence, oneOf(g, 0, 3, 3, 10, window-1, window))
	default:
		return
	}
	g.client.repeatable = remember(g.client.repeatable, *c)
}

// write returns a put, a delete or a transaction of the given form.
func (g *grammar) write(form plan.Form) *kv.Command {
	c := &kv.Command{Kind: kv.Transaction}
	switch form {
	case plan.PutForm:
		op := g.put()
		c = &kv.Command{
			Kind: kv.Put, Key: op.Key, Value: op.Value, Lease: op.Lease,
			KeepValue: op.KeepValue, KeepLease: op.KeepLease,
		}
		if ttl := g.ttlMillis(); g.oneIn(3, g.PrivateLeases) {
			c.KeyTTLMillis, c.Lease, c.KeepLease = ttl, 0, false
		}
	case plan.DeleteForm:
		c = &kv.Command{Kind: kv.Delete, Key: g.readKey()}
	case plan.TxnForm:
		c.Txn, _ = g.txn(2, nil)
	case plan.LargeTxnForm:
		c.Txn = g.largeTxn()
	default:
		c.Txn = g.wideTxn(form)
	}
	if c.Txn == nil && g.oneIn(3, g.Conditions) {
		if c.Condition = oneOf(g, kv.MustExist, kv.MustNotExist, kv.RevisionEquals); c.Condition == kv.RevisionEquals {
			c.ConditionRevision = max(1, g.near(g.current(c.Key).Item.ModRevision))
		}
	}
	return c
}

// repeat returns one of the client's latest writes again, or another write under its request key or
// sequence number. The other write may differ from it in a single field.
func (g *grammar) repeat() *kv.Command {
	if len(g.client.repeatable) == 0 {
		return g.write(plan.TxnForm)
	}
	c := oneOf(g, g.client.repeatable...)
	g.mayBeInvalid = g.EdgeKeys
	switch choice := g.Below(8); {
	case choice == 0:
		other := g.write(oneOf(g, plan.PutForm, plan.TxnForm))
		other.RequestKey, other.Session, other.Sequence = c.RequestKey, c.Session, c.Sequence
		return other
	case choice > 2 || c.Kind != kv.Put || c.KeepLease:
	case c.KeyTTLMillis > 0:
		c.KeyTTLMillis++
	case g.Leases:
		c.Lease = g.lease()
	}
	return &c
}

// command returns a command of the given form.
func (g *grammar) command(form plan.Form) *kv.Command {
	switch form {
	case plan.RepeatForm:
		return g.repeat()
	case plan.GrantForm:
		id := uint64(firstLease + g.Below(leaseCount))
		return &kv.Command{Kind: kv.GrantLease, Lease: oneOf(g, id, id, 0), TTLMillis: g.ttlMillis()}
	case plan.KeepAliveForm:
		return &kv.Command{Kind: kv.KeepAlive, Lease: g.lease()}
	case plan.RevokeForm:
		return &kv.Command{Kind: kv.RevokeLease, Lease: g.lease()}
	case plan.OpenForm:
		return &kv.Command{Kind: kv.OpenSession, Nonce: [kv.NonceBytes]byte{byte(g.Below(3))}}
	case plan.CloseForm:
		own := g.session().id
		return &kv.Command{Kind: kv.CloseSession, Session: cmp.Or(oneOf(g, own, own, g.client.policy.Session()), own)}
	case plan.CompactForm:
		return &kv.Command{Kind: kv.Compact, Revision: g.revision()}
	case plan.LimitsForm:
		return &kv.Command{Kind: kv.SetLimits, Limits: g.changedLimits()}
	case plan.MemoryForm:
		return &kv.Command{Kind: kv.SetMemory, Limits: &kv.Limits{MemoryBytes: oneOf[uint64](g, 0, 4000, 1<<30)}}
	case plan.UpgradeForm:
		limits := configOf(&g.client.w.plan.Node).Limits
		return &kv.Command{Kind: kv.Upgrade, Version: oneOf[uint64](g, 0, 2, 3, 4), Limits: &limits}
	}
	c := g.write(form)
	g.deduplicate(c)
	return c
}
