// Package timeout limits the real time of a simulated run, so that one that hangs is reported.
package timeout

import (
	"context"
	"time"
)

// steps is the number of waits into which AfterRunning divides its duration.
const steps = 100

// AfterRunning returns a channel that is closed when this process has run for d, or after a call of
// cancel. A stop of the process, as by Ctrl-Z or in a paused container, counts for at most a
// hundredth of d. A plain timer would fire as soon as the process continues, and fail healthy runs.
func AfterRunning(d time.Duration) (expired <-chan struct{}, cancel func()) {
	ctx, cancel := context.WithCancel(context.Background())
	go func() {
		defer cancel()
		for range steps {
			select {
			case <-ctx.Done():
				return
			case <-time.After(d / steps):
			}
		}
	}()
	return ctx.Done(), cancel
}
