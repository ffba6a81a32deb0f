package storage

import (
	"runtime"
	"testing"
	"weak"

	"github.com/stretchr/testify/require"
)

func TestALoadedEntryKeepsFewOthersAlive(t *testing.T) {
	l, large := entryLoader{bytes: 1 << 30}, rawEntry{data: make([]byte, spanBytesMax)}
	first := weak.Make(&l.copyEntry(large).Data[0])
	second := l.copyEntry(large)
	runtime.GC()
	require.Nil(t, first.Value())
	runtime.KeepAlive(second)
}

func TestEntriesAboveTheSnapshotDoNotCountAsTail(t *testing.T) {
	spans := entrySpans{
		{end: 100, first: 1, last: 10},
		{end: 100, first: 11, last: 20},
		{end: 100, first: 21, last: 30},
	}
	require.EqualValues(t, 1, spans.firstToLoad(10, 100))
	require.EqualValues(t, 11, spans.firstToLoad(10, 99))
}
