// Package replica manages client requests on one cluster member: admission, deadlines, forwarding
// to the leader, and retries. It makes every decision about a request between the socket and the
// cluster.Node. Like the node it is a deterministic state machine without clocks, goroutines,
// sockets or files. A driver (package cluster/host in production, package sim in the simulator)
// does the I/O, and never decides an outcome.
//
// The API of this package may change in any release.
//
// # Use
//
// An Inbox collects events and requests, within its limits. Each turn, which is one iteration of
// the driver's event loop, processes what the Inbox holds:
//
//	r.Turn(now, wall, inbox.Take(spare, answered))
//	for r.Next() != nil {
//		r.Step().CarryOut(driver)
//	}
//
// The driver starts another turn when the Inbox has new input, when time passes, or when
// Replica.More asks for one. Effects.CarryOut passes the effects of a Step to the Driver in the
// required order.
//
// # The path of a request
//
//  1. Admission validates the request, and reserves memory for it.
//  2. The Inbox queues it, or refuses it at once if too many requests are open or the node is not
//     running.
//  3. A request whose deadline has passed is refused. This node serves reads itself. Other requests
//     go to the leader: to this node's cluster.Node, or as a Forward to another node, which does
//     not forward them again (Request.Stays). A client's resend of a write that is still open
//     waits for that write's result instead, unless it has a TTL to renew (resend.go).
//  4. If a node refuses the request because it is not the leader, the request has had no effect and
//     is retried at the next leader (forward.go). An unknown outcome is final.
//  5. At its deadline the request is refused if no node can have accepted it. Otherwise its outcome
//     is unknown.
//  6. A backup waits until its index is applied and the machine can be frozen for it (backups.go).
//  7. Every request gets exactly one Response. When the replica shuts down, Abandon responds to the
//     open ones.
//
// DiskPolicy and SnapshotReceiver hold two more policies that both drivers share: the reaction to
// low disk space, and the choice among incoming snapshots.
package replica
