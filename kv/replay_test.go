package kv

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"testing"

	"github.com/lockstepdb/lockstep/internal/lib/knobs"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

// goroutines runs tasks as a real node does, so that the race detector sees them.
type goroutines struct{}

func (goroutines) Start(task func()) (wait func()) {
	var running sync.WaitGroup
	running.Go(task)
	return running.Wait
}

// replayAll replays the entries of log, whose first has index 1, that m has not applied.
func replayAll(m *Machine, log [][]byte) {
	m.Replay(func(index uint64) ([]byte, bool) {
		if index > uint64(len(log)) {
			return nil, false
		}
		return log[index-1], true
	}, func(uint64) bool { return true })
}

// drawReplayed draws a command that creates, deletes or leases a key, or needs the order of keys.
func drawReplayed(t *rapid.T, m *Machine) *Command {
	key := string(drawKey(t, "key")) + "k"
	switch rapid.IntRange(0, 9).Draw(t, "kind") {
	case 0:
		return &Command{Kind: Transaction, Txn: drawValidTxn(t, 2)}
	case 1, 2:
		return drawLeaseCommand(t, m.LeaseIDs(0, 0))
	case 3:
		return &Command{Kind: Put, Key: []byte(key), Value: []byte("leased"), KeyTTLMillis: 3000}
	case 4, 5:
		if all, _ := m.Range(&Range{Key: []byte{0}, End: []byte{0}}); len(all.Items) > 0 {
			return remove(string(rapid.SampledFrom(all.Items).Draw(t, "existing").Key))
		}
	}
	return put(key, string(drawKey(t, "value")))
}

func TestReplayAndReadAheadReachTheStateOfApply(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		o := Options{Shards: 2, Knobs: &knobs.Set{
			SnapshotChunkBytes: 256, LeafKeys: 3, BranchChildren: 6, DeleteBatchKeys: 2, FloorBytes: 1,
			DefragGainBytes: 1, DefragStableCalls: 1,
		}}
		want, err := New(o)
		require.NoError(t, err)
		limits := DefaultLimits()
		limits.HistoryBytes = rapid.SampledFrom([]uint64{0, 1000, 1 << 20}).Draw(t, "history")
		entries := rapid.IntRange(1, 40).Draw(t, "entries")
		snapshotAt := rapid.IntRange(0, entries-1).Draw(t, "snapshot")
		var log, chunks [][]byte
		for i := range entries {
			data := AppendBatch(nil, BatchID{}, []*Command{{Kind: Upgrade, Version: 4, Limits: &limits}})
			if i > 0 {
				var commands []*Command
				for range rapid.IntRange(0, 8).Draw(t, "commands") {
					commands = append(commands, drawReplayed(t, want))
				}
				data = AppendTimedBatch(nil, BatchID{}, rapid.Uint64Range(0, 1000).Draw(t, "millis"), commands)
			}
			if i == snapshotAt {
				chunks = snapshotOf(want, "")
			}
			_, _, err := want.Apply(uint64(i+1), data, nil)
			require.NoError(t, err)
			log = append(log, data)
		}

		o.Tasks = goroutines{}
		got, _, err := restoreAll(o, chunks)
		require.NoError(t, err)
		got.assertStore()
		replayAll(got, log)
		got.assertStore()
		require.Equal(t, want.StateHash(), got.StateHash())
		require.Equal(t, snapshotOf(want, ""), snapshotOf(got, ""))
		for got.Maintain(10) {
		}
		got.assertStore()
	})
}

func TestReplayStopsWhenAskedAndBeforeADamagedEntry(t *testing.T) {
	good := AppendBatch(nil, BatchID{}, []*Command{put("b", "1"), put("a", "2")})
	log := [][]byte{good, nil, good, good[:len(good)-1], good}
	m := newMachine(t, Options{Tasks: goroutines{}})
	m.Replay(func(index uint64) ([]byte, bool) { return good, true }, func(uint64) bool { return false })
	require.EqualValues(t, 1, m.Applied())
	m.assertStore()
	replayAll(m, log)
	require.EqualValues(t, 3, m.Applied())
	require.EqualValues(t, 4, m.Revision())
}

func TestReplayLeavesASnapshotInProgressAlone(t *testing.T) {
	m := newMachine(t, Options{})
	applyAll(t, m, put("a", "1"))
	want := snapshotOf(m, "")
	frozen := m.Freeze(Meta{Index: m.Applied(), Term: 9})
	replayAll(m, [][]byte{nil, AppendBatch(nil, BatchID{}, []*Command{put("b", "2")})})
	require.Equal(t, 1, frozen.view.root.leaf.liveKeys())
	require.Equal(t, want, chunksOf(frozen))
}

func TestMaintenanceAfterAReplayThatLeavesNoKey(t *testing.T) {
	m := newMachine(t, Options{Knobs: &knobs.Set{DefragGainBytes: 1, DefragStableCalls: 1}})
	replayAll(m, [][]byte{AppendBatch(nil, BatchID{}, []*Command{put("a", "1"), remove("a")})})
	for range 3 {
		require.False(t, m.Maintain(10))
	}
	applyAll(t, m, put("a", "2"))
	m.assertStore()
}

// Without this test, drafts that are never found would only cost time.
func TestAPutCompletesItsDraft(t *testing.T) {
	commands := []*Command{
		put("absent", "not written").when(MustExist), put("a", "1"),
		{Kind: Transaction, Txn: &Txn{
			Compares: []Compare{{Key: []byte("a")}},
			Then:     []Op{{Kind: OpPut, Key: []byte("b")}}, Else: []Op{{Kind: OpPut, Key: []byte("c"), Lease: 7}},
		}},
	}
	m, limits := newMachine(t, Options{}), DefaultLimits()
	applyAll(t, m, &Command{Kind: Upgrade, Version: 4, Limits: &limits}, grant(7, 10_000))
	task := logTask{entries: []drafts{{input: AppendBatch(nil, BatchID{}, commands)}}}
	task.run()
	m.drafts = task.entries[0]
	list := m.drafts.list
	_, _, err := m.Apply(m.Applied()+1, m.drafts.input, nil)
	require.NoError(t, err)
	require.Same(t, list[1].version, m.latest([]byte("a")))
	require.Same(t, list[3].version, m.latest([]byte("c")))
	require.EqualValues(t, 7, list[3].version.lease())
}

func TestSkimChunkFindsEveryValueThatIsComplete(t *testing.T) {
	m := newMachine(t, Options{Knobs: &knobs.Set{SnapshotChunkBytes: 256}})
	for i := range 100 {
		applyAll(t, m, put(fmt.Sprint("key ", i), string(bytes.Repeat([]byte{byte(i)}, i*i/10))))
	}
	found, missing := 0, 0
	for _, chunk := range snapshotOf(m, "") {
		missing = skimChunk(chunk, missing, func(key, value []byte, _ bool) {
			require.Equal(t, m.latest(key).value(), value)
			found++
		})
	}
	require.Zero(t, missing)
	require.Greater(t, found, 15, "a third of the values is shorter than half a chunk")
}

func TestSortKeys(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	parts := []string{"\x00", "\x00\x00\x00\x00\x00\x00\x00\x00\x00", "a", "\xff", "a long common part/"}
	for _, count := range []int{1, radixKeysMin, 5000} {
		s, seen := newStore(Options{}), map[string]bool{}
		var keys []sortKey
		for len(keys) < count {
			key := ""
			for range 1 + random.IntN(8) {
				key += parts[random.IntN(len(parts))]
			}
			if !seen[key] {
				seen[key] = true
				keys = append(keys, sortKey{cellID: s.cells.allocate(0)})
				s.cells.at(keys[len(keys)-1].cellID).Store(newVersion(versionHeader{}, []byte(key), nil))
			}
		}
		pages := s.cells.load()
		sortKeys(pages, keys, make([]sortKey, count), 0, radixKeysMin)
		require.True(t, slices.IsSortedFunc(keys, func(a, b sortKey) int {
			return bytes.Compare(pages.key(a.cellID), pages.key(b.cellID))
		}))
		require.Len(t, slices.CompactFunc(keys, func(a, b sortKey) bool { return a.cellID == b.cellID }), count)
	}
}

// BenchmarkReplay replays a million puts of new keys in random order, as a restart does, next to
// applying them one entry at a time.
func BenchmarkReplay(b *testing.B) {
	const keys, entryKeys = 1 << 20, 512
	var log [][]byte
	for some := range slices.Chunk(rand.New(rand.NewPCG(1, 2)).Perm(keys), entryKeys) {
		var commands []*Command
		for _, i := range some {
			commands = append(commands, put(fmt.Sprintf("key-%028d", i), fmt.Sprintf("%032d", i)))
		}
		log = append(log, AppendBatch(nil, BatchID{}, commands))
	}
	b.Run("Replay", func(b *testing.B) {
		for b.Loop() {
			replayAll(newMachine(b, Options{Tasks: goroutines{}}), log)
		}
	})
	b.Run("Apply", func(b *testing.B) {
		for b.Loop() {
			m := newMachine(b, Options{})
			for i, data := range log {
				_, _, err := m.Apply(uint64(i+1), data, nil)
				require.NoError(b, err)
			}
		}
	})
}
