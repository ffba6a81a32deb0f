// Package replica is one member of a cluster with the requests of its clients, as a pure value: what happens goes in, what is to be done comes
// out. It decides everything about a request between the socket and the cluster.Node. Package cluster/host drives it on a real machine, package
// sim in a simulated one, and neither decides about an outcome.
//
// # Use
//
// An Inbox collects what happens between two turns, within its limits. Each turn takes what it holds:
//
//	r.Turn(now, wall, inbox.Take(spare, answered))
//	for r.Next() != nil {
//		r.Step().CarryOut(driver)
//	}
//
// and there is another turn as soon as the Inbox has something new, time passes, or More says so. There is no clock, goroutine, socket or file here.
//
// # A request
//
//  1. An Admission says whether it is valid, and whether there is room for what it holds.
//  2. The Inbox admits it, or refuses it at once: too many are open, or the node does not run.
//  3. A request whose deadline has passed is refused. A read is made by this node. Anything else goes to the leader: to this node's own
//     cluster.Node, or as a Forward to another one, which takes it in as a request that Stays.
//  4. A refusal that speaks of the node and not of the request proves that it had no effect, and the next leader may take it (forward.go).
//     An unknown outcome ends the request.
//  5. At its deadline it is given up: nobody may have taken it yet (refused), or somebody may have (unknown).
//  6. A backup waits until its index is applied and the machine can be frozen for it (backups.go).
//  7. It gets one Response, whatever happens; Abandon answers what is open when the replica ends.
//
// # Effects
//
// Effects.CarryOut hands the effects of a Step to the Driver in the order that matters.
package replica
