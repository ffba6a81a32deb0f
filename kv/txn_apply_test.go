package kv

import (
	"bytes"
	"fmt"
	"maps"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

// txnModel is the simplest possible reference implementation of transactions: a map that is copied
// before each one.
type txnModel struct {
	keys     map[string]Item
	revision uint64
}

func (n *txnModel) txn(t *Txn) (Result, *TxnResponse) {
	before := maps.Clone(n.keys)
	r := Result{Revision: n.revision}
	bit := 0
	var do func(t *Txn) *TxnResponse
	do = func(t *Txn) *TxnResponse {
		out, ops := &TxnResponse{Succeeded: true}, t.Then
		for _, c := range t.Compares {
			out.Succeeded = out.Succeeded && compared(before, &c)
		}
		if out.Succeeded {
			r.Branch |= 1 << bit
		} else {
			ops = t.Else
		}
		bit++
		for _, op := range ops {
			done := OpResponse{Kind: op.Kind}
			switch op.Kind {
			case OpPut:
				old, ok := n.keys[string(op.Key)]
				if ok && op.PreviousValue {
					done.Previous = []KeyValue{{op.Key, old}}
				}
				now := Item{Value: op.Value, CreateRevision: n.revision + 1, ModRevision: n.revision + 1, Version: 1}
				if ok {
					now.CreateRevision, now.Version = old.CreateRevision, old.Version+1
				}
				n.keys[string(op.Key)] = now
				r.Changed++
			case OpDelete:
				for _, k := range n.within(op.Key, op.End) {
					if op.PreviousValue {
						done.Previous = append(done.Previous, KeyValue{[]byte(k), n.keys[k]})
					}
					delete(n.keys, k)
					done.Deleted++
					r.Changed++
				}
			case OpRange:
				done.Range = n.read(op.Range)
			case OpTxn:
				done.Txn = do(op.Txn)
			}
			out.Ops = append(out.Ops, done)
		}
		return out
	}
	response := do(t)
	if r.Changed > 0 {
		n.revision++
		r.Revision++
	}
	response.setRevision(r.Revision)
	return r, response
}

func (n *txnModel) within(key, end []byte) (keys []string) {
	for _, k := range slices.Sorted(maps.Keys(n.keys)) {
		if selects(key, end, k) {
			keys = append(keys, k)
		}
	}
	return keys
}

func (n *txnModel) read(r *Range) *RangeResult {
	keys := n.within(r.Key, r.End)
	out := &RangeResult{Revision: n.revision + 1, Count: uint64(len(keys))}
	if r.Reverse {
		slices.Reverse(keys)
	}
	bytes := 0
	for _, k := range keys {
		if r.CountOnly {
			break
		}
		item := n.keys[k]
		if r.KeysOnly {
			item.Value = nil
		}
		bytes += len(k) + len(item.Value)
		if r.Limit > 0 && len(out.Items) == r.Limit || r.BytesMax > 0 && bytes > r.BytesMax && len(out.Items) > 0 {
			out.More = true
			break
		}
		out.Items = append(out.Items, KeyValue{[]byte(k), item})
	}
	return out
}

func compared(keys map[string]Item, c *Compare) bool {
	one := func(i Item) bool {
		order := bytes.Compare(i.Value, c.Value)
		if c.Target != CompareValue {
			number := [...]uint64{i.Version, i.CreateRevision, i.ModRevision}[c.Target]
			order = map[bool]int{true: -1}[number < c.Number] + map[bool]int{true: 1}[number > c.Number]
		}
		return [...]bool{Equal: order == 0, Greater: order > 0, Less: order < 0, NotEqual: order != 0}[c.Relation]
	}
	found := false
	for k, i := range keys {
		if selects(c.Key, c.End, k) {
			found = true
			if !one(i) {
				return false
			}
		}
	}
	return found || c.Target != CompareValue && one(Item{})
}

// formatResponse formats a response for comparison, so that empty and nil slices look the same.
func formatResponse(r *TxnResponse) string { return fmt.Sprintf("%+v", plain(r)) }

func plain(r *TxnResponse) any {
	if r == nil {
		return nil
	}
	list := []any{r.Succeeded, r.Revision, r.ReadsUnavailable}
	for _, op := range r.Ops {
		list = append(list, op.Kind, op.Deleted, fmt.Sprintf("%v", op.Previous), plain(op.Txn))
		if op.Range != nil {
			list = append(list, op.Range.Revision, op.Range.Count, op.Range.More, fmt.Sprintf("%v", op.Range.Items))
		}
	}
	return list
}

// newVersion2Machine returns an empty machine of state version 2, and its reference model.
func newVersion2Machine(t require.TestingT, o Options, l Limits) (*Machine, *txnModel) {
	m, err := New(o)
	require.NoError(t, err)
	m.AnswerTxns(1, 1)
	require.Equal(t, OK, apply(t, m, &Command{Kind: Upgrade, Limits: &l}).Status)
	require.EqualValues(t, 2, m.Version())
	return m, &txnModel{keys: map[string]Item{}}
}

func applyTimed(t require.TestingT, m *Machine, millis uint64, commands ...*Command) []Result {
	_, results, err := m.Apply(m.Applied()+1, AppendTimedBatch(nil, BatchID{1, 1, 1}, millis, commands), nil)
	require.NoError(t, err)
	require.Len(t, results, len(commands))
	return results
}

func apply(t require.TestingT, m *Machine, c *Command) Result { return applyTimed(t, m, 0, c)[0] }

var fewKeys = []string{"a", "b", "ba", "c", "d"}

func drawKeys(t *rapid.T) (key, end []byte) {
	return []byte(rapid.SampledFrom(fewKeys).Draw(t, "key")),
		[]byte(rapid.SampledFrom([]string{"", "", "\x00", "b", "bb", "e"}).Draw(t, "end"))
}

func drawValidTxn(t *rapid.T, depth int) *Txn {
	txn := &Txn{}
	for range rapid.IntRange(0, 2).Draw(t, "compares") {
		c := Compare{
			Target:   CompareTarget(rapid.IntRange(0, 3).Draw(t, "target")),
			Relation: Relation(rapid.IntRange(0, 3).Draw(t, "relation")),
		}
		c.Key, c.End = drawKeys(t)
		if c.Target == CompareValue {
			c.Value = []byte(rapid.SampledFrom([]string{"", "1", "2"}).Draw(t, "value"))
		} else {
			c.Number = rapid.Uint64Range(0, 6).Draw(t, "number")
		}
		txn.Compares = append(txn.Compares, c)
	}
	branch := func() (ops []Op) {
		for range rapid.IntRange(0, 4).Draw(t, "operations") {
			op := Op{Kind: OpKind(rapid.IntRange(1, 4).Draw(t, "operation"))}
			key, end := drawKeys(t)
			switch {
			case op.Kind == OpPut:
				op.Key, op.Value, op.PreviousValue = key,
					[]byte(rapid.SampledFrom([]string{"", "1", "2"}).Draw(t, "value")), rapid.Bool().Draw(t, "previous")
			case op.Kind == OpDelete:
				op.Key, op.End, op.PreviousValue = key, end, rapid.Bool().Draw(t, "previous")
			case op.Kind == OpTxn && depth > 0:
				op.Txn = drawValidTxn(t, depth-1)
			default:
				op.Kind = OpRange
				op.Range = &Range{Key: key, End: end, Limit: rapid.IntRange(0, 3).Draw(t, "limit"),
					BytesMax: rapid.IntRange(0, 4).Draw(t, "bytes"), Reverse: rapid.Bool().Draw(t, "reverse"),
					KeysOnly:  rapid.Bool().Draw(t, "keys only"),
					CountOnly: rapid.IntRange(0, 5).Draw(t, "count only") == 0}
			}
			ops = append(ops, op)
			if err := checkOverlap(&Txn{Then: ops}); err != nil {
				ops = ops[:len(ops)-1]
			}
		}
		return ops
	}
	txn.Then, txn.Else = branch(), branch()
	return txn
}

func TestTransactionsMeanWhatTheModelSays(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		m, model := newVersion2Machine(t, Options{Shards: 1 << rapid.IntRange(0, 3).Draw(t, "shards")}, DefaultLimits())
		for range rapid.IntRange(1, 12).Draw(t, "transactions") {
			txn := drawValidTxn(t, 2)
			want, response := model.txn(txn)
			require.Equal(t, want, apply(t, m, &Command{Kind: Transaction, Txn: txn}))
			require.Equal(t, formatResponse(response), formatResponse(m.TxnResponses()[0]))
			require.Equal(t, want.Revision, m.Revision())
			for _, k := range fewKeys {
				got, _, found := m.Get([]byte(k))
				item, ok := model.keys[k]
				require.Equal(t, ok, found, k)
				require.Equal(t, fmt.Sprintf("%v", item), fmt.Sprintf("%v", got), k)
			}
			require.EqualValues(t, len(model.keys), m.Stats().Keys)
		}
	})
}

// A retry gets the outcome of the first attempt. What it says about reads is right, or missing.
func TestARetriedTransactionGetsItsOutcome(t *testing.T) {
	repeated := 0
	rapid.Check(t, func(t *rapid.T) {
		m, model := newVersion2Machine(t, Options{}, DefaultLimits())
		session := apply(t, m, &Command{Kind: OpenSession, Nonce: [16]byte{1}}).Session
		for i := range rapid.IntRange(1, 6).Draw(t, "transactions") {
			command := &Command{Kind: Transaction, Txn: drawValidTxn(t, 2)}
			if rapid.Bool().Draw(t, "with a key") {
				command.RequestKey = []byte{byte(i)}
			} else {
				command.Session, command.Sequence = session, uint64(i+1)
			}
			want, response := model.txn(command.Txn)
			require.Equal(t, want, apply(t, m, command))
			if rapid.Bool().Draw(t, "other writes") {
				put := &Txn{Then: []Op{opPut(rapid.SampledFrom(fewKeys).Draw(t, "key"))}}
				model.txn(put)
				apply(t, m, &Command{Kind: Transaction, Txn: put})
			}
			before := m.Revision()
			want.Replayed = true
			require.Equal(t, want, apply(t, m, command))
			require.Equal(t, before, m.Revision(), "a retry changes nothing")
			again := m.TxnResponses()[0]
			if !again.ReadsUnavailable {
				repeated++
				require.Equal(t, formatResponse(response), formatResponse(again))
			}
			requireSameResponse(t, response, again)
		}
	})
	require.NotZero(t, repeated)
}

// requireSameResponse checks that a retry's response has nothing that the first response did not
// have.
func requireSameResponse(t require.TestingT, first, again *TxnResponse) {
	require.Equal(t, []any{first.Succeeded, first.Revision, len(first.Ops)},
		[]any{again.Succeeded, again.Revision, len(again.Ops)})
	for i := range first.Ops {
		was, is := &first.Ops[i], &again.Ops[i]
		require.Equal(t, was.Kind, is.Kind)
		if is.Txn != nil {
			requireSameResponse(t, was.Txn, is.Txn)
		}
		if is.Range != nil {
			require.Equal(t, fmt.Sprint(was.Range.Items, was.Range.Count, was.Range.More),
				fmt.Sprint(is.Range.Items, is.Range.Count, is.Range.More))
		}
		if is.Previous != nil {
			require.Equal(t, fmt.Sprint(was.Previous), fmt.Sprint(is.Previous))
		}
	}
}

func transaction(then ...Op) *Command { return &Command{Kind: Transaction, Txn: &Txn{Then: then}} }

func TestReadsOfATransactionAreBounded(t *testing.T) {
	m, _ := newVersion2Machine(t, Options{}, DefaultLimits())
	value := bytes.Repeat([]byte("v"), 1<<20)
	for _, k := range fewKeys {
		apply(t, m, &Command{Kind: Put, Key: []byte(k), Value: value})
	}
	everything := Op{Kind: OpRange, Range: &Range{Key: []byte{0}, End: []byte{0}}}
	three := Op{Kind: OpRange, Range: &Range{Key: []byte{0}, End: []byte{0}, Limit: 3}}
	count := Op{Kind: OpRange, Range: &Range{Key: []byte{0}, End: []byte{0}, CountOnly: true}}
	clean := Op{Kind: OpDelete, Key: []byte{0}, End: []byte{0}, PreviousValue: true}

	r := apply(t, m, transaction(three, opPut("e"), everything, count))
	require.Equal(t, Result{Revision: 6, Branch: 1, Changed: 1}, r, "it took effect")
	response := m.TxnResponses()[0]
	require.True(t, response.ReadsUnavailable)
	require.Len(t, response.Ops[0].Range.Items, 3)
	require.True(t, response.Ops[0].Range.More)
	require.Nil(t, response.Ops[2].Range)

	require.EqualValues(t, 6, apply(t, m, transaction(count, clean)).Changed)
	response = m.TxnResponses()[0]
	require.True(t, response.ReadsUnavailable)
	require.EqualValues(t, 6, response.Ops[0].Range.Count)
	require.EqualValues(t, 6, response.Ops[1].Deleted)
	require.Nil(t, response.Ops[1].Previous)
	require.Zero(t, m.Stats().Keys)
}

func TestATransactionMayUseItsEntireReadBudget(t *testing.T) {
	m, _ := newVersion2Machine(t, Options{}, DefaultLimits())
	apply(t, m, &Command{Kind: Put, Key: []byte("k"), Value: make([]byte, TxnReadBytesMax/4-1-ItemOverheadBytes)})
	quarter := opRange("k", "l")
	apply(t, m, transaction(quarter, quarter, quarter, quarter, opRange("x", "y")))
	require.False(t, m.TxnResponses()[0].ReadsUnavailable)
}

func TestOnlyTheNodeThatProposedEvaluatesReads(t *testing.T) {
	m, _ := newVersion2Machine(t, Options{}, DefaultLimits())
	apply(t, m, transaction(opRange("a", "")))
	require.Len(t, m.TxnResponses(), 1)
	m.AnswerTxns(1, 2)
	apply(t, m, transaction(opRange("a", "")))
	require.Empty(t, m.TxnResponses())
}

func TestALargeRangeIsDeletedUnderOneRevision(t *testing.T) {
	m, _ := newVersion2Machine(t, Options{}, DefaultLimits())
	var puts []*Command
	for i := range 1000 {
		puts = append(puts, put(fmt.Sprintf("k/%04d", i), "v"))
	}
	applyTimed(t, m, 0, puts...)
	require.Equal(t, Result{Revision: 1001, Branch: 1, Changed: 990},
		apply(t, m, transaction(opDelete("k/0005", "k/0995"), opRange("k/", "k0"))))
	require.EqualValues(t, 10, m.TxnResponses()[0].Ops[1].Range.Count)
	require.Equal(t, 10, m.Stats().Keys)
}

func TestARevisionThatCannotBeReadRefusesTheTransaction(t *testing.T) {
	m, _ := newVersion2Machine(t, Options{}, Limits{TxnOperations: 10})
	for range 3 {
		apply(t, m, put("k", "v"))
	}
	at := func(revision uint64) *Command {
		return transaction(opPut("k"), Op{Kind: OpRange, Range: &Range{Key: []byte("k"), Revision: revision}})
	}
	require.Equal(t, Result{Status: FutureRevision, Revision: 3}, apply(t, m, at(4)))
	require.Equal(t, Result{Status: Compacted, Revision: 3}, apply(t, m, at(2)))
	require.Equal(t, Result{Revision: 4, Branch: 1, Changed: 1}, apply(t, m, at(3)))
	require.Equal(t, "v", string(m.TxnResponses()[0].Ops[1].Range.Items[0].Value))
	require.EqualValues(t, 3, m.TxnResponses()[0].Ops[1].Range.Items[0].Version)
}

// A batch gives the same in steps of any size, and no reader sees a transaction before it is
// complete.
func TestABatchIsAppliedInSteps(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		whole, _ := newVersion2Machine(t, Options{}, DefaultLimits())
		steps, _ := newVersion2Machine(t, Options{}, DefaultLimits())
		for i := range 5 {
			var commands []*Command
			for j := range 3 {
				c := &Command{Kind: Transaction, Txn: drawValidTxn(t, 1)}
				if rapid.Bool().Draw(t, "with a key") {
					c.RequestKey = []byte{byte(i), byte(j)}
					commands = append(commands, c) // what follows is a retry, which reads again
				}
				commands = append(commands, c, put(rapid.SampledFrom(fewKeys).Draw(t, "key"), "v"))
			}
			data := AppendTimedBatch(nil, BatchID{1, 1, 1}, 10, commands)
			index := whole.Applied() + 1
			_, want, err := whole.Apply(index, data, nil)
			require.NoError(t, err)

			require.NoError(t, steps.Begin(index, data, nil))
			require.Panics(t, func() { steps.Freeze(Meta{Index: index - 1}) })
			for n := rapid.IntRange(1, 3).Draw(t, "keys"); ; {
				before, keys := steps.Revision(), everythingIn(steps)
				done, id, results := steps.Continue(n)
				if done {
					require.Equal(t, BatchID{1, 1, 1}, id)
					require.Equal(t, want, results)
					break
				}
				if steps.Revision() == before {
					require.Equal(t, keys, everythingIn(steps))
				}
				require.Less(t, steps.Applied(), index)
			}
			require.Equal(t, whole.StateHash(), steps.StateHash())
			for i, r := range whole.TxnResponses() {
				require.Equal(t, formatResponse(r), formatResponse(steps.TxnResponses()[i]))
			}
		}
	})
}

func everythingIn(m *Machine) string {
	r, err := m.Range(&Range{Key: []byte{0}, End: []byte{0}})
	return fmt.Sprint(r, err)
}
