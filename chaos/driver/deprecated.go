package driver

import (
	"context"
	"time"

	"github.com/lockstepdb/lockstep/internal/lib/wait"
)

// Pause sleeps for d, and returns the context's error if ctx is done first.
//
// Deprecated: Nothing in this module uses it.
func Pause(ctx context.Context, d time.Duration) error {
	if wait.For(ctx, d) {
		return nil
	}
	return ctx.Err()
}

// Rotter is the former name of Corrupter.
//
// Deprecated: Use Corrupter.
type Rotter = Corrupter
