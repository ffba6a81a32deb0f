package host

import (
	"slices"
	"strconv"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/collectors"
	dto "github.com/prometheus/client_model/go"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/replica"
	"github.com/lockstepdb/lockstep/cluster/server"
	"github.com/lockstepdb/lockstep/cluster/transport"
)

// etcdMetrics holds the series of /metrics on etcd's port that can't be derived at the time of a
// scrape. The others are in pollEtcdMetrics, and the server adds those of its clients' calls.
type etcdMetrics struct {
	registry        *prometheus.Registry
	failedProposals prometheus.Counter
	syncDuration    prometheus.Histogram
	roundTrips      *prometheus.HistogramVec
}

// etcdAlertBuckets has a bound at each threshold of etcd's alerts: 0.15 s for a round trip, and 0.5
// and 1 s for a sync. With secondsBuckets, syncs of 0.45 s would be interpolated to 0.8 s.
var etcdAlertBuckets = []float64{.0001, .00025, .0005, .001, .0025, .005, .01, .025, .05, .1, .15, .25, .5, 1, 2.5, 10}

func newEtcdMetrics() etcdMetrics {
	return etcdMetrics{
		registry: prometheus.NewRegistry(),
		failedProposals: prometheus.NewCounter(prometheus.CounterOpts{Name: "etcd_server_proposals_failed_total",
			Help: "Writes of this node's clients that found no leader, timed out, or have an unknown outcome."}),
		syncDuration: prometheus.NewHistogram(prometheus.HistogramOpts{Name: "etcd_disk_wal_fsync_duration_seconds",
			Help: "Time of one sync of the log.", Buckets: etcdAlertBuckets}),
		roundTrips: prometheus.NewHistogramVec(prometheus.HistogramOpts{
			Name: "etcd_network_peer_round_trip_time_seconds", Buckets: etcdAlertBuckets,
			Help: "Time in which the peer answered a ping. There are two a second.",
		}, []string{"To"}),
	}
}

// register fills the registry. It needs the host's status, state machine and transport.
func (m *etcdMetrics) register(h *Host) {
	m.registry.MustRegister(m.failedProposals, m.syncDuration, m.roundTrips, pollingCollector{h, pollEtcdMetrics},
		newGoCollector(), collectors.NewProcessCollector(collectors.ProcessCollectorOpts{}))
}

// etcdMemberID returns the number of the node with the given id, as etcd writes it in labels.
func etcdMemberID(node uint64) string { return strconv.FormatUint(cluster.NodeNumber(node), 16) }

// ObserveRoundTrip implements transport.RoundTripObserver.
func (m *etcdMetrics) ObserveRoundTrip(peer uint64, took time.Duration) {
	m.roundTrips.WithLabelValues(etcdMemberID(peer)).Observe(took.Seconds())
}

// failedProposalReasons are the refusals of a write that found no leader, or not in time.
var failedProposalReasons = []cluster.Reason{
	cluster.ReasonNoLeader, cluster.ReasonTransferring, cluster.ReasonSuperseded, cluster.ReasonExpired,
	cluster.ReasonCanceled,
}

// observeFailure counts a write that Raft failed to commit in time. As in etcd, it counts only on
// the node that the client asked, and a write that exceeds a limit is no failed proposal.
func (m *etcdMetrics) observeFailure(r *replica.Response) {
	request, ofClient := r.Owner.(*server.Request)
	if !ofClient || r.Kind != replica.Write {
		return
	}
	if _, forwarded := request.Caller.(*forwardedRequest); forwarded {
		return
	}
	if r.Reply.Outcome == cluster.Unknown || slices.Contains(failedProposalReasons, r.Reply.Reason) {
		m.failedProposals.Inc()
	}
}

// pollEtcdMetrics returns the node's state under etcd's names. It reads nothing that the event loop
// or the disk can hold up.
func pollEtcdMetrics(h *Host) []*polledMetric {
	s, m := h.status.Load(), h.Machine()
	stats := m.Stats()
	self, _ := s.Membership.Find(s.ID)
	var leaderChanges dto.Metric
	_ = h.metrics.leaderChanges.Write(&leaderChanges) // a counter's Write never fails
	const gauge, counter = prometheus.GaugeValue, prometheus.CounterValue
	// A state machine that is being recovered or replaced has no size. A 0 would make the return
	// of the data look like fast growth.
	const always = true
	hasData := !m.Released()
	compacted := m.Compacted()
	if compacted > 0 {
		compacted++ // etcd's revisions are one higher
	}
	all := etcdPeerMetrics(h.transport.Stats())
	for _, row := range []struct {
		name, help string
		kind       prometheus.ValueType
		known      bool
		value      float64
	}{
		{"server_has_leader", "1 while this node knows a leader.", gauge, always, boolToFloat(s.Role.Leader != 0)},
		{"server_is_leader", "1 while this node is the leader.", gauge, always, boolToFloat(s.Role.State == cluster.Leader)},
		{"server_is_learner", "1 while this node is a learner.", gauge, always, boolToFloat(self.Learner)},
		{"server_leader_changes_seen_total", "Leaders that this node has seen elected.", counter, always,
			leaderChanges.GetCounter().GetValue()},
		{"server_proposals_committed_total", "Highest index known to be committed. One entry may hold many writes.",
			gauge, always, float64(s.Commit)},
		{"server_proposals_applied_total", "Highest index applied to the store.", gauge, always, float64(s.Applied)},
		{"server_proposals_pending", "Writes without an answer. A forwarded write counts on the leader.", gauge, always,
			float64(s.Pending)},
		{"server_quota_backend_bytes", "kv.data-bytes-max, above which puts are refused.", gauge, s.DataBytesMax > 0,
			float64(s.DataBytesMax)},
		{"mvcc_db_total_size_in_bytes", "Keys, values and a fixed cost for each key, as the quota counts them. " +
			"Without the history, which has its own limit.", gauge, hasData, float64(stats.DataBytes)},
		{"mvcc_db_total_size_in_use_in_bytes", "The same, since the quota counts no unused space.", gauge, hasData,
			float64(stats.DataBytes)},
		{"debugging_mvcc_keys_total", "Keys in the store.", gauge, hasData, float64(stats.Keys)},
		{"debugging_mvcc_current_revision", "The store's revision, as etcd's API reports it.", gauge, hasData,
			float64(stats.Revision + 1)},
		{"debugging_mvcc_compact_revision", "The oldest revision that can still be read; 0 before a compaction.",
			gauge, hasData, float64(compacted)},
		{"debugging_server_lease_expired_total", "Leases that expired.", counter, hasData, float64(m.Expired())},
	} {
		one := etcdVec(row.kind, row.name, row.help)
		if row.known {
			one.add(row.value)
		}
		all = append(all, one)
	}
	return append(all,
		etcdVec(gauge, "server_id", "Always 1; the label is the node's id in hexadecimal.", "server_id").
			add(1, etcdMemberID(s.ID)))
}

// etcdPeerMetrics sums the counters of each peer's links.
func etcdPeerMetrics(links []transport.PeerStats) []*polledMetric {
	sums := map[uint64]transport.PeerStats{}
	for _, l := range linksByNumber(links) {
		sum := sums[l.Peer]
		sum.SentBytes += l.SentBytes
		sum.ReceivedBytes += l.ReceivedBytes
		sum.Dropped += l.Dropped
		sums[l.Peer] = sum
	}
	const counter = prometheus.CounterValue
	sent := etcdVec(counter, "network_peer_sent_bytes_total", "Bytes sent to the peer.", "To")
	received := etcdVec(counter, "network_peer_received_bytes_total", "Bytes received from the peer.", "From")
	failures := etcdVec(counter, "network_peer_sent_failures_total",
		"Messages dropped because a link to the peer was down or its queue full.", "To")
	for peer, sum := range sums {
		id := etcdMemberID(peer)
		sent.add(float64(sum.SentBytes), id)
		received.add(float64(sum.ReceivedBytes), id)
		failures.add(float64(sum.Dropped), id)
	}
	return []*polledMetric{sent, received, failures}
}

// etcdVec is polledVec for a name of etcd's.
func etcdVec(kind prometheus.ValueType, name, help string, labels ...string) *polledMetric {
	return &polledMetric{desc: prometheus.NewDesc("etcd_"+name, help, labels, nil), kind: kind}
}
