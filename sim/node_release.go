package sim

// upgrade stops the process, and starts the newest release after downtime nanoseconds.
func (p *process) upgrade(downtime int64) { p.beginShutdown(downtime) }
