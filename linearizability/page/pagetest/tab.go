// Package pagetest is an older name.
//
// Deprecated: nothing in this module uses it.
package pagetest

import (
	"testing"

	"github.com/lockstepdb/lockstep/internal/lib/page/pagetest"
)

type (
	// Screen is what a page is opened on.
	Screen = pagetest.Screen
	// Tab shows one page after the other.
	Tab = pagetest.Tab
)

// Laptop is the smallest screen on which a page must show what matters without scrolling.
var Laptop = pagetest.Laptop

// Start starts a browser.
func Start(t *testing.T) *Tab { return pagetest.Start(t) }
