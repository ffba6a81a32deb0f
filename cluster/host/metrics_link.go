package host

import (
	"math"
	"slices"
	"strconv"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/transport"
)

// linkMetric is a metric that the transport keeps for each peer and kind of link.
type linkMetric struct {
	name, help string
	kind       prometheus.ValueType
	read       func(*transport.PeerStats) float64
}

var linkMetricTable = []linkMetric{
	{"peer_sent_messages_total", "Messages sent to the peer.", prometheus.CounterValue,
		func(s *transport.PeerStats) float64 { return float64(s.SentFrames) }},
	{"peer_sent_bytes_total", "Bytes sent to the peer.", prometheus.CounterValue, func(s *transport.PeerStats) float64 {
		return float64(s.SentBytes)
	}},
	{"peer_received_messages_total", "Messages received from the peer.", prometheus.CounterValue,
		func(s *transport.PeerStats) float64 { return float64(s.ReceivedFrames) }},
	{"peer_received_bytes_total", "Bytes received from the peer.", prometheus.CounterValue,
		func(s *transport.PeerStats) float64 { return float64(s.ReceivedBytes) }},
	{"peer_dropped_messages_total", "Messages dropped because the link was down or its queue full.",
		prometheus.CounterValue, func(s *transport.PeerStats) float64 { return float64(s.Dropped) }},
	{"peer_connects_total", "Connections made to the peer.", prometheus.CounterValue,
		func(s *transport.PeerStats) float64 { return float64(s.Connects) }},
	{"peer_connected", "1 while the link to the peer is up.", prometheus.GaugeValue,
		func(s *transport.PeerStats) float64 { return boolToFloat(s.Connected) }},
	{"peer_direct", "1 while the link to the peer is direct; 0 while it uses gRPC or is down.", prometheus.GaugeValue,
		func(s *transport.PeerStats) float64 { return boolToFloat(s.Protocol == transport.Direct) }},
}

// linksByNumber adds up the links to all instances of a node, which the transport knows by their
// raft ids. A series must not appear twice while a node is being replaced, nor a counter decrease
// afterwards. The transport keeps the counters of removed peers.
func linksByNumber(links []transport.PeerStats) (sums []transport.PeerStats) {
	for _, l := range links {
		l.Peer = cluster.NodeNumber(l.Peer)
		i := slices.IndexFunc(sums, func(s transport.PeerStats) bool { return s.Peer == l.Peer && s.Kind == l.Kind })
		if i < 0 {
			sums = append(sums, l)
			continue
		}
		sum := &sums[i]
		sum.SentFrames += l.SentFrames
		sum.SentBytes += l.SentBytes
		sum.ReceivedFrames += l.ReceivedFrames
		sum.ReceivedBytes += l.ReceivedBytes
		sum.Dropped += l.Dropped
		sum.Connects += l.Connects
		if l.Connected {
			sum.Connected, sum.Protocol = true, l.Protocol
		}
	}
	return sums
}

// driftsByNumber returns for each node the largest clock drift of its instances.
func driftsByNumber(byID map[uint64]float64) map[uint64]float64 {
	largest := map[uint64]float64{}
	for id, drift := range byID {
		if number := cluster.NodeNumber(id); math.Abs(drift) >= math.Abs(largest[number]) {
			largest[number] = drift
		}
	}
	return largest
}

func linkMetrics(links []transport.PeerStats) (all []*polledMetric) {
	links = linksByNumber(links)
	for _, l := range linkMetricTable {
		m := polledVec(l.kind, l.name, l.help, "peer", "link")
		for _, s := range links {
			m.add(l.read(&s), strconv.FormatUint(s.Peer, 10), s.Kind.String())
		}
		all = append(all, m)
	}
	return all
}
