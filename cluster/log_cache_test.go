package cluster

import (
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
	"pgregory.net/rapid"
)

func testEntries(term, first, last uint64) (entries []*raftpb.Entry) {
	for i := first; i <= last; i++ {
		entries = append(entries, &raftpb.Entry{Term: new(term), Index: new(i), Data: []byte("12345678")})
	}
	return entries
}

func TestTailRefusesWhatDoesNotFit(t *testing.T) {
	for name, r := range map[string]Recovered{
		"a gap behind the snapshot": {Snapshot: SnapshotMark{4, 1}, Entries: testEntries(1, 6, 7)},
		"a gap between entries":     {Entries: append(testEntries(1, 1, 2), testEntries(1, 4, 5)...)},
		"commit beyond the log":     {Entries: testEntries(1, 1, 2), HardState: HardState{Term: 1, Commit: 3}},
	} {
		_, err := newLogCache(&r)
		require.Error(t, err, name)
	}
}

func TestTailKeepsEntriesBehindASnapshot(t *testing.T) {
	cache, err := newLogCache(&Recovered{
		Snapshot: SnapshotMark{4, 1}, Entries: testEntries(1, 2, 7), HardState: HardState{Term: 1, Commit: 2},
	})
	require.NoError(t, err)
	require.EqualValues(t, 7, cache.lastDurable)
	require.EqualValues(t, 4, cache.hardState.Commit, "a snapshot is committed")
	_, err = cache.Entries(2, 6, 100)
	require.ErrorIs(t, err, raft.ErrCompacted, "the first one only tells the term before the others")
	entries, err := cache.Entries(3, 8, 1)
	require.NoError(t, err)
	require.Len(t, entries, 1, "at least one entry, however small the limit")
	_, err = cache.Entries(5, 9, 100)
	require.ErrorIs(t, err, raft.ErrUnavailable)
	for i, want := range map[uint64]error{1: raft.ErrCompacted, 2: nil, 7: nil, 8: raft.ErrUnavailable} {
		_, err := cache.Term(i)
		require.ErrorIs(t, err, want)
	}
}

func TestTailDropsEntriesThatContradictTheSnapshot(t *testing.T) {
	cache, err := newLogCache(&Recovered{
		Snapshot: SnapshotMark{4, 2}, Entries: testEntries(1, 2, 4), HardState: HardState{Term: 2, Commit: 4},
	})
	require.NoError(t, err)
	require.EqualValues(t, 4, cache.offset)
	term, err := cache.Term(4)
	require.NoError(t, err)
	require.EqualValues(t, 2, term)
}

// TestTailAgainstMemoryStorage compares with raft's own storage, which keeps everything.
func TestTailAgainstMemoryStorage(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		cache, err := newLogCache(&Recovered{})
		require.NoError(t, err)
		oracle := raft.NewMemoryStorage()
		for range rapid.IntRange(1, 20).Draw(t, "steps") {
			first := rapid.Uint64Range(cache.offset+1, cache.lastCached()+1).Draw(t, "first")
			entries := testEntries(rapid.Uint64Range(1, 5).Draw(t, "term"), first,
				first+rapid.Uint64Range(0, 4).Draw(t, "more"))
			cache.append(entries)
			require.NoError(t, oracle.Append(entries))
			cache.trim(rapid.Uint64Range(0, cache.lastCached()).Draw(t, "applied"),
				rapid.Uint64Range(0, 8).Draw(t, "entries"), 1<<20)
			require.EqualValues(t, 8*len(cache.entries), cache.bytes)
			last, _ := oracle.LastIndex()
			require.Equal(t, last, cache.lastCached())
			for i := cache.offset + 1; i <= last; i++ {
				want, _ := oracle.Term(i)
				got, err := cache.Term(i)
				require.NoError(t, err)
				require.Equal(t, want, got)
			}
		}
	})
}

func TestTailSnapshotIsOfUse(t *testing.T) {
	cache, err := newLogCache(&Recovered{Entries: testEntries(1, 1, 9)})
	require.NoError(t, err)
	_, err = cache.Snapshot()
	require.ErrorIs(t, err, raft.ErrSnapshotTemporarilyUnavailable, "there is none")
	require.True(t, cache.snapshotWanted)

	cache.snapshot, cache.snapshotConfState = SnapshotMark{5, 1}, &raftpb.ConfState{}
	s, err := cache.Snapshot()
	require.NoError(t, err)
	require.Equal(t, SnapshotMark{5, 1}, markOf(s))

	cache.confIndex = 6
	_, err = cache.Snapshot()
	require.Error(t, err, "it does not know the last conf change")
	cache.confIndex = 5
	cache.trim(6, 0, 0)
	_, err = cache.Snapshot()
	require.Error(t, err, "the tail does not go on from it")
}
