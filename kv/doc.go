// Package kv is the replicated state machine of a Lockstep group: a key-value store that keeps versions, with client
// sessions and snapshots.
//
// Start with New, give each committed entry to Machine.Apply in log order, and read with Machine.Get and Machine.Range from
// any goroutine. Encode what is to be proposed with AppendBatch, after Command.Validate said yes. Freeze starts a
// snapshot, Snapshot.Next encodes it, Thaw ends it; a Restorer makes a machine of it again. Call Maintain now and
// then, in small steps, for as long as it says that there is more.
//
// # Model
//
// The state is a function of the applied entries alone: no clock, no randomness, no goroutine, no order of a map takes
// part. It consists of the keys with their values and metadata, the revision, the session table with the order of
// use, the counter of session ids and the index of the last entry; from version 2 on also of the history, the request keys, the log time and
// the limits, and from version 3 on of the leases. How it is laid out in memory also depends on
// readers, snapshots and maintenance, and nothing that a caller can see depends on that layout.
//
// A version is what a key was from one revision on, and never changes. Everything refers to versions, nothing copies them:
//
//	hash table --+
//	             +--> cell of the key: newest version      history: {new version, replaced version}, ...
//	index -------+
//
// One goroutine writes. It appends the write to the history, changes the cell, and stores the revision last: that makes all
// writes under it visible at once. A reader takes the newest version at or below its revision. If a cell has a newer one, the
// history has what it replaced. Gets find the cell in a hash table, ranges in an ordered index. Both change only when a key
// appears or disappears.
//
//	mvcc_version.go            a key's state from one revision on, in one block of memory
//	mvcc_cells.go              the place of each key, by number
//	mvcc_hashtable.go, mvcc_shard.go    key to cell for gets
//	mvcc_btree.go, mvcc_btree_view.go     the ordered index, and what a reader sees of it
//	mvcc_history.go            the latest writes
//	mvcc_store.go, range_read.go  put them together
//	range_scan.go               a range that is being read
//	apply_meter.go, command_cost.go     the work of a step, and of a command
//	txn*.go               transactions
//	apply_preview.go            what gets see of a large delete
//	lease_table.go             leases and their keys
//	machine_maintain.go, mvcc_defrag.go  giving memory back
//	settings.go           limits, log time and the version of the state
//
// The floor is the oldest revision that can be read, and part of the state (mvcc_compaction.go). In version 1 it is the newest revision.
// A write leaves the history when the floor has passed it and no range is being read at a revision before it. A snapshot does not
// hold it up: for each key that is written before the snapshot has read it, one old version is kept aside (snapshot_versions.go).
//
// # Guarantees
//
// A batch is applied whole or, when it cannot be understood, not at all. A get or range sees the state of one revision. What a
// read returned never changes. While a snapshot is read, it costs memory for the keys written meanwhile, at most one old
// version for each, and 8 bytes for each deleted one. A snapshot is restored exactly, or refused whole.
//
// xxhash has no secret: who chooses keys freely can make them collide and slow one shard down. Keys of untrusted
// parties need a layer above that bounds them.
package kv
