package config

import (
	"time"

	"github.com/lockstepdb/lockstep/cluster/host"
	"github.com/lockstepdb/lockstep/kv"
)

// applyLegacyHistoryLimits preserves the old meaning of kv.history-bytes and kv.history-time, the
// limits of the MVCC history, for operators who set either of them. Since version 4 of the data
// format the history may also use spare memory; turning kv.history-fixed on prevents that. If only
// the byte limit is set, the old default of kv.history-time is restored too. Package host cannot do
// this, because it cannot see whether a value that equals the default was set explicitly.
func (e *Effective) applyLegacyHistoryLimits() {
	const bytes, age, fixed = "kv.history-bytes", "kv.history-time", "kv.history-fixed"
	if o := e.Origins[bytes]; o.Layer > e.Origins[fixed].Layer && e.Origins[age].Layer == Default {
		earlier := time.Duration(kv.DefaultLimits().HistoryMillis) * time.Millisecond
		e.Config.KV.HistoryTime, e.Origins[age] = host.Duration(earlier), o
	}
	for _, key := range []string{bytes, age} {
		if o := e.Origins[key]; o.Layer > e.Origins[fixed].Layer {
			e.Config.KV.HistoryFixed, e.Origins[fixed] = true, o
		}
	}
}
