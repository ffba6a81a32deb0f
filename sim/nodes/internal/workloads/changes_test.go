package workloads

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/linearizability/history"
)

func TestWatchersAreComparedWithWritesAndEachOther(t *testing.T) {
	a, b := changeOf(1, []byte("a"), []byte("1"), false), changeOf(2, []byte("b"), []byte("2"), false)
	refused, again := changeOf(3, []byte("a"), []byte("3"), false), changeOf(3, []byte("a"), []byte("1"), false)
	for want, w := range map[string]watched{
		"":                    {prefix: "b", last: 2, changes: []change{b}},
		"missed the put of b": {last: 2, changes: []change{a}},
		"got too much":        {prefix: "a", last: 2, changes: []change{a, b}},
		"one client saw":      {first: 2, last: 2, changes: []change{changeOf(2, []byte("b"), nil, true), b}},
		"took effect":         {last: 3, changes: []change{a, b, refused}},
		"repeats":             {last: 3, changes: []change{a, b, again}},
	} {
		l := newChangeLog()
		for i, o := range []history.Operation{put("a", "1"), put("b", "2")} {
			l.recordWrite("http", &o, &history.Operation{Outcome: history.Done, Revision: uint64(i + 1)})
		}
		l.recordWrite("http", new(put("a", "3")), &history.Operation{Outcome: history.Refused})
		l.recordWatcher(w)
		if got := l.verify(); want == "" {
			require.Empty(t, got)
		} else {
			require.Len(t, got, 1, want)
			require.Contains(t, got[0].text, want)
		}
	}
}
