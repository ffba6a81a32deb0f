// Package closed gives tests addresses that refuse connections.
//
// Deprecated: This package only serves Lockstep's own tests, and has moved below internal.
package closed

import (
	"testing"

	"github.com/lockstepdb/lockstep/internal/testutil/closed"
)

// Address returns a loopback address that refuses connections until the test ends.
func Address(t testing.TB) string {
	t.Helper()
	return closed.Address(t)
}

// Bind returns a loopback address that refuses connections until free is called.
func Bind() (address string, free func(), err error) { return closed.Bind() }
