// Package pagetest forwards to the internal package that opens pages in a browser for tests. It
// exists only so that programs that import it still compile.
//
// Deprecated: nothing in this module uses it.
package pagetest

import (
	"testing"

	"github.com/lockstepdb/lockstep/internal/lib/page/pagetest"
)

type (
	// Screen is the viewport size and colour scheme in which a page is opened.
	Screen = pagetest.Screen
	// Tab is a browser tab that opens one page after another.
	Tab = pagetest.Tab
)

// Laptop is the smallest screen on which a page must show what matters without scrolling.
var Laptop = pagetest.Laptop

// Start starts a browser.
func Start(t *testing.T) *Tab { return pagetest.Start(t) }
