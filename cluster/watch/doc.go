// Package watch tells who wants to know what changed in the store: which watcher gets which changes, and when.
//
// A Hub is a pure value: what happens goes in, the batches to send come out. Package cluster/host drives it on a real machine, package sim in a
// simulated one. There is no clock, goroutine, channel or socket here.
//
// # Guarantees
//
//   - A watcher gets every change of its range from its first revision on, once, in the order of the history. That order is the same on every node.
//   - The changes of one revision come in one batch, or in several of which all but the last have More.
//   - Batch.Revision is never ahead of what was sent: whoever goes on at Batch.Revision+1, on any node, misses and repeats nothing.
//   - A watch ends as compacted only if changes that it had not got are no longer in the history.
//   - A watcher that takes its batches is not ended by a large delete or a compaction, unless more
//     than Options.RetainedBytesMax were put after a change that it has not got.
//   - A watch of one key continues below the floor if the key exists there and has not changed
//     after the watch's revision, unless a client has compacted that revision.
package watch
