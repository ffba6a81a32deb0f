package keybrowser_test

import (
	"testing"

	"github.com/lockstepdb/lockstep/internal/lib/page/pagetest"
)

// TestInABrowser runs all tests of the page in one browser, each against a node of its own.
func TestInABrowser(t *testing.T) {
	b := tab{pagetest.Start(t)}
	for _, test := range []struct {
		name string
		run  func(*testing.T, tab)
	}{
		{"tree", testTree},
		{"large store", testLargeStore},
		{"hostile keys", testHostileKeys},
		{"long keys", testLongKeys},
		{"values", testValues},
		{"other sites", testOtherSites},
		{"history", testHistory},
		{"changes", testChanges},
		{"flood", testFlood},
		{"hidden tab", testHiddenTab},
		{"edit", testEdit},
		{"files", testFiles},
		{"conflict", testConflict},
		{"unknown outcome", testUnknownOutcome},
		{"leases", testLeases},
		{"token", testToken},
		{"followers", testFollowers},
		{"screens", testScreens},
	} {
		t.Run(test.name, func(t *testing.T) { test.run(t, b) })
	}
}
