package model

import (
	"cmp"
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/lockstepdb/lockstep/kv"
)

// cursorFixture is a store and the reference model, which get the same commands.
type cursorFixture struct {
	t     *rapid.T
	m     *kv.Machine
	model Store
	keys  int // the store's keys are numbered below this
}

func newCursorFixture(t *rapid.T) *cursorFixture {
	m, err := kv.New(kv.Options{Shards: 2})
	require.NoError(t, err)
	// The larger store has more keys than are counted at a time, or deleted without deferring.
	f := &cursorFixture{t: t, m: m, keys: rapid.SampledFrom([]int{12, 12, 12, 600}).Draw(t, "keys")}
	f.model.Init(m.Options(), 0)
	limits := kv.FoundingLimits()
	limits.HistoryBytes = rapid.SampledFrom([]uint64{0, 500, 1 << 20}).Draw(t, "history")
	limits.HistorySpareBytes = 0
	f.apply(0, &kv.Command{Kind: kv.Upgrade, Version: 4, Limits: &limits})
	for i := 0; i < f.keys; i += 2 {
		f.apply(0, &kv.Command{Kind: kv.Put, Key: numberedKey(i), Value: numberedKey(i)})
	}
	f.change()
	return f
}

func numberedKey(i int) []byte { return fmt.Appendf(nil, "k%03d", i) }

func (f *cursorFixture) drawKey() []byte {
	return numberedKey(rapid.IntRange(0, f.keys).Draw(f.t, "key"))
}

func (f *cursorFixture) apply(elapsedMillis uint64, c *kv.Command) {
	data := kv.AppendTimedBatch(nil, kv.BatchID{}, elapsedMillis, []*kv.Command{c})
	b, err := kv.DecodeBatch(data)
	require.NoError(f.t, err)
	_, _, err = f.m.Apply(f.m.Applied()+1, data, nil)
	require.NoError(f.t, err)
	require.Empty(f.t, f.model.Apply(&b))
}

// change lets a few things happen to the store.
func (f *cursorFixture) change() {
	for range rapid.IntRange(0, 4).Draw(f.t, "changes") {
		put := &kv.Command{Kind: kv.Put, Key: f.drawKey(), Value: fmt.Append(nil, f.m.Applied())}
		other := &kv.Command{Kind: kv.Put, Key: []byte("a"), Value: put.Value} // in no range
		switch rapid.SampledFrom([]string{
			"put", "compact", "compact", "delete", "recreate", "delete range", "time to live", "wait", "maintain",
			"snapshot",
		}).Draw(f.t, "change") {
		case "put":
			f.apply(0, put)
		case "compact":
			f.apply(0, other)
			f.apply(0, &kv.Command{Kind: kv.Compact, Revision: f.m.Revision()})
		case "delete":
			f.apply(0, &kv.Command{Kind: kv.Delete, Key: put.Key})
		case "recreate":
			f.apply(0, &kv.Command{Kind: kv.Delete, Key: put.Key})
			f.apply(0, put)
		case "delete range":
			remove := kv.Op{Kind: kv.OpDelete, Key: put.Key, End: f.drawKey()}
			f.apply(0, &kv.Command{Kind: kv.Transaction, Txn: &kv.Txn{Then: []kv.Op{remove}}})
		case "time to live":
			put.KeyTTLMillis = 1500
			f.apply(0, put)
		case "wait":
			f.apply(2000, other)
		case "maintain":
			f.m.Maintain(rapid.IntRange(1, 1000).Draw(f.t, "work"))
		case "snapshot":
			f.installSnapshot()
		}
	}
}

// installSnapshot replaces the store by one that is restored from its snapshot.
func (f *cursorFixture) installSnapshot() {
	restorer, err := kv.NewRestorer(f.m.Options())
	require.NoError(f.t, err)
	snapshot := f.m.Freeze(kv.Meta{Index: f.m.Applied()})
	for done := false; !done; {
		var chunk []byte
		chunk, done = snapshot.Next(nil)
		require.NoError(f.t, restorer.Add(chunk))
	}
	f.m, _, err = restorer.Finish()
	require.NoError(f.t, err)
}

func (f *cursorFixture) drawRange() kv.Range {
	t := f.t
	r := kv.Range{
		Key: []byte("k"), End: rapid.SampledFrom([][]byte{{'l'}, {0}}).Draw(t, "end"),
		Reverse: rapid.Bool().Draw(t, "reverse"), KeysOnly: rapid.Bool().Draw(t, "keys only"),
	}
	switch rapid.IntRange(0, 9).Draw(t, "form") {
	case 0:
		r.Key, r.End = f.drawKey(), f.drawKey()
	case 1:
		r.Key, r.End = f.drawKey(), nil
	case 2:
		r.CountOnly = true
	case 3:
		r.Revision = rapid.Uint64Range(f.m.Compacted(), f.m.Revision()).Draw(t, "revision")
	}
	if rapid.Bool().Draw(t, "limited") {
		r.Limit = rapid.IntRange(1, f.keys/2+1).Draw(t, "limit")
	}
	return r
}

// hasChanged reports whether one of the keys was written or deleted since it was read.
func (f *cursorFixture) hasChanged(items []kv.KeyValue) bool {
	return slices.ContainsFunc(items, func(item kv.KeyValue) bool {
		now := f.model.Keys[string(item.Key)].AtRevision(f.m.Revision())
		return !now.Exists || now.Item.ModRevision != item.ModRevision
	})
}

// read reads r, which must have the keys want at the revision. It returns false if the read fails,
// which only a compaction together with a change of one of those keys may cause.
func (f *cursorFixture) read(r *kv.Range, revision uint64, want []kv.KeyValue) (kv.RangeResult, bool) {
	got, err := f.m.Range(r)
	if err != nil {
		require.Equal(f.t, &kv.CompactedError{Requested: revision, Oldest: f.m.Compacted()}, err)
		require.Less(f.t, revision, f.m.Compacted())
		require.True(f.t, f.hasChanged(want), "the read fails, and its keys are unchanged")
		return got, false
	}
	require.Equal(f.t, revision, got.Revision)
	require.LessOrEqual(f.t, len(got.Items), len(want))
	require.Equal(f.t, describeItems(want[:len(got.Items)]), describeItems(got.Items))
	return got, true
}

func describeItems(items []kv.KeyValue) string { return fmt.Sprintf("%+v", items) }

// A cursor returns the model's keys at its revision, whatever happens between its parts. It fails
// only if that revision is compacted and a remaining key has changed, and never leaves a gap.
func TestARangeCursorReadsOneRevision(t *testing.T) {
	survived, failed := 0, 0
	rapid.Check(t, func(t *rapid.T) {
		f := newCursorFixture(t)
		r := f.drawRange()
		revision := cmp.Or(r.Revision, f.m.Revision())
		want := f.model.Range(&r, revision)
		rest, cursor := want.Items, kv.NewRangeCursor(r)
		for !cursor.Done() {
			next, keysMax := cursor.Rest(), rapid.IntRange(1, f.keys/4).Draw(t, "part")
			next.Limit = min(cmp.Or(next.Limit, keysMax), keysMax)
			next.BytesMax = rapid.SampledFrom([]int{0, 0, f.keys}).Draw(t, "bytes")
			part, ok := f.read(&next, revision, rest)
			if !ok {
				failed++
				return
			}
			if revision < f.m.Compacted() {
				survived++
			}
			same := cursor.Advance(&part)
			sent := rest[:len(part.Items)]
			rest = rest[len(sent):]
			require.Equal(t, want.Count, part.Count)
			require.Equal(t, want.More || len(rest) > 0, part.More)
			require.Equal(t, len(rest) == 0, cursor.Done())

			f.change()
			if len(sent) == 0 {
				continue
			}
			if again, ok := f.read(&same, revision, sent); ok {
				require.Len(t, again.Items, len(sent))
			}
			same.CountOnly = true
			counted, _ := f.read(&same, revision, nil)
			require.EqualValues(t, len(sent), counted.Count)
		}
	})
	require.Positive(t, survived, "no part was read after a compaction")
	require.Positive(t, failed, "no read has failed")
}
