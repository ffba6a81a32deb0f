package host

import (
	"fmt"
	"math"
	"reflect"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/kv"
)

// kvBounds are the ends of each setting of the store: what a node opens with, and the nearest
// values beyond.
var kvBounds = []struct {
	key      string
	set      func(*KVConfig, float64)
	in, over []float64
}{
	{"kv.shards", func(k *KVConfig, v float64) { k.Shards = int(v) }, []float64{1, 65536},
		[]float64{0, 3, 65537, 131072}},
	{"kv.key-bytes-max", func(k *KVConfig, v float64) { k.KeyBytesMax = int(v) }, []float64{1, 65535},
		[]float64{0, 65536}},
	{"kv.value-bytes-max", func(k *KVConfig, v float64) { k.ValueBytesMax = Size(v) }, []float64{1, 16 << 20},
		[]float64{0, 16<<20 + 1}},
	{"kv.data-bytes-max", func(k *KVConfig, v float64) { k.DataBytesMax = Size(v) }, []float64{0, 1 << 50},
		[]float64{-1, 1<<50 + 1}},
	{"kv.sessions-max", func(k *KVConfig, v float64) { k.SessionsMax = int(v) }, []float64{1, 65536},
		[]float64{0, 65537}},
	{"kv.session-window", func(k *KVConfig, v float64) { k.SessionWindow = int(v) }, []float64{1, 4096},
		[]float64{0, 4097}},
	{"kv.rebuild-sparse-ratio", func(k *KVConfig, v float64) { k.RebuildSparseRatio = v }, []float64{0, 0.9},
		[]float64{-0.1, 0.91, math.Inf(1)}},
	{"kv.rebuild-operations-min", func(k *KVConfig, v float64) {
		k.RebuildOperationsMin = int(v)
	}, []float64{0, 1 << 30}, []float64{-1, 1<<30 + 1}},
	{"kv.rebuild-deletes-min", func(k *KVConfig, v float64) {
		k.RebuildDeletesMin = int(v)
	}, []float64{0, 1 << 30}, []float64{-1, 1<<30 + 1}},
}

// What passes validation opens, and what does not leaves no directory behind: its settings would be
// fixed for good.
func TestTheStoreTakesWhatValidationLetsThrough(t *testing.T) {
	t.Parallel()
	tried := map[string]bool{}
	for _, b := range kvBounds {
		tried[b.key] = true
		for _, v := range b.in {
			t.Run(fmt.Sprint(b.key, "=", v), func(t *testing.T) {
				m := newGroup(t, 1, func(c *Config) { b.set(&c.KV, v) }).members[0]
				m.start()
				m.awaitReady()
				m.mustPut("k", "v")
			})
		}
		for _, v := range b.over {
			t.Run(fmt.Sprint(b.key, "=", v, " is refused"), func(t *testing.T) {
				m := newGroup(t, 1, func(c *Config) { b.set(&c.KV, v) }).members[0]
				_, err := m.open()
				var refused *ConfigError
				require.ErrorAs(t, err, &refused)
				require.Equal(t, b.key, refused.Field)
				require.NoDirExists(t, m.dir)
			})
		}
	}
	// kv.data-bytes-max is no option of the store, and the options Knobs and Tasks are no settings.
	require.Len(t, tried, reflect.TypeFor[kv.Options]().NumField()-1, "an option of the store has no setting")
}

// Settings that behave the same are recorded as the same text.
func TestEqualSettingsAreRecordedAsEqual(t *testing.T) {
	c := Default()
	written := fixedSettings(&c)
	for _, zero := range []func(*KVConfig){
		func(k *KVConfig) { k.KeyBytesMax = 0 }, func(k *KVConfig) { k.ValueBytesMax = 0 },
		func(k *KVConfig) { k.SessionsMax = 0 }, func(k *KVConfig) { k.SessionWindow = 0 },
	} {
		c = Default()
		zero(&c.KV)
		require.Equal(t, written, fixedSettings(&c))
	}
	c.KV.SessionWindow = 255
	require.NotEqual(t, written, fixedSettings(&c))
}

func TestTheDefaultHistoryFitsASmallMemory(t *testing.T) {
	within := func(memory Size, change func(*KVConfig)) Config {
		c := Default()
		c.MemoryLimit = memory
		change(&c.KV)
		c, _, err := c.WithinMemory()
		again, _, _ := c.WithinMemory()
		require.Equal(t, c, again)
		require.NoError(t, err)
		return c
	}
	large := within(8<<30, func(*KVConfig) {})
	require.EqualValues(t, 256<<20, memoryBudget(&large, 1<<30), "on a small disk")
	require.EqualValues(t, 64<<20, large.KV.HistoryBytes)
	require.EqualValues(t, 4<<30+64<<20, memoryBudget(&large, 1<<40))

	small := within(256<<20, func(*KVConfig) {})
	require.EqualValues(t, 16<<20, small.KV.HistoryBytes)
	require.EqualValues(t, 144<<20, memoryBudget(&small, 1<<40))
	require.EqualValues(t, 2<<30, clusterLimits(&small).HistorySpareBytes)

	chosen := within(256<<20, func(k *KVConfig) { k.HistoryBytes = 100 << 20 })
	require.EqualValues(t, 100<<20, chosen.KV.HistoryBytes, "an operator's choice stays")
	require.Zero(t, clusterLimits(&chosen).HistorySpareBytes)
	chosen = within(256<<20, func(k *KVConfig) { k.HistoryTime = Duration(5 * time.Second) })
	require.Zero(t, clusterLimits(&chosen).HistorySpareBytes, "so the history ends after that time")

	chosen = within(256<<20, func(k *KVConfig) { k.HistoryTime = Duration(time.Hour) })
	require.NotZero(t, clusterLimits(&chosen).HistorySpareBytes, "a longer time makes it no smaller")
	tiny := small
	tiny.Node, tiny.DataDir, tiny.MemoryLimit = 1, "d", 512
	require.ErrorContains(t, tiny.Validate(), "memory-limit")

	greedy := within(256<<20, func(k *KVConfig) { k.DataBytesMax = 240 << 20 })
	require.Equal(t, memoryBudget(&small, 1<<40), memoryBudget(&greedy, 1<<40), "the history does not grow with it")
}
