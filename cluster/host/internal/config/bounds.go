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
	// valueBytesMax bounds kv.value-bytes-max, below what the store could take: a value fits one peer message many times over.
	valueBytesMax = 16 << 20
	// openEnded is a bound so high that documentation does not name it.
	openEnded = 1 << 50
)

// Bound is the range of a setting that is a number.
type Bound struct {
	Field                  string
	value, Lowest, Highest any
	outside                bool
	upwards                bool // there is no limit that anybody would meet
}

func within[T ~int | ~int64 | ~uint64](field string, v, lowest, highest T) Bound {
	return Bound{field, v, lowest, highest, v < lowest || v > highest, uint64(highest) >= openEnded}
}

// Bounds are those of all numbers but ratios. Validate and the documentation of the settings use them.
func Bounds(c *Config) []Bound {
	r, k, s := &c.Raft, &c.KV, &c.Server
	return []Bound{
		within("memory-limit", c.MemoryLimit, 0, openEnded),

		within("raft.tick", r.Tick, Duration(time.Millisecond), Duration(10*time.Second)),
		within("raft.election-ticks", r.ElectionTicks, 3, 1000),
		within("raft.heartbeat-ticks", r.HeartbeatTicks, 1, r.ElectionTicks-1),
		within("raft.lease-drift", r.LeaseDrift, 0, r.Tick*Duration(r.ElectionTicks)*3/4),
		within("raft.snapshot-entries", r.SnapshotEntries, 0, openEnded),
		within("raft.snapshot-bytes", r.SnapshotBytes, 0, openEnded),
		within("raft.tail-entries", r.TailEntries, 0, openEnded),
		within("raft.tail-bytes", r.TailBytes, 0, openEnded),

		within("storage.segment-bytes", c.Storage.SegmentBytes, 1<<20, storage.SegmentBytesMax),
		within("storage.disk-reserve", c.Storage.DiskReserve, 0, openEnded),
		within("storage.snapshots-kept", c.Storage.SnapshotsKept, 1, 100),

		within("kv.shards", k.Shards, 1, kv.ShardsLimit),
		within("kv.key-bytes-max", k.KeyBytesMax, 1, kv.KeyBytesLimit),
		within("kv.value-bytes-max", k.ValueBytesMax, 1, valueBytesMax),
		within("kv.data-bytes-max", k.DataBytesMax, 0, openEnded),
		within("kv.sessions-max", k.SessionsMax, 1, kv.SessionsLimit),
		within("kv.session-window", k.SessionWindow, 1, kv.SessionWindowLimit),
		within("kv.history-bytes", k.HistoryBytes, 0, openEnded),
		within("kv.history-time", k.HistoryTime, 0, millis(kv.LimitMillisMax)),
		within("kv.txn-operations-max", k.TxnOperationsMax, 1, kv.TxnOperationsLimit),
		within("kv.request-keys-max", k.RequestKeysMax, 0, kv.RequestKeysLimit),
		within("kv.request-key-time", k.RequestKeyTime, 0, millis(kv.LimitMillisMax)),
		within("kv.leases-max", k.LeasesMax, 0, kv.LeasesLimit),
		within("kv.lease-time-min", k.LeaseTimeMin, millis(1), millis(kv.LeaseMillisMax)),
		within("kv.rebuild-operations-min", k.RebuildOperationsMin, 0, kv.RebuildMinLimit),
		within("kv.rebuild-deletes-min", k.RebuildDeletesMin, 0, kv.RebuildMinLimit),

		within("server.request-timeout", s.RequestTimeout, Duration(10*time.Millisecond), Duration(10*time.Minute)),
		within("server.pending-max", s.PendingMax, 1, 1<<22),
		within("server.stop-timeout", s.StopTimeout, Duration(time.Millisecond), Duration(10*time.Minute)),
		within("server.connections-max", s.ConnectionsMax, 1, 1<<20),
		within("server.streams-max", s.StreamsMax, 1, 1<<20),
		within("server.watchers-max", s.WatchersMax, 1, 1<<24),
		within("server.rate-max", s.RateMax, 0, 1<<30),
		within("server.rate-burst", s.RateBurst, 0, 1<<30),
		within("server.header-timeout", s.HeaderTimeout, Duration(10*time.Millisecond), Duration(10*time.Minute)),
		within("server.body-timeout", s.BodyTimeout, Duration(10*time.Millisecond), Duration(time.Hour)),
		within("server.idle-timeout", s.IdleTimeout, Duration(10*time.Millisecond), Duration(24*time.Hour)),
	}
}

// Range says for documentation which values a setting takes that is a number, such as 1..100; empty for others.
func Range(key string) string {
	c := Default()
	for _, s := range Bounds(&c) {
		switch {
		case s.Field != key:
		case s.upwards:
			return "from " + written(s.Lowest)
		default:
			return written(s.Lowest) + ".." + written(s.Highest)
		}
	}
	return ""
}

func written(number any) string {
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
