package kv

import (
	"github.com/lockstepdb/lockstep/internal/lib/knobs"
	"github.com/lockstepdb/lockstep/internal/lib/tasks"
)

// These are the highest values that the options may have. A snapshot is validated against these
// bounds instead of the configured options, so that lowering an option does not make existing data
// unreadable.
const (
	ShardsLimit        = 1 << 16
	KeyBytesLimit      = 1<<16 - 1
	ValueBytesLimit    = 64 << 20
	SessionsLimit      = 1 << 16
	SessionWindowLimit = 1 << 12
	// RebuildMinLimit bounds RebuildOperationsMin and RebuildDeletesMin.
	RebuildMinLimit = 1 << 30
	// RebuildSparseRatioLimit bounds RebuildSparseRatio. Rebuilding a nearly full shard gains
	// nothing.
	RebuildSparseRatioLimit = 0.9
)

// Options configures a Machine. A zero field takes its default. All nodes of a cluster must have
// the same session limits and the same key and value bounds: these affect results, so a node with
// other values diverges.
type Options struct {
	// Shards is the number of hash table shards: a power of two, 1..ShardsLimit; default 128. More
	// shards reduce lock contention and the pause for growing a table, and cost a few hundred bytes
	// each. May differ between nodes.
	Shards int
	// KeyBytesMax is 1..KeyBytesLimit; default 1,024. Longer keys are Invalid.
	KeyBytesMax int
	// ValueBytesMax is 1..ValueBytesLimit; default 1 MiB. Longer values are Invalid.
	ValueBytesMax int
	// SessionsMax is 1..SessionsLimit; default 4,096. Opening one more session evicts the least
	// recently used one, by log order. See SessionBytesMax for their memory.
	SessionsMax int
	// SessionWindow is the most unacknowledged sequence numbers in one session:
	// 1..SessionWindowLimit; default 1,024.
	SessionWindow int
	// A shard's hash table is rebuilt in the background when three conditions hold since its last
	// rebuild. It saw at least RebuildOperationsMin writes (default 512). At least
	// RebuildDeletesMin of them were deletes (default 256). And it holds fewer keys than
	// RebuildSparseRatio (above 0, at most 0.9, default 0.5) times its peak. A higher ratio frees
	// memory sooner and copies more. May differ between nodes.
	RebuildSparseRatio   float64
	RebuildOperationsMin int
	RebuildDeletesMin    int
	// Knobs lowers internal limits, for the simulator. It is nil in production.
	Knobs *knobs.Set
	// Tasks lets a Restorer and Machine.Replay use other CPUs. If it is nil, they use none.
	Tasks tasks.Runner
}

// WithDefaults returns the options with zero fields replaced by their defaults.
func (o Options) WithDefaults() Options {
	defaultTo(&o.Shards, 128)
	defaultTo(&o.KeyBytesMax, 1<<10)
	defaultTo(&o.ValueBytesMax, 1<<20)
	defaultTo(&o.SessionsMax, 4096)
	defaultTo(&o.SessionWindow, 1024)
	defaultTo(&o.RebuildSparseRatio, 0.5)
	defaultTo(&o.RebuildOperationsMin, 512)
	defaultTo(&o.RebuildDeletesMin, 256)
	return o
}

func defaultTo[T int | float64](field *T, value T) {
	if *field == 0 {
		*field = value
	}
}

// Validate returns an *OptionError for the first option that is out of bounds. Zero fields take
// their defaults.
func (o Options) Validate() error {
	o = o.WithDefaults()
	for _, bound := range []struct {
		option     string
		value, max int
		bounds     string
	}{
		{"Shards", o.Shards, ShardsLimit, "a power of two, 1..65,536"},
		{"KeyBytesMax", o.KeyBytesMax, KeyBytesLimit, "1..65,535"},
		{"ValueBytesMax", o.ValueBytesMax, ValueBytesLimit, "1..67,108,864"},
		{"SessionsMax", o.SessionsMax, SessionsLimit, "1..65,536"},
		{"SessionWindow", o.SessionWindow, SessionWindowLimit, "1..4,096"},
		{"RebuildOperationsMin", o.RebuildOperationsMin, RebuildMinLimit, "1..1,073,741,824"},
		{"RebuildDeletesMin", o.RebuildDeletesMin, RebuildMinLimit, "1..1,073,741,824"},
	} {
		if bound.value < 1 || bound.value > bound.max {
			return &OptionError{bound.option, bound.value, bound.bounds}
		}
	}
	if o.Shards&(o.Shards-1) != 0 {
		return &OptionError{"Shards", o.Shards, "a power of two, 1..65,536"}
	}
	if !(o.RebuildSparseRatio > 0 && o.RebuildSparseRatio <= RebuildSparseRatioLimit) {
		return &OptionError{"RebuildSparseRatio", o.RebuildSparseRatio, "above 0, at most 0.9"}
	}
	return nil
}

// SessionBytesMax returns the worst-case memory of the session table, when every session stores
// SessionWindow results: 235 MB with the defaults. Sessions with fewer requests in flight take
// less. A snapshot in progress may double the amount.
func (o Options) SessionBytesMax() int {
	o = o.WithDefaults()
	return o.SessionsMax * (sessionBytes + ringLength(o.SessionWindow)*outcomeBytes)
}
