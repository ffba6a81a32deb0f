package host

import "time"

// Bounds and intervals of the driver that no configuration changes.
const (
	gatheredMax   = 1024                   // requests that are worth no more waiting for others
	gatherTimeMax = 500 * time.Microsecond // the same in time

	meetIntervalMin  = 50 * time.Millisecond // between handshakes with a founding node that is not ready
	meetIntervalMax  = 500 * time.Millisecond
	progressInterval = 2 * time.Second // lines about something that takes long
	reloadInterval   = 2 * time.Second // between looks at files that are read again; a change counts after one to two of them
	statusInterval   = 25 * time.Millisecond
	drainInterval    = 2 * time.Millisecond
	traceFlushMax    = time.Second // sending the last traces when the node ends
	// closeTimeout is how long a node that ends waits for what still runs. Only a disk that hangs takes longer.
	closeTimeout = 10 * time.Second
	// statusPollInterval is how often a transfer or a change of members looks whether this node has heard of it.
	statusPollInterval = 2 * time.Millisecond
)
