package model

import (
	"fmt"
	"testing"

	_ "github.com/lockstepdb/lockstep/internal/testutil/seeds"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

// The store and its second implementation give the same results and the same state, for whatever
// the log may hold.
func TestTheModelAgreesWithTheMachine(t *testing.T) {
	var seen [kv.KeyNotFound + 1]int
	changed := 0 // keys, by transactions
	rapid.Check(t, func(t *rapid.T) {
		o := kv.Options{KeyBytesMax: 2, SessionsMax: 2, SessionWindow: 4}
		m, err := kv.New(o)
		require.NoError(t, err)
		var r Store
		r.Init(o, 0)
		m.AnswerTxns(1, 1)
		wrote, entries := 0, rapid.Uint64Range(1, 30).Draw(t, "entries")
		for index := uint64(2); index < 2+entries; index++ {
			var commands []*kv.Command
			for range rapid.IntRange(1, 3).Draw(t, "commands") {
				commands = append(commands, drawCommand(t, &wrote))
			}
			data := kv.AppendBatch(nil, kv.BatchID{Node: 1, Epoch: 1}, commands)
			if m.Version() > 1 {
				data = kv.AppendTimedBatch(nil, kv.BatchID{Node: 1, Epoch: 1},
					rapid.Uint64Range(0, 2000).Draw(t, "elapsed"), commands)
			}
			b, err := kv.DecodeBatch(data)
			require.NoError(t, err)
			_, results, err := m.Apply(index, data, nil)
			require.NoError(t, err)
			r.Apply(&b)
			for i, c := range commands {
				require.Empty(t, r.Record(1, 1, c).CheckResult(results[i], m.TxnResponses()[i]))
				seen[results[i].Status]++
				changed += int(results[i].Changed)
			}
			require.Empty(t, r.Diff(m, index))
			require.Empty(t, r.DiffLeases(m, index, int(index%3)))
			require.Len(t, r.Changes, int(m.Revision()))
		}
	})
	if testing.Short() {
		return // too little is drawn to meet every status
	}
	for _, status := range []kv.Status{kv.OK, kv.SessionExpired, kv.Invalid, kv.NeedsUpgrade, kv.RequestKeyReused,
		kv.RequestKeysFull, kv.Compacted, kv.FutureRevision, kv.LeaseNotFound, kv.LeaseExists, kv.LeasesFull,
		kv.KeyNotFound} {
		require.NotZero(t, seen[status], "status %d", status)
	}
	require.NotZero(t, changed)
}

// A history that does not end by age gets more segments than a short run has batches.
func TestModelMergesSegmentsLikeTheMachine(t *testing.T) {
	m, err := kv.New(kv.Options{})
	require.NoError(t, err)
	var r Store
	r.Init(m.Options(), 0)
	limits := kv.FoundingLimits()
	limits.HistoryBytes, limits.HistoryMillis = 60_000, 1000
	c := &kv.Command{Kind: kv.Upgrade, Version: 4, Limits: &limits}
	for index := uint64(2); index < 1000; index++ {
		data := kv.AppendTimedBatch(nil, kv.BatchID{}, 100, []*kv.Command{c})
		b, err := kv.DecodeBatch(data)
		require.NoError(t, err)
		_, _, err = m.Apply(index, data, nil)
		require.NoError(t, err)
		r.Apply(&b)
		require.Empty(t, r.Diff(m, index))
		c = &kv.Command{Kind: kv.Put, Key: []byte("k"), Value: fmt.Append(nil, index*index*index)}
	}
	require.InDelta(t, 256, len(r.Settings.history), 2)
	require.Positive(t, m.Compacted())
}

// Random commands seldom name a private lease, since the store chooses its ID. These commands do.
func TestModelExpiresPrivateLeasesLikeTheMachine(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		m, err := kv.New(kv.Options{})
		require.NoError(t, err)
		var r Store
		r.Init(m.Options(), 0)
		m.AnswerTxns(1, 1)
		limits := kv.FoundingLimits()
		limits.Leases = 3
		key := func() []byte { return []byte(rapid.SampledFrom([]string{"a", "b", "c", "d"}).Draw(t, "key")) }
		lease := func() uint64 { return rapid.SampledFrom(append(m.LeaseIDs(0, 0), 1)).Draw(t, "lease") }
		c := &kv.Command{Kind: kv.Upgrade, Version: 4, Limits: &limits}
		var repeatable []*kv.Command
		for index := uint64(2); index < 40; index++ {
			elapsed := rapid.Uint64Range(0, 700).Draw(t, "elapsed")
			data := kv.AppendTimedBatch(nil, kv.BatchID{Node: 1, Epoch: 1}, elapsed, []*kv.Command{c})
			b, err := kv.DecodeBatch(data)
			require.NoError(t, err)
			_, results, err := m.Apply(index, data, nil)
			require.NoError(t, err)
			r.Apply(&b)
			require.Empty(t, r.Record(1, 1, c).CheckResult(results[0], m.TxnResponses()[0]))
			require.Empty(t, r.Diff(m, index))

			value := fmt.Append(nil, index)
			c = &kv.Command{Kind: kv.Put, Key: key(), Value: value}
			switch rapid.IntRange(0, 9).Draw(t, "command") {
			case 0:
				c = &kv.Command{Kind: kv.Delete, Key: c.Key}
			case 1:
				c.Lease = lease()
			case 2:
				c.KeepLease = rapid.Bool().Draw(t, "keep lease")
			case 3:
				c = &kv.Command{Kind: kv.RevokeLease, Lease: lease()}
			case 4:
				c = &kv.Command{Kind: kv.Transaction, Txn: &kv.Txn{Then: []kv.Op{
					{Kind: kv.OpDelete, Key: key(), End: []byte("d")},
					{Kind: kv.OpPut, Key: []byte("d"), Value: value, Lease: lease()},
				}}}
			case 5:
				c = rapid.SampledFrom(append(repeatable, c)).Draw(t, "retry")
			default:
				c.RequestKey, c.KeyTTLMillis = value, rapid.Uint64Range(1, 5000).Draw(t, "time to live")
				repeatable = append(repeatable, c)
			}
		}
	})
}

func drawCommand(t *rapid.T, wrote *int) *kv.Command {
	key := func() []byte {
		return []byte(rapid.SampledFrom([]string{
			"a", "b", "bb", "c", "a", "b", "bb", "c", "a", "b", "bb", "c", "too long",
		}).Draw(t, "key"))
	}
	end := func() []byte { return []byte(rapid.SampledFrom([]string{"", "", "b", "c", "\x00"}).Draw(t, "end")) }
	value := func() []byte {
		*wrote++
		return fmt.Append(nil, *wrote)
	}
	small := func(label string) uint64 { return rapid.Uint64Range(0, 5).Draw(t, label) }
	c := &kv.Command{Kind: rapid.SampledFrom([]kv.CommandKind{
		kv.Put, kv.Delete, kv.OpenSession, kv.CloseSession, kv.Transaction, kv.Transaction, kv.Transaction, kv.Compact,
		kv.Upgrade, kv.Upgrade, kv.SetLimits, kv.GrantLease, kv.GrantLease, kv.KeepAlive, kv.RevokeLease, kv.SetMemory,
	}).Draw(t, "kind")}
	if c.Kind <= kv.Delete || c.Kind == kv.Transaction {
		switch small("once") {
		case 0:
			c.RequestKey = []byte(rapid.SampledFrom([]string{"x", "y", "z"}).Draw(t, "request key"))
		case 1:
			c.Session, c.Sequence = 1+small("session"), 1+small("sequence")
			c.Acknowledged = rapid.Uint64Range(0, c.Sequence).Draw(t, "acknowledged")
		}
	}
	switch c.Kind {
	case kv.Put, kv.Delete:
		c.Key, c.Condition = key(), kv.Condition(rapid.IntRange(0, 3).Draw(t, "condition"))
		if c.Condition == kv.RevisionEquals {
			c.ConditionRevision = 1 + small("revision")
		}
		if c.Kind == kv.Put {
			c.Value, c.Lease, c.KeepValue, c.KeepLease = drawKept(t, value)
			c.KeyTTLMillis = 500 * small("time to live") * (small("with a time to live") % 2)
		}
	case kv.GrantLease:
		c.Lease, c.TTLMillis = small("lease"), 1+500*small("time to live")
	case kv.KeepAlive, kv.RevokeLease:
		c.Lease = 1 + small("lease")
	case kv.OpenSession:
		c.Nonce[0] = byte(small("nonce"))
	case kv.CloseSession:
		c.Session = 1 + small("session")
	case kv.Compact:
		c.Revision = 1 + small("revision")
	case kv.SetMemory:
		c.Limits = &kv.Limits{MemoryBytes: 500 * small("memory")}
	case kv.Upgrade, kv.SetLimits:
		c.Limits = &kv.Limits{TxnOperations: 1 + 3*small("operations"), RequestKeys: small("request keys"),
			RequestKeyMillis: 1000 * small("age"), HistoryBytes: 200 * small("bytes"),
			HistoryMillis: 1000 * small("age")}
		if small("leases") > 1 {
			c.Limits.Leases, c.Limits.LeaseMillisMin = 1+small("leases"), 700
			if c.Kind == kv.Upgrade {
				c.Version = 3 + small("version")%2
			}
			if c.Version == 4 || c.Kind == kv.SetLimits && small("spare") > 2 {
				c.Limits.HistorySpareBytes, c.Limits.MemoryBytes = 300*small("spare"), 500*small("memory")
			}
		}
	case kv.Transaction:
		c.Txn = drawTxn(t, 2, key, end, value)
	}
	return c
}

// drawKept draws the value of a put, and what it does to the key's lease.
func drawKept(t *rapid.T, value func() []byte) (v []byte, lease uint64, keepValue, keepLease bool) {
	switch rapid.IntRange(0, 9).Draw(t, "kept") {
	case 0:
		return nil, 0, true, false
	case 1:
		return value(), 0, false, true
	case 2, 3, 4:
		return value(), 1 + rapid.Uint64Range(0, 5).Draw(t, "lease"), false, false
	}
	return value(), 0, false, false
}

func drawTxn(t *rapid.T, depth int, key, end, value func() []byte) *kv.Txn {
	txn := &kv.Txn{}
	for range rapid.IntRange(0, 2).Draw(t, "compares") {
		c := kv.Compare{
			Key: key(), End: end(), Target: kv.CompareTarget(rapid.IntRange(0, 4).Draw(t, "target")),
			Relation: kv.Relation(rapid.IntRange(0, 3).Draw(t, "relation")),
		}
		if c.Target == kv.CompareValue {
			c.Value = []byte("5")
		} else {
			c.Number = rapid.Uint64Range(0, 5).Draw(t, "number")
		}
		txn.Compares = append(txn.Compares, c)
	}
	for _, branch := range []*[]kv.Op{&txn.Then, &txn.Else} {
		for range rapid.IntRange(0, 3).Draw(t, "operations") {
			op := kv.Op{Kind: kv.OpKind(rapid.IntRange(1, 4).Draw(t, "operation"))}
			switch {
			case op.Kind == kv.OpPut:
				op.Key, op.PreviousValue = key(), rapid.Bool().Draw(t, "previous")
				op.Value, op.Lease, op.KeepValue, op.KeepLease = drawKept(t, value)
			case op.Kind == kv.OpDelete:
				op.Key, op.End, op.PreviousValue = key(), end(), rapid.Bool().Draw(t, "previous")
			case op.Kind == kv.OpTxn && depth > 0:
				op.Txn = drawTxn(t, depth-1, key, end, value)
			default:
				op.Kind, op.Range = kv.OpRange, &kv.Range{
					Key: key(), End: end(), Revision: rapid.SampledFrom([]uint64{0, 0, 0, 1, 2, 5}).Draw(t, "revision"),
				}
			}
			*branch = append(*branch, op)
		}
	}
	return txn
}
