# Every setting of a Lockstep node. Start a node with this file:
#
#   lockstep serve --config FILE
#
# The values below are the defaults, except for cluster, node, data-dir and peers, which describe
# the first of three nodes on one machine. You may delete every setting that you don't change.
#
# Each setting is also a flag and an environment variable: the key raft.tick is --raft-tick and
# LOCKSTEP_RAFT_TICK. A flag overrides a variable, and a variable overrides this file. An unknown
# key is an error. "lockstep config print" shows the values in effect and where they come from.
#
# Write durations like 50ms, 10s or 1d. Write sizes like 64MiB, 1.5GiB or 4Gi, or in bytes.

# Name of the cluster; must be the same on every node.
# Default: lockstep. Values: 1..128 bytes.
cluster: example

# Id of this node, which is unique in the cluster.
# Required. Values: from 1.
node: 1

# Directory for the log and the snapshots; no other node may ever use it.
# Required.
data-dir: ./data/node-1

# Join a running cluster as a learner, instead of founding a new cluster.
# Default: false.
join: false

# Ask the cluster to replace this node if its data directory is absent or damaged; if the
# replacement needs an operator, the node waits instead of exiting.
# Default: false.
auto-replace: false

# Allow plain text on addresses other than loopback; with TLS this affects only the admin address.
# Default: false.
insecure: false

# Memory that this node may use; the limits on data, history, the log's tail and callers are derived
# from it; 0 means the limit of the machine or cgroup.
# Default: 0. Values: from 0.
memory-limit: 0

# Address to listen on for HTTP clients and the key browser.
# Default: 127.0.0.1:8081. Values: host:port.
http-address: 127.0.0.1:8081

# Address to listen on for gRPC clients, which include the command line.
# Default: 127.0.0.1:9081. Values: host:port.
grpc-address: 127.0.0.1:9081

# Address to listen on for the other nodes.
# Default: 127.0.0.1:16801. Values: host:port.
peer-address: 127.0.0.1:16801

# Address to listen on for the status page, metrics and profiles; it has no TLS or access control,
# so keep it private.
# Default: 127.0.0.1:16901. Values: host:port, or empty for none.
admin-address: 127.0.0.1:16901

# Address to listen on for etcdctl and other clients of etcd's v3 API.
# Default: none. Values: host:port; usually port 2379.
etcd-address: ""

# Protocol between nodes; direct takes less CPU time, and two nodes use it only if both choose it.
# Default: grpc. Values: grpc or direct.
peer-transport: grpc

# The founding nodes, including this one, each with the addresses at which others reach it; without
# any, the node is a cluster of one; after the first start a new entry adds no member.
# Default: none.
peers:
  - {node: 1, peer: "127.0.0.1:16801", http: "127.0.0.1:8081", grpc: "127.0.0.1:9081", admin: "127.0.0.1:16901"}
  - {node: 2, peer: "127.0.0.1:16802", http: "127.0.0.1:8082", grpc: "127.0.0.1:9082", admin: "127.0.0.1:16902"}
  - {node: 3, peer: "127.0.0.1:16803", http: "127.0.0.1:8083", grpc: "127.0.0.1:9083", admin: "127.0.0.1:16903"}

tls:
  # This node's certificate, followed by its chain; setting it turns on TLS for clients and peers;
  # `lockstep certs` creates one.
  # Default: none. Values: PEM file.
  certificate: ""

  # Private key of the certificate.
  # Default: none. Values: PEM file.
  key: ""

  # Certificate authorities that may sign the certificates of nodes and clients.
  # Default: none. Values: PEM file.
  ca: ""

  # Certificate revocation lists of those authorities; a client or peer with a revoked certificate
  # can't connect; the node does not start if a list is damaged or revokes its own certificate.
  # Default: none. Values: PEM or DER file.
  crl: ""

  # Whether clients must present a certificate (peers always must).
  # Default: optional. Values: none, optional or required.
  client-certificates: optional

  # Oldest version of TLS that the node accepts.
  # Default: 1.3. Values: 1.3 or 1.2.
  version-min: 1.3

log:
  # Lowest severity that the node logs; at debug, the log may contain keys.
  # Default: info. Values: debug, info, warn or error.
  level: info

  # Format of the log's lines.
  # Default: text. Values: text or json.
  format: text

raft:
  # Duration of one tick, the unit of election-ticks and heartbeat-ticks.
  # Default: 50ms. Values: 1ms..10s.
  tick: 50ms

  # Election timeout in ticks; a follower that hears no leader campaigns after one to two times this
  # timeout.
  # Default: 10. Values: 3..1,000.
  election-ticks: 10

  # Ticks between the leader's heartbeats.
  # Default: 1. Values: from 1, below election-ticks.
  heartbeat-ticks: 1

  # Let the leader answer reads during its leader lease, without asking a majority; this is safe
  # only if clocks drift less than lease-drift.
  # Default: false.
  lease-reads: false

  # How far two clocks may drift apart within an election timeout; 0 means an eighth of that
  # timeout.
  # Default: 0s. Values: up to three quarters of the election timeout.
  lease-drift: 0s

  # Move leadership away from a node whose disk is full, or whose disk, CPU or links are unusually
  # slow.
  # Default: true.
  avoid-slow-nodes: true

  # Take a snapshot after this many log entries; 0 means a million, or more for a large store.
  # Default: 0. Values: from 0.
  snapshot-entries: 0

  # Take a snapshot after this many bytes of log entries; 0 means about half the size of a snapshot,
  # but at least about 256MiB (less on small machines); a lower value keeps the log shorter, but can
  # multiply the writes to disk, because each snapshot contains the entire store.
  # Default: 0. Values: from 0.
  snapshot-bytes: 0

  # Most applied entries that are kept for slow followers; a follower that lags further gets a
  # snapshot; 0 means 10,000, or more for a large store.
  # Default: 0. Values: from 0.
  tail-entries: 0

  # Like tail-entries, but in bytes; the stricter of the two applies; 0 means up to 64MiB, or an
  # eighth of data and history in a large store.
  # Default: 0. Values: from 0.
  tail-bytes: 0

storage:
  # Size of each file of the log, which is preallocated.
  # Default: 64MiB. Values: 1MiB..2GiB.
  segment-bytes: 64MiB

  # Puts are refused when less disk space than this is free, so that deletes and the log still have
  # room; 0 turns the check off.
  # Default: 256MiB. Values: from 0.
  disk-reserve: 256MiB

  # Number of snapshot files that are kept.
  # Default: 2. Values: 1..100.
  snapshots-kept: 2

kv:
  # Number of shards of the in-memory map, each with its own lock.
  # Default: 128. Values: power of two, 1..65,536.
  shards: 128

  # Longest key that a put may write, in bytes; from the default up, etcd's API still allows 65,535
  # bytes in a new cluster; must be the same on every node.
  # Default: 1024. Values: 1..65,535.
  key-bytes-max: 1024

  # Longest value that a put may write; must be the same on every node.
  # Default: 1MiB. Values: 1..16MiB.
  value-bytes-max: 1MiB

  # Total size of the data above which puts are refused; 0 means half of memory-limit.
  # Default: 0. Values: from 0.
  data-bytes-max: 0

  # Most client sessions; a further one evicts the least recently used; must be the same on every
  # node.
  # Default: 4096. Values: 1..65,536.
  sessions-max: 4096

  # Most writes of one session that may be outstanding; must be the same on every node.
  # Default: 1024. Values: 1..4,096.
  session-window: 1024

  # How many bytes of recent changes stay readable at older revisions; setting it turns on
  # history-fixed; only for a new cluster: afterwards use `lockstep kv limits`.
  # Default: 64MiB. Values: from 0.
  history-bytes: 64MiB

  # How long changes stay readable at older revisions; less than the default turns on history-fixed;
  # only for a new cluster: afterwards use `lockstep kv limits`.
  # Default: 15m0s. Values: from 0s.
  history-time: 15m0s

  # If true, the history ends at history-bytes or history-time, whichever comes first; if false, it
  # may grow into spare memory; only for a new cluster: afterwards use `lockstep kv limits`.
  # Default: false.
  history-fixed: false

  # Most compares and operations in one transaction; only for a new cluster: afterwards use
  # `lockstep kv limits`.
  # Default: 1024. Values: 1..4,096.
  txn-operations-max: 1024

  # Most request keys that the cluster remembers at a time; writes with further keys are refused;
  # only for a new cluster: afterwards use `lockstep kv limits`.
  # Default: 131072. Values: 0..16,777,216.
  request-keys-max: 131072

  # How long the cluster remembers a request key; only for a new cluster: afterwards use `lockstep
  # kv limits`.
  # Default: 2m0s. Values: from 0s.
  request-key-time: 2m0s

  # Most leases at a time; further ones are refused; only for a new cluster: afterwards use
  # `lockstep kv limits`.
  # Default: 262144. Values: 0..4,194,304.
  leases-max: 262144

  # Shortest time to live of a lease, to which the cluster raises shorter requests; only for a new
  # cluster: afterwards use `lockstep kv limits`.
  # Default: 1s. Values: from 1ms.
  lease-time-min: 1s

  # A shard is rebuilt to free memory when it holds less than this fraction of the keys that it once
  # held.
  # Default: 0. Values: 0..0.9; 0 is the store's default.
  rebuild-sparse-ratio: 0

  # Operations that a shard must have seen before it may be rebuilt.
  # Default: 0. Values: 0..1,073,741,824; 0 is the store's default.
  rebuild-operations-min: 0

  # Deletes that a shard must have seen before it may be rebuilt.
  # Default: 0. Values: 0..1,073,741,824; 0 is the store's default.
  rebuild-deletes-min: 0

server:
  # Longest time that a request may take; a write that is not finished by then has an unknown
  # outcome.
  # Default: 10s. Values: 10ms..10m.
  request-timeout: 10s

  # Most requests in progress; further ones are refused as overload; 0 means 64 for each MiB of
  # memory-limit, at most 65,536.
  # Default: 0. Values: 0..4,194,304.
  pending-max: 0

  # Whether a follower forwards a write to the leader or redirects the client; auto forwards gRPC
  # and redirects HTTP.
  # Default: forward. Values: forward, redirect or auto.
  writes: forward

  # Let followers answer linearizable reads themselves, after asking the leader for its commit
  # index.
  # Default: true.
  follower-reads: true

  # Origins of web pages that may call this node from a browser.
  # Default: none. Values: like https://example.org, or *.
  cors-origins: []

  # Host names that this node answers to over HTTP, which prevents DNS rebinding; IP addresses,
  # localhost and the names in the nodes' addresses are always allowed; without any, names are
  # checked only on a loopback address that has neither TLS nor an access list.
  # Default: none. Values: like db.example.org, or *.
  allowed-hosts: []

  # The access list, which names the clients that may read, write and administer; without it, every
  # client may do everything.
  # Default: none. Values: YAML file.
  access-file: ""

  # Let a node with TLS serve a network without required client certificates or an access list;
  # every client may then do everything.
  # Default: false.
  allow-anonymous: false

  # Longest time that a graceful stop may take.
  # Default: 10s. Values: 1ms..10m.
  stop-timeout: 10s

  # Most client connections on each of the HTTP, gRPC and etcd ports, or fewer if the limit on open
  # files is low; a further connection replaces an unused one, or is closed at once; 0 means one for
  # each MiB of memory-limit, at most 8,192.
  # Default: 0. Values: 0..1,048,576.
  connections-max: 0

  # Most concurrent calls and streams on one gRPC connection; etcd's port allows 16 times as many;
  # if the watches of Lockstep's Go client fill a connection, its other calls to that node block.
  # Default: 1024. Values: 1..1,048,576.
  streams-max: 1024

  # Most watches that this node serves at a time, or fewer if they fill a twelfth of memory-limit;
  # further ones are refused.
  # Default: 100000. Values: 1..16,777,216.
  watchers-max: 100000

  # Like etcd's --max-txn-ops: most compares, and most operations in each branch, of a transaction
  # on etcd's port; a transaction that writes must also fit kv.txn-operations-max.
  # Default: 128. Values: 0..4,096; 0 is 128.
  etcd-txn-operations-max: 128

  # Most operations per second of one client, which is identified by its name on the access list or
  # else by its address; 0 means no limit.
  # Default: 0. Values: 0..1,073,741,824.
  rate-max: 0

  # Most operations that one client may send in a burst under rate-max; 0 means the value of
  # rate-max.
  # Default: 0. Values: 0..1,073,741,824.
  rate-burst: 0

  # Longest time that a client may take to send a request's headers.
  # Default: 5s. Values: 10ms..10m.
  header-timeout: 5s

  # Longest pause that a client may make while it sends a request or reads a response.
  # Default: 30s. Values: 10ms..1h.
  body-timeout: 30s

  # Time after which a connection without requests is closed.
  # Default: 2m0s. Values: 10ms..24h.
  idle-timeout: 2m0s

tracing:
  # Send traces of requests to a collector, with OTLP over gRPC; the OTEL_* variables also apply.
  # Default: false.
  enabled: false

  # Address of the collector; if empty, OTEL_EXPORTER_OTLP_ENDPOINT applies, or else
  # http://127.0.0.1:4317.
  # Default: none. Values: http://host:port or https://host:port.
  endpoint: ""

  # Fraction of requests to trace; a caller's own sampling decision takes precedence.
  # Default: 0.01. Values: 0..1.
  sample-ratio: 0.01
