package host

import (
	"strconv"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/lockstepdb/lockstep/cluster"
)

// sample is one value of a gauge or counter that is looked up when metrics are collected.
type sample struct {
	value  float64
	labels []string
}

// reading is what all gauges of one collection are taken from.
type reading struct {
	host   *Host
	status cluster.Status
}

// gauge tells how one metric is looked up.
type gauge struct {
	name, help string
	kind       prometheus.ValueType
	labels     []string
	read       func(*reading) []sample
}

// gauges collects what the node, the log, the transport and the machine know of themselves.
type gauges struct {
	host  *Host
	list  []gauge
	descs []*prometheus.Desc
}

func newGauges(h *Host) *gauges {
	g := &gauges{host: h}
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
func (g *gauges) Describe(out chan<- *prometheus.Desc) {
	for _, d := range g.descs {
		out <- d
	}
}

// Collect implements prometheus.Collector.
func (g *gauges) Collect(out chan<- prometheus.Metric) {
	r := reading{host: g.host, status: g.host.Status()}
	for i, v := range g.list {
		for _, s := range v.read(&r) {
			out <- prometheus.MustNewConstMetric(g.descs[i], v.kind, s.value, s.labels...)
		}
	}
}

// one makes a gauge of a single number.
func one(name, help string, read func(*reading) float64) gauge {
	return gauge{name: name, help: help, kind: prometheus.GaugeValue, read: func(r *reading) []sample { return []sample{{value: read(r)}} }}
}

// counted makes a counter of a single number.
func counted(name, help string, read func(*reading) float64) gauge {
	g := one(name, help, read)
	g.kind = prometheus.CounterValue
	return g
}

func bit(b bool) float64 {
	if b {
		return 1
	}
	return 0
}

func raftGauges() []gauge {
	return []gauge{
		one("raft_term", "The node's term.", func(r *reading) float64 { return float64(r.status.Role.Term) }),
		one("raft_leader", "Id of the leader that this node follows; 0: none known.", func(r *reading) float64 { return float64(r.status.Role.Leader) }),
		one("raft_is_leader", "1 while this node leads.", func(r *reading) float64 { return bit(r.status.Role.State == cluster.Leader) }),
		one("raft_commit_index", "Highest index known to be committed.", func(r *reading) float64 { return float64(r.status.Commit) }),
		one("raft_applied_index", "Highest index applied to the store.", func(r *reading) float64 { return float64(r.status.Applied) }),
		one("raft_last_index", "Highest index in the log.", func(r *reading) float64 { return float64(r.status.LastIndex) }),
		one("raft_first_index", "Lowest index kept for followers that lag.", func(r *reading) float64 { return float64(r.status.FirstIndex) }),
		one("raft_snapshot_index", "Index of the newest snapshot.", func(r *reading) float64 { return float64(r.status.Snapshot) }),
		one("raft_lease_reads", "1 if the leader may answer reads from a lease (raft.lease-reads).", func(r *reading) float64 { return bit(r.host.config.Raft.LeaseReads) }),
		one("raft_lease_seconds", "Of a leader: how long it may still answer reads without asking a majority.", leaseSeconds),
		one("raft_members", "Members of the cluster, learners included.", func(r *reading) float64 { return float64(len(r.status.Membership.Members)) }),
		one("ready", "1 while a leader is known and this node keeps up with it.", func(r *reading) float64 { return bit(r.status.Ready) }),
		one("pending_proposals", "Writes in the node without an answer.", func(r *reading) float64 { return float64(r.status.Pending) }),
		one("pending_reads", "Linearizable reads in the node without an answer.", func(r *reading) float64 { return float64(r.status.Reads) }),
		one("pending_requests", "Requests without an answer, forwarded ones included.",
			func(r *reading) float64 { return float64(r.host.queue.waiting()) }),
	}
}

func leaseSeconds(r *reading) float64 {
	return float64(max(0, r.status.LeaseUntil-r.host.Now())) / 1e9
}

func logGauges() []gauge {
	return []gauge{
		counted("log_written_bytes_total", "Bytes written to the log.", func(r *reading) float64 { return float64(r.host.store.Stats().AppendedBytes) }),
		one("log_append_age_seconds", "How long the current write to the log has waited for the disk; 0: there is none.",
			func(r *reading) float64 { return seconds(r.status.AppendNanos) }),
		one("log_bytes", "Size of the log's files, preallocated room included.", func(r *reading) float64 { return float64(r.host.store.Stats().LogBytes) }),
		one("log_segments", "Files of the log.", func(r *reading) float64 { return float64(r.host.store.Stats().Segments) }),
		one("snapshot_file_bytes", "Size of the newest snapshot's file.", func(r *reading) float64 { return float64(r.host.store.Stats().SnapshotBytes) }),
		one("disk_free_bytes", "Free disk below the data directory.", func(r *reading) float64 { return float64(r.host.store.Stats().FreeBytes) }),
		one("disk_reserve_bytes", "Free disk below which writes are refused.", func(r *reading) float64 { return float64(r.host.config.Storage.DiskReserve) }),
		one("disk_low", "1 while writes are refused because the disk is full.", func(r *reading) float64 { return bit(r.status.DiskLow) }),
	}
}

// perPeer makes a gauge with a sample for each peer that a leader follows.
func perPeer(name, help string, read func(*reading, *cluster.PeerStatus) float64) gauge {
	return gauge{name: name, help: help, kind: prometheus.GaugeValue, labels: []string{"peer"}, read: func(r *reading) (out []sample) {
		for i := range r.status.Peers {
			p := &r.status.Peers[i]
			out = append(out, sample{value: read(r, p), labels: []string{strconv.FormatUint(p.ID, 10)}})
		}
		return out
	}}
}

func peerGauges() []gauge {
	list := []gauge{
		perPeer("raft_peer_match_index", "Of a leader: highest index known to be on the peer's disk.", func(_ *reading, p *cluster.PeerStatus) float64 { return float64(p.Match) }),
		perPeer("raft_peer_lag_entries", "Of a leader: entries that the peer lacks.", func(r *reading, p *cluster.PeerStatus) float64 {
			return float64(max(r.status.LastIndex, p.Match) - p.Match)
		}),
		perPeer("raft_peer_active", "Of a leader: 1 while the peer answers.", func(_ *reading, p *cluster.PeerStatus) float64 { return bit(p.RecentActive) }),
		{name: "raft_peer_state", help: "Of a leader: 1 for the peer's state (probe, replicate, snapshot).", kind: prometheus.GaugeValue,
			labels: []string{"peer", "state"}, read: peerStates},
	}
	list = append(list, counted("peer_overflow_messages_total", "Received messages dropped because too many waited.",
		func(r *reading) float64 { return float64(r.host.queue.overflow()) }))
	for _, l := range linkCounters {
		list = append(list, l.gauge())
	}
	return append(list, gauge{name: "peer_clock_drift_ratio", help: "How much faster than this node's the peer's clock ran in the last half minute; 0.01: by 1%.",
		kind: prometheus.GaugeValue, labels: []string{"peer"}, read: clockDrifts})
}

func clockDrifts(r *reading) (out []sample) {
	for id, drift := range r.host.transport.Drifts() {
		out = append(out, sample{value: drift, labels: []string{strconv.FormatUint(id, 10)}})
	}
	return out
}

func peerStates(r *reading) (out []sample) {
	for _, p := range r.status.Peers {
		for _, state := range []string{"probe", "replicate", "snapshot"} {
			out = append(out, sample{value: bit(p.State == state), labels: []string{strconv.FormatUint(p.ID, 10), state}})
		}
	}
	return out
}

func securityGauges() []gauge {
	return []gauge{
		one("tls_certificate_expiry_timestamp_seconds", "When the certificate or an authority of it expires, in seconds since 1970; 0 without TLS.",
			func(r *reading) float64 { return r.host.security.expiry() }),
		one("reload_failed", "1 while a changed certificate or access file can't be used; the previous one stays in use.",
			func(r *reading) float64 { return bit(r.host.security.reloadFailed()) }),
	}
}

func kvGauges() []gauge {
	return []gauge{
		one("kv_keys", "Keys in the store.", func(r *reading) float64 { return float64(r.host.Machine().Stats().Keys) }),
		one("kv_data_bytes", "Keys, values and a fixed cost for each key, as the limit counts them.", func(r *reading) float64 { return float64(r.host.Machine().DataBytes()) }),
		one("kv_data_limit_bytes", "Limit on lockstep_kv_data_bytes, above which puts are refused.", func(r *reading) float64 { return float64(r.host.config.KV.DataBytesMax) }),
		one("kv_revision", "The store's revision: writes that changed it.", func(r *reading) float64 { return float64(r.host.Machine().Revision()) }),
		one("kv_oldest_revision", "The oldest revision that can still be read.", func(r *reading) float64 { return float64(r.host.Machine().Compacted()) }),
		one("kv_history_bytes", "Overwritten and deleted values that are still readable, as the limit counts them.", func(r *reading) float64 { return float64(r.host.Machine().HistoryBytes()) }),
		one("kv_history_limit_bytes", "Limit on lockstep_kv_history_bytes, at which the oldest revisions are compacted; 0 while there is no history.",
			func(r *reading) float64 { return float64(r.host.Machine().HistoryBytesMax()) }),
		one("kv_request_keys", "Request keys that the store remembers.", func(r *reading) float64 { return float64(r.host.Machine().RequestKeys()) }),
		one("kv_request_keys_limit", "Limit on lockstep_kv_request_keys, at which new ones are refused; 0 in version 1 of the data.",
			func(r *reading) float64 { return float64(r.host.Machine().Limits().RequestKeys) }),
		one("kv_data_version", "Version of the replicated data. Releases that don't know it can't open the directory.", func(r *reading) float64 { return float64(r.host.Machine().Version()) }),
		one("kv_sessions", "Client sessions.", func(r *reading) float64 { return float64(r.host.Machine().Stats().Sessions) }),
		one("kv_leases", "Leases in the store.", func(r *reading) float64 { return float64(r.host.Machine().LeaseCount()) }),
		one("kv_leases_limit", "Limit on lockstep_kv_leases, at which new ones are refused; 0 before the first lease.",
			func(r *reading) float64 { return float64(r.host.Machine().Limits().Leases) }),
		one("kv_overlay_keys", "Old versions kept for the snapshot that is being taken.", func(r *reading) float64 { return float64(r.host.Machine().Stats().OverlayKeys) }),
		one("kv_frozen", "1 while a snapshot is taken.", func(r *reading) float64 { return bit(r.host.Machine().Stats().Frozen) }),
		counted("kv_sessions_evicted_total", "Sessions evicted to make room for new ones.", func(r *reading) float64 { return float64(r.host.Machine().Stats().SessionsEvicted) }),
		counted("kv_leases_expired_total", "Leases that ended because nothing kept them alive.", func(r *reading) float64 { return float64(r.host.Machine().Expired()) }),
		counted("kv_replays_total", "Writes answered from a session's results.", func(r *reading) float64 { return float64(r.host.Machine().Stats().Replayed) }),
		counted("kv_shard_rebuilds_total", "Sparse shards rebuilt to give memory back.", func(r *reading) float64 { return float64(r.host.Machine().Stats().Rebuilds) }),
	}
}
