package config

import (
	"time"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/replica"
	"github.com/lockstepdb/lockstep/cluster/server"
	"github.com/lockstepdb/lockstep/cluster/storage"
	"github.com/lockstepdb/lockstep/cluster/transport"
	"github.com/lockstepdb/lockstep/cluster/watch"
	"github.com/lockstepdb/lockstep/kv"
)

// Config of one real node. The command line fills it from flags, environment, file and defaults; names are those of the
// YAML file, durations are written like 50ms, sizes like 64MiB. Default has the defaults, and Range what a number may be.
type Config struct {
	Cluster  string `koanf:"cluster"`  // the cluster's name, 1 to 128 bytes; the same on every node; default lockstep
	Node     uint64 `koanf:"node"`     // this node's id, from 1
	DataDir  string `koanf:"data-dir"` // required
	Join     bool   `koanf:"join"`     // join a running cluster instead of founding one
	Insecure bool   `koanf:"insecure"` // allow plain text on other than loopback addresses; with TLS that is the admin address alone
	// MemoryLimit is what this node may use; 0: the machine's memory or the control group's limit,
	// whichever is smaller. Several defaults follow from it: see WithinMemory.
	MemoryLimit Size `koanf:"memory-limit"`

	HTTPAddress  string `koanf:"http-address"`  // listen addresses, host:port; default 127.0.0.1:8081
	GRPCAddress  string `koanf:"grpc-address"`  // 127.0.0.1:9081
	PeerAddress  string `koanf:"peer-address"`  // 127.0.0.1:16801
	AdminAddress string `koanf:"admin-address"` // 127.0.0.1:16901; empty: none
	EtcdAddress  string `koanf:"etcd-address"`  // where etcd's clients connect; default none

	// PeerTransport carries the messages between nodes: grpc (the default), or direct, which takes
	// less CPU time. A link is direct only if both of its nodes choose that.
	PeerTransport string `koanf:"peer-transport"`

	// Peers are all founding nodes, this one too, with the addresses that others are to use; the same list on every founding
	// node. A node that joins lists the nodes that it is to find. Empty: a cluster of one. Later on these addresses take
	// precedence over those of the membership.
	Peers []Peer `koanf:"peers"`

	TLS     TLSConfig     `koanf:"tls"`
	Log     LogConfig     `koanf:"log"`
	Raft    RaftConfig    `koanf:"raft"`
	Storage StorageConfig `koanf:"storage"`
	KV      KVConfig      `koanf:"kv"`
	Server  ServerConfig  `koanf:"server"`
	Tracing TracingConfig `koanf:"tracing"`
}

// Peer is a node as the others reach it.
type Peer struct {
	Node uint64 `koanf:"node"`
	Peer string `koanf:"peer"` // host:port
	HTTP string `koanf:"http"` // host:port, told to clients
	GRPC string `koanf:"grpc"` // host:port, told to clients
	// Admin is host:port, where status pages lead to. It stays out of the membership, since clients have no business there.
	Admin string `koanf:"admin"`
	// Etcd is host:port, told to etcd's clients. It stays out of the membership as well.
	Etcd string `koanf:"etcd"`
}

// TLSConfig secures the addresses for clients and peers, all of them or none. Its files are read again when they change.
type TLSConfig struct {
	Certificate string `koanf:"certificate"` // PEM file; it must speak for this node, see package certificate; empty: plain text
	Key         string `koanf:"key"`         // PEM file
	CA          string `koanf:"ca"`          // PEM file: who may sign the certificates of nodes and clients
	// ClientCertificates: optional (one that is shown is verified; the default), required, or none (nobody is asked for one). Peers always show theirs.
	ClientCertificates string `koanf:"client-certificates"`
	VersionMin         string `koanf:"version-min"` // 1.3; or 1.2 for old clients
}

type LogConfig struct {
	Level  string `koanf:"level"`  // debug, info, warn, error; default info
	Format string `koanf:"format"` // text or json; default text
}

// RaftConfig is about time and the log's length. All nodes should agree on tick, election-ticks and lease-reads.
type RaftConfig struct {
	Tick           Duration `koanf:"tick"` // too short: elections because of scheduling delays
	ElectionTicks  int      `koanf:"election-ticks"`
	HeartbeatTicks int      `koanf:"heartbeat-ticks"`
	// LeaseReads: a leader answers linearizable reads by its clock while its lease lasts; default false. It trusts that no two clocks
	// drift apart by more than LeaseDrift within an election timeout.
	LeaseReads bool     `koanf:"lease-reads"`
	LeaseDrift Duration `koanf:"lease-drift"` // 0: an eighth of the election timeout
	// The next four follow the size of the store if they are 0: see cluster.Config.
	SnapshotEntries uint64 `koanf:"snapshot-entries"` // entries applied that start the next snapshot
	SnapshotBytes   Size   `koanf:"snapshot-bytes"`   // the same by bytes of entries
	TailEntries     uint64 `koanf:"tail-entries"`     // entries kept for slow followers; those behind it get a snapshot
	TailBytes       Size   `koanf:"tail-bytes"`       // the same by bytes, in memory
}

type StorageConfig struct {
	SegmentBytes  Size `koanf:"segment-bytes"`
	DiskReserve   Size `koanf:"disk-reserve"` // below this much free disk puts are refused
	SnapshotsKept int  `koanf:"snapshots-kept"`
}

// KVConfig is about the store. Keys, values and sessions are judged by these bounds when a command is applied: all nodes must agree on
// them (and on sessions-max and session-window).
type KVConfig struct {
	Shards        int  `koanf:"shards"` // a power of two
	KeyBytesMax   int  `koanf:"key-bytes-max"`
	ValueBytesMax Size `koanf:"value-bytes-max"`
	// DataBytesMax bounds keys and values, with a fixed cost for each key: puts above it are refused as full. 0: half of
	// the memory limit. The other half is for what a store needs beside its
	// data: the maps' spare room, the log's tail, a snapshot in the making, and garbage that is not collected yet.
	DataBytesMax  Size `koanf:"data-bytes-max"`
	SessionsMax   int  `koanf:"sessions-max"`
	SessionWindow int  `koanf:"session-window"`
	// The limits of a cluster's history, transactions, request keys and leases. The node that leads when they are first needed puts its own into the log; from
	// then on they are the cluster's.
	HistoryBytes Size     `koanf:"history-bytes"`
	HistoryTime  Duration `koanf:"history-time"`
	// HistoryFixed makes the two limits above the only ones, as before version 4. Otherwise the
	// newest HistoryBytes never end by age, and the history grows into spare memory. Another value
	// than the default in either of them implies it.
	HistoryFixed         bool     `koanf:"history-fixed"`
	TxnOperationsMax     int      `koanf:"txn-operations-max"`
	RequestKeysMax       int      `koanf:"request-keys-max"`
	RequestKeyTime       Duration `koanf:"request-key-time"`
	LeasesMax            int      `koanf:"leases-max"`
	LeaseTimeMin         Duration `koanf:"lease-time-min"`
	RebuildSparseRatio   float64  `koanf:"rebuild-sparse-ratio"`   // 0: the store's default
	RebuildOperationsMin int      `koanf:"rebuild-operations-min"` // 0: the store's default
	RebuildDeletesMin    int      `koanf:"rebuild-deletes-min"`    // 0: the store's default
}

type ServerConfig struct {
	RequestTimeout Duration `koanf:"request-timeout"`
	PendingMax     int      `koanf:"pending-max"`    // requests without an answer, those of other nodes included; above it: overloaded
	Writes         string   `koanf:"writes"`         // on a follower: forward (the default), auto (gRPC forwards, HTTP redirects), redirect
	FollowerReads  bool     `koanf:"follower-reads"` // true: followers answer linearizable reads themselves
	CORSOrigins    []string `koanf:"cors-origins"`   // none
	AccessFile     string   `koanf:"access-file"`    // who may do what, see package access; read again when it changes; empty: everybody may do everything
	StopTimeout    Duration `koanf:"stop-timeout"`   // bound of a graceful stop

	// What one client, or many together, may take. The other bounds follow from these and from the sizes of keys and values: see server.Options.
	ConnectionsMax int      `koanf:"connections-max"` // on HTTP and gRPC each; above it they are closed at once
	StreamsMax     int      `koanf:"streams-max"`     // concurrent calls of a gRPC connection
	WatchersMax    int      `koanf:"watchers-max"`    // watches of this node at a time
	RateMax        int      `koanf:"rate-max"`        // operations a second of one client; 0: no bound
	RateBurst      int      `koanf:"rate-burst"`      // how many of those may come at once; 0: rate-max
	HeaderTimeout  Duration `koanf:"header-timeout"`
	BodyTimeout    Duration `koanf:"body-timeout"` // for a body to arrive and an answer to be taken
	IdleTimeout    Duration `koanf:"idle-timeout"`
}

// TracingConfig sends traces to a collector, by OpenTelemetry's protocol over gRPC. The variables OTEL_* complete it, see docs/tracing.md.
type TracingConfig struct {
	Enabled     bool    `koanf:"enabled"`      // default false
	Endpoint    string  `koanf:"endpoint"`     // http://host:port, or https; empty: OTEL_EXPORTER_OTLP_ENDPOINT, or http://127.0.0.1:4317
	SampleRatio float64 `koanf:"sample-ratio"` // 0 to 1: of the requests that come without a trace. Too much of it: spans are dropped
}

// Default is a Config with every default; Node and DataDir are left to the caller. What a setting passes on to a package has that package's default.
func Default() Config {
	node, disk, store, api := cluster.Config{}.WithDefaults(), storage.Options{}.WithDefaults(), kv.Options{}.WithDefaults(), server.Options{}.WithDefaults()
	limits := kv.FoundingLimits()
	return Config{
		Cluster:     "lockstep",
		HTTPAddress: "127.0.0.1:8081", GRPCAddress: "127.0.0.1:9081", PeerAddress: "127.0.0.1:16801", AdminAddress: "127.0.0.1:16901",
		PeerTransport: string(transport.GRPC),
		TLS:           TLSConfig{ClientCertificates: "optional", VersionMin: "1.3"},
		Log:           LogConfig{Level: "info", Format: "text"},
		Raft: RaftConfig{
			Tick: Duration(node.TickNanos), ElectionTicks: node.ElectionTicks, HeartbeatTicks: node.HeartbeatTicks,
		},
		Storage: StorageConfig{SegmentBytes: Size(disk.SegmentBytes), DiskReserve: Size(disk.DiskReserveBytes), SnapshotsKept: disk.SnapshotsKept},
		KV: KVConfig{
			Shards: store.Shards, KeyBytesMax: store.KeyBytesMax, ValueBytesMax: Size(store.ValueBytesMax),
			SessionsMax: store.SessionsMax, SessionWindow: store.SessionWindow,
			HistoryBytes: Size(limits.HistoryBytes), HistoryTime: millis(limits.HistoryMillis), TxnOperationsMax: int(limits.TxnOperations),
			RequestKeysMax: int(limits.RequestKeys), RequestKeyTime: millis(limits.RequestKeyMillis),
			LeasesMax: int(limits.Leases), LeaseTimeMin: millis(limits.LeaseMillisMin),
		},
		Server: ServerConfig{
			RequestTimeout: Duration(api.RequestTimeout), PendingMax: node.PendingMax, Writes: api.Writes, FollowerReads: true,
			StopTimeout: replica.StopNanos, ConnectionsMax: api.ConnectionsMax, StreamsMax: api.StreamsMax, WatchersMax: watch.Options{}.WithDefaults().WatchersMax,
			HeaderTimeout: Duration(api.ReadHeaderTimeout), BodyTimeout: Duration(api.BodyTimeout), IdleTimeout: Duration(api.IdleTimeout),
		},
		Tracing: TracingConfig{SampleRatio: 0.01},
	}
}

func millis(n uint64) Duration { return Duration(n) * Duration(time.Millisecond) }
