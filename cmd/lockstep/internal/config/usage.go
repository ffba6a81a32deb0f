package config

// Doc documents a setting. The help, the example file and docs/configuration.md are generated from
// it.
type Doc struct {
	Usage string // one sentence without a final dot
	Range string // the allowed values; empty if the type implies them
}

// settingDocs documents every setting, by key; a test verifies that none is missing. A numeric
// setting's allowed range comes from host.Range. That text replaces a %s in the field Range, or is
// used alone if the field is empty.
var settingDocs = map[string]Doc{
	"cluster":  {"name of the cluster, the same on every node", "1..128 bytes"},
	"node":     {"id of this node, as in peers", "from 1"},
	"data-dir": {"directory of the log and the snapshots; only this node may ever use it", ""},
	"join":     {"join a running cluster as a learner instead of founding one", ""},
	"auto-replace": {"if the data directory is absent or damaged, ask the cluster to replace this node, " +
		"and wait instead of exiting when that needs an operator", ""},
	"insecure": {"allow plain text on other than loopback addresses; with TLS only the admin address uses it", ""},

	"memory-limit": {"memory that this node may use, from which the limits on data, " +
		"history and the log's tail follow; 0 is that of the machine or cgroup", ""},

	"http-address": {"where HTTP clients connect", "host:port"},
	"grpc-address": {"where gRPC clients connect", "host:port"},
	"peer-address": {"where the other nodes connect", "host:port"},
	"admin-address": {"where metrics, profiles and raft status are served; keep it private",
		"host:port, or empty for none"},
	"etcd-address": {"where etcdctl and other clients of etcd's v3 API connect", "host:port; usually port 2379"},

	"peer-transport": {"what carries messages between nodes; a link is direct, which takes less CPU time, " +
		"only if both of its nodes choose that", "grpc or direct"},

	"peers": {"one founding node with the addresses that others use, this node too; repeat it for each; none for a cluster of one",
		"id=host:port,http=host:port,grpc=host:port,admin=host:port,etcd=host:port"},

	"tls.certificate":         {"this node's certificate, with its chain; it turns TLS on, for clients and peers; `lockstep certs` makes one", "PEM file"},
	"tls.key":                 {"private key of the certificate", "PEM file"},
	"tls.ca":                  {"authorities that may sign the certificates of nodes and clients", "PEM file"},
	"tls.client-certificates": {"whether clients must present certificates, as peers always must; on a network use required, or an access list", "none, optional or required"},
	"tls.version-min":         {"oldest version of TLS that is accepted", "1.3 or 1.2"},

	"log.level":  {"least severe lines to log; lines at debug may have keys", "debug, info, warn or error"},
	"log.format": {"how lines are written", "text or json"},

	"raft.tick":            {"time of one tick, which the other times of raft count", ""},
	"raft.election-ticks":  {"a follower campaigns after this many to twice as many ticks without a leader", ""},
	"raft.heartbeat-ticks": {"ticks between the leader's heartbeats", "from 1, below election-ticks"},
	"raft.lease-reads": {"let the leader answer reads from a lease, without asking a majority; " +
		"needs clocks that drift less than lease-drift", ""},
	"raft.lease-drift": {"how far two clocks may drift apart within an election timeout; 0 is an eighth of it",
		"up to three quarters of the election timeout"},
	"raft.avoid-slow-nodes": {"move leadership away from a node whose disk, CPU or links are much slower " +
		"than those of the others", ""},
	"raft.snapshot-entries": {"entries applied since the last snapshot that start the next; 0: a million, or more for a large store", ""},
	"raft.snapshot-bytes": {"bytes of entries since the last snapshot that start the next; 0: " +
		"half the size of a snapshot, but at least 256MiB (less on small machines)", ""},
	"raft.tail-entries": {"entries kept after a snapshot for slow followers; the smaller of both tails counts; " +
		"0: 10000, or more for a large store", ""},
	"raft.tail-bytes": {"bytes of entries kept after a snapshot for slow followers; 0: up to 64MiB, or an eighth of data and history", ""},

	"storage.segment-bytes":  {"size of a log segment, preallocated", ""},
	"storage.disk-reserve":   {"free disk below which puts are refused, so that deletes and the log have room; 0: no reserve", ""},
	"storage.snapshots-kept": {"snapshot files kept", ""},

	"kv.shards": {"shards of the map, each with its lock", "power of two, %s"},
	"kv.key-bytes-max": {"longest key that a put may write, in bytes; with the default, " +
		"etcd's API may write 65,535 in a new cluster; the same on every node", ""},
	"kv.value-bytes-max": {"longest value; the same on every node", ""},
	"kv.data-bytes-max":  {"total data above which puts are refused; 0 is half of the memory limit", ""},
	"kv.sessions-max":    {"client sessions; the least recently used is evicted; the same on every node", ""},
	"kv.session-window":  {"outstanding sequence numbers of a session; the same on every node", ""},
	"kv.history-bytes": {"how much of the latest writes stays readable at older revisions; " +
		"setting it implies history-fixed, and a history-time of 10m unless that is set; " +
		"this and the next seven are initial values, which `lockstep kv limits` changes later", ""},
	"kv.history-time": {"for how long writes stay readable; setting it implies history-fixed, " +
		"except for a longer time together with history-fixed: false", ""},
	"kv.history-fixed": {"true: the history ends at history-bytes or at history-time, " +
		"whichever comes first; false: history-bytes stay whatever their age, and up to 2 GiB of unused memory hold history-time", ""},
	"kv.txn-operations-max": {"compares and operations in one transaction", ""},
	"kv.request-keys-max":   {"request keys that are remembered at a time; more are refused", ""},
	"kv.request-key-time":   {"for how long a request key is remembered", ""},
	"kv.leases-max":         {"leases at a time; more are refused", ""},
	"kv.lease-time-min":     {"shortest time to live of a lease; a shorter one is raised to this", ""},
	"kv.rebuild-sparse-ratio": {"a shard is rebuilt when its items are fewer than this share of what it once held",
		"0..0.9; 0 is the store's default"},
	"kv.rebuild-operations-min": {"operations on a shard before it may be rebuilt", "%s; 0 is the store's default"},
	"kv.rebuild-deletes-min":    {"deletes from a shard before it may be rebuilt", "%s; 0 is the store's default"},

	"server.request-timeout": {"longest time a request may take; the outcome of a write without a response by then is unknown", ""},
	"server.pending-max":     {"requests in progress; more are refused as overload", ""},
	"server.writes": {"what a follower does with a write: forward it to the leader, redirect the client, " +
		"or auto, which forwards gRPC and redirects HTTP", "forward, redirect or auto"},
	"server.follower-reads": {"followers answer linearizable reads themselves, after asking the leader for its commit index", ""},
	"server.cors-origins": {"web origins that browsers may call from; none by default",
		"like https://example.org, or *"},
	"server.access-file":  {"access list: who may read, write and administrate; without it every client may do everything", "YAML file"},
	"server.stop-timeout": {"bound of a graceful stop", ""},
	"server.connections-max": {"connections of clients, on HTTP, gRPC and etcd's API each; " +
		"fewer if the process may open few files. More replace unused ones, or are closed at once", ""},
	"server.streams-max": {"concurrent calls and streams of one gRPC connection; 16 times as many on etcd's port",
		""},
	"server.watchers-max": {"watches that this node serves at a time; more are refused", ""},
	"server.etcd-txn-operations-max": {"compares, and operations of each branch, in a transaction on etcd's port, " +
		"like etcd's --max-txn-ops; if it writes, kv.txn-operations-max also bounds their sum", "%s; 0 is 128"},
	"server.rate-max":       {"operations a second of one client, by its name on the access list or by address; 0 is no bound", ""},
	"server.rate-burst":     {"operations that one client may send at once within server.rate-max; 0 is as many", ""},
	"server.header-timeout": {"longest time in which a request's headers may arrive", ""},
	"server.body-timeout":   {"longest time for which a client may send no byte of an unfinished request, or read none of a response", ""},
	"server.idle-timeout":   {"a connection without requests is closed after this time", ""},

	"tracing.enabled": {"send traces of requests to a collector, by OTLP over gRPC; the OTEL_* variables count as well",
		""},
	"tracing.endpoint": {"the collector; empty is OTEL_EXPORTER_OTLP_ENDPOINT, or http://127.0.0.1:4317",
		"http://host:port or https://host:port"},
	"tracing.sample-ratio": {"fraction of requests to trace; a caller's own sampling decision takes precedence",
		"0..1"},
}
