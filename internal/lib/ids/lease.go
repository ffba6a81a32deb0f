// Package ids parses the ids of leases and nodes, in every form in which Lockstep or etcdctl prints
// them. Lockstep prints decimal numbers, which are quoted in JSON and in an ETag. etcdctl prints
// hexadecimal numbers without a prefix, and decimal numbers in its JSON.
package ids

import (
	"errors"
	"fmt"
	"math"
	"strconv"
	"strings"
)

const (
	// hexDigitsMax is the width to which etcdctl pads a lease id.
	hexDigitsMax = 16
	// hexDigitsMin is the minimum length of a hexadecimal lease id without 0x. Users also copy ids
	// from the keys of etcd's locks, which omit leading zeros; only two random ids in a million are
	// then shorter than this. A smaller minimum would accept mistakes such as "10d" and "1e3" as
	// lease ids.
	hexDigitsMin = 12
)

// ParseLease reads the id of a lease: decimal, hexadecimal with 0x, or hexadecimal as etcdctl
// prints it. Blanks and one pair of quotes around it are ignored. 0 is refused.
//
// A text without letters is decimal, unless it is padded with zeros to 16 digits, which only
// etcdctl does. A caller that can look leases up uses LeaseReadings instead.
func ParseLease(text string) (uint64, error) {
	readings, err := LeaseReadings(text)
	if err != nil {
		return 0, err
	}
	return readings[0], nil
}

// LeaseReadings returns all lease ids that a text can mean, with the result of ParseLease first. A
// text of 12 to 16 digits without a letter can be decimal or hexadecimal, and yields two ids. That
// happens for about one lease in a thousand.
func LeaseReadings(text string) ([]uint64, error) {
	digits := unquote(text)
	bases := []int{10}
	if rest, ok := cutHexPrefix(digits); ok {
		digits, bases = rest, []int{16}
	} else if len(digits) == hexDigitsMax && digits[0] == '0' {
		bases = []int{16, 10}
	} else if hexDigitsMin <= len(digits) && len(digits) <= hexDigitsMax {
		bases = []int{10, 16}
	}
	var readings []uint64
	for _, base := range bases {
		id, err := strconv.ParseUint(digits, base, 64)
		if err == nil && id != 0 && id <= math.MaxInt64 && (readings == nil || readings[0] != id) {
			readings = append(readings, id)
		}
	}
	if readings == nil {
		return nil, fmt.Errorf("%.40q is no lease: %w", text, invalidLeaseError(unquote(text)))
	}
	return readings, nil
}

// invalidLeaseError returns the error for a text that is not a lease id.
func invalidLeaseError(text string) error {
	if text == "" {
		return errors.New("it is empty, as after a grant that failed")
	}
	if _, err := strconv.ParseFloat(text, 64); err == nil && strings.Contains(text, "e+") {
		return errors.New("a program has rounded it: pass the id on as a string")
	}
	return errors.New("they are numbers from 1, as `lockstep lease grant` or etcdctl prints them")
}

// unquote removes the blanks around a text, and one pair of quotes.
func unquote(text string) string {
	text = strings.TrimSpace(text)
	if n := len(text); n >= 2 && text[0] == text[n-1] && (text[0] == '"' || text[0] == '\'') {
		return text[1 : n-1]
	}
	return text
}

func cutHexPrefix(text string) (digits string, found bool) {
	return strings.CutPrefix(strings.ToLower(text), "0x")
}
