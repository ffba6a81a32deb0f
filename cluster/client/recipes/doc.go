// Package recipes builds common tools from leases and watches: a distributed lock, a leader
// election, and a local copy of some keys that stays up to date.
//
//	lock, err := recipes.Lock(ctx, c, "jobs/nightly", recipes.Options{})
//	if err != nil {
//		return err
//	}
//	defer lock.Release()
//	ctx, cancel := lock.Context(ctx) // cancelled when the lock is lost
//	defer cancel()
//
// # Fencing
//
// A lock expires with its holder's lease, so that a crashed holder does not keep it permanently. A
// holder that is only slow can therefore lose the lock and notice too late, and no store can stop a
// request that is already on its way. To be safe, check at the protected resource. For keys in the
// same cluster, use a transaction with [Held.Holds]. Give other systems [Held.Revision] as a
// fencing token: it grows with each holder, so they can refuse requests with a lower token than
// they have seen.
//
// # Queues
//
// Locks and elections are queues. Each waiting client has a key NAME/LEASE with a lease of its own,
// and the oldest key belongs to the holder. Each client watches only the key before its own, so a
// release wakes one client, and clients get the lock in the order of their arrival. A node
// finds that key for the client, which therefore does not read the entire queue.
//
// A lock is a queue, because with one key that all clients compete for, each release would wake
// all of them and the fastest would win.
package recipes
