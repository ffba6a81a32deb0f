package policy

import (
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

// change is one of a revision's.
type change struct{ revision, number uint64 }

// Whatever the batches are and wherever streams break, each change from the first revision on is
// delivered once, in order.
func TestAWatchLosesAndRepeatsNothing(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		// 0: of other keys
		sizes := rapid.SliceOfN(rapid.IntRange(0, 4), 1, 12).Draw(t, "changes of each revision")
		var all []change
		for i, n := range sizes {
			for k := range n {
				all = append(all, change{uint64(i + 1), uint64(k)})
			}
		}
		last := uint64(len(sizes))
		from := rapid.Uint64Range(0, last+2).Draw(t, "from")
		now := rapid.Uint64Range(0, last).Draw(t, "newest revision at the first answer")
		w, first := NewWatch(from), from
		var delivered []change
		take := func(b Batch, changes []change) {
			delivered = append(delivered, changes[w.Take(b):]...)
		}
		for range 60 {
			asked := w.Begin()
			if asked == 0 {
				asked, first = now+1, now+1
			}
			if rapid.IntRange(0, 5).Draw(t, "no answer") == 0 {
				continue
			}
			take(Batch{Revision: asked - 1}, nil)
			at := 0
			for at < len(all) && all[at].revision < asked {
				at++
			}
			for range rapid.IntRange(0, 5).Draw(t, "batches") {
				n := rapid.IntRange(0, min(5, len(all)-at)).Draw(t, "changes")
				b, sent := Batch{Revision: max(asked-1, last)}, all[at:at+n]
				for _, c := range sent {
					b.Revisions = append(b.Revisions, c.revision)
				}
				if at += n; at < len(all) {
					b.Revision = all[at].revision - 1
					if n > 0 && all[at-1].revision == all[at].revision {
						b.Revision, b.More = all[at].revision, true
					}
				}
				if n == 0 && at > 0 && at < len(all) && all[at-1].revision == all[at].revision {
					continue // nothing is said in the middle of a revision
				}
				take(b, sent)
			}
			if w.Next() > last {
				break
			}
		}
		var want []change
		for _, c := range all {
			if c.revision >= first {
				want = append(want, c)
			}
		}
		require.LessOrEqual(t, len(delivered), len(want))
		require.Equal(t, want[:len(delivered)], append([]change(nil), delivered...))
		if w.Next() > last {
			require.Len(t, delivered, len(want), "it is past them all")
		}
	})
}

// What no node may send is shown to the caller, and not hidden.
func TestAWatchShowsOldChanges(t *testing.T) {
	w := NewWatch(7)
	require.Zero(t, w.Take(Batch{Revision: 7, Revisions: []uint64{3, 7}}))
	require.EqualValues(t, 8, w.Next())
}

func TestAWatchSlowsDownOnlyInVain(t *testing.T) {
	w := NewWatch(1)
	const most = ^uint64(0)
	for _, bound := range []uint64{0, 10, 20, 40, 50, 50} {
		before := w
		require.LessOrEqual(t, before.Ended(most, 10, 50), int64(bound))
		require.EqualValues(t, bound, w.Ended(bound, 10, 50))
	}
	w.Take(Batch{Revision: 1})
	require.Zero(t, w.Ended(most, 10, 50))
	for range 200 {
		require.LessOrEqual(t, w.Ended(most, 10, 50), int64(50))
	}
}
