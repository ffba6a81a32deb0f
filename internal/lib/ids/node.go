package ids

import (
	"fmt"
	"strconv"
	"strings"
)

// ParseNode parses the id of a node: decimal, hexadecimal with 0x, or hexadecimal with a letter, as
// etcdctl prints nodes 10 to 15. It also accepts a name such as node-3, under which etcdctl lists a
// member.
//
// Digits alone are always decimal: "10" is node 10, although etcdctl prints node 16 that way.
func ParseNode(text string) (uint64, error) {
	digits, base := unquote(text), 10
	if rest, ok := strings.CutPrefix(digits, "node-"); ok {
		digits = rest
	} else if rest, ok := cutHexPrefix(digits); ok || strings.ContainsAny(rest, "abcdef") {
		digits, base = rest, 16
	}
	id, err := strconv.ParseUint(digits, base, 64)
	if err != nil || id == 0 {
		return 0, fmt.Errorf("%.40q is not a node's id, a number from 1", text)
	}
	return id, nil
}
