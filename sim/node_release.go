package sim

// upgrade stops the process, and starts the newest release after downtime nanoseconds.
func (p *process) upgrade(downtime int64) { p.beginShutdown(downtime) }

// downgrade stops the process, and starts the plan's older release after downtime nanoseconds.
func (p *process) downgrade(downtime int64) { p.beginShutdown(downtime) }

// releaseOperator upgrades the nodes, and asks for the switch to the newest format version.
type releaseOperator struct{}
