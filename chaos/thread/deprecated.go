// Package thread runs functions on a dedicated operating-system thread. It only forwards to an
// internal package.
//
// Deprecated: Nothing in this module uses it.
package thread

import "github.com/lockstepdb/lockstep/internal/lib/process"

// ErrClosed is returned by Run after Close.
var ErrClosed = process.ErrClosed

// Thread is an operating-system thread that exists until it is closed.
type Thread = process.Thread

// New starts a thread.
func New() *Thread { return process.NewThread() }
