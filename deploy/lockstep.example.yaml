# Lockstep: every setting of a node.
#
#   lockstep serve --config FILE
#
# A flag overrides an environment variable, which overrides this file, which overrides the default. The key raft.tick is
# the flag --raft-tick and the variable LOCKSTEP_RAFT_TICK. Unknown keys are errors. Durations are written like 50ms or 10s,
# sizes like 64MiB (powers of 1,024) or as a plain number of bytes. `lockstep config print` prints the values in effect and their sources.
#
# The values below are the defaults, except cluster, node, data-dir and peers, which are examples for the first
# of three nodes on one machine.

# Name of the cluster, the same on every node (1..128 bytes). Default: lockstep.
cluster: example

# Id of this node, as in peers (from 1). Default: none, it is required.
node: 1

# Directory of the log and the snapshots; only this node may ever use it. Default: none, it is required.
data-dir: ./data/node-1

# Join a running cluster as a learner instead of founding one. Default: false.
join: false

# If the data directory is absent or damaged, ask the cluster to replace this node, and wait instead of exiting when that needs an operator. Default: false.
auto-replace: false

# Allow plain text on other than loopback addresses; with TLS only the admin address uses it. Default: false.
insecure: false

# Memory that this node may use, from which the limits on data, history and the log's tail follow; 0 is that of the machine or cgroup (from 0). Default: 0.
memory-limit: 0

# Where HTTP clients connect (host:port). Default: 127.0.0.1:8081.
http-address: 127.0.0.1:8081

# Where gRPC clients connect (host:port). Default: 127.0.0.1:9081.
grpc-address: 127.0.0.1:9081

# Where the other nodes connect (host:port). Default: 127.0.0.1:16801.
peer-address: 127.0.0.1:16801

# Where metrics, profiles and raft status are served; keep it private (host:port, or empty for none). Default: 127.0.0.1:16901.
admin-address: 127.0.0.1:16901

# Where etcdctl and other clients of etcd's v3 API connect (host:port; usually port 2379). Default: none.
etcd-address: ""

# What carries messages between nodes; a link is direct, which takes less CPU time, only if both of its nodes choose that (grpc or direct). Default: grpc.
peer-transport: grpc

# One founding node with the addresses that others use, this node too; repeat it for each; none for a cluster of one. Default: none.
peers:
  - {node: 1, peer: "127.0.0.1:16801", http: "127.0.0.1:8081", grpc: "127.0.0.1:9081", admin: "127.0.0.1:16901"}
  - {node: 2, peer: "127.0.0.1:16802", http: "127.0.0.1:8082", grpc: "127.0.0.1:9082", admin: "127.0.0.1:16902"}
  - {node: 3, peer: "127.0.0.1:16803", http: "127.0.0.1:8083", grpc: "127.0.0.1:9083", admin: "127.0.0.1:16903"}

tls:
  # This node's certificate, with its chain; it turns TLS on, for clients and peers; `lockstep certs` makes one (PEM file). Default: none.
  certificate: ""

  # Private key of the certificate (PEM file). Default: none.
  key: ""

  # Authorities that may sign the certificates of nodes and clients (PEM file). Default: none.
  ca: ""

  # Whether clients must present certificates, as peers always must; on a network use required, or an access list (none, optional or required). Default: optional.
  client-certificates: optional

  # Oldest version of TLS that is accepted (1.3 or 1.2). Default: 1.3.
  version-min: 1.3

log:
  # Least severe lines to log; lines at debug may have keys (debug, info, warn or error). Default: info.
  level: info

  # How lines are written (text or json). Default: text.
  format: text

raft:
  # Time of one tick, which the other times of raft count (1ms..10s). Default: 50ms.
  tick: 50ms

  # A follower campaigns after this many to twice as many ticks without a leader (3..1,000). Default: 10.
  election-ticks: 10

  # Ticks between the leader's heartbeats (from 1, below election-ticks). Default: 1.
  heartbeat-ticks: 1

  # Let the leader answer reads from a lease, without asking a majority; needs clocks that drift less than lease-drift. Default: false.
  lease-reads: false

  # How far two clocks may drift apart within an election timeout; 0 is an eighth of it (up to three quarters of the election timeout). Default: 0s.
  lease-drift: 0s

  # Move leadership away from a node whose disk, CPU or links are much slower than those of the others. Default: true.
  avoid-slow-nodes: true

  # Entries applied since the last snapshot that start the next; 0: a million, or more for a large store (from 0). Default: 0.
  snapshot-entries: 0

  # Bytes of entries since the last snapshot that start the next; 0: half the size of a snapshot, but at least 256MiB (less on small machines) (from 0). Default: 0.
  snapshot-bytes: 0

  # Entries kept after a snapshot for slow followers; the smaller of both tails counts; 0: 10000, or more for a large store (from 0). Default: 0.
  tail-entries: 0

  # Bytes of entries kept after a snapshot for slow followers; 0: up to 64MiB, or an eighth of data and history (from 0). Default: 0.
  tail-bytes: 0

storage:
  # Size of a log segment, preallocated (1MiB..2GiB). Default: 64MiB.
  segment-bytes: 64MiB

  # Free disk below which puts are refused, so that deletes and the log have room; 0: no reserve (from 0). Default: 256MiB.
  disk-reserve: 256MiB

  # Snapshot files kept (1..100). Default: 2.
  snapshots-kept: 2

kv:
  # Shards of the map, each with its lock (power of two, 1..65,536). Default: 128.
  shards: 128

  # Longest key that a put may write, in bytes; with the default, etcd's API may write 65,535 in a new cluster; the same on every node (1..65,535). Default: 1024.
  key-bytes-max: 1024

  # Longest value; the same on every node (1..16MiB). Default: 1MiB.
  value-bytes-max: 1MiB

  # Total data above which puts are refused; 0 is half of the memory limit (from 0). Default: 0.
  data-bytes-max: 0

  # Client sessions; the least recently used is evicted; the same on every node (1..65,536). Default: 4096.
  sessions-max: 4096

  # Outstanding sequence numbers of a session; the same on every node (1..4,096). Default: 1024.
  session-window: 1024

  # How much of the latest writes stays readable at older revisions; setting it implies history-fixed, and a history-time of 10m unless that is set; this and the next seven are initial values, which `lockstep kv limits` changes later (from 0). Default: 64MiB.
  history-bytes: 64MiB

  # For how long writes stay readable; setting it implies history-fixed, except for a longer time together with history-fixed: false (from 0s). Default: 15m0s.
  history-time: 15m0s

  # True: the history ends at history-bytes or at history-time, whichever comes first; false: history-bytes stay whatever their age, and up to 2 GiB of unused memory hold history-time. Default: false.
  history-fixed: false

  # Compares and operations in one transaction (1..4,096). Default: 1024.
  txn-operations-max: 1024

  # Request keys that are remembered at a time; more are refused (0..16,777,216). Default: 131072.
  request-keys-max: 131072

  # For how long a request key is remembered (from 0s). Default: 2m0s.
  request-key-time: 2m0s

  # Leases at a time; more are refused (0..4,194,304). Default: 262144.
  leases-max: 262144

  # Shortest time to live of a lease; a shorter one is raised to this (from 1ms). Default: 1s.
  lease-time-min: 1s

  # A shard is rebuilt when its items are fewer than this share of what it once held (0..0.9; 0 is the store's default). Default: 0.
  rebuild-sparse-ratio: 0

  # Operations on a shard before it may be rebuilt (0..1,073,741,824; 0 is the store's default). Default: 0.
  rebuild-operations-min: 0

  # Deletes from a shard before it may be rebuilt (0..1,073,741,824; 0 is the store's default). Default: 0.
  rebuild-deletes-min: 0

server:
  # Longest time a request may take; the outcome of a write without a response by then is unknown (10ms..10m). Default: 10s.
  request-timeout: 10s

  # Requests in progress; more are refused as overload (1..4,194,304). Default: 65536.
  pending-max: 65536

  # What a follower does with a write: forward it to the leader, redirect the client, or auto, which forwards gRPC and redirects HTTP (forward, redirect or auto). Default: forward.
  writes: forward

  # Followers answer linearizable reads themselves, after asking the leader for its commit index. Default: true.
  follower-reads: true

  # Web origins that browsers may call from; none by default (like https://example.org, or *). Default: none.
  cors-origins: []

  # Access list: who may read, write and administrate; without it every client may do everything (YAML file). Default: none.
  access-file: ""

  # Bound of a graceful stop (1ms..10m). Default: 10s.
  stop-timeout: 10s

  # Connections of clients, on HTTP, gRPC and etcd's API each; fewer if the process may open few files. More replace unused ones, or are closed at once (1..1,048,576). Default: 8192.
  connections-max: 8192

  # Concurrent calls and streams of one gRPC connection; 16 times as many on etcd's port (1..1,048,576). Default: 1024.
  streams-max: 1024

  # Watches that this node serves at a time; more are refused (1..16,777,216). Default: 100000.
  watchers-max: 100000

  # Compares, and operations of each branch, in a transaction on etcd's port, like etcd's --max-txn-ops; if it writes, kv.txn-operations-max also bounds their sum (0..4,096; 0 is 128). Default: 128.
  etcd-txn-operations-max: 128

  # Operations a second of one client, by its name on the access list or by address; 0 is no bound (0..1,073,741,824). Default: 0.
  rate-max: 0

  # Operations that one client may send at once within server.rate-max; 0 is as many (0..1,073,741,824). Default: 0.
  rate-burst: 0

  # Longest time in which a request's headers may arrive (10ms..10m). Default: 5s.
  header-timeout: 5s

  # Longest time for which a client may send no byte of an unfinished request, or read none of a response (10ms..1h). Default: 30s.
  body-timeout: 30s

  # A connection without requests is closed after this time (10ms..24h). Default: 2m0s.
  idle-timeout: 2m0s

tracing:
  # Send traces of requests to a collector, by OTLP over gRPC; the OTEL_* variables count as well. Default: false.
  enabled: false

  # The collector; empty is OTEL_EXPORTER_OTLP_ENDPOINT, or http://127.0.0.1:4317 (http://host:port or https://host:port). Default: none.
  endpoint: ""

  # Fraction of requests to trace; a caller's own sampling decision takes precedence (0..1). Default: 0.01.
  sample-ratio: 0.01
