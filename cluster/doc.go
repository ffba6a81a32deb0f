// Package cluster implements one member of a Lockstep cluster as a deterministic state machine:
// events go in, and effects come out.
//
// Start with New and Node.Step. A driver (package host in production, package sim in the simulator)
// turns I/O and the passage of time into events, and carries out the effects:
//
//	node, err := cluster.New(config, recovered)
//	for events := range queue {
//		effects := node.Step(events...)
//		// write effects.Appends to the log, in order; report EventPersisted once durable
//		// send effects.Messages; deliver effects.Replies; and so on
//	}
//
// # Model
//
// A Node combines Raft (go.etcd.io/raft/v3 with asynchronous storage writes) and the key-value
// state machine (kv.Machine, "the machine"). It does no I/O, reads no clock and starts no
// goroutine. Its only randomness is the election jitter, which raft takes from crypto/rand.Reader.
// The same state and the same events always give the same effects.
//
// A Node has three main queues. Proposals wait to be batched into a log entry, and then for that
// entry to be applied. Reads wait for a ReadIndex round or a valid leader lease, and then for their
// index to be applied. Appends wait for the disk, and hold the messages that must not be sent
// before the append is durable.
//
// Each start of a node has its own epoch (Config.Epoch), which distinguishes its requests from
// those of earlier starts. A "lease" is a time to live for keys (see package kv); the lease for
// local reads is always called the leader lease.
//
// # Guarantees
//
//   - A vote, a vote request, an append response and the leader's own acknowledgement take effect
//     only after the write that they promise, and every earlier write, was reported durable
//     (Ongaro's thesis, section 3.8).
//   - An entry is applied once it is committed, that is, durable on a quorum. It need not be
//     durable on this node.
//   - Every request gets exactly one reply. Done and Refused are certain; any outcome that cannot
//     be proven is Unknown.
//   - A proposal is matched to its entry by the id inside the entry, never by a log index.
//   - A read is released only when the machine holds every write that was acknowledged before the
//     read was received (thesis, section 6.4). That also holds in a cluster of one node. A leader
//     releases no read before it has applied an entry of its own term.
//   - Every queue has a named bound in Config. At the bound a request is refused before it has any
//     effect.
//
// Raft keeps and modifies the messages that it is given, so each delivery needs its own copy.
//
// # Rejected alternatives
//
//   - One batch in flight between near nodes, instead of two: it gained nothing measurable.
//   - Letting batches wait under any load: it nearly doubled the p99 at 500 writes a second.
//   - A fixed, high limit of batches in flight: a leader that is cut off would append all writes,
//     and could no longer refuse them. Deriving the limit from the tick would make it a setting.
//   - Spacing batches evenly in time, or holding them while the leader's disk is busy: clients that
//     wait for their replies then form groups that each wait for their turn.
//   - Sending rarely to the follower that the quorum does not need: it saves up to a quarter of the
//     CPU time, but doubles the p99 of that follower's watchers, and a stall of the other follower
//     would delay commits.
//   - Delaying commit notices by milliseconds, and not acknowledging them: no measurable gain.
//   - Answering a follower's read without sending it the commit index: the read would wait for the
//     next write, because the leader drops commit notices while entries are in flight.
//   - Forwarding reads from a follower with a slow disk: that needs a path for each kind of read,
//     loads the leader, and leaves watches waiting. The follower applies without its disk instead.
//     Its reads still wait for up to three syncs after a change of leader or members, or a lost
//     append.
//   - Finding slow links by the transport's pings: the simulator does not run them, and they are
//     too rare to show packet loss.
//   - Queueing puts under memory pressure: keep-alives would wait with them.
//   - Finding outdated directories by counting starts or segments: restarts in isolation raise such
//     a counter. A hash of the entire log would cost every write, and two nodes rarely have it for
//     the same index. Samples have checksums because a node that forgot a term can lead it again.
//   - A field for the node's number in each member: a leader hint or a handshake could then not be
//     read without a current membership.
//   - One format version that all nodes must share: each upgrade would stop the cluster. A setting
//     for the version could differ between nodes.
//
// # Files
//
//	node, config, status*                  the Node and its interface
//	event*, effects                        the input and the output of a Step
//	proposal, batching, append, apply      the path of a write
//	read, follower_read, leader_lease      linearizable reads
//	readiness                              whether the node can serve
//	stalled_leader, forward_link           links that fail while heartbeats pass
//	silent_leader                          forgetting a leader that is no longer heard
//	tick, log_time                         timers, and the replicated clock that expires leases
//	log_cache, log_retention               the log entries that are held in memory
//	log_retained, log_read                 older entries on disk, for a follower that catches up
//	snapshot*, backup, recovered, replay   saving, sending and installing snapshots; startup
//	maintenance                            the pace of the machine's background work
//	peer_table, peer_signals               what the node knows of its peers
//	membership*, peer_admission            changes of members
//	replacement*, node_number              a successor for a member that has lost its state
//	health, delay_window, slow_*           slow nodes, and leaders that hand over
//	load_shedding                          whether a leader is slow, or only saturated
//	leader_transfer, fast_failover         changes of leader
//	leader_commands, upgrade               commands that the leader proposes by itself
//	disk_hang, disk_full, lost_entries     disks that hang, fill up or lose synced data
//	crosscheck, contradiction              directories that went back, and logs that have diverged
//	memory_*, large_delete                 the use of memory, and backpressure
//	overload                               more writes than the links or disks can carry
//	message*, codec, reason                peer messages and the reasons for refusals
//	invariants*                            assertions, which are off in production
//	logger, deprecated*                    raft's logger; names that are kept for compatibility
package cluster
