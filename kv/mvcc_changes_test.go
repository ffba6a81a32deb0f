package kv

import (
	"fmt"
	"slices"
	"strconv"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/lockstepdb/lockstep/internal/testutil/short"
)

// changeLog is a machine with the plain list of everything that changed in it.
type changeLog struct {
	m    *Machine
	now  map[string]KeyValue
	list []Change
}

func newChangeLog(t require.TestingT) *changeLog {
	m, _ := newVersion2Machine(t, Options{Shards: 2}, DefaultLimits())
	return &changeLog{m: m, now: map[string]KeyValue{}}
}

// write applies a transaction that deletes all keys below the given one, and puts others. It is
// applied in steps, during which no reader may see a part of it.
func (l *changeLog) write(t require.TestingT, below string, puts []string) {
	revision, before := l.m.Revision()+1, len(l.list)
	ops := []Op{}
	if below != "" {
		ops = append(ops, opDelete("\x00", below))
		keys := []string{}
		for key := range l.now {
			if key < below {
				keys = append(keys, key)
			}
		}
		slices.Sort(keys)
		for _, key := range keys {
			was := l.now[key]
			l.list = append(l.list, Change{
				KeyValue: KeyValue{[]byte(key), Item{ModRevision: revision}}, Deleted: true, Previous: &was,
			})
			delete(l.now, key)
		}
	}
	for _, key := range puts {
		value := []byte(strconv.Itoa(len(l.list)))
		ops = append(ops, Op{Kind: OpPut, Key: []byte(key), Value: value})
		c := Change{
			KeyValue: KeyValue{
				[]byte(key), Item{Value: value, CreateRevision: revision, ModRevision: revision, Version: 1},
			},
		}
		if was, there := l.now[key]; there {
			c.Previous, c.CreateRevision, c.Version = &was, was.CreateRevision, was.Version+1
		}
		l.list, l.now[key] = append(l.list, c), c.KeyValue
	}
	newest, err := l.m.Changes(revision - 1)
	require.NoError(t, err)
	require.NoError(t, l.m.Begin(l.m.Applied()+1,
		AppendTimedBatch(nil, BatchID{}, 0, []*Command{transaction(ops...)}), nil))
	for {
		require.False(t, newest.Next())
		if done, _, results := l.m.Continue(2); done {
			require.Equal(t, OK, results[0].Status)
			break
		}
		l.m.Maintain(3)
	}
	require.Equal(t, len(l.list) > before, newest.Next() || l.m.Compacted() >= revision)
}

// after returns the changes that a reader must see if it starts after a revision.
func (l *changeLog) after(revision uint64) []Change {
	return l.list[slices.IndexFunc(append(slices.Clone(l.list),
		Change{ModRevision: 1 << 60}), func(c Change) bool {
		return c.ModRevision > revision
	}):]
}

// requireChanges checks that a reader sees these changes, and the end of each revision.
func requireChanges(t require.TestingT, want []Change, r *ChangeReader) {
	for i := range want {
		require.True(t, r.Next(), "%d of %d changes: %v", i, len(want), r.Err())
		require.Equal(t, want[i], *r.Change())
		require.Equal(t, i == len(want)-1 || want[i+1].ModRevision > want[i].ModRevision, r.Last())
		if i%3 == 0 {
			again := r.Before()
			require.True(t, again.Next())
			require.Equal(t, want[i], *again.Change())
		}
	}
	require.False(t, r.Next())
	require.NoError(t, r.Err())
}

func TestChangesAgainstThePlainList(t *testing.T) {
	short.SkipRace(t, "computes in one goroutine")
	rapid.Check(t, func(t *rapid.T) {
		l := newChangeLog(t)
		reader, err := l.m.Changes(0) // it continues from time to time
		require.NoError(t, err)
		read := uint64(0)
		t.Repeat(map[string]func(*rapid.T){
			"write": func(t *rapid.T) {
				for range rapid.IntRange(1, 100).Draw(t, "transactions") {
					puts := rapid.SliceOfNDistinct(rapid.SampledFrom([]string{"e", "f", "g"}), 0, 3,
						rapid.ID).Draw(t, "puts")
					below := rapid.SampledFrom([]string{"", "", "b", "e"}).Draw(t, "below")
					if below == "" {
						puts = append(puts, rapid.SliceOfNDistinct(rapid.SampledFrom([]string{"a", "b", "c", "d"}), 1,
							4, rapid.ID).Draw(t, "more puts")...)
					}
					l.write(t, below, puts)
				}
			},
			"compact": func(t *rapid.T) {
				apply(t, l.m, &Command{
					Kind: Compact, Revision: rapid.Uint64Range(0, l.m.Revision()).Draw(t, "revision"),
				})
			},
			"snapshot": func(t *rapid.T) {
				l.m = throughSnapshot(t, l.m)
				if reader, err = l.m.Changes(read); err != nil {
					require.Less(t, read, l.m.Compacted())
					read = l.m.Compacted()
					reader, err = l.m.Changes(read)
					require.NoError(t, err)
				}
			},
			"continue": func(t *rapid.T) {
				want := l.after(read)
				if len(want) > 0 && want[0].ModRevision <= l.m.Compacted() {
					for reader.Next() {
						require.Equal(t, want[0], *reader.Change(), "what is not forgotten may be read")
						want = want[1:]
					}
					if len(want) > 0 {
						var compacted *CompactedError
						require.ErrorAs(t, reader.Err(), &compacted)
						require.Equal(t, l.m.Compacted(), compacted.Oldest)
					}
					read = l.m.Revision()
					reader, err = l.m.Changes(read)
					require.NoError(t, err)
					return
				}
				requireChanges(t, want, &reader)
				read = l.m.Revision()
			},
			"": func(t *rapid.T) {
				oldest := l.m.OldestChange()
				retained, err := l.m.RetainedChanges(oldest - 1)
				require.NoError(t, err)
				requireChanges(t, l.after(oldest-1), &retained)

				after := rapid.Uint64Range(0, l.m.Revision()+2).Draw(t, "after")
				r, err := l.m.Changes(after)
				if after < l.m.Compacted() {
					require.Equal(t, &CompactedError{after, l.m.Compacted()}, err)
					return
				}
				require.NoError(t, err)
				requireChanges(t, l.after(after), &r)
			},
		})
	})
}

func TestChangesAtTheFloor(t *testing.T) {
	const keys = 10
	deleted := func(valueBytes int) *Machine {
		m, _ := newVersion2Machine(t, Options{}, DefaultLimits())
		for i := range byte(keys) {
			apply(t, m, &Command{Kind: Put, Key: []byte{'k', i}, Value: make([]byte, valueBytes)})
		}
		apply(t, m, transaction(opDelete("k", "l")))
		apply(t, m, &Command{Kind: Compact, Revision: keys + 1})
		maintainWhileIdle(m.Maintain)
		return m
	}
	m := deleted(1)
	_, err := m.RetainedChanges(keys - 1)
	require.Equal(t, &CompactedError{keys - 1, keys + 1}, err)
	r, err := m.RetainedChanges(keys)
	require.NoError(t, err)
	for range keys {
		require.True(t, r.Next() && r.Deleted())
	}

	apply(t, m, &Command{Kind: Put, Key: []byte("k")})
	m.autoCompact(1<<20, 1, m.logMillis+2) // the store is idle until its history has ended
	maintainWhileIdle(m.Maintain)
	require.Equal(t, []uint64{keys + 2, keys + 2}, []uint64{m.Compacted(), m.OldestChange()})

	late, err := New(Options{})
	require.NoError(t, err)
	for range keys + 1 {
		apply(t, late, &Command{Kind: Put, Key: []byte("k")})
	}
	limits := DefaultLimits()
	apply(t, late, &Command{Kind: Upgrade, Limits: &limits})

	for name, m := range map[string]*Machine{
		"from a snapshot": throughSnapshot(t, deleted(1)), "too large": deleted(floorBytesMax / keys),
		"before the history began": late,
	} {
		_, err := m.RetainedChanges(keys)
		require.Equal(t, &CompactedError{keys, keys + 1}, err, name)
		require.Zero(t, m.retainedBytes, name)
	}
}

// Clients read, and then watch from the revision of the response.
func TestTheNewestRevisionStaysWhateverItsSize(t *testing.T) {
	const keys = 10
	limits := DefaultLimits()
	limits.HistoryBytes = 1 << 20
	m, _ := newVersion2Machine(t, Options{}, limits)
	for i := range byte(keys) {
		apply(t, m, &Command{Kind: Put, Key: []byte{'k', i}, Value: make([]byte, floorBytesMax/keys)})
	}
	apply(t, m, transaction(opDelete("k", "l")))
	maintainWhileIdle(m.Maintain)
	require.Equal(t, []uint64{keys + 1, keys + 1}, []uint64{m.Compacted(), m.OldestChange()})

	apply(t, m, &Command{Kind: Put, Key: []byte("k")})
	maintainWhileIdle(m.Maintain)
	require.EqualValues(t, ItemOverheadBytes, m.retainedBytes, "the next write frees it")
}

// A concurrent reader gets each revision completely and once, or learns that the floor has
// overtaken it.
func TestChangesBesideTheWriter(t *testing.T) {
	limits := DefaultLimits()
	limits.HistoryBytes = 100 << 10
	m, _ := newVersion2Machine(t, Options{}, limits)
	transactions := short.Pick[uint64](3_000, 20_000)
	var readers sync.WaitGroup
	complete := make([]int, 3)
	for i := range complete {
		readers.Go(func() {
			after, inside := uint64(0), 0
			r, err := m.Changes(after)
			for after < transactions {
				if err == nil && r.Next() {
					inside++
					if want := fmt.Sprintf("%d", r.Revision()); r.Revision() != after+1 ||
						string(r.Change().Value) != want {
						t.Errorf("revision %d with %q comes after %d", r.Revision(), r.Change().Value, after)
						return
					}
					if r.Last() {
						if inside != len(fewKeys) {
							t.Errorf("revision %d has %d changes", r.Revision(), inside)
							return
						}
						after, inside = after+1, 0
						complete[i]++
					}
					continue
				}
				if err == nil {
					err = r.Err()
				}
				if err != nil {
					oldest := err.(*CompactedError).Oldest
					if oldest <= after {
						t.Errorf("compacted at %d, but the floor is %d", after, oldest)
						return
					}
					after, inside = oldest, 0
					r, err = m.Changes(after)
				}
			}
		})
	}
	for i := range transactions {
		ops := []Op{}
		for _, key := range fewKeys {
			ops = append(ops, Op{Kind: OpPut, Key: []byte(key), Value: fmt.Appendf(nil, "%d", i+1)})
		}
		apply(t, m, transaction(ops...))
		if i%1000 == 0 {
			throughSnapshot(t, m)
		}
	}
	readers.Wait()
	require.NotZero(t, slices.Max(complete))
}

func TestOnlyAClientCompactsByRequest(t *testing.T) {
	m := newMeteredMachine(t, Options{})
	m.steps(put("a", "1"), put("b", "2"), &Command{Kind: Compact, Revision: 1})
	own := AppendBatch(nil, BatchID{}, []*Command{{Kind: Compact, Revision: 2}})
	_, _, err := m.Apply(m.Applied()+1, own, nil)
	require.NoError(t, err)
	require.EqualValues(t, 2, m.Compacted())
	require.EqualValues(t, 1, m.CompactedByRequest())
}
