package config

import (
	"fmt"
	"strings"
	"time"

	"github.com/lockstepdb/lockstep/cluster/storage"
	"github.com/lockstepdb/lockstep/internal/lib/human"
	"github.com/lockstepdb/lockstep/kv"
)

const (
	// valueBytesMax is the upper bound of kv.value-bytes-max. It is below what the state machine
	// supports, so that a value fits into one peer message several times.
	valueBytesMax = 16 << 20
	// unbounded is an upper bound so high that the documentation omits it.
	unbounded = 1 << 50
)

// Bound is the inclusive range of a numeric setting, together with its current value.
type Bound struct {
	Field                  string
	value, Lowest, Highest any
	// violated is set if value is outside the range.
	violated  bool
	openEnded bool // the documentation omits Highest
}

func newBound[T ~int | ~int64 | ~uint64](field string, v, lowest, highest T) Bound {
	return Bound{field, v, lowest, highest, v < lowest || v > highest, uint64(highest) >= unbounded}
}

// Bounds returns the ranges of all numeric settings except the ratios. Both Validate and Range use
// them.
func Bounds(c *Config) []Bound {
	r, k, s := &c.Raft, &c.KV, &c.Server
	return []Bound{
		newBound("memory-limit", c.MemoryLimit, 0, unbounded),

		newBound("raft.tick", r.Tick, Duration(time.Millisecond), Duration(10*time.Second)),
		newBound("raft.election-ticks", r.ElectionTicks, 3, 1000),
		newBound("raft.heartbeat-ticks", r.HeartbeatTicks, 1, r.ElectionTicks-1),
		newBound("raft.lease-drift", r.LeaseDrift, 0, r.Tick*Duration(r.ElectionTicks)*3/4),
		newBound("raft.snapshot-entries", r.SnapshotEntries, 0, unbounded),
		newBound("raft.snapshot-bytes", r.SnapshotBytes, 0, unbounded),
		newBound("raft.tail-entries", r.TailEntries, 0, unbounded),
		newBound("raft.tail-bytes", r.TailBytes, 0, unbounded),

		newBound("storage.segment-bytes", c.Storage.SegmentBytes, 1<<20, storage.SegmentBytesMax),
		newBound("storage.disk-reserve", c.Storage.DiskReserve, 0, unbounded),
		newBound("storage.snapshots-kept", c.Storage.SnapshotsKept, 1, 100),

		newBound("kv.shards", k.Shards, 1, kv.ShardsLimit),
		newBound("kv.key-bytes-max", k.KeyBytesMax, 1, kv.KeyBytesLimit),
		newBound("kv.value-bytes-max", k.ValueBytesMax, 1, valueBytesMax),
		newBound("kv.data-bytes-max", k.DataBytesMax, 0, unbounded),
		newBound("kv.sessions-max", k.SessionsMax, 1, kv.SessionsLimit),
		newBound("kv.session-window", k.SessionWindow, 1, kv.SessionWindowLimit),
		newBound("kv.history-bytes", k.HistoryBytes, 0, unbounded),
		newBound("kv.history-time", k.HistoryTime, 0, millis(kv.LimitMillisMax)),
		newBound("kv.txn-operations-max", k.TxnOperationsMax, 1, kv.TxnOperationsLimit),
		newBound("kv.request-keys-max", k.RequestKeysMax, 0, kv.RequestKeysLimit),
		newBound("kv.request-key-time", k.RequestKeyTime, 0, millis(kv.LimitMillisMax)),
		newBound("kv.leases-max", k.LeasesMax, 0, kv.LeasesLimit),
		newBound("kv.lease-time-min", k.LeaseTimeMin, millis(1), millis(kv.LeaseMillisMax)),
		newBound("kv.rebuild-operations-min", k.RebuildOperationsMin, 0, kv.RebuildMinLimit),
		newBound("kv.rebuild-deletes-min", k.RebuildDeletesMin, 0, kv.RebuildMinLimit),

		newBound("server.request-timeout", s.RequestTimeout, Duration(10*time.Millisecond), Duration(10*time.Minute)),
		newBound("server.pending-max", s.PendingMax, 0, 1<<22),
		newBound("server.stop-timeout", s.StopTimeout, Duration(time.Millisecond), Duration(10*time.Minute)),
		newBound("server.connections-max", s.ConnectionsMax, 0, 1<<20),
		newBound("server.streams-max", s.StreamsMax, 1, 1<<20),
		newBound("server.watchers-max", s.WatchersMax, 1, 1<<24),
		newBound("server.etcd-txn-operations-max", s.EtcdTxnOperationsMax, 0, kv.TxnOperationsLimit),
		newBound("server.rate-max", s.RateMax, 0, 1<<30),
		newBound("server.rate-burst", s.RateBurst, 0, 1<<30),
		newBound("server.header-timeout", s.HeaderTimeout, Duration(10*time.Millisecond), Duration(10*time.Minute)),
		newBound("server.body-timeout", s.BodyTimeout, Duration(10*time.Millisecond), Duration(time.Hour)),
		newBound("server.idle-timeout", s.IdleTimeout, Duration(10*time.Millisecond), Duration(24*time.Hour)),
	}
}

// Range returns the allowed values of a numeric setting for documentation, such as "1..100". For
// other keys it returns "".
func Range(key string) string {
	c := Default()
	for _, s := range Bounds(&c) {
		switch {
		case s.Field != key:
		case s.openEnded:
			return "from " + formatNumber(s.Lowest)
		default:
			return formatNumber(s.Lowest) + ".." + formatNumber(s.Highest)
		}
	}
	return ""
}

func formatNumber(number any) string {
	switch n := number.(type) {
	case int:
		return human.Thousands(n)
	case uint64:
		return human.Thousands(n)
	case Duration:
		return strings.Replace(strings.Replace(n.String(), "m0s", "m", 1), "h0m", "h", 1)
	}
	return fmt.Sprint(number)
}
