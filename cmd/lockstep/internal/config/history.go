package config

import "fmt"

// fixHistoryOfChosenSize turns kv.history-fixed on if the operator has set kv.history-bytes, so
// that this size is that of the MVCC history, whatever the memory. Package host does the same for
// any other size than the default, but cannot see whether the default was set explicitly.
func (e *Effective) fixHistoryOfChosenSize() {
	const bytes, fixed = "kv.history-bytes", "kv.history-fixed"
	e.historyFixedAsWritten = e.Config.KV.HistoryFixed
	if o := e.Origins[bytes]; o.Layer > e.Origins[fixed].Layer {
		e.Config.KV.HistoryFixed, e.Origins[fixed] = true, o
	}
	// The example file lists every default, and so has both settings without choosing a size.
	e.Config.KV.HistoryBytesChosen = e.Origins[bytes].Layer != Default && e.Config.KV.HistoryFixed
}

// HistoryWarnings returns a sentence for each setting of the MVCC history that another setting has
// changed. A default that is merely derived from the memory limit gets no warning.
func (e Effective) HistoryWarnings() (warnings []string) {
	c, _ := resolveDerivedDefaults(e.Config)
	if c.KV.HistoryFixed && !e.historyFixedAsWritten {
		warnings = append(warnings, fmt.Sprintf("setting kv.history-bytes, or shortening kv.history-time, turns on "+
			"kv.history-fixed: a new cluster's history ends at %v or after %v, whichever comes first; "+
			"set kv.history-fixed if you want that, or else remove the setting, and run "+
			"`lockstep kv limits --history-bytes SIZE --history-spare-bytes 2GiB`",
			c.KV.HistoryBytes, c.KV.HistoryTime))
	}
	if e.Origins["kv.history-bytes"].Layer != Default && c.KV.HistoryBytes != e.Config.KV.HistoryBytes {
		warnings = append(warnings, fmt.Sprintf("the memory limit lowers kv.history-bytes from %v to %v",
			e.Config.KV.HistoryBytes, c.KV.HistoryBytes))
	}
	return warnings
}
