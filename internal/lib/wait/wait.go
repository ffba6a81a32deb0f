// Package wait waits, unless there is no reason to any more.
package wait

import (
	"context"
	"time"
)

// For waits so long, and returns false if the context has ended or ends meanwhile.
func For(ctx context.Context, d time.Duration) bool {
	if d <= 0 {
		return ctx.Err() == nil
	}
	t := time.NewTimer(d)
	defer t.Stop()
	select {
	case <-t.C:
		return true
	case <-ctx.Done():
		return false
	}
}
