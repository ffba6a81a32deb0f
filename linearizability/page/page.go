// Package page is an older name.
//
// Deprecated: nothing in this module uses it.
package page

import (
	"time"

	"github.com/lockstepdb/lockstep/internal/lib/human"
	"github.com/lockstepdb/lockstep/internal/lib/page"
)

// Document is the style of a page that is read from top to bottom.
var Document = page.Document

type (
	// Source is what one kind of page is made of.
	Source = page.Source
	// Page is a kind of page.
	Page = page.Page
	// Standing is what a page says at first sight.
	Standing = page.Standing
)

// The standings.
const (
	Good    = page.Good
	Bad     = page.Bad
	Open    = page.Open
	Nothing = page.Nothing
)

// New makes a kind of page.
func New(s Source) *Page { return page.New(s) }

// Clean returns text from outside as one line.
func Clean(s string) string { return human.Clean(s) }

// Thousands groups the digits of a number by commas.
func Thousands[N int | int64 | uint64](n N) string { return human.Thousands(n) }

// Span writes a duration with three digits or so.
func Span(d time.Duration) string { return human.Span(d) }
