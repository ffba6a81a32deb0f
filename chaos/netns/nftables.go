package netns

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/lockstepdb/lockstep/chaos/network"
)

// routerInterface returns the name of the router's interface towards a node or the harness.
func routerInterface(node int) string { return fmt.Sprintf("c%d", node) }

// sortedLinks returns the links of w in a deterministic order.
func sortedLinks(w network.Weather) []network.Link {
	return slices.SortedFunc(maps.Keys(w), func(a, b network.Link) int { return cmp.Or(a.To-b.To, a.From-b.From) })
}

// nftRuleset returns an nft script that atomically replaces the router's rules with those for w.
func nftRuleset(w network.Weather) string {
	var b strings.Builder
	fmt.Fprintf(&b, "table inet weather\ndelete table inet weather\ntable inet weather {\nchain forward {\n"+
		"type filter hook forward priority filter; policy accept\n")
	fmt.Fprintf(&b, "tcp dport %[1]d accept\ntcp sport %[1]d accept\n", adminPort)
	for _, l := range sortedLinks(w) {
		for _, verdict := range nftVerdicts(l, w[l]) {
			fmt.Fprintf(&b, "iifname %s oifname %s %s\n", routerInterface(l.From), routerInterface(l.To), verdict)
		}
	}
	b.WriteString("}\n}\n")
	return b.String()
}

// nftVerdicts returns the nftables statements for the packets on one link. The first matching
// statement that drops or rejects a packet wins.
func nftVerdicts(l network.Link, c network.Condition) []string {
	const reset = "meta l4proto tcp reject with tcp reset"
	switch {
	case c.Refuse:
		return []string{reset}
	case c.Cut, c.Hold: // for Hold, TCP's retransmission delivers the data later
		return []string{"drop"}
	case c.HalfOpen: // reset the accepting side, and drop what the connecting side sends
		return []string{fmt.Sprintf("tcp dport %d-%d drop", etcdPort, peerPort), reset}
	}
	var all []string
	if c.PacketBytesMax > 0 {
		// The length includes the IP header, like an MTU. The sender gets no ICMP message, from
		// which it would learn to send smaller packets.
		all = append(all, fmt.Sprintf("meta length > %d drop", c.PacketBytesMax))
	}
	if c.LosePPM > 0 {
		all = append(all, fmt.Sprintf("numgen random mod 1000000 < %d drop", c.LosePPM))
	}
	if c.CloseDelay > 0 {
		all = append(all, "tcp flags & fin == fin drop")
	}
	if needsShaping(c) {
		all = append(all, "meta priority set 1:"+tcClass(l))
	}
	return all
}
