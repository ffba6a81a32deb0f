// Package thread is an older name.
//
// Deprecated: nothing in this module uses it.
package thread

import "github.com/lockstepdb/lockstep/internal/lib/process"

// ErrClosed is returned for work that comes after Close.
var ErrClosed = process.ErrClosed

// Thread is an operating-system thread that is kept.
type Thread = process.Thread

// New starts a thread.
func New() *Thread { return process.NewThread() }
