package host

import (
	"fmt"
	"net"
	"slices"
	"time"

	"github.com/lockstepdb/lockstep/cluster/engine"
	"github.com/prometheus/client_golang/prometheus"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/host/internal/config"
	"github.com/lockstepdb/lockstep/cluster/server"
	"github.com/lockstepdb/lockstep/cluster/transport"
	"github.com/lockstepdb/lockstep/internal/lib/knobs"
	"github.com/lockstepdb/lockstep/kv"
)

// completePeers sorts a copy of c.Peers by id. An empty list becomes a cluster of just this node.
func completePeers(c *Config) {
	if len(c.Peers) == 0 {
		c.Peers = []Peer{{Node: c.Node, Peer: c.PeerAddress, HTTP: c.HTTPAddress, GRPC: c.GRPCAddress}}
	}
	c.Peers = slices.Clone(c.Peers)
	slices.SortFunc(c.Peers, func(a, b Peer) int { return int(int64(a.Node) - int64(b.Node)) })
}

// nodeConfig returns the configuration of the cluster.Node. epoch is the number that recovery has
// assigned to this start of the node.
func (h *Host) nodeConfig(epoch uint64) cluster.Config {
	c := &h.config
	tick, linked := int64(c.Raft.Tick), engine.Linked()
	runtime := engine.Runtime{TickNanos: tick, Wake: h.queue.signal, Go: h.goroutines.Go, Done: h.ctx.Done()}
	return cluster.Config{
		ID: h.Identity().Node, Epoch: epoch,
		Engine: engine.NewStarter(runtime), AppendsInflightMax: linked.AppendsInflightMax,
		TickNanos: tick, ElectionTicks: c.Raft.ElectionTicks, HeartbeatTicks: c.Raft.HeartbeatTicks,
		ProgressNanos: int64(transport.ProgressReportInterval),
		// The host enforces the deadlines of requests. The node's own timeout is a later backstop.
		RequestTicks:    int(2*int64(c.Server.RequestTimeout)/tick) + 1,
		PendingMax:      c.Server.PendingMax,
		SnapshotEntries: c.Raft.SnapshotEntries, SnapshotBytes: uint64(c.Raft.SnapshotBytes),
		TailEntries: c.Raft.TailEntries, TailBytes: uint64(c.Raft.TailBytes),
		DataBytesMax: int64(c.KV.DataBytesMax),
		LeaseReads:   c.Raft.LeaseReads, LeaseDriftNanos: int64(c.Raft.LeaseDrift),
		FoundsAlone:     foundsAlone(c),
		IgnoreSlowNodes: c.Raft.IgnoreSlowNodes || !linked.Has(engine.LeaderTransfer),
		Logger:          raftLogger{h.log},
		Machine:         machineOptions(c), Limits: clusterLimits(c),
		MemoryBytes: h.memoryBytes, MemoryLimit: uint64(c.MemoryLimit),
	}
}

// machineOptions returns the options of the state machine.
func machineOptions(c *Config) kv.Options {
	return kv.Options{
		Shards: c.KV.Shards, KeyBytesMax: c.KV.KeyBytesMax, ValueBytesMax: int(c.KV.ValueBytesMax),
		SessionsMax: c.KV.SessionsMax, SessionWindow: c.KV.SessionWindow, RebuildSparseRatio: c.KV.RebuildSparseRatio,
		RebuildOperationsMin: c.KV.RebuildOperationsMin, RebuildDeletesMin: c.KV.RebuildDeletesMin,
		Tasks: goroutineRunner{}, Knobs: knobs.OfProcess(),
	}
}

// clusterLimits returns the cluster-wide limits on the MVCC history, transactions, request keys,
// leases and values that this node is configured with. The node proposes them if it is the leader
// when the cluster first needs limits.
func clusterLimits(c *Config) kv.Limits {
	l := kv.Limits{
		HistoryBytes: uint64(c.KV.HistoryBytes), HistoryMillis: uint64(time.Duration(c.KV.HistoryTime).Milliseconds()),
		TxnOperations: uint64(c.KV.TxnOperationsMax), RequestKeys: uint64(c.KV.RequestKeysMax),
		RequestKeyMillis: uint64(time.Duration(c.KV.RequestKeyTime).Milliseconds()), Leases: uint64(c.KV.LeasesMax),
		LeaseMillisMin: uint64(time.Duration(c.KV.LeaseTimeMin).Milliseconds()),
		ValueBytes:     max(kv.DefaultLimits().ValueBytes, uint64(c.KV.ValueBytesMax)),
	}
	if !c.KV.HistoryFixed {
		l.HistorySpareBytes = kv.FoundingLimits().HistorySpareBytes
	}
	return l
}

// memoryBudget returns how many bytes of data and MVCC history together this node can hold. disk is
// the capacity of its disk in bytes.
func memoryBudget(c *Config, disk int64) uint64 {
	data := c.KV.DataBytesMax
	if c.MemoryLimit > 0 {
		// An operator may allow the data more than half of the memory, but that does not enlarge
		// the budget.
		data = min(data, c.MemoryLimit/2)
	}
	// The disk must hold the history four times: in two snapshots, in a third that is being
	// written, and in the log.
	return uint64(min(data+c.KV.HistoryBytes, Size(disk/4)))
}

// fixedSettings returns the settings that affect the results of commands, as text. Defaults are
// filled in, so that equivalent configurations give the same text. All nodes must have the same
// settings, permanently.
func fixedSettings(c *Config) string {
	o := machineOptions(c).WithDefaults()
	text := fmt.Sprintf(fixedSettingsFormat, o.KeyBytesMax, o.ValueBytesMax, o.SessionsMax, o.SessionWindow)
	return engine.Linked().MarkSettings(text)
}

const fixedSettingsFormat = "kv.key-bytes-max=%d kv.value-bytes-max=%d kv.sessions-max=%d kv.session-window=%d"

// leaderLeaseTiming returns the settings that the leader lease relies on, as text, or "" without
// lease reads.
func leaderLeaseTiming(c *Config) string {
	if !c.Raft.LeaseReads {
		return ""
	}
	return fmt.Sprintf("raft.tick=%v raft.election-ticks=%d", time.Duration(c.Raft.Tick), c.Raft.ElectionTicks)
}

func (h *Host) serverOptions(d Dependencies, registry *prometheus.Registry) server.Options {
	c := &h.config
	return server.Options{
		Backend: h, Logger: h.log, LogLevel: d.LogLevel, Registerer: &h.registered, Gatherer: registry,
		Tracer: h.tracer, Waiting: h.waitReason, ConnectedPeers: h.connectedPeers, Progress: h.catchUp.String,
		Cluster: c.Cluster, Version: d.Version, TLS: h.security.clientTLSConfig(), Access: h.security.access,
		RequestTimeout: time.Duration(c.Server.RequestTimeout), Writes: c.Server.Writes,
		FollowerReads: c.Server.FollowerReads, CORSOrigins: c.Server.CORSOrigins, ConnectionsMax: h.descriptors.clients,
		AdminConnectionsMax: h.descriptors.admin, StreamsMax: c.Server.StreamsMax, RateMax: c.Server.RateMax,
		RateBurst: c.Server.RateBurst, ReadHeaderTimeout: time.Duration(c.Server.HeaderTimeout),
		BodyTimeout: time.Duration(c.Server.BodyTimeout), IdleTimeout: time.Duration(c.Server.IdleTimeout),
		KeyBytesMax: c.KV.KeyBytesMax, ValueBytesMax: int(c.KV.ValueBytesMax), SessionWindow: c.KV.SessionWindow,
		Limits: clusterLimits(c), PendingMax: c.Server.PendingMax, DiskReserveBytes: int64(c.Storage.DiskReserve),
		MemoryLimit: int64(c.MemoryLimit), AdminAddresses: h.adminAddresses(), EtcdAddresses: h.etcdAddresses(),
		PeerDirectory: &h.peerDirectory, AdminNames: configuredHostNames(c), Settings: d.Settings,
		Warnings: h.configWarnings(), EtcdTxnOperationsMax: c.Server.EtcdTxnOperationsMax,
		EtcdRegistry: h.metrics.etcd.registry, AllowedHosts: c.Server.AllowedHosts,
		WatchersMax: c.Server.WatchersMax, Pending: h.queue.unanswered, CertificateWarnings: h.changingWarnings,
		CheckHTTPHost: h.reliesOnLoopback(h.listeners.HTTP), CheckEtcdHost: h.reliesOnLoopback(h.listeners.Etcd),
	}
}

// reliesOnLoopback reports whether only its loopback address keeps strangers from a listener for
// clients. A web page could then reach the listener by DNS rebinding.
func (h *Host) reliesOnLoopback(l net.Listener) bool {
	if l == nil || h.security.keyring != nil || h.config.AuthenticatesClients() {
		return false
	}
	address, ok := l.Addr().(*net.TCPAddr)
	return ok && address.IP.IsLoopback()
}

// connectedPeers returns the nodes to which the control link is up. That link pings, so it stays up
// while it is idle, and goes down if the peer hangs.
func (h *Host) connectedPeers() (nodes []uint64) {
	for _, l := range h.transport.Stats() {
		if l.Kind == transport.Control && l.Connected {
			nodes = append(nodes, cluster.NodeNumber(l.Peer))
		}
	}
	return nodes
}

// adminAddresses returns the nodes' admin addresses, as far as this node knows them.
func (h *Host) adminAddresses() map[uint64]string {
	known := h.knownAddresses(h.listeners.Admin, h.config.AdminAddress, func(p Peer) string { return p.Admin })
	if h.listeners.Admin == nil {
		delete(known, h.config.Node)
	}
	return known
}

// configWarnings returns the warnings about the configuration, for the log and the status.
func (h *Host) configWarnings() []string {
	warnings := config.SecurityWarnings(&h.config)
	if h.loopbackWarning != "" {
		warnings = append(warnings, h.loopbackWarning)
	}
	return warnings
}

// changingWarnings returns the warnings for the status that begin and end while the node runs.
func (h *Host) changingWarnings() []string {
	warnings := h.certificateWarnings()
	if text := h.ignoredPeers.warning.Load(); text != nil {
		warnings = append(warnings, *text)
	}
	return warnings
}

// etcdAddresses returns the nodes' addresses for etcd's clients, as far as this node knows them.
func (h *Host) etcdAddresses() map[uint64]string {
	return h.knownAddresses(h.listeners.Etcd, h.config.EtcdAddress, func(p Peer) string { return p.Etcd })
}

// knownAddresses returns one kind of address for each node whose entry in the setting peers has
// it. For this node it defaults to that of the listener l, which was configured as listenAddress.
func (h *Host) knownAddresses(l net.Listener, listenAddress string, of func(Peer) string) map[uint64]string {
	known := map[uint64]string{}
	if l != nil {
		// Keep the configured host name instead of the bound IP address, since certificates contain
		// the name.
		name, _, _ := net.SplitHostPort(listenAddress)
		_, port, _ := net.SplitHostPort(l.Addr().String())
		known[h.config.Node] = net.JoinHostPort(name, port)
	}
	for _, p := range h.config.Peers {
		if address := of(p); address != "" {
			known[p.Node] = address
		}
	}
	return known
}

// configuredHostNames returns the host names in the configured addresses that serve HTTP.
func configuredHostNames(c *Config) (names []string) {
	addresses := []string{c.HTTPAddress, c.AdminAddress, c.EtcdAddress}
	for _, p := range c.Peers {
		addresses = append(addresses, p.HTTP, p.Admin, p.Etcd)
	}
	for _, a := range addresses {
		if name, _, err := net.SplitHostPort(a); err == nil && name != "" {
			names = append(names, name)
		}
	}
	return names
}
