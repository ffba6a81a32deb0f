package host

import (
	"fmt"
	"net"
	"slices"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/host/internal/config"
	"github.com/lockstepdb/lockstep/cluster/server"
	"github.com/lockstepdb/lockstep/kv"
)

// completePeers fills in what follows from the rest.
func completePeers(c *Config) {
	if len(c.Peers) == 0 {
		c.Peers = []Peer{{Node: c.Node, Peer: c.PeerAddress, HTTP: c.HTTPAddress, GRPC: c.GRPCAddress}}
	}
	c.Peers = slices.Clone(c.Peers)
	slices.SortFunc(c.Peers, func(a, b Peer) int { return int(int64(a.Node) - int64(b.Node)) })
}

// nodeConfig is the node's part of the configuration.
func (h *Host) nodeConfig(epoch uint64) cluster.Config {
	c := &h.config
	tick := int64(c.Raft.Tick)
	return cluster.Config{
		ID: c.Node, Epoch: epoch,
		TickNanos: tick, ElectionTicks: c.Raft.ElectionTicks, HeartbeatTicks: c.Raft.HeartbeatTicks,
		// Deadlines of requests are the host's; the node's own bound is behind them.
		RequestTicks:    int(2*int64(c.Server.RequestTimeout)/tick) + 1,
		PendingMax:      c.Server.PendingMax,
		SnapshotEntries: c.Raft.SnapshotEntries, SnapshotBytes: uint64(c.Raft.SnapshotBytes),
		TailEntries: c.Raft.TailEntries, TailBytes: uint64(c.Raft.TailBytes),
		DataBytesMax: int64(c.KV.DataBytesMax),
		LeaseReads:   c.Raft.LeaseReads, LeaseDriftNanos: int64(c.Raft.LeaseDrift),
		Logger:  raftLog{h.log},
		Machine: machineOptions(c), Limits: clusterLimits(c),
		MemoryBytes: h.memoryBytes, MemoryLimit: uint64(c.MemoryLimit),
	}
}

func machineOptions(c *Config) kv.Options {
	return kv.Options{
		Shards: c.KV.Shards, KeyBytesMax: c.KV.KeyBytesMax, ValueBytesMax: int(c.KV.ValueBytesMax),
		SessionsMax: c.KV.SessionsMax, SessionWindow: c.KV.SessionWindow, RebuildSparseRatio: c.KV.RebuildSparseRatio,
		RebuildOperationsMin: c.KV.RebuildOperationsMin, RebuildDeletesMin: c.KV.RebuildDeletesMin,
	}
}

// clusterLimits are those with which the cluster's state begins to have any.
func clusterLimits(c *Config) kv.Limits {
	l := kv.Limits{
		HistoryBytes: uint64(c.KV.HistoryBytes), HistoryMillis: uint64(time.Duration(c.KV.HistoryTime).Milliseconds()), TxnOperations: uint64(c.KV.TxnOperationsMax),
		RequestKeys: uint64(c.KV.RequestKeysMax), RequestKeyMillis: uint64(time.Duration(c.KV.RequestKeyTime).Milliseconds()),
		Leases: uint64(c.KV.LeasesMax), LeaseMillisMin: uint64(time.Duration(c.KV.LeaseTimeMin).Milliseconds()),
		ValueBytes: max(kv.DefaultLimits().ValueBytes, uint64(c.KV.ValueBytesMax)),
	}
	if !c.KV.HistoryFixed {
		l.HistorySpareBytes = kv.FoundingLimits().HistorySpareBytes
	}
	return l
}

// memoryBudget is the node's budget for data plus history, if it has so many bytes of disk.
func memoryBudget(c *Config, disk int64) uint64 {
	data := c.KV.DataBytesMax
	if c.MemoryLimit > 0 {
		// An operator may allow more data, but the history does not grow into that.
		data = min(data, c.MemoryLimit/2)
	}
	// The disk holds the history in two snapshots, in one that is being written, and in the log.
	return uint64(min(data+c.KV.HistoryBytes, Size(disk/4)))
}

// fixedSettings are those that decide what commands come to, as the store takes them: what behaves the same is the same text. All nodes must
// have the same ones, for good.
func fixedSettings(c *Config) string {
	o := machineOptions(c).WithDefaults()
	return fmt.Sprintf("kv.key-bytes-max=%d kv.value-bytes-max=%d kv.sessions-max=%d kv.session-window=%d",
		o.KeyBytesMax, o.ValueBytesMax, o.SessionsMax, o.SessionWindow)
}

// leaderLeaseTiming is the timing that lease reads rely on, empty without them.
func leaderLeaseTiming(c *Config) string {
	if !c.Raft.LeaseReads {
		return ""
	}
	return fmt.Sprintf("raft.tick=%v raft.election-ticks=%d", time.Duration(c.Raft.Tick), c.Raft.ElectionTicks)
}

func (h *Host) serverOptions(d Dependencies, registry *prometheus.Registry) server.Options {
	c := &h.config
	return server.Options{
		Backend: h, Logger: h.log, LogLevel: d.LogLevel, Registerer: registry, Gatherer: registry, Tracer: h.tracer,
		Cluster: c.Cluster, Version: d.Version, TLS: h.security.forClients(), Access: h.security.access,
		RequestTimeout: time.Duration(c.Server.RequestTimeout), Writes: c.Server.Writes, FollowerReads: c.Server.FollowerReads,
		CORSOrigins: c.Server.CORSOrigins, ConnectionsMax: h.descriptors.clients, AdminConnectionsMax: h.descriptors.admin, StreamsMax: c.Server.StreamsMax,
		RateMax: c.Server.RateMax, RateBurst: c.Server.RateBurst, ReadHeaderTimeout: time.Duration(c.Server.HeaderTimeout),
		BodyTimeout: time.Duration(c.Server.BodyTimeout), IdleTimeout: time.Duration(c.Server.IdleTimeout),
		KeyBytesMax: c.KV.KeyBytesMax, ValueBytesMax: int(c.KV.ValueBytesMax), SessionWindow: c.KV.SessionWindow, Limits: clusterLimits(c),
		PendingMax: c.Server.PendingMax, DiskReserveBytes: int64(c.Storage.DiskReserve),
		MemoryLimit:    int64(c.MemoryLimit),
		AdminAddresses: adminAddresses(c), EtcdAddresses: h.etcdAddresses(), Acquaintances: &h.acquaintances, AdminNames: adminHostNames(c), Settings: d.Settings,
		Warnings: config.SecurityWarnings(c),
	}
}

// adminAddresses are those that the configuration tells.
func adminAddresses(c *Config) map[uint64]string {
	known := map[uint64]string{}
	for _, p := range c.Peers {
		if p.Admin != "" {
			known[p.Node] = p.Admin
		}
	}
	return known
}

// etcdAddresses are those that the configuration tells.
func (h *Host) etcdAddresses() map[uint64]string {
	c, known := &h.config, map[uint64]string{}
	if l := h.listeners.Etcd; l != nil {
		name, _, _ := net.SplitHostPort(c.EtcdAddress) // a name stays one: certificates have it
		_, port, _ := net.SplitHostPort(l.Addr().String())
		known[c.Node] = net.JoinHostPort(name, port)
	}
	for _, p := range c.Peers {
		if p.Etcd != "" {
			known[p.Node] = p.Etcd
		}
	}
	return known
}

// adminHostNames are the host names that the configuration gives to admin addresses.
func adminHostNames(c *Config) (names []string) {
	addresses := []string{c.AdminAddress}
	for _, p := range c.Peers {
		addresses = append(addresses, p.Admin)
	}
	for _, a := range addresses {
		if name, _, err := net.SplitHostPort(a); err == nil && name != "" {
			names = append(names, name)
		}
	}
	return names
}
