// Package client reads and writes the keys of a Lockstep cluster.
//
// Call [New] once and share the Client: it is safe for any number of goroutines. [Client.Get],
// [Client.Put] and [Client.Delete] are all that most programs need; [IfAbsent], [IfExists] and
// [IfRevision] make a write conditional. [Client.Watch] reports changes, and [Client.Grant] creates
// a lease, whose keys are deleted when the program stops renewing it. Package recipes has locks and
// elections, and package portable is for code that also runs in the simulator.
//
// # Calls
//
// The client finds the leader by itself and fails over to another node when one fails. It retries a
// call until the call is done, until a retry can't help, or until the deadline. The deadline is
// that of the context, or Config.Timeout if the context has none. Operations of all goroutines
// share one pipeline stream per node, and are sent in batches. Package policy makes the retry
// decisions. A write that an overloaded cluster keeps refusing fails up to 2 s before its deadline,
// because a later attempt could not finish in time. Concurrent writes have no order: under overload
// the client and the nodes may send later ones first.
//
// A write stays at a leader that commits other writes, of any client. To learn that, a client whose
// write has waited for half a second probes the node four times a second. Probes have their own
// allowance of server.rate-max.
//
// After an outage, many calls may be queued in the client. A new call with a shorter timeout
// overtakes them, unless they have used more than half of their time. So a burst of patient calls
// that needs over half of its timeout should not share a client with impatient ones.
//
// # Outcomes
//
// Every call ends in one of these ways:
//
//   - a nil error: the call was done. This includes a Get of a key that does not exist; its Item
//     has Found: false.
//   - [*ConditionError]: the condition does not hold. Nothing was written. The error has the key's
//     revisions.
//   - [*RefusedError]: the call had no effect and never will. It is safe to call again.
//   - [*UnknownError]: the write took effect once, or not at all, or may do so later. Read before
//     you write again.
//
// Reads never have an unknown outcome. To settle that of a write in a session, wait until all
// writes that began before it have returned, and make another write. Once that one is done, the
// store rejects the unknown write, and a read shows the final outcome.
//
// # Sessions
//
// By default the client opens a session on its first write. The store applies each write of a
// session at most once, so the client can repeat a write whose response was lost. Without sessions
// (Config.DisableSessions) such a write has an unknown outcome at once.
//
// A session has at most 1,024 writes in progress, and further ones wait in the client. For a bulk
// load, use one client for every 500 goroutines.
//
// # Connections
//
// The client connects directly to the nodes that the cluster reports, and ignores HTTPS_PROXY. To
// keep it on a load balancer, let Config.Resolve always return that address.
//
// An address may lead to several nodes, as a load balancer's does, or a name with several IP
// addresses. If a node there refuses for lack of a leader, or attempts have failed for a second,
// the client opens trial connections to the address, with pauses that grow to 8 s. It moves once
// one reaches another node that knows a leader. Calls in progress finish on the old connection, and
// watches resume on the new one. The option [Node] names an address, so its calls move too. An
// address that a single member advertises needs no trial connections. A client that only watches
// notices a node without a leader after about 7 s, and a frozen node after 13 s.
//
// It leaves a follower that the cluster reports as slow. If over 1% of its calls are unusually
// slow, it sends the same read to two nodes, and moves if the other is repeatedly much faster. A
// move never makes an outcome unknown, and a watch misses no change.
//
// # Another cluster at the same addresses
//
// The client follows only a cluster that continues its data; docs/client.md has the rules.
//
//   - After a restore, it opens a new session. Leases, locks and places in queues continue if the
//     backup has them. Watches and lists end with [ErrCompacted]. A write whose response was lost
//     ends with [ErrUnknown], even if it has a request key.
//   - If any other cluster takes the addresses, they all end with [ErrOtherCluster], and that
//     write's error also matches [ErrUnknown]. Calls fail until the client's cluster is back or
//     restored. If you create a new client, discard the lease ids and revisions that you kept.
//
// Replacing members, even all of them, ends no lease or watch. Identifying a node costs one round
// trip and one operation of server.rate-max. After following a restore, the client does not return
// to the earlier cluster.
//
// The client can't detect a foreign cluster of the same name that was restored after the client
// first connected, or that has replaced all its members.
//
// # Files
//
//	client.go, range.go, txn.go, watch.go, lease.go, cluster.go, backup.go   the calls
//	call.go, answer.go, traffic.go   the retry loop, and how a failure or silence is classified
//	pipeline*.go, unary.go           the two ways to send an operation
//	node.go, discovery.go, resolver.go, tls.go   connections, and finding the leader
//	redial.go, channel.go            moving to another node at the same address
//	lease_*.go                       keep-alives, and listing leases
//	simulated.go                     what differs when package simtest runs the client
package client
