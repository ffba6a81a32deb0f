package kv

import (
	"bytes"
	"fmt"
	"math"
	"runtime"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

// meteredMachine is a machine of state version 3 that computes the responses of transactions.
type meteredMachine struct {
	*testing.T
	*Machine
}

func newMeteredMachine(t *testing.T, o Options) meteredMachine {
	m, limits := meteredMachine{t, newMachine(t, o)}, DefaultLimits()
	m.AnswerTxns(1, 1)
	m.steps(&Command{Kind: Upgrade, Version: 3, Limits: &limits})
	return m
}

// steps applies an entry in steps of 16 keys, with maintenance in between, and counts the steps.
func (m meteredMachine) steps(commands ...*Command) int { return m.stepsAfter(0, commands...) }

func (m meteredMachine) stepsAfter(millis uint64, commands ...*Command) (steps int) {
	data := AppendBatch(nil, BatchID{1, 1, 1}, commands)
	if millis > 0 {
		data = AppendTimedBatch(nil, BatchID{1, 1, 1}, millis, commands)
	}
	require.NoError(m, m.Begin(m.Applied()+1, data, nil))
	for done := false; !done; steps++ {
		var results []Result
		done, _, results = m.Continue(16)
		for _, r := range results {
			require.Equal(m, OK, r.Status)
		}
		m.Maintain(1)
	}
	return steps
}

func (m meteredMachine) fill(prefix string, keys, valueBytes int) {
	var puts []*Command
	for i := range keys {
		key := fmt.Appendf(nil, "%s%06d", prefix, i)
		puts = append(puts, &Command{Kind: Put, Key: key, Value: make([]byte, valueBytes)})
	}
	m.steps(puts...)
}

func opRead(r Range) Op { return Op{Kind: OpRange, Range: &r} }

// Each of these commands is small and looks at 10,000 keys or writes, or at as many KiB.
func TestEveryKindOfWorkIsDividedIntoSteps(t *testing.T) {
	const count = 10_000
	from, end := []byte("k"), []byte("l")
	comparing := func(c Compare) *Command {
		return &Command{Kind: Transaction, Txn: &Txn{Compares: []Compare{c}}}
	}
	for name, steps := range map[string]func(m meteredMachine) int{
		"commands": func(m meteredMachine) int {
			return m.steps(slices.Repeat([]*Command{put("k", "v")}, count)...)
		},
		"a compare of a range": func(m meteredMachine) int {
			m.fill("k", count, 0)
			return m.steps(comparing(Compare{Key: from, End: end, Relation: Greater}))
		},
		"a compare of values": func(m meteredMachine) int {
			m.fill("k", 100, 100<<10)
			value := make([]byte, 100<<10)
			return m.steps(comparing(Compare{Key: from, End: end, Target: CompareValue, Value: value}))
		},
		"a range": func(m meteredMachine) int {
			m.fill("k", count, 0)
			return m.steps(transaction(opRead(Range{Key: from, End: end})))
		},
		"a range that is read again for a retry": func(m meteredMachine) int {
			m.fill("k", count, 0)
			c := transaction(opRead(Range{Key: from, End: end}))
			c.RequestKey = []byte("once")
			m.steps(c)
			steps := m.steps(c)
			require.Len(m, m.TxnResponses()[0].Ops[0].Range.Items, count)
			return steps
		},
		"a count at an old revision": func(m meteredMachine) int {
			m.fill("k", count, 0)
			return m.steps(transaction(opRead(Range{Key: from, End: end, Revision: 1, CountOnly: true})))
		},
		"keys that were created after an old revision": func(m meteredMachine) int {
			m.steps(put("kz", "v"))
			m.fill("k", count, 0)
			steps := m.steps(transaction(opRead(Range{Key: from, End: end, Revision: 1})))
			require.Len(m, m.TxnResponses()[0].Ops[0].Range.Items, 1)
			return steps / 2 // the count takes the other half
		},
		"the versions of one key": func(m meteredMachine) int {
			m.steps(put("k", "first"))
			m.steps(slices.Repeat([]*Command{put("k", "later")}, count)...)
			steps := m.steps(transaction(opRead(Range{Key: from, Revision: 1})))
			require.Equal(m, "first", string(m.TxnResponses()[0].Ops[0].Range.Items[0].Value))
			return steps
		},
		"a delete of long keys": func(m meteredMachine) int {
			m.fill("k"+string(make([]byte, 50<<10)), 200, 0)
			return m.steps(transaction(opDelete("k", "l")))
		},
		"leases that were renewed together": func(m meteredMachine) int {
			var grants, renewals []*Command
			for id := range uint64(count) {
				grants = append(grants, &Command{Kind: GrantLease, Lease: id + 1, TTLMillis: 1500})
				renewals = append(renewals, keepAlive(id+1))
			}
			m.steps(grants...)
			m.stepsAfter(1000, renewals...)
			steps := m.stepsAfter(1000)
			require.Equal(m, count, m.LeaseCount())
			return steps
		},
	} {
		t.Run(name, func(t *testing.T) {
			require.Greater(t, steps(newMeteredMachine(t, Options{KeyBytesMax: KeyBytesLimit})), 50)
		})
	}
}

func TestARangeSkipsDeletedKeys(t *testing.T) {
	m := newMeteredMachine(t, Options{})
	m.fill("k", 10_001, 0)
	m.steps(transaction(opDelete("k", "k005000"), opDelete("k005001", "l")))
	for _, reverse := range []bool{false, true} {
		head := opRead(Range{Key: []byte("k"), End: []byte("l"), Limit: 1, Reverse: reverse})
		require.Equal(t, 1, m.steps(transaction(head)))
		require.Equal(t, "k005000", string(m.TxnResponses()[0].Ops[0].Range.Items[0].Key))
	}
}

// A writer that is never idle has one Maintain for each step.
func TestForgettingKeepsUpWithWriting(t *testing.T) {
	m := newMeteredMachine(t, Options{})
	limits := DefaultLimits()
	limits.HistoryBytes = 0
	m.steps(&Command{Kind: SetLimits, Limits: &limits})
	var puts []Op
	for i := range 1000 {
		puts = append(puts, Op{Kind: OpPut, Key: fmt.Appendf(nil, "k%d", i)})
	}
	for range 20 {
		m.steps(transaction(puts...))
	}
	require.LessOrEqual(t, m.history.end-m.history.begin, uint64(2*len(puts)))
}

// allocatedBytes returns how many bytes a function allocates.
func allocatedBytes(f func()) uint64 {
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	f()
	runtime.ReadMemStats(&after)
	return after.TotalAlloc - before.TotalAlloc
}

func TestSmallCommandsDoNotCopyWhatTheyName(t *testing.T) {
	m := newMeteredMachine(t, Options{KeyBytesMax: KeyBytesLimit})
	value := bytes.Repeat([]byte("v"), 1<<20)
	m.steps(&Command{Kind: Put, Key: []byte("k"), Value: value},
		&Command{Kind: GrantLease, Lease: 7, TTLMillis: 1000})
	keep := &Command{Kind: Put, Key: []byte("k"), KeepValue: true, Lease: 7}
	require.Less(t, allocatedBytes(func() { m.steps(slices.Repeat([]*Command{keep}, 50)...) }), uint64(1<<20))
	item, _, _ := m.Get([]byte("k"))
	require.Equal(t, Item{Value: value, CreateRevision: 1, ModRevision: 51, Version: 51, Lease: 7}, item)

	again, _ := restore(t, snapshotOf(m.Machine, ""), m.options)
	require.Equal(t, m.StateHash(), again.StateHash())
	first, err := again.Range(&Range{Key: []byte("k"), Revision: 1})
	require.NoError(t, err)
	item, _, _ = again.Get([]byte("k"))
	require.Same(t, &first.Items[0].Value[0], &item.Value[0], "a restored history shares it, too")

	m.fill("long"+string(make([]byte, 50<<10)), 100, 0)
	require.Less(t, allocatedBytes(func() {
		applyAll(t, m.Machine, transaction(opDelete("long", "lonh")))
	}), uint64(1<<20))
}

// The history counts a deletion that was replaced as 96 bytes, so it must not keep the value.
func TestAReplacedDeletionKeepsNoValue(t *testing.T) {
	m := newMeteredMachine(t, Options{})
	m.steps(&Command{Kind: Put, Key: []byte("k"), Value: make([]byte, 1000)})
	m.steps(&Command{Kind: Delete, Key: []byte("k")}, put("k", "again"))
	require.False(t, m.history.predecessor(m.latest([]byte("k"))).shared())
	for revision, want := range map[uint64]int{1: 1, 2: 0, 3: 1} {
		r, err := m.Range(&Range{Key: []byte("k"), Revision: revision})
		require.NoError(t, err)
		require.Len(t, r.Items, want)
	}
}

func TestSessionsReserveRoomForResults(t *testing.T) {
	m := newMeteredMachine(t, Options{})
	for i := range byte(3) {
		m.steps(&Command{Kind: OpenSession, Nonce: [NonceBytes]byte{i}})
	}
	write := func(session, sequence, acknowledged uint64) *Command {
		c := put("k", "v")
		c.Session, c.Sequence, c.Acknowledged = session, sequence, acknowledged
		return c
	}
	const oneWindow = 1024 * outcomeBytes
	require.True(t, m.ReserveResult(write(1, 1024, 1), oneWindow))
	require.True(t, m.ReserveResult(write(1, 1000, 1), oneWindow), "it has the room already")
	require.True(t, m.ReserveResult(write(1, 1000, 1), oneWindow-1), "also if the budget is exceeded")
	require.False(t, m.ReserveResult(write(2, 1024, 1), oneWindow), "although none is applied yet")
	require.True(t, m.ReserveResult(write(2, 1024, 1000), oneWindow), "a few always fit")
	require.False(t, m.ReserveResult(write(4, 1024, 1), math.MaxInt64), "not open yet")
	m.steps(write(1, 1024, 1), &Command{Kind: CloseSession, Session: 1})
	require.True(t, m.ReserveResult(write(1, 1024, 1), 0), "it will be refused as expired")
	require.True(t, m.ReserveResult(write(2, 1024, 1), oneWindow))
}

// A response has the previous values that were asked for, or says that reads are unavailable.
func TestPreviousValuesAfterALargeRead(t *testing.T) {
	m := newMeteredMachine(t, Options{})
	m.fill("list/", 7, 700<<10)
	for keys := 5; keys <= 7; keys++ { // below, a little above and far above TxnReadBytesMax
		m.steps(put("owner", "old"), put("job", "only copy"))
		m.steps(transaction(
			opRead(Range{Key: []byte("list/"), End: []byte("list0"), Limit: keys - 1}),
			opRead(Range{Key: []byte("list/000006")}),
			Op{Kind: OpPut, Key: []byte("owner"), PreviousValue: true},
			Op{Kind: OpDelete, Key: []byte("job"), PreviousValue: true}))
		r := m.TxnResponses()[0]
		complete := len(r.Ops[2].Previous) == 1 && len(r.Ops[3].Previous) == 1
		require.Equal(t, keys == 5, complete, keys)
		require.Equal(t, !complete, r.ReadsUnavailable, keys)
	}
}
