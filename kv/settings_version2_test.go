package kv

import (
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

// A machine that was restored from a snapshot, however often, gives the same results as one that
// applied everything, and reaches the same state: settings, request keys, results of sessions and
// the history included.
func TestARestoredMachineGoesOnAlike(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		limits := Limits{
			HistoryBytes: rapid.SampledFrom([]uint64{0, 500, 5000}).Draw(t, "history"), HistoryMillis: 3000,
			TxnOperations: 100, RequestKeys: 3, RequestKeyMillis: 2000,
		}
		steady, _ := newVersion2Machine(t, Options{}, limits)
		other, _ := newVersion2Machine(t, Options{}, limits)
		for _, m := range []*Machine{steady, other} {
			apply(t, m, &Command{Kind: OpenSession, Nonce: [16]byte{1}})
		}
		if rapid.Bool().Draw(t, "version 4") {
			limits.LeaseMillisMin, limits.HistorySpareBytes = 1, rapid.SampledFrom([]uint64{0, 2000}).Draw(t, "spare")
			limits.MemoryBytes = rapid.SampledFrom([]uint64{0, 3000}).Draw(t, "memory")
			for _, m := range []*Machine{steady, other} {
				apply(t, m, &Command{Kind: Upgrade, Version: 4, Limits: &limits})
			}
		}
		key := rapid.SampledFrom(fewKeys)
		for range rapid.IntRange(1, 20).Draw(t, "batches") {
			var commands []*Command
			for range rapid.IntRange(0, 3).Draw(t, "commands") {
				var c *Command
				switch rapid.IntRange(0, 5).Draw(t, "command") {
				case 0:
					c = put(key.Draw(t, "key"), "v")
				case 1:
					c = remove(key.Draw(t, "key"))
				case 2:
					commands = append(commands, &Command{
						Kind: Compact, Revision: 1 + rapid.Uint64Range(0, steady.Revision()).Draw(t, "revision"),
					})
					continue
				default:
					c = &Command{Kind: Transaction, Txn: drawValidTxn(t, 1)}
				}
				switch rapid.IntRange(0, 2).Draw(t, "once") {
				case 0:
					c.RequestKey = []byte(rapid.SampledFrom([]string{"x", "y", "z", "w"}).Draw(t, "request key"))
				case 1:
					c.Session, c.Sequence = 1, rapid.Uint64Range(1, 4).Draw(t, "sequence")
				}
				commands = append(commands, c)
			}
			millis := rapid.SampledFrom([]uint64{0, 10, 2000}).Draw(t, "millis")
			require.Equal(t, applyTimed(t, steady, millis, commands...), applyTimed(t, other, millis, commands...))
			for i, r := range steady.TxnResponses() {
				require.Equal(t, formatResponse(r), formatResponse(other.TxnResponses()[i]))
			}
			if rapid.IntRange(0, 2).Draw(t, "restore") == 0 {
				other = throughSnapshot(t, other)
			}
			require.Equal(t, steady.Compacted(), other.Compacted())
			require.Equal(t, steady.StateHash(), other.StateHash())
			require.Equal(t, steady.RequestKeys(), other.RequestKeys())
			require.Equal(t, steady.Limits(), other.Limits())
			require.Equal(t, steady.LogTime(), other.LogTime())
		}
	})
}

func throughSnapshot(t require.TestingT, m *Machine) *Machine {
	s := m.Freeze(Meta{Index: m.Applied(), Term: 1})
	r, err := NewRestorer(Options{})
	require.NoError(t, err)
	for done := false; !done; {
		var chunk []byte
		chunk, done = s.Next(nil)
		require.NoError(t, r.Add(chunk))
	}
	m.Thaw()
	restored, _, err := r.Finish()
	require.NoError(t, err)
	restored.AnswerTxns(1, 1)
	return restored
}

// Readers see a transaction completely or not at all, also while it is applied in steps.
func TestATransactionIsSeenWhole(t *testing.T) {
	m, _ := newVersion2Machine(t, Options{}, DefaultLimits())
	stop := make(chan struct{})
	var readers sync.WaitGroup
	for range 2 {
		readers.Go(func() {
			for last := uint64(0); ; {
				select {
				case <-stop:
					return
				default:
				}
				r, err := m.Range(&Range{Key: []byte{0}, End: []byte{0}})
				if !assert.NoError(t, err) || !assert.GreaterOrEqual(t, r.Revision, last) ||
					!assert.Contains(t, []int{0, len(fewKeys)}, len(r.Items)) {
					return
				}
				last = r.Revision
				for _, item := range r.Items {
					if !assert.Equal(t, r.Revision, item.ModRevision, "all keys are written by each transaction") {
						return
					}
				}
			}
		})
	}
	var puts []Op
	for _, k := range fewKeys {
		puts = append(puts, opPut(k))
	}
	for i := range 2000 {
		c := transaction(puts...)
		if i%3 == 2 {
			c = transaction(opDelete("\x00", "\x00"))
		}
		require.NoError(t, m.Begin(m.Applied()+1, AppendTimedBatch(nil, BatchID{}, 0, []*Command{c}), nil))
		for done := false; !done; {
			done, _, _ = m.Continue(2)
		}
		m.Maintain(2)
	}
	close(stop)
	readers.Wait()
}
