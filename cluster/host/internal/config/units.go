package config

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"time"
)

// Duration is a time.Duration whose text form is like 50ms.
type Duration time.Duration

func (d Duration) String() string { return time.Duration(d).String() }

// MarshalText formats the duration like 50ms.
func (d Duration) MarshalText() ([]byte, error) { return []byte(d.String()), nil }

// beforeUnit and afterUnit match the spaces around a unit, which can be removed without joining two
// numbers.
var (
	beforeUnit = regexp.MustCompile(`([0-9.])\s+([a-z\x{b5}\x{3bc}])`)
	afterUnit  = regexp.MustCompile(`([a-z])\s+([0-9.])`)
)

// UnmarshalText accepts what time.ParseDuration accepts, and also upper case and spaces around
// units.
func (d *Duration) UnmarshalText(b []byte) error {
	text := beforeUnit.ReplaceAllString(strings.ToLower(strings.TrimSpace(string(b))), "$1$2")
	v, err := time.ParseDuration(afterUnit.ReplaceAllString(text, "$1$2"))
	if err != nil {
		return fmt.Errorf("%q is not a duration: write it like 50ms, 2s or 1m30s", b)
	}
	*d = Duration(v)
	return nil
}

// Size is a number of bytes whose text form is a plain number or like 64MiB (powers of 1,024).
type Size int64

var sizeUnits = []struct {
	name  string
	bytes int64
}{{"TiB", 1 << 40}, {"GiB", 1 << 30}, {"MiB", 1 << 20}, {"KiB", 1 << 10}, {"B", 1}}

// String formats the size in the largest unit that leaves no fraction.
func (s Size) String() string {
	for _, u := range sizeUnits {
		if u.bytes > 1 && s != 0 && int64(s)%u.bytes == 0 {
			return strconv.FormatInt(int64(s)/u.bytes, 10) + u.name
		}
	}
	return strconv.FormatInt(int64(s), 10)
}

// MarshalText formats the size like String.
func (s Size) MarshalText() ([]byte, error) { return []byte(s.String()), nil }

// UnmarshalText accepts an integer, optionally followed by B, KiB, MiB, GiB or TiB in upper or
// lower case.
func (s *Size) UnmarshalText(b []byte) error {
	text, unit := strings.TrimSpace(string(b)), int64(1)
	for _, u := range sizeUnits {
		if rest := len(text) - len(u.name); rest >= 0 && strings.EqualFold(text[rest:], u.name) {
			text, unit = strings.TrimSpace(text[:rest]), u.bytes
			break
		}
	}
	v, err := strconv.ParseInt(text, 10, 64)
	if err != nil || v < 0 || v > (1<<63-1)/unit {
		return fmt.Errorf("%q is not a size: write it like 64MiB (B, KiB, MiB, GiB, TiB) or as a number of bytes", b)
	}
	*s = Size(v * unit)
	return nil
}
