package kv

import (
	"cmp"
	"fmt"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func machineWithNumberedKeys(tb testing.TB, keys int) *Machine {
	m := newMachine(tb, Options{})
	for i := range keys {
		applyAll(tb, m, put(fmt.Sprintf("k%07d", i), "old"))
	}
	return m
}

// Without a history, each write compacts the revision at which the cursor has verified its keys.
func TestACursorRunsConcurrentlyWithCompactions(t *testing.T) {
	const keys = 2000
	m := machineWithNumberedKeys(t, keys)
	cursor := NewRangeCursor(Range{Key: []byte("k"), End: []byte("l"), Limit: keys - 100})
	var read atomic.Int64
	readPart := func() error {
		r := cursor.Rest()
		r.Limit = min(r.Limit, 20)
		part, err := m.Range(&r)
		for i, item := range part.Items {
			assert.Equal(t, fmt.Sprintf("k%07d=old", int(read.Load())+i), fmt.Sprintf("%s=%s", item.Key, item.Value))
		}
		cursor.Advance(&part)
		read.Add(int64(len(part.Items)))
		return err
	}
	require.NoError(t, readPart())

	var done atomic.Bool
	var reader sync.WaitGroup
	applyAll(t, m, put("other", ""))
	reader.Go(func() {
		defer done.Store(true)
		for !cursor.Done() && assert.NoError(t, readPart()) {
		}
	})
	// The writer changes keys that were read or are beyond the limit, and adds keys everywhere.
	for i := 0; !done.Load(); i++ {
		added := fmt.Sprintf("k%07d+", i*7%keys)
		applyAll(t, m, put(fmt.Sprintf("k%07d", read.Load()-1), "new"), put(added, "new"),
			remove(fmt.Sprintf("k%07d", keys-1-i%100)), remove(fmt.Sprintf("k%07d+", i*3%keys)))
		m.Maintain(10)
	}
	reader.Wait()
	require.EqualValues(t, keys-100, read.Load())
}

func TestACursorDoesNotContinueInAnOlderState(t *testing.T) {
	older, newer := machineWithNumberedKeys(t, 2), machineWithNumberedKeys(t, 2)
	applyAll(t, newer, put("k0000001", "new"))
	cursor := NewRangeCursor(Range{Key: []byte("k"), End: []byte("l"), BytesMax: 1})
	part, err := newer.Range(new(cursor.Rest()))
	require.NoError(t, err)
	cursor.Advance(&part)
	_, err = older.Range(new(cursor.Rest()))
	require.Equal(t, &FutureRevisionError{Requested: 3, Newest: 2}, err)
}

// BenchmarkRangeCursor reads a million keys in parts of 4,096. With "compacted", each part has to
// verify the remaining keys again, which is the worst case.
func BenchmarkRangeCursor(b *testing.B) {
	const keys = 1_000_000
	m := machineWithNumberedKeys(b, keys)
	for _, c := range []struct {
		name           string
		limit, compact int // a write follows each of the first compact parts
	}{{"plain", 0, 0}, {"limited", keys - 1, 0}, {"compacted once", 0, 1}, {"compacted", 0, keys}} {
		b.Run(c.name, func(b *testing.B) {
			for b.Loop() {
				cursor := NewRangeCursor(Range{Key: []byte("k"), End: []byte("l"), Limit: c.limit})
				for parts := 0; !cursor.Done(); parts++ {
					r := cursor.Rest()
					r.Limit = min(cmp.Or(r.Limit, 4096), 4096)
					part, err := m.Range(&r)
					require.NoError(b, err)
					cursor.Advance(&part)
					if parts < c.compact {
						applyAll(b, m, put("other", ""))
					}
				}
			}
		})
	}
}
