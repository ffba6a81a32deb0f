// Package host runs a node in production: it connects one replica.Replica to a data directory,
// sockets, clocks and goroutines.
//
// The API of this package may change in any release.
//
// Call Serve with a Config (see Default). Or call Open and then Run, for a node that only fails if
// it has lost its state; Stop ends Run gracefully. A Host is the Backend of package server, and
// provides the Handler of package transport.
//
// # Model
//
// An event loop (loop.go) owns the replica, which makes all decisions about requests. A turn is one
// iteration of that loop. Other goroutines put requests and events into the replica's inbox under a
// mutex (queue.go), and wake the loop through a channel of capacity one. A turn takes the entire
// inbox, so a batch of any size costs one wake-up, and no channel operation for each request. A
// goroutine that delivers peers' messages, a finished write or a tick runs the turn itself if none
// is in progress.
//
// Other goroutines carry out the replica's effects:
//
//   - The log writer (log_writer.go) does group commit: all appends that were queued during the
//     previous write share one write and one fsync.
//   - The disk worker (disk_worker.go) preallocates log segments, compacts the log, and measures
//     the free disk space.
//   - The transport (package transport, transport_handler.go) runs the streams to and from peers.
//   - One goroutine records the end of the log, and the peers' progress (crosscheck.go).
//   - The ticker marks a tick as due. Ticks that the loop has not taken yet merge into one.
//   - Each snapshot has a goroutine (snapshot.go). At any time one may be written, several sent,
//     and one received.
//   - The watch dispatcher (watch.go) sends applied changes to watchers.
//   - Short tasks (tasks.go) help to load a snapshot or the log.
//
// The configuration is defined in internal/config, and options.go translates it for the other
// packages.
//
// Most of the CPU time of a small write goes into system calls and into threads that wake each
// other. So a goroutine processes an event as far as it can without waiting. These were rejected:
//
//   - Syncing within a turn, and GOMAXPROCS=1: a slow disk would delay heartbeats and reads.
//   - Appending forwarded commands without encoding them again, profile-guided optimization, huge
//     pages, and gRPC buffers that are not zeroed: each saves at most about 2% of the CPU time.
//   - Forwarding on the caller's goroutine, and collecting garbage only after 256 MiB: at most 3%.
//   - O_DIRECT for the log: it writes a third of the bytes, but saves no CPU time, and would be a
//     path to durability that neither simulator runs.
//   - HTTP and HTTP/2 servers of our own: bare ones served about half as many puts again as
//     gRPC's, but without limits, access checks or flow control.
//   - Skipping net/http's background read: the gain was within the noise, and a client that hangs
//     up would not be noticed.
//
// # Startup
//
//  1. The sockets are bound, so that a port in use is an error before the directory is touched.
//  2. The data directory is inspected. A directory of another cluster or node is refused. A missing
//     one is created, with a random instance.
//  3. The directory is locked and the servers start. The node is alive but not ready, and refuses
//     writes.
//  4. A founding node forms the cluster with the others (see below). A node that has done so
//     before, or that joins, skips this step.
//  5. The log is read, an unsynced tail is truncated, and a new epoch is made durable.
//  6. The state machine is built from the newest snapshot. The node applies the later entries in
//     its first steps.
//  7. The event loop starts.
//
// # Formation
//
// Raft requires a node to remember its votes. A node that has lost its data directory must
// therefore not vote under its old id, but it looks exactly like a node that starts for the first
// time. To distinguish the two, each directory has a random id, its instance. The founding nodes,
// which are those in the initial configuration, bootstrap the cluster as follows (formation.go
// drives the rules of cluster/peering):
//
//   - In a handshake between founding nodes, each durably records the other's instance before it
//     answers (storage.Store.Meet). The first instance seen for a node id is final, and any other
//     is refused.
//   - Each Hello lists the instances that its sender has recorded so far.
//   - A node is formed once it has recorded the instances of all founding nodes, and each other
//     founding node has reported the same list. It then records the founding membership
//     (storage.Store.Form). Until then it neither campaigns nor votes, since its Raft node does not
//     exist yet.
//   - Once a formed node has reported the same list, a node no longer waits for the founding nodes
//     that it can't reach: the formed node vouches for them. So the remaining nodes form even if
//     one is lost or removed meanwhile.
//
// This is safe, because a node forms with a list only after every directory in that list has
// durably recorded the same list. The first node to form heard that from each of them. A later one
// heard it too, or relies on a node that formed earlier with that list; records never change. So:
//
//   - Formed nodes that accept each other agree on all instances.
//   - A node that ever voted was formed, so all founding nodes refuse it if it returns with another
//     instance. No node vouches for the new instance either, since no formed node lists it.
//
// A node that loses its directory before any node has formed is refused as well. In that case
// nothing was ever served, so the operator can clear the directories of all founding nodes. A
// cluster of one node forms immediately, so its settings must change before it gets a second voter
// (lone_founder.go). If all founding nodes lose their directories, they found a new cluster, unless
// storage.MarkLost has marked one or a member that joined later dials them first. With
// Config.AutoReplace they listen for such a member for peering.FoundingWaitNanos. If one dials them
// later, peering.Identity.OnRefusal decides whether they stop.
//
// # Replacement
//
// Serve (serve.go) runs one Host after another. If a node fails in a way that peering.Classify
// recognizes, the next Host is an applicant (applicant.go):
//
//  1. It locks the directory and changes no data of the node. It has no store and no event loop,
//     so it is alive but not ready, and refuses requests.
//  2. It greets the configured peers twice a second, and answers the members that dial it. They
//     report it to their node, and the leader adds it as a learner with a new id.
//  3. Once a member's Hello names its instance, it sets the old files aside and creates a directory
//     with that id. The next Host is an ordinary node that joins.
//
// Without Config.AutoReplace, step 2 ends as soon as no member knows of an operator's request.
// It also ends if the directory changes, and the next Host is then the node again.
// Raft, the transport and the store use the directory's id. The configuration, certificates, log
// lines and the servers use its cluster.NodeNumber.
//
// The leader accepts an applicant only on a connection that the leader has dialled, so a second
// process with the same number can't displace a running member. The applicant holds the lock, so
// the cluster agrees to no replacement that a second process or a read-only disk would prevent.
//
// # Restoring
//
// All founding nodes are restored from the same backup (restore.go). If one were restored and the
// others joined it, the data would have one copy until the first had joined. A restored cluster
// keeps its id for etcd's clients, since later members would need a new one in the replicated
// state.
//
// # Guarantees
//
//   - The event loop never waits for a disk or a socket.
//   - Every request is answered once. On a stop or a fatal error, writes that have reached the node
//     are Unknown, and all other requests are Refused.
//   - A failed write or fsync, or a Fatal effect, ends Run with that error. A panic is never
//     recovered, so the process exits.
//   - All queues are bounded; see limits.go and Config.
//
// # Outside the core simulator
//
// Package sim runs the same replica, node and log, and uses the same replica.Admission, DiskPolicy
// and SnapshotReceiver. It also runs cluster/peering: the queues and codecs of forwarded requests,
// the verdicts on handshakes and directories, and the formation. No code in this package decides
// the result of a request. What a client sees also depends on the following behaviour, which that
// simulator does not run. Each item names a test that covers it, and sim/nodes runs all but the
// first.
//
// In this package:
//
//   - The clock includes suspends of the machine: TestTheClockCountsSuspend.
//   - A caller that stops waiting gets an unknown outcome: TestWhoStopsWaitingLearnsNoOutcome.
//   - A watch starts at the right revision, and ends with the node: TestWatchersThroughFailures.
//   - A formation runs over real sockets: TestTheClusterFormsOnlyWithAllFoundingNodes.
//   - Serve goes from a node to an applicant and back: TestANodeReplacesItselfTwiceWithTLS.
//
// In package transport:
//
//   - A broken connection reaches the queue: TestARequestWhoseStreamBreaksIsUnknown.
//   - A link is dialled again after it ends: TestLinksComeBack, TestASilentPeerIsDialledAgain.
//   - A peer is found at the address that it advertises: TestAPeerThatMovedIsFound.
//   - A certificate must name its node: TestNodesProveWhoTheyAre.
//   - Raft messages are queued within bounds, and heartbeats overtake appends:
//     TestQueuesAreBounded, TestAFloodOfAppendsDoesNotDelayHeartbeats.
//   - A message in another node's name ends its link: TestMessagesInAnothersNameAreRefused.
//   - A snapshot's stream ends on both sides: TestASnapshotThatBreaksMidwayFailsOnBothSides.
//   - Partly received packets are bounded: TestAllConnectionsAreBoundedTogether.
//
// In package server:
//
//   - Each operation is authorized: TestWhoMayDoWhatOnAPipeline.
//   - A watch ends when its client loses access: TestWatchesEndWithAccess.
//   - Reading, renewing, attaching to and revoking a lease need access to its keys:
//     TestUsingALeaseNeedsAccessToItsKeys.
//   - A PUT with a ttl is a lease grant and a put: TestPutWithTTL.
//   - Each client's operations are rate-limited: TestRateOfOneCaller.
//   - Large requests, responses and events wait for memory: TestTransfersAtTheMinimumRateComplete.
//   - A slow client may lose its stream: TestTheSlowestClaimYieldsToAWaiter.
//   - The operations in flight on a stream are bounded: TestPipelineBackpressure.
package host
