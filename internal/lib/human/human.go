// Package human formats numbers, durations and untrusted text for terminals and pages, and parses
// sizes and durations as people write them.
package human

import (
	"fmt"
	"strconv"
	"strings"
	"time"
	"unicode"
)

// Clean returns untrusted text, such as a file name, as one line of valid UTF-8. It replaces
// control characters, which could drive a terminal, and bidirectional overrides.
func Clean(s string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsControl(r) || unicode.Is(unicode.Bidi_Control, r) {
			return unicode.ReplacementChar
		}
		return r
	}, strings.ToValidUTF8(s, string(unicode.ReplacementChar)))
}

// Thousands groups the digits of a number by commas.
func Thousands[N int | int64 | uint64](n N) string {
	s := strconv.FormatUint(uint64(n), 10)
	sign := ""
	if n < 0 {
		s, sign = strconv.FormatInt(int64(n), 10)[1:], "-"
	}
	for i := len(s) - 3; i > 0; i -= 3 {
		s = s[:i] + "," + s[i:]
	}
	return sign + s
}

// Count formats a number with a noun whose plural ends in s: "1 key", "1,024 keys".
func Count(n int, noun string) string {
	if n != 1 {
		noun += "s"
	}
	return Thousands(n) + " " + noun
}

// Span formats a duration with about three significant digits.
func Span(d time.Duration) string {
	for _, step := range []struct{ from, digit time.Duration }{{10 * time.Second, 100 * time.Millisecond},
		{time.Second, 10 * time.Millisecond}, {100 * time.Millisecond, time.Millisecond},
		{10 * time.Millisecond, 100 * time.Microsecond}, {time.Millisecond, 10 * time.Microsecond},
		{10 * time.Microsecond, time.Microsecond}} {
		if d >= step.from {
			return d.Round(step.digit).String()
		}
	}
	return d.Round(100 * time.Nanosecond).String()
}

// Size formats a number of bytes with three significant digits.
func Size(n int64) string {
	unit, names := float64(n), []string{"B", "KiB", "MiB", "GiB", "TiB"}
	for unit >= 1000 && len(names) > 1 {
		unit, names = unit/1024, names[1:]
	}
	return fmt.Sprintf("%.3g %s", unit, names[0])
}
