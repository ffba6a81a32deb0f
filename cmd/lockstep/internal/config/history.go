package config

import (
	"time"

	"github.com/lockstepdb/lockstep/cluster/host"
	"github.com/lockstepdb/lockstep/kv"
)

// applyLegacyHistoryLimits gives an operator who sets a limit of the history what releases before version 4 of
// the data did: these two limits only, and the earlier default for the time. Package host can't
// see whether a setting with the default's value was chosen.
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
