package kvhttp

import (
	"fmt"
	"slices"
	"strings"

	"github.com/lockstepdb/lockstep/internal/harness/store"
)

// Dialect is what a store promises beyond the statuses that every one has. The zero Dialect is a store that keeps values and
// tells nothing else. What is promised here is checked, or relied upon: a claim that does not hold shows as a violation.
type Dialect = store.Dialect

// Lockstep has all of it.
var Lockstep = Dialect{Conditions: true, Created: true, Refusals: true, Revisions: true, Stale: true, Sessions: true}

// claims are what other stores may have.
var claims = []struct {
	name string
	set  func(*Dialect)
}{
	{"conditions", func(d *Dialect) { d.Conditions = true }},
	{"created", func(d *Dialect) { d.Created = true }},
	{"refusals", func(d *Dialect) { d.Refusals = true }},
}

// ClaimNames are the words that Parse knows.
func ClaimNames() []string {
	var names []string
	for _, c := range claims {
		names = append(names, c.name)
	}
	return names
}

// Parse reads claims with commas between them; none are in order.
func Parse(list string) (d Dialect, err error) {
	for _, word := range strings.FieldsFunc(list, func(r rune) bool { return r == ',' || r == ' ' }) {
		at := slices.Index(ClaimNames(), word)
		if at < 0 {
			return d, fmt.Errorf("unknown claim %q: use %s", word, strings.Join(ClaimNames(), ", "))
		}
		claims[at].set(&d)
	}
	return d, nil
}
