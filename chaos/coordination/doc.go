// Package coordination runs watchers, leases and locks against a Lockstep cluster, next to the clients of package workload, and verifies what they saw.
//
// Call Start before the first write, Load.Finish after the last one, and Load.Check with the history of the other clients.
//
// One watcher follows all keys for the whole run. What it delivers is the change log, and the other checks build on it:
//
//   - The log must be exactly what the recorded writes did, revision by revision (replay.go).
//   - Every other watcher must deliver its part of the log (watch.go).
//   - The log shows when the keys of a lease were deleted (lease.go), and who held a lock at each fenced write (lock.go).
//
// A starved machine can hide a violation, but can't make one up. What must not happen early is measured from before a request was sent until after its
// effect was seen. What must not happen late is measured in the time during which a leader provably committed writes (uptime.go). The one
// exception is the timeout of Load.Finish, within which watchers must catch up with a healed cluster.
package coordination
