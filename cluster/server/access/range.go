package access

import (
	"bytes"
	"slices"

	"github.com/lockstepdb/lockstep/kv"
)

// AllowsRange reports whether the caller's role is `need` or a higher one, and every possible key
// from key up to end (exclusive) has the same one of the caller's prefixes. An empty end selects
// only key, and "\x00" means no upper bound. A range is allowed entirely or not at all, because a
// client would mistake a narrowed result for a complete one.
func (g *Grant) AllowsRange(need Role, key, end []byte) bool {
	if len(end) == 0 {
		return g.AllowsKey(need, key)
	}
	return slices.ContainsFunc(g.prefixesFor(need), func(prefix []byte) bool {
		if len(prefix) == 0 || !bytes.HasPrefix(key, prefix) {
			return len(prefix) == 0
		}
		last := kv.PrefixEnd(prefix)
		return isUnbounded(last) || !isUnbounded(end) && bytes.Compare(end, last) <= 0
	})
}

// AllowsKeys reports whether the caller has the role `need` for all keys of a sorted set. next
// returns the set's first key that is not below its argument, or nil. AllowsKeys skips the other
// keys of a prefix, so it calls next at most once more than the caller has prefixes.
func (g *Grant) AllowsKeys(need Role, next func(from []byte) []byte) bool {
	prefixes := g.prefixesFor(need)
	for key := next(nil); key != nil; {
		at := slices.IndexFunc(prefixes, func(p []byte) bool { return bytes.HasPrefix(key, p) })
		if at < 0 {
			return false
		}
		if len(prefixes[at]) == 0 {
			break
		}
		end := kv.PrefixEnd(prefixes[at])
		if isUnbounded(end) {
			break
		}
		key = next(end)
	}
	return true
}

// isUnbounded reports whether end is the marker for a range without an upper bound.
func isUnbounded(end []byte) bool { return string(end) == "\x00" }
