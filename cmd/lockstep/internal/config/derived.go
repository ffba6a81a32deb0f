package config

import (
	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/host"
	"github.com/lockstepdb/lockstep/kv"
)

// resolveDerivedDefaults replaces each zero that means "derive the value" with the value that a
// node would use. The map explains each replaced value, by key. If the machine's memory size is
// unknown, the limits that depend on it stay zero; a node reports that when it starts.
func resolveDerivedDefaults(c host.Config) (host.Config, map[string]string) {
	c, why, _ := c.WithinMemory()
	if c.Raft.LeaseDrift == 0 {
		node := cluster.Config{TickNanos: int64(c.Raft.Tick), ElectionTicks: c.Raft.ElectionTicks}.WithDefaults()
		c.Raft.LeaseDrift, why["raft.lease-drift"] = host.Duration(node.LeaseDriftNanos),
			"an eighth of the election timeout"
	}
	store := kv.Options{}.WithDefaults()
	for key, zero := range map[string]bool{
		"kv.rebuild-sparse-ratio":   replaceZero(&c.KV.RebuildSparseRatio, store.RebuildSparseRatio),
		"kv.rebuild-operations-min": replaceZero(&c.KV.RebuildOperationsMin, store.RebuildOperationsMin),
		"kv.rebuild-deletes-min":    replaceZero(&c.KV.RebuildDeletesMin, store.RebuildDeletesMin),
	} {
		if zero {
			why[key] = "the store's default"
		}
	}
	return c, why
}

// replaceZero sets *field to value if *field is 0, and reports whether it did.
func replaceZero[T int | float64](field *T, value T) (replaced bool) {
	if *field != 0 {
		return false
	}
	*field = value
	return true
}
