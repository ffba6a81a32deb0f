package host

import (
	"strconv"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/lockstepdb/lockstep/cluster"
)

// sample is one value of a polled metric, with its label values.
type sample struct {
	value  float64
	labels []string
}

// scrape is the input to all polled metrics of one Prometheus scrape.
type scrape struct {
	host   *Host
	status cluster.Status
}

// polledMetric is a gauge or counter whose value is read at the time of a scrape.
type polledMetric struct {
	name, help string
	kind       prometheus.ValueType
	labels     []string
	read       func(*scrape) []sample
}

// pollingCollector is the prometheus.Collector for the polled metrics of the node, the log, the
// transport and the state machine.
type pollingCollector struct {
	host  *Host
	list  []polledMetric
	descs []*prometheus.Desc
}

func newPollingCollector(h *Host) *pollingCollector {
	g := &pollingCollector{host: h}
	g.list = append(g.list, raftGauges()...)
	g.list = append(g.list, logGauges()...)
	g.list = append(g.list, peerGauges()...)
	g.list = append(g.list, kvGauges()...)
	g.list = append(g.list, securityGauges()...)
	g.list = append(g.list, traceGauge())
	for _, v := range g.list {
		g.descs = append(g.descs, prometheus.NewDesc("lockstep_"+v.name, v.help, v.labels, nil))
	}
	return g
}

// Describe implements prometheus.Collector.
func (g *pollingCollector) Describe(out chan<- *prometheus.Desc) {
	for _, d := range g.descs {
		out <- d
	}
}

// Collect implements prometheus.Collector.
func (g *pollingCollector) Collect(out chan<- prometheus.Metric) {
	r := scrape{host: g.host, status: g.host.Status()}
	for i, v := range g.list {
		for _, s := range v.read(&r) {
			out <- prometheus.MustNewConstMetric(g.descs[i], v.kind, s.value, s.labels...)
		}
	}
}

// polledGauge returns a gauge without labels.
func polledGauge(name, help string, read func(*scrape) float64) polledMetric {
	return polledMetric{name: name, help: help, kind: prometheus.GaugeValue, read: func(r *scrape) []sample { return []sample{{value: read(r)}} }}
}

// polledCounter returns a counter without labels.
func polledCounter(name, help string, read func(*scrape) float64) polledMetric {
	g := polledGauge(name, help, read)
	g.kind = prometheus.CounterValue
	return g
}

func boolToFloat(b bool) float64 {
	if b {
		return 1
	}
	return 0
}

func raftGauges() []polledMetric {
	return []polledMetric{
		polledGauge("raft_term", "The node's term.", func(r *scrape) float64 { return float64(r.status.Role.Term) }),
		polledGauge("raft_leader", "Id of the leader that this node follows; 0: none known.", func(r *scrape) float64 { return float64(r.status.Role.Leader) }),
		polledGauge("raft_is_leader", "1 while this node leads.", func(r *scrape) float64 { return boolToFloat(r.status.Role.State == cluster.Leader) }),
		polledGauge("raft_commit_index", "Highest index known to be committed.", func(r *scrape) float64 { return float64(r.status.Commit) }),
		polledGauge("raft_applied_index", "Highest index applied to the store.", func(r *scrape) float64 { return float64(r.status.Applied) }),
		polledGauge("raft_last_index", "Highest index in the log.", func(r *scrape) float64 { return float64(r.status.LastIndex) }),
		polledGauge("raft_first_index", "Lowest index kept for followers that lag.", func(r *scrape) float64 { return float64(r.status.FirstIndex) }),
		polledGauge("raft_snapshot_index", "Index of the newest snapshot.", func(r *scrape) float64 { return float64(r.status.Snapshot) }),
		polledGauge("raft_lease_reads", "1 if the leader may answer reads from a lease (raft.lease-reads).", func(r *scrape) float64 { return boolToFloat(r.host.config.Raft.LeaseReads) }),
		polledGauge("raft_lease_seconds", "Of a leader: how long it may still answer reads without asking a majority.", leaseSeconds),
		polledGauge("raft_members", "Members of the cluster, learners included.", func(r *scrape) float64 { return float64(len(r.status.Membership.Members)) }),
		polledGauge("ready", "1 while a leader is known and this node keeps up with it.", func(r *scrape) float64 { return boolToFloat(r.status.Ready) }),
		polledGauge("pending_proposals", "Writes in the node without an answer.", func(r *scrape) float64 { return float64(r.status.Pending) }),
		polledGauge("pending_reads", "Linearizable reads in the node without an answer.", func(r *scrape) float64 { return float64(r.status.Reads) }),
		polledGauge("pending_requests", "Requests without an answer, forwarded ones included.",
			func(r *scrape) float64 { return float64(r.host.queue.unanswered()) }),
	}
}

func leaseSeconds(r *scrape) float64 {
	return float64(max(0, r.status.LeaseUntil-r.host.Now())) / 1e9
}

func logGauges() []polledMetric {
	return []polledMetric{
		polledCounter("log_written_bytes_total", "Bytes written to the log.", func(r *scrape) float64 { return float64(r.host.store.Stats().AppendedBytes) }),
		polledGauge("log_append_age_seconds", "How long the current write to the log has waited for the disk; 0: there is none.",
			func(r *scrape) float64 { return seconds(r.status.AppendNanos) }),
		polledGauge("log_bytes", "Size of the log's files, preallocated room included.", func(r *scrape) float64 { return float64(r.host.store.Stats().LogBytes) }),
		polledGauge("log_segments", "Files of the log.", func(r *scrape) float64 { return float64(r.host.store.Stats().Segments) }),
		polledGauge("snapshot_file_bytes", "Size of the newest snapshot's file.", func(r *scrape) float64 { return float64(r.host.store.Stats().SnapshotBytes) }),
		polledGauge("disk_free_bytes", "Free disk below the data directory.", func(r *scrape) float64 { return float64(r.host.store.Stats().FreeBytes) }),
		polledGauge("disk_reserve_bytes", "Free disk below which writes are refused.", func(r *scrape) float64 { return float64(r.host.config.Storage.DiskReserve) }),
		polledGauge("disk_low", "1 while writes are refused because the disk is full.", func(r *scrape) float64 { return boolToFloat(r.status.DiskLow) }),
	}
}

// perPeerGauge returns a gauge with a sample for each peer whose progress a leader tracks.
func perPeerGauge(name, help string, read func(*scrape, *cluster.PeerStatus) float64) polledMetric {
	return polledMetric{name: name, help: help, kind: prometheus.GaugeValue, labels: []string{"peer"}, read: func(r *scrape) (out []sample) {
		for i := range r.status.Peers {
			p := &r.status.Peers[i]
			out = append(out, sample{value: read(r, p), labels: []string{strconv.FormatUint(p.ID, 10)}})
		}
		return out
	}}
}

func peerGauges() []polledMetric {
	list := []polledMetric{
		perPeerGauge("raft_peer_match_index", "Of a leader: highest index known to be on the peer's disk.", func(_ *scrape, p *cluster.PeerStatus) float64 { return float64(p.Match) }),
		perPeerGauge("raft_peer_lag_entries", "Of a leader: entries that the peer lacks.", func(r *scrape, p *cluster.PeerStatus) float64 {
			return float64(max(r.status.LastIndex, p.Match) - p.Match)
		}),
		perPeerGauge("raft_peer_active", "Of a leader: 1 while the peer answers.", func(_ *scrape, p *cluster.PeerStatus) float64 { return boolToFloat(p.RecentActive) }),
		{name: "raft_peer_state", help: "Of a leader: 1 for the peer's state (probe, replicate, snapshot).", kind: prometheus.GaugeValue,
			labels: []string{"peer", "state"}, read: peerStates},
	}
	list = append(list, polledCounter("peer_overflow_messages_total", "Received messages dropped because too many waited.",
		func(r *scrape) float64 { return float64(r.host.queue.droppedMessages()) }))
	for _, l := range linkMetrics {
		list = append(list, l.metric())
	}
	return append(list, polledMetric{name: "peer_clock_drift_ratio", help: "How much faster than this node's the peer's clock ran in the last half minute; 0.01: by 1%.",
		kind: prometheus.GaugeValue, labels: []string{"peer"}, read: clockDrifts})
}

func clockDrifts(r *scrape) (out []sample) {
	for id, drift := range r.host.transport.Drifts() {
		out = append(out, sample{value: drift, labels: []string{strconv.FormatUint(id, 10)}})
	}
	return out
}

func peerStates(r *scrape) (out []sample) {
	for _, p := range r.status.Peers {
		for _, state := range []string{"probe", "replicate", "snapshot"} {
			out = append(out, sample{value: boolToFloat(p.State == state), labels: []string{strconv.FormatUint(p.ID, 10), state}})
		}
	}
	return out
}

func securityGauges() []polledMetric {
	return []polledMetric{
		polledGauge("tls_certificate_expiry_timestamp_seconds", "When the certificate or an authority of it expires, in seconds since 1970; 0 without TLS.",
			func(r *scrape) float64 { return r.host.security.expiry() }),
		polledGauge("reload_failed", "1 while a changed certificate or access file can't be used; the previous one stays in use.",
			func(r *scrape) float64 { return boolToFloat(r.host.security.reloadFailed()) }),
	}
}

func kvGauges() []polledMetric {
	return []polledMetric{
		polledGauge("kv_keys", "Keys in the store.", func(r *scrape) float64 { return float64(r.host.Machine().Stats().Keys) }),
		polledGauge("kv_data_bytes", "Keys, values and a fixed cost for each key, as the limit counts them.", func(r *scrape) float64 { return float64(r.host.Machine().DataBytes()) }),
		polledGauge("kv_data_limit_bytes", "Limit on lockstep_kv_data_bytes, above which puts are refused.", func(r *scrape) float64 { return float64(r.host.config.KV.DataBytesMax) }),
		polledGauge("kv_revision", "The store's revision: writes that changed it.", func(r *scrape) float64 { return float64(r.host.Machine().Revision()) }),
		polledGauge("kv_oldest_revision", "The oldest revision that can still be read.", func(r *scrape) float64 { return float64(r.host.Machine().Compacted()) }),
		polledGauge("kv_history_bytes", "Overwritten and deleted values that are still readable, as the limit counts them.", func(r *scrape) float64 { return float64(r.host.Machine().HistoryBytes()) }),
		polledGauge("kv_history_limit_bytes", "Limit on lockstep_kv_history_bytes, at which the oldest revisions are compacted; 0 while there is no history.",
			func(r *scrape) float64 { return float64(r.host.Machine().HistoryBytesMax()) }),
		polledGauge("kv_request_keys", "Request keys that the store remembers.", func(r *scrape) float64 { return float64(r.host.Machine().RequestKeys()) }),
		polledGauge("kv_request_keys_limit", "Limit on lockstep_kv_request_keys, at which new ones are refused; 0 in version 1 of the data.",
			func(r *scrape) float64 { return float64(r.host.Machine().Limits().RequestKeys) }),
		polledGauge("kv_data_version", "Version of the replicated data. Releases that don't know it can't open the directory.", func(r *scrape) float64 { return float64(r.host.Machine().Version()) }),
		polledGauge("kv_sessions", "Client sessions.", func(r *scrape) float64 { return float64(r.host.Machine().Stats().Sessions) }),
		polledGauge("kv_leases", "Leases in the store.", func(r *scrape) float64 { return float64(r.host.Machine().LeaseCount()) }),
		polledGauge("kv_leases_limit", "Limit on lockstep_kv_leases, at which new ones are refused; 0 before the first lease.",
			func(r *scrape) float64 { return float64(r.host.Machine().Limits().Leases) }),
		polledGauge("kv_overlay_keys", "Old versions kept for the snapshot that is being taken.", func(r *scrape) float64 { return float64(r.host.Machine().Stats().OverlayKeys) }),
		polledGauge("kv_frozen", "1 while a snapshot is taken.", func(r *scrape) float64 { return boolToFloat(r.host.Machine().Stats().Frozen) }),
		polledCounter("kv_sessions_evicted_total", "Sessions evicted to make room for new ones.", func(r *scrape) float64 { return float64(r.host.Machine().Stats().SessionsEvicted) }),
		polledCounter("kv_leases_expired_total", "Leases that ended because nothing kept them alive.", func(r *scrape) float64 { return float64(r.host.Machine().Expired()) }),
		polledCounter("kv_replays_total", "Writes answered from a session's results.", func(r *scrape) float64 { return float64(r.host.Machine().Stats().Replayed) }),
		polledCounter("kv_shard_rebuilds_total", "Sparse shards rebuilt to give memory back.", func(r *scrape) float64 { return float64(r.host.Machine().Stats().Rebuilds) }),
	}
}
