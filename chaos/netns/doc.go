// Package netns is a network.Network made of the kernel's own: each node lives in a network namespace, so that it meets what TCP
// really does when packets are lost.
//
// Enter has the process begin again in a namespace of its own; New makes the network from there, Place adds a node to it, and Run
// starts the node's processes in its namespace. It needs root, Linux, iproute2 and nftables.
//
//	harness  198.18.0.2 ─── c0 ┐
//	node 1   198.18.1.2 ─── c1 ┤ router
//	node 2   198.18.2.2 ─── c2 ┘
//
// A namespace in the middle routes between all others, and is the only place where faults are made: rules of nftables for what is lost
// or reset, queues for what is late. A bridge would do with fewer addresses, but nftables can't reset connections on it everywhere.
//
// # Nothing is left behind
//
// No namespace has a name: each lives as long as a thread of this process, or a process of the node, is in it. When the harness is
// killed the kernel kills the nodes and removes everything. The namespace that the harness was started in is never changed.
package netns

const (
	// All nodes listen on the same ports.
	etcdPort  = 7000
	httpPort  = 7001
	grpcPort  = 7002
	peerPort  = 7003
	adminPort = 7004 // no fault concerns it: the harness watches through it
)
