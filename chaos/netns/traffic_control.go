package netns

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"github.com/lockstepdb/lockstep/chaos/network"
)

const (
	// The queue of a throttled link holds queueDelayMax worth of traffic, but at least
	// queueBytesMin. Further packets are dropped.
	queueDelayMax = 200 * time.Millisecond
	queueBytesMin = 16 << 10
	// queuePacketsMax limits the packets in flight on a delayed link.
	queuePacketsMax = 10_000
	// burstBytesMin is the minimum burst size of a link's rate limiter. A faster link may burst a
	// millisecond of its traffic.
	burstBytesMin = 4000
	// lineBytesPerSecond is the rate of a link that is not throttled.
	lineBytesPerSecond = 1 << 30
)

// needsShaping reports whether a condition needs a queueing discipline.
func needsShaping(c network.Condition) bool { return hasDelay(c) || c.BytesPerSecond > 0 }

func hasDelay(c network.Condition) bool { return c.Delay > 0 || c.Jitter > 0 }

// tcClass returns a link's class ID on its outgoing interface, in tc's hexadecimal notation. It is
// never 0, which means no class.
func tcClass(l network.Link) string { return fmt.Sprintf("%x", l.From+1) }

// tcCommands returns the tc commands for the router's interface towards a node, or "" if that needs
// no shaping.
func tcCommands(w network.Weather, node int) string {
	var b strings.Builder
	for _, l := range sortedLinks(w) {
		c := w[l]
		if l.To != node || !needsShaping(c) {
			continue
		}
		if b.Len() == 0 {
			// Packets without a class are not shaped.
			fmt.Fprintf(&b, "qdisc add dev %s root handle 1: htb\n", routerInterface(node))
		}
		rate := cmp.Or(c.BytesPerSecond, lineBytesPerSecond)
		fmt.Fprintf(&b,
			"class add dev %[1]s parent 1: classid 1:%[2]s htb rate %[3]dbps burst %[4]d cburst %[4]d quantum 1500\n",
			routerInterface(node), tcClass(l), rate, max(burstBytesMin, rate/1000))
		fmt.Fprintf(&b, "qdisc add dev %s parent 1:%s %s\n", routerInterface(node), tcClass(l), leafQdisc(c, rate))
	}
	return b.String()
}

// leafQdisc returns the tc queueing discipline for one link: netem for a delay, and otherwise a
// plain FIFO that is sized for rate, in bytes per second.
func leafQdisc(c network.Condition, rate int) string {
	if !hasDelay(c) {
		return fmt.Sprintf("bfifo limit %d", max(queueBytesMin, int(queueDelayMax.Seconds()*float64(rate))))
	}
	half := c.Jitter / 2 // netem applies jitter in both directions around the delay
	return fmt.Sprintf("netem limit %d delay %dus %dus",
		queuePacketsMax, (c.Delay + half).Microseconds(), half.Microseconds())
}
