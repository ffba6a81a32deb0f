package netns

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/lockstepdb/lockstep/chaos/network"
)

// port is the name of the router's interface towards a node, or the harness.
func port(node int) string { return fmt.Sprintf("c%d", node) }

// sorted are the directions of a weather in a fixed order.
func sorted(w network.Weather) []network.Link {
	return slices.SortedFunc(maps.Keys(w), func(a, b network.Link) int { return cmp.Or(a.To-b.To, a.From-b.From) })
}

// rules write a weather for nft, which replaces the old one at once.
func rules(w network.Weather) string {
	var b strings.Builder
	fmt.Fprintf(&b, "table inet weather\ndelete table inet weather\ntable inet weather {\nchain forward {\ntype filter hook forward priority filter; policy accept\n")
	fmt.Fprintf(&b, "tcp dport %[1]d accept\ntcp sport %[1]d accept\n", adminPort)
	for _, l := range sorted(w) {
		for _, verdict := range verdicts(l, w[l]) {
			fmt.Fprintf(&b, "iifname %s oifname %s %s\n", port(l.From), port(l.To), verdict)
		}
	}
	b.WriteString("}\n}\n")
	return b.String()
}

// verdicts are what happens to the packets of a direction; the first that ends a packet's way counts.
func verdicts(l network.Link, c network.Condition) []string {
	const reset = "meta l4proto tcp reject with tcp reset"
	switch {
	case c.Refuse:
		return []string{reset}
	case c.Cut, c.Hold: // TCP itself holds back what it can't send
		return []string{"drop"}
	case c.HalfOpen: // who answers is reset; who asks hears nothing
		return []string{fmt.Sprintf("tcp dport %d-%d drop", etcdPort, peerPort), reset}
	}
	var all []string
	if c.LosePPM > 0 {
		all = append(all, fmt.Sprintf("numgen random mod 1000000 < %d drop", c.LosePPM))
	}
	if c.CloseDelay > 0 {
		all = append(all, "tcp flags & fin == fin drop")
	}
	if shaped(c) {
		all = append(all, "meta priority set 1:"+class(l))
	}
	return all
}
