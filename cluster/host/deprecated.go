package host

// HistoryLimit returns the effective value of kv.history-bytes on this machine.
//
// Deprecated: Use Config.WithinMemory, which also considers memory-limit.
func HistoryLimit(configured Size) Size {
	c := Default()
	c.KV.HistoryBytes = configured
	c, _, _ = c.WithinMemory() // if the memory size is unknown, the setting is unchanged
	return c.KV.HistoryBytes
}
