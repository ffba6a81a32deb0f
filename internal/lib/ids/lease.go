// Package ids reads an id in every form in which Lockstep or etcdctl prints it. Lockstep prints
// decimal numbers, which are quoted in JSON and in an ETag. etcdctl prints hexadecimal ones without
// a prefix, and decimal ones in its JSON.
package ids

import (
	"errors"
	"fmt"
	"math"
	"strconv"
	"strings"
)

const (
	// hexDigitsMax is the width to which etcdctl pads a lease.
	hexDigitsMax = 16
	// hexDigitsMin is the least length of a hexadecimal lease without 0x. The key of an etcd lock
	// omits leading zeros, which makes two random ids in a million shorter than this. A lower bound
	// would read "10d" and "1e3" as leases.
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

// LeaseReadings returns the ids that a text can mean, ParseLease's first. There are two for about
// one lease in a thousand: those that are printed as 12 to 16 digits without a letter.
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
		return nil, fmt.Errorf("%.40q is no lease: %w", text, whyNoLease(unquote(text)))
	}
	return readings, nil
}

func whyNoLease(text string) error {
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
