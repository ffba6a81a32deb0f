package kv

import (
	"cmp"
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

// The result is what a client would select from all keys, also at past revisions, and with other
// keys under the prefix.
func TestAQueueRangeSelectsHolderPredecessorAndOwnKey(t *testing.T) {
	rapid.Check(t, func(r *rapid.T) {
		const leases = 60 // more than a scan loads at a time
		m := newLeaseMachine(t, DefaultLimits())
		for id := range uint64(leases) {
			apply(r, m, grant(id+1, 60_000))
		}
		applyAll(t, m, leased("p/1", 1), leased("q0", 1))
		for range rapid.IntRange(0, 200).Draw(r, "writes") {
			id := rapid.Uint64Range(1, leases).Draw(r, "lease")
			key := fmt.Sprintf(rapid.SampledFrom([]string{"q/%x", "q/%016x", "q/%04x", "q/q/%x"}).Draw(r, "form"), id)
			own := put(key, "value").attached(id)
			apply(r, m, rapid.SampledFrom([]*Command{own, own, leased(key, 1), put(key, ""), remove(key)}).Draw(r, "c"))
		}
		q := Range{Key: []byte("q/"), End: []byte("q0"), KeysOnly: rapid.Bool().Draw(r, "keys only"),
			Revision: rapid.Uint64Range(1, m.Revision()).Draw(r, "revision")}
		all, err := m.Range(&q)
		require.NoError(r, err)
		q.Limit, q.QueueRevision = 1, rapid.Uint64Range(1, m.Revision()).Draw(r, "queue revision")

		queue := slices.DeleteFunc(all.Items, func(k KeyValue) bool {
			named := []string{fmt.Sprintf("q/%x", k.Lease), fmt.Sprintf("q/%016x", k.Lease)}
			return k.Lease == 0 || !slices.Contains(named, string(k.Key))
		})
		slices.SortFunc(queue, func(a, b KeyValue) int { return cmp.Compare(a.CreateRevision, b.CreateRevision) })
		var want []KeyValue
		for i, k := range queue {
			isLastBefore := k.CreateRevision < q.QueueRevision &&
				(i == len(queue)-1 || queue[i+1].CreateRevision >= q.QueueRevision)
			if i > 0 {
				k.Value = nil
			}
			if i == 0 || isLastBefore || k.CreateRevision == q.QueueRevision {
				want = append(want, k)
			}
		}
		slices.SortFunc(want, func(a, b KeyValue) int { return slices.Compare(a.Key, b.Key) })
		got, err := m.Range(&q)
		require.NoError(r, err)
		require.Equal(r, RangeResult{Revision: q.Revision, Items: want, Count: uint64(len(want))}, got)
	})
}

func TestQueueRevisionHasNoEffectOnOtherReads(t *testing.T) {
	m := newLeaseMachine(t, DefaultLimits())
	for id := range uint64(5) {
		applyAll(t, m, grant(id+1, 60_000), leased(fmt.Sprint("q/", id+1), id+1))
	}
	for name, r := range map[string]Range{
		"a list that resumes": {Key: []byte("q/1\x00"), End: []byte("q0")},
		"a part of the queue": {Key: []byte("q/"), End: []byte("q/5")},
		"no slash":            {Key: []byte("q"), End: []byte("r")},
		"reverse":             {Key: []byte("q/"), End: []byte("q0"), Reverse: true},
		"count":               {Key: []byte("q/"), End: []byte("q0"), CountOnly: true},
	} {
		want, err := m.Range(&r)
		require.NoError(t, err)
		r.QueueRevision = 1
		got, err := m.Range(&r)
		require.NoError(t, err)
		require.Equal(t, want, got, name)
	}
}
