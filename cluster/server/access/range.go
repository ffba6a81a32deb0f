package access

import (
	"bytes"

	"github.com/lockstepdb/lockstep/kv"
)

// AllowsRange reports whether the caller's role is `need` or a higher one, and every possible key
// from key up to end (exclusive) has the prefix that the caller may use. An empty end selects only
// key, and "\x00" means no upper bound. A range is allowed entirely or not at all, because a client
// would mistake a narrowed result for a complete one.
func (g *Grant) AllowsRange(need Role, key, end []byte) bool {
	switch {
	case len(end) == 0:
		return g.AllowsKey(need, key)
	case g.role < need:
		return false
	case len(g.prefix) == 0:
		return true
	}
	last := kv.PrefixEnd(g.prefix)
	return bytes.HasPrefix(key, g.prefix) && (isUnbounded(last) || !isUnbounded(end) && bytes.Compare(end, last) <= 0)
}

// isUnbounded reports whether end is the marker for a range without an upper bound.
func isUnbounded(end []byte) bool { return string(end) == "\x00" }
