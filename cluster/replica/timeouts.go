package replica

// These durations, in nanoseconds, are shared by the production driver and the simulator.
const (
	// HandOverNanos is how long a stopping node tries to transfer leadership.
	HandOverNanos = 2_000_000_000
	// StopNanos bounds a graceful stop, unless the configuration says otherwise.
	StopNanos = 10_000_000_000
	// SealNanos is the idle time after which the log is sealed, so that recovery can tell damage to
	// the last write from a torn write; see storage.Store.Seal.
	SealNanos = 1_000_000_000
	// DiskNanos is the interval between two measurements of free disk space.
	DiskNanos = 1_000_000_000
	// ResendNanos is the delay before a failed snapshot transfer is retried. It also bounds how
	// long an incoming snapshot waits for the transfer from an earlier leader to be aborted.
	ResendNanos = 500_000_000
	// TransferSilenceNanos is the time without progress after which a snapshot transfer is aborted.
	TransferSilenceNanos = 10_000_000_000
)
