package replica

// Times that every driver keeps, in nanoseconds: on a real machine and in a simulated one.
const (
	// HandOverNanos is how long a node that stops tries to hand leadership over.
	HandOverNanos = 2_000_000_000
	// StopNanos bounds a graceful stop, unless the configuration says otherwise.
	StopNanos = 10_000_000_000
	// SealNanos without a write have the log sealed.
	SealNanos = 1_000_000_000
	// DiskNanos pass between two looks at free disk.
	DiskNanos = 1_000_000_000
	// ResendNanos pass before a snapshot that could not be sent is sent again, and bound how long one waits for another one to give way.
	ResendNanos = 500_000_000
	// TransferSilenceNanos without progress end the transfer of a snapshot.
	TransferSilenceNanos = 10_000_000_000
)
