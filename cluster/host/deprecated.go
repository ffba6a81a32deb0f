package host

// HistoryLimit is what kv.history-bytes amounts to on this machine.
//
// Deprecated: Use Config.WithinMemory, which also considers memory-limit.
func HistoryLimit(configured Size) Size {
	c := Default()
	c.KV.HistoryBytes = configured
	c, _, _ = c.WithinMemory() // if the memory is unknown, the setting stays as it is
	return c.KV.HistoryBytes
}
