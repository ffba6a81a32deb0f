package host

import "time"

// Limits and intervals that are not configurable.
const (
	// gatherRequestsMax is the batch size at which queue.gather stops waiting for more requests.
	gatherRequestsMax = 1024
	gatherTimeMax     = 500 * time.Microsecond // the longest wait for more requests
	// busyYieldMin is the duration of a yield which shows that the node's CPUs are busy.
	busyYieldMin = 200 * time.Microsecond

	progressInterval = 2 * time.Second // between log lines about the progress of a slow operation
	// reloadInterval is how often the certificate and access files are checked. A change takes
	// effect after one to two intervals.
	reloadInterval = 2 * time.Second
	// tlsProbeInterval is the pause between test handshakes with the peers. It must exceed
	// reloadInterval, by which the reloads of two nodes can differ.
	tlsProbeInterval = 3 * time.Second
	statusInterval   = 25 * time.Millisecond
	drainInterval    = 2 * time.Millisecond
	traceFlushMax    = time.Second // for exporting the last traces at shutdown
	// closeTimeout is how long a stopping node waits for its goroutines. Only a hanging disk takes
	// longer.
	closeTimeout = 10 * time.Second
	// waitingLogEvery is the interval at which a node repeats why it can't continue by itself.
	waitingLogEvery = 30 * time.Second
	// rebindTimeMax is how long Serve tries to get its ports back for the next Host.
	rebindTimeMax  = 10 * time.Second
	rebindInterval = 10 * time.Millisecond
	// statusPollInterval is how often awaitStatus checks the status.
	statusPollInterval = 2 * time.Millisecond
)
