// Package page forwards to the internal package that renders self-contained HTML pages. It exists
// only so that programs that import it still compile.
//
// Deprecated: nothing in this module uses it.
package page

import (
	"time"

	"github.com/lockstepdb/lockstep/internal/lib/human"
	"github.com/lockstepdb/lockstep/internal/lib/page"
)

// Document is the style sheet of a page that is read from top to bottom.
var Document = page.Document

type (
	// Source holds the template, style and scripts of a page.
	Source = page.Source
	// Page is a parsed Source, ready to be written with data.
	Page = page.Page
	// Standing is the overall status that a page shows in its headline.
	Standing = page.Standing
)

// The values of Standing.
const (
	Good    = page.Good
	Bad     = page.Bad
	Open    = page.Open
	Nothing = page.Nothing
)

// New builds a Page from its Source.
func New(s Source) *Page { return page.New(s) }

// Clean returns untrusted text as one printable line.
func Clean(s string) string { return human.Clean(s) }

// Thousands groups the digits of a number by commas.
func Thousands[N int | int64 | uint64](n N) string { return human.Thousands(n) }

// Span formats a duration with about three significant digits.
func Span(d time.Duration) string { return human.Span(d) }
