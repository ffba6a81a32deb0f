package httpapi

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"math"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/lockstepdb/lockstep/kv/kvpb"
)

// parametersMax bounds the parameters of a query, far above what any valid one has. A parsed
// parameter can take 30 times the memory of its text.
const parametersMax = 64

// readQuery parses a query into q by calling the function for each parameter. A function's error
// completes the sentence "the query parameter NAME ...". An unknown parameter is refused, so that
// none is silently ignored.
func readQuery[Q any](query string, q *Q, parameters map[string]func(*Q, string) error) (url.Values, error) {
	values, err := parseQuery(query)
	if err != nil {
		return nil, err
	}
	for _, name := range slices.Sorted(maps.Keys(values)) {
		set, value := parameters[name], values.Get(name)
		switch {
		case len(parameters) == 0:
			return nil, fmt.Errorf("unknown query parameter %.40q: this request has none", name)
		case set == nil:
			return nil, fmt.Errorf("unknown query parameter %.40q: this request has only %s", name,
				strings.Join(slices.Sorted(maps.Keys(parameters)), ", "))
		}
		if err := set(q, value); err != nil {
			return nil, fmt.Errorf("the query parameter %s %w, but it is %.40q", name, err, value)
		}
	}
	return values, nil
}

// requireNoQuery refuses any parameter.
func requireNoQuery(query string) error {
	if query == "" { // without allocations
		return nil
	}
	_, err := readQuery[struct{}](query, nil, nil)
	return err
}

// keyParameters are the parameters whose values are keys.
var keyParameters = []string{"key", "prefix", "from", "to"}

// parseQuery decodes a query, and refuses a parameter that appears twice.
func parseQuery(query string) (url.Values, error) {
	if strings.Count(query, "&") >= parametersMax {
		return nil, fmt.Errorf("the query has more than %d parameters", parametersMax)
	}
	if strings.Contains(query, ";") {
		return nil, errors.New("the query has a semicolon: separate parameters by &, and write %3B in a value")
	}
	values := url.Values{}
	for pair := range strings.SplitSeq(query, "&") {
		rawName, raw, _ := strings.Cut(pair, "=")
		name, nameErr := url.QueryUnescape(rawName)
		value, err := url.QueryUnescape(raw)
		switch {
		case pair == "":
		case nameErr != nil || err != nil:
			return nil, fmt.Errorf("the query has an %w: write %%25 for a percent sign", cmp.Or(nameErr, err))
		case values.Has(name):
			return nil, fmt.Errorf("the query parameter %.40q comes more than once", name)
		case slices.Contains(keyParameters, name) && isQuoted(raw):
			return nil, fmt.Errorf("the query parameter %s is in quotes: remove them, "+
				"or write %%%X if they are part of the key", name, raw[0])
		default:
			values.Set(name, value)
		}
	}
	return values, nil
}

// boundsOf returns the range that the parameters prefix, from and to select.
func boundsOf(values url.Values) (key, end []byte) {
	return kvpb.Bounds([]byte(values.Get("prefix")), []byte(values.Get("from")), []byte(values.Get("to")))
}

func isQuoted(text string) bool {
	return len(text) >= 2 && (text[0] == '"' || text[0] == '\'') && text[len(text)-1] == text[0]
}

var errNumber = errors.New("must be a decimal number from 1")

// parsePositive is parseUint for a parameter that must not be 0.
func parsePositive(text string) (uint64, error) {
	if n, _ := parseUint(text); n > 0 {
		return n, nil
	}
	return 0, errNumber
}

// parseCount parses a positive number of keys.
func parseCount(text string) (int, error) {
	n, err := strconv.Atoi(text)
	if err != nil || n < 1 {
		return 0, errNumber
	}
	return min(n, math.MaxInt/2), nil // so that limit + skip cannot overflow
}

// parseChoice parses a value that must be first or second, and returns true for second.
func parseChoice(value, first, second string) (bool, error) {
	if value != first && value != second {
		return false, fmt.Errorf("must be %s or %s", first, second)
	}
	return value == second, nil
}

// parseUint parses a number in this API's form: decimal digits without a sign or a leading zero. It
// returns 0 and false for anything else.
func parseUint(v string) (uint64, bool) {
	n, err := strconv.ParseUint(v, 10, 64)
	if err != nil || len(v) > 1 && v[0] == '0' {
		return 0, false
	}
	return n, true
}
