// Package wait provides a sleep that a context can cancel.
package wait

import (
	"context"
	"time"
)

// For sleeps for d. It returns false if the context has ended or ends meanwhile.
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
