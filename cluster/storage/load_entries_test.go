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
