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

// Config is the configuration of one node. The command line fills it from flags, environment
// variables, the YAML file and the defaults. The tags are the keys in that file, where
// durations are written like 50ms and sizes like 64MiB. Default returns the defaults, and Range the
// bounds of a number.
type Config struct {
	// Cluster is the cluster's name, of 1 to 128 bytes and the same on every node. The default is
	// "lockstep".
	Cluster string `key:"cluster"`
	Node    uint64 `key:"node"`     // this node's id, from 1
	DataDir string `key:"data-dir"` // required
	Join    bool   `key:"join"`     // join a running cluster instead of founding one
	// AutoReplace lets a node whose data directory is absent or damaged ask the cluster to replace
	// it, and makes it wait instead of failing if that needs an operator; see host.Serve.
	AutoReplace bool `key:"auto-replace"`
	// Insecure allows plain text on addresses other than loopback. With TLS it matters only for the
	// admin address, which is always plain text.
	Insecure bool `key:"insecure"`
	// MemoryLimit is how much memory this node may use. 0 means the smaller of the machine's memory
	// and the cgroup's limit. Several defaults depend on it; see WithinMemory.
	MemoryLimit Size `key:"memory-limit"`

	// The addresses to listen on, as host:port. The admin and etcd addresses may be empty.
	HTTPAddress  string `key:"http-address"`  // default 127.0.0.1:8081
	GRPCAddress  string `key:"grpc-address"`  // default 127.0.0.1:9081
	PeerAddress  string `key:"peer-address"`  // default 127.0.0.1:16801
	AdminAddress string `key:"admin-address"` // default 127.0.0.1:16901
	EtcdAddress  string `key:"etcd-address"`  // for etcd's clients; default none

	// PeerTransport is the protocol between nodes: "grpc" (the default), or Lockstep's own protocol
	// "direct", which takes less CPU time. Two nodes use "direct" only if both are configured for
	// it.
	PeerTransport string `key:"peer-transport"`

	// Peers lists all founding nodes, including this one, with the addresses that others use to
	// reach them. Every founding node must have the same list, and an empty list means a cluster of
	// one. A joining node lists the nodes that it should contact. If the cluster's membership has
	// other addresses for a listed node, this node uses the ones listed here.
	Peers []Peer `key:"peers"`
	// OthersJoined says that the cluster has nodes that Peers does not list, so that this node
	// founds no cluster alone. It has no key: the variable LOCKSTEP_JOINED sets it.
	OthersJoined bool

	TLS     TLSConfig     `key:"tls"`
	Log     LogConfig     `key:"log"`
	Raft    RaftConfig    `key:"raft"`
	Storage StorageConfig `key:"storage"`
	KV      KVConfig      `key:"kv"`
	Server  ServerConfig  `key:"server"`
	Tracing TracingConfig `key:"tracing"`
}

// Peer holds the addresses at which other nodes and clients reach a node.
type Peer struct {
	Node uint64 `key:"node"`
	Peer string `key:"peer"` // host:port
	HTTP string `key:"http"` // host:port, advertised to clients
	GRPC string `key:"grpc"` // host:port, advertised to clients
	// Admin is the host:port to which status pages link. It is not stored in the membership, since
	// it is not meant for clients.
	Admin string `key:"admin"`
	// Etcd is the host:port that is advertised to etcd's clients. It is not stored in the
	// membership.
	Etcd string `key:"etcd"`
}

// TLSConfig enables TLS on all addresses for clients and peers, or on none. The files are reloaded
// when they change.
type TLSConfig struct {
	// Certificate is a PEM file whose certificate names this node; see package certificate. If it
	// is empty, the node uses plain text.
	Certificate string `key:"certificate"`
	Key         string `key:"key"` // PEM file
	CA          string `key:"ca"`  // PEM file: the CAs of nodes and clients
	// CRL is a PEM or DER file with certificate revocation lists of those CAs; default none.
	CRL string `key:"crl"`
	// ClientCertificates is "optional" (the default: a certificate is verified if a client presents
	// one), "required", or "none" (clients are not asked for one). Peers always present theirs.
	ClientCertificates string `key:"client-certificates"`
	VersionMin         string `key:"version-min"` // "1.3" (default), or "1.2" for old clients
}

// LogConfig configures the node's diagnostic log.
type LogConfig struct {
	Level  string `key:"level"`  // debug, info, warn, error; default info
	Format string `key:"format"` // text or json; default text
}

// RaftConfig holds Raft's timing, and the thresholds for snapshots and log compaction. All nodes
// should have the same tick, election-ticks and lease-reads.
type RaftConfig struct {
	// Tick is the unit of Raft's timeouts. If it is too short, scheduling delays cause elections.
	Tick Duration `key:"tick"`
	// ElectionTicks is the election timeout: a follower campaigns after one to two times this many
	// ticks without a leader.
	ElectionTicks int `key:"election-ticks"`
	// HeartbeatTicks is the interval between the leader's heartbeats.
	HeartbeatTicks int `key:"heartbeat-ticks"`
	// LeaseReads lets the leader answer linearizable reads without asking a quorum while its leader
	// lease lasts; default false. It assumes that no two clocks drift apart by more than LeaseDrift
	// within an election timeout.
	LeaseReads bool     `key:"lease-reads"`
	LeaseDrift Duration `key:"lease-drift"` // 0: an eighth of the election timeout
	// IgnoreSlowNodes is the negation of the setting raft.avoid-slow-nodes, so that its zero value
	// is the default: a slow leader hands over to a faster node.
	IgnoreSlowNodes bool `key:"avoid-slow-nodes" negated:"true"`
	// SnapshotEntries and SnapshotBytes start a snapshot once that many entries, or bytes of
	// entries, were applied since the last one. 0 selects a value that grows with the store; see
	// cluster.Config.
	SnapshotEntries uint64 `key:"snapshot-entries"`
	SnapshotBytes   Size   `key:"snapshot-bytes"`
	// TailEntries and TailBytes bound the applied entries that are kept in memory for slow
	// followers. A follower that lags further gets a snapshot. 0 selects a value that grows with
	// the store.
	TailEntries uint64 `key:"tail-entries"`
	TailBytes   Size   `key:"tail-bytes"`
}

// StorageConfig configures the data directory; see storage.Options.
type StorageConfig struct {
	SegmentBytes  Size `key:"segment-bytes"`
	DiskReserve   Size `key:"disk-reserve"` // puts are refused below this much free disk
	SnapshotsKept int  `key:"snapshots-kept"`
}

// KVConfig configures the state machine. The limits on keys, values and sessions are checked when a
// command is applied, so all nodes must have the same key-bytes-max, value-bytes-max, sessions-max
// and session-window.
type KVConfig struct {
	Shards        int  `key:"shards"` // a power of two
	KeyBytesMax   int  `key:"key-bytes-max"`
	ValueBytesMax Size `key:"value-bytes-max"`
	// DataBytesMax bounds the size of all keys and values, plus a fixed overhead for each key.
	// Above it, puts are refused as full. 0 means half of the memory limit. The other half is for
	// the maps' spare capacity, the log's tail, a snapshot in progress, and uncollected garbage.
	DataBytesMax  Size `key:"data-bytes-max"`
	SessionsMax   int  `key:"sessions-max"`
	SessionWindow int  `key:"session-window"`
	// The fields from HistoryBytes to LeaseTimeMin are the initial limits of the cluster's MVCC
	// history, transactions, request keys and leases. The node that is the leader when they are
	// first needed writes its own values to the log, and from then on those apply to the entire
	// cluster.
	HistoryBytes Size     `key:"history-bytes"`
	HistoryTime  Duration `key:"history-time"`
	// HistoryFixed makes HistoryBytes and HistoryTime the only limits of the MVCC history, as they
	// were before version 4 of the data format. If it is false, the newest changes, up to
	// HistoryBytes of them, are kept however old they are, and the history may grow into spare
	// memory. WithinMemory sets it if HistoryBytes is not the default, or HistoryTime is below the
	// default.
	HistoryFixed bool `key:"history-fixed"`
	// HistoryBytesChosen keeps WithinMemory from lowering a HistoryBytes that equals the default.
	HistoryBytesChosen bool

	TxnOperationsMax int      `key:"txn-operations-max"`
	RequestKeysMax   int      `key:"request-keys-max"`
	RequestKeyTime   Duration `key:"request-key-time"`
	LeasesMax        int      `key:"leases-max"`
	LeaseTimeMin     Duration `key:"lease-time-min"`
	// The Rebuild fields set when a shard of the key-value map is rebuilt, to free the memory that
	// deleted keys have left unused. 0 selects the default of kv.Options.
	RebuildSparseRatio   float64 `key:"rebuild-sparse-ratio"`
	RebuildOperationsMin int     `key:"rebuild-operations-min"`
	RebuildDeletesMin    int     `key:"rebuild-deletes-min"`
}

// ServerConfig configures the servers for clients.
type ServerConfig struct {
	RequestTimeout Duration `key:"request-timeout"`
	// PendingMax bounds the unanswered requests, including forwarded ones. Further requests are
	// refused as overloaded.
	PendingMax int `key:"pending-max"`
	// Writes sets what a follower does with a write: "forward" (the default), "redirect", or
	// "auto", which forwards for gRPC and redirects for HTTP.
	Writes string `key:"writes"`
	// FollowerReads lets followers answer linearizable reads themselves; default true.
	FollowerReads bool `key:"follower-reads"`
	// CORSOrigins are the web origins from which browsers may call; default none.
	CORSOrigins []string `key:"cors-origins"`
	// AllowedHosts are the host names that the node answers to over HTTP, besides IP addresses,
	// localhost and the names in the nodes' addresses. If it is empty, only an address on loopback
	// without TLS or an access list checks names. "*" allows any name, except on an admin address
	// on loopback.
	AllowedHosts []string `key:"allowed-hosts"`
	// AccessFile is the path of the access list (see package access), which is reloaded when it
	// changes. Without one, every client may do everything.
	AccessFile string `key:"access-file"`
	// AllowAnonymous lets a node with TLS serve a network although its clients needn't
	// authenticate. It has no effect on an access list or on required client certificates.
	AllowAnonymous bool `key:"allow-anonymous"`
	// StopTimeout bounds a graceful stop.
	StopTimeout Duration `key:"stop-timeout"`

	// The remaining fields limit what clients may use. Further limits are derived from them and
	// from the sizes of keys and values; see server.Options.
	ConnectionsMax int `key:"connections-max"` // for each listener for clients
	StreamsMax     int `key:"streams-max"`     // concurrent calls on a gRPC connection
	WatchersMax    int `key:"watchers-max"`    // concurrent watches on this node
	// EtcdTxnOperationsMax is etcd's --max-txn-ops: the most compares of a transaction on etcd's
	// port, and the most operations in each branch. It may differ between nodes. 0 means 128.
	EtcdTxnOperationsMax int `key:"etcd-txn-operations-max"`
	// RateMax limits the operations per second of each client. 0 means no limit.
	RateMax       int      `key:"rate-max"`
	RateBurst     int      `key:"rate-burst"` // operations at once; 0: rate-max
	HeaderTimeout Duration `key:"header-timeout"`
	BodyTimeout   Duration `key:"body-timeout"` // longest pause within a request or a response
	IdleTimeout   Duration `key:"idle-timeout"`
}

// TracingConfig configures the export of traces to a collector, with OTLP over gRPC. The OTEL_*
// environment variables also apply; see tracing.Options.
type TracingConfig struct {
	Enabled bool `key:"enabled"` // default false
	// Endpoint is the collector, as http://host:port or https://host:port. If it is empty,
	// OTEL_EXPORTER_OTLP_ENDPOINT applies, or else http://127.0.0.1:4317.
	Endpoint string `key:"endpoint"`
	// SampleRatio is the fraction of requests without a trace context that are traced, from 0 to 1.
	// If it is too high, spans are dropped.
	SampleRatio float64 `key:"sample-ratio"`
}

// Default returns a Config with every default. The caller must set Node and DataDir. A setting that
// is passed on to another package has that package's default.
func Default() Config {
	node, disk, store, api := cluster.Config{}.WithDefaults(), storage.Options{}.WithDefaults(),
		kv.Options{}.WithDefaults(), server.Options{}.WithDefaults()
	limits := kv.FoundingLimits()
	return Config{
		Cluster:     "lockstep",
		HTTPAddress: "127.0.0.1:8081", GRPCAddress: "127.0.0.1:9081", PeerAddress: "127.0.0.1:16801",
		AdminAddress: "127.0.0.1:16901", PeerTransport: string(transport.GRPC),
		TLS: TLSConfig{ClientCertificates: "optional", VersionMin: "1.3"},
		Log: LogConfig{Level: "info", Format: "text"},
		Raft: RaftConfig{
			Tick: Duration(node.TickNanos), ElectionTicks: node.ElectionTicks, HeartbeatTicks: node.HeartbeatTicks,
		},
		Storage: StorageConfig{
			SegmentBytes: Size(disk.SegmentBytes), DiskReserve: Size(disk.DiskReserveBytes),
			SnapshotsKept: disk.SnapshotsKept,
		},
		KV: KVConfig{
			Shards: store.Shards, KeyBytesMax: store.KeyBytesMax, ValueBytesMax: Size(store.ValueBytesMax),
			SessionsMax: store.SessionsMax, SessionWindow: store.SessionWindow,
			HistoryBytes: Size(limits.HistoryBytes), HistoryTime: millis(limits.HistoryMillis),
			TxnOperationsMax: int(limits.TxnOperations), RequestKeysMax: int(limits.RequestKeys),
			RequestKeyTime: millis(limits.RequestKeyMillis), LeasesMax: int(limits.Leases),
			LeaseTimeMin: millis(limits.LeaseMillisMin),
		},
		Server: ServerConfig{
			RequestTimeout: Duration(api.RequestTimeout), Writes: api.Writes,
			FollowerReads: true, StopTimeout: replica.StopNanos,
			StreamsMax: api.StreamsMax, WatchersMax: watch.Options{}.WithDefaults().WatchersMax,
			HeaderTimeout: Duration(api.ReadHeaderTimeout), BodyTimeout: Duration(api.BodyTimeout),
			IdleTimeout: Duration(api.IdleTimeout), EtcdTxnOperationsMax: api.EtcdTxnOperationsMax,
		},
		Tracing: TracingConfig{SampleRatio: 0.01},
	}
}

func millis(n uint64) Duration { return Duration(n) * Duration(time.Millisecond) }
