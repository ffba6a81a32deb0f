// Package kv is Lockstep's replicated state machine: an in-memory MVCC key-value store with
// transactions, leases, client sessions and snapshots.
//
// The API of this package may change in any release.
//
// Create a Machine with New, pass each committed Raft entry to Machine.Apply in log order, and read
// with Machine.Get and Machine.Range from any goroutine. To propose commands, check them with
// Command.Validate and encode them with AppendBatch. To take a snapshot, call Machine.Freeze, then
// Snapshot.Next until it is done, then Machine.Thaw; a Restorer turns the chunks back into a
// Machine. Call Machine.Maintain regularly, and again for as long as it reports more work.
//
// # Model
//
// The state is a deterministic function of the applied entries: it does not depend on clocks,
// randomness, goroutine scheduling or map order. It consists of the keys with their values and
// metadata, the revision, the session table in its LRU order, the session id counter and the
// applied index. State version 2 adds the history, request keys, log time and limits, and version 3
// adds leases. The layout in memory also depends on readers, snapshots and maintenance, but no
// result depends on that layout.
//
// A version is the immutable state of one key from one revision on. All structures point to
// versions and none copies them:
//
//	hash table --+
//	             +--> cell: the key's newest version     history: {new, replaced version}, ...
//	B-tree ------+
//
// A single goroutine, the writer, applies entries. Methods marked "Writer only" must be called from
// it. The writer appends each write to the history, updates the key's cell, and stores the revision
// last, which makes all writes of that revision visible at once. A reader needs the newest version
// at or below its revision: if the cell holds a newer one, the reader follows the history back.
// Gets find the cell through a hash table, and ranges through a B-tree. Both indexes change only
// when a key is created or deleted. A delete of many keys updates their cells only after its
// revision is visible; see deferredDelete.
//
// The floor (etcd's compacted revision) is the oldest readable revision, and is part of the state.
// In state version 1 it is always the newest revision. A write is trimmed from the history once the
// floor has passed it and no range read needs it. A snapshot in progress does not delay trimming:
// it saves one old version of each key that is overwritten before its scan gets there.
//
// Log time is the replicated clock by which leases, request keys and the history expire. It is the
// sum of the intervals that leaders have written into their batches; see Machine.LogTime.
//
// # Guarantees
//
// A batch is applied completely or, if it cannot be decoded, not at all. A get or range sees the
// state of exactly one revision, and the bytes that it returns never change. A snapshot in progress
// costs at most one old version for each key written meanwhile, and 8 bytes for each deleted key. A
// snapshot is either restored exactly or rejected completely.
//
// The hash function, xxhash, has no secret seed. A client that chooses keys freely can make them
// collide and slow one shard down, so a higher layer must limit the keys of untrusted clients.
//
// The history may use only half of the memory that the data leaves unused, because a snapshot
// retains the history from its start while new writes may replace all of it. The memory budget has
// its own command, so that it can't undo an operator's concurrent change of the limits. A key's
// length is limited by the APIs and, from version 4 on, not by the state: lowering such a limit
// would leave keys that no request can name.
//
// # Rejected alternatives
//
//   - Pointers from version to version: the garbage collector would have to follow them.
//   - A persistent tree that is published after each entry: it is far slower.
//   - Freezing the tables for a snapshot, with an overlay for new writes: that serves no ranges or
//     transactions.
//   - Keeping the history for a long read, or the values that it has yet to return: slow clients
//     would decide how much memory a node needs. See RangeCursor.
//   - Prefetching the B-tree's nodes: the second search costs what it saves.
//   - For a large delete, allocating tombstones in blocks starts a garbage collection. Visiting no
//     key needs sums in the index to keep the data size, and those cost every overwrite a search.
//   - Storing the writes at the floor in snapshots: a node of ba2f9cc3 would take them for history,
//     and apply a transaction that the other nodes refuse.
//   - Flattening the chunks that are nested in a snapshot file: it saves 16 bytes and a checksum
//     for each 256 KiB, and the reader of the nested form would have to stay.
//   - Expiring a session's results by time, or relying on conditional writes alone: a retried
//     "must not exist" that fails does not show who created the key.
//   - Revoking a key's private lease with a second command: two concurrent refreshes would delete
//     the key.
//   - One command for many keep-alives: commands take only a twentieth of their CPU time.
//   - Holding log time back while many leases expire: catching up would shorten the leases that
//     were renewed meanwhile, and not catching up would make all leases expire late.
//
// # Files
//
//	machine*   Machine, its options and statistics, background maintenance, the state hash
//	command*   commands and results, their validation and cost
//	apply*     applying an entry in bounded steps: dispatch, work metering, prefetching
//	txn*       transactions: types, validation, compares, writes and reads
//	range*     range reads, and their continuation after a compaction
//	mvcc_*     storage: versions, hash table, B-tree, history, compaction, changes for watches
//	lease*     leases: queries, the table with its expiry heap, grant, revocation and expiry
//	session*   stored results by session or request key; writeDeduplicated uses them for retries
//	settings*  the replicated limits, log time and upgrades of the state version
//	codec_*    the encoding of log entries
//	snapshot*  the snapshot format, its writer and its restorer
//	invariants*  the assertions, which are off in production
//	replay, read_ahead*  loading a long log in bulk, and loading on several CPUs
package kv
