package sim

import "github.com/lockstepdb/lockstep/sim/trace"

// Probe is a coverage marker: a situation that some runs must reach. A check proves nothing if no
// run exercises it.
type Probe struct {
	Name  string // as it appears in reports and traces
	Title string // what happened, in a sentence
	// Seldom is set if a few hundred runs may not reach the probe.
	Seldom bool
}

// Probes returns all coverage probes.
func Probes() []Probe { return append([]Probe(nil), probes[:]...) }

// probe identifies a coverage marker by its index in the table probes; see Probe.
type probe uint8

// The probes, by area. The production code contains none of them: the simulator observes each one
// in a node's effects, messages or answers, or on its disk.
const (
	// Elections.
	probePreVoteRefused probe = iota
	probeVoteRefused
	probeNoWinner
	probeCheckQuorum
	probeTwoLeaders
	probeLeaderLostRequests
	probeLeaderLostUnknown
	probeTransferDone
	probeTransferFailed
	// The log.
	probeOverwritten
	probeOlderTerm
	probeUnreported
	probeTornTail
	probeSegmentRecycled
	probeAppendsWaited
	probeCompactedPast
	probeRecoveredBacklog
	// Snapshots and backups.
	probeSnapshotSaved
	probeSnapshotNotSaved
	probeSnapshotNoSpace
	probeCorruptSnapshotReplaced
	probeNoDescriptor
	probeRollingRestart
	probeSnapshotFrees
	probeApplyDuringSnapshot
	probeSnapshotReceived
	probeSnapshotInFlight
	probeSnapshotRefused
	probeSnapshotUseless
	probeSnapshotBroken
	probeSnapshotSkipped
	probeSnapshotStart
	probeBackupRestored
	probeBackupRefused
	probeBackupBroken
	// Requests.
	probeInvalid
	probeBytesInFlight
	probeExpired
	probeSuperseded
	probeForwarded
	probeOverloaded
	probeDiskLow
	probeDataFull
	probeConditionFailed
	probeRetryAfterUnknown
	probeAttemptDoubled
	probeDeduplicated
	probeEvicted
	probeSessionExpired
	probeClientDied
	probeRepeated
	probeUndecided
	// Reads and the MVCC history.
	probeFollowerRead
	probeReadOverChange
	probeReadExpired
	probeLeaseRead
	probeReadWithoutLease
	probeStaleOld
	probeGetDuringDelete
	probePastRead
	probeCompacted
	probeHistoryKeptPastAge
	probeHistoryCutForMemory
	probeNewestKept
	probeBudgetChanged
	// Watches.
	probeWatchResumed
	probeWatchCompacted
	probeWatchBelowFloor
	probeWatchRevisionSplit
	// Leases and locks.
	probeLeaseLost
	probeKeepAliveGivenUp
	probeLockTaken
	probeFenced
	probeTTLRefreshed
	probeTTLRepeated
	// etcd's clients.
	probeEtcdConflict
	probeEtcdUnknown
	probeEtcdResumed
	// Membership.
	probeMemberAdded
	probeMemberPromoted
	probeMemberRemoved
	probeLeaderRemoved
	probeLeaderSelfRemoval
	probeLeaderExitNoticed
	probeChangePartitioned
	probeLearnerBehind
	probeRemovalRefused
	probeRemovedPeerRejected
	// Processes and disks.
	probeAllDown
	probeDiskErrorExit
	probeStopped
	probeHungLeaderReplaced
	probeRecoveryPower
	probeRecoveryError
	probeChosenOperation
	probeWriteSync
	probeSyncSend
	probeSnapshotRename
	probeSegmentRename
	probeNameLost
	probeWriteLost
	probeWriteTorn
	probeWritesReordered
	probeShortWrite
	probeCorruptLog
	probeCorruptLastFrame
	probeCorruptTail
	probeCorruptSnapshot
	probeCorruptIdentity
	probeRefusedLog
	probeRefusedSnapshot
	probeRefusedIdentity
	probeCorruptTailCut
	probeCorruptLastFrameHarmless
	probeStartWithLostWrite
	probeStopForLostWrite
	probeCorruptSnapshotSkipped
	probeWrongDirectory
	probeRejectedByPeers
	probeLeftDown
	probeLeftIsolated
	probeLeftHanging
	probeNoQuorum
	probeHealthyQuorum
	probeCount
)

// UndecidedProbe is the name of the probe for runs in which the linearizability checker reached no
// verdict.
const UndecidedProbe = "history undecided"

var probes = [probeCount]Probe{
	probePreVoteRefused: {Name: "vote refused by pre-vote",
		Title: "a node would not have voted, so that no node campaigned"},
	probeVoteRefused: {Name: "vote refused", Title: "a candidate was refused"},
	probeNoWinner:    {Name: "election without winner", Title: "a candidate had to begin another term"},
	probeCheckQuorum: {Name: "leader stepped down unasked",
		Title: "a leader that heard from no quorum gave up within its term"},
	probeTwoLeaders: {Name: "two leaders of different terms",
		Title: "an old leader did not know yet that another one leads"},
	probeLeaderLostRequests: {Name: "leader lost with requests open",
		Title: "a leader stepped down while clients waited for it"},
	probeLeaderLostUnknown: {Name: "leader lost with unknown outcomes",
		Title: "a former leader reported an unknown outcome to a client"},
	probeTransferDone: {Name: "leadership transferred",
		Title: "a transfer was asked for, and another node led"},
	probeTransferFailed: {Name: "transfer failed", Title: "a transfer was asked for, and given up"},
	probeOverwritten: {Name: "entries overwritten",
		Title: "a node replaced the end of its log by another leader's"},
	probeOlderTerm: {Name: "entry of an earlier term committed",
		Title: "a leader committed what another one had appended"},
	probeUnreported: {Name: "durable append never reported",
		Title: "power was lost between the sync and the node's hearing of it"},
	probeTornTail: {Name: "torn tail cut on recovery",
		Title: "a write that had been under way was cut off the log"},
	probeSegmentRecycled: {Name: "segment recycled",
		Title: "a new segment was written over an old one's file"},
	probeAppendsWaited: {Name: "appends waited for a slow disk",
		Title: "a node handed out several appends before the first was durable"},
	probeCompactedPast: {Name: "log compacted past a follower",
		Title: "a leader dropped entries that a member did not have yet"},
	probeRecoveredBacklog: {Name: "started with entries not known to be committed",
		Title: "a node came back with a log that goes beyond its commit index"},
	probeSnapshotSaved:    {Name: "snapshot saved", Title: "a node wrote its state to a file"},
	probeSnapshotNotSaved: {Name: "snapshot could not be saved", Title: "the file could not be written"},
	probeBackupRestored:   {Name: "backup restored", Title: "a backup was made and restored"},
	probeBackupRefused:    {Name: "backup refused", Title: "a node made no backup"},
	probeBackupBroken: {Name: "backup broken off", Title: "the node ended, or its file could not be read",
		Seldom: true},
	probeInvalid:       {Name: "invalid operation refused", Title: "its key or value was too long"},
	probeBytesInFlight: {Name: "requests held too many bytes", Title: "one was refused for that"},
	probeNoDescriptor:  {Name: "no file descriptor left", Title: "a file could not be opened for that"},
	probeRollingRestart: {Name: "rolling restart",
		Title: "all members were restarted, each once the one before was ready"},
	probeCorruptSnapshotReplaced: {Name: "rotten snapshot replaced",
		Title: "a node noticed it when it sent the file, and wrote it anew", Seldom: true},
	probeSnapshotNoSpace: {Name: "snapshot without room",
		Title: "a snapshot was not begun since the disk had no room for it"},
	probeSnapshotFrees: {Name: "snapshot that frees disk",
		Title: "disk was short, and a snapshot freed some"},
	probeApplyDuringSnapshot: {Name: "entries applied while a snapshot was saved",
		Title: "the state changed while it was written"},
	probeSnapshotReceived: {Name: "snapshot received", Title: "a follower got a whole snapshot"},
	probeSnapshotInFlight: {Name: "snapshot installed while entries were in flight",
		Title: "a follower took a snapshot before its earlier appends were durable"},
	probeSnapshotRefused: {Name: "snapshot refused while others wait for the log",
		Title: "a follower held as many received snapshots as it may", Seldom: true},
	probeSnapshotUseless: {Name: "snapshot received and not needed", Title: "raft had no use for it any more"},
	probeSnapshotBroken:  {Name: "snapshot broken off", Title: "a snapshot did not reach its receiver whole"},
	probeSnapshotSkipped: {Name: "request skipped by a snapshot",
		Title: "a snapshot stood for the entries among which a request may have been"},
	probeSnapshotStart: {Name: "started from a snapshot", Title: "a node came back with a snapshot's state"},
	probeExpired:       {Name: "request expired as unknown", Title: "a change got no answer in time"},
	probeForwarded:     {Name: "request forwarded", Title: "a node sent a request on to the leader"},
	probeSuperseded:    {Name: "request superseded", Title: "another entry took the place of a request's"},
	probeOverloaded:    {Name: "request refused as overloaded", Title: "a node had too much to do"},
	probeDiskLow: {Name: "put refused for lack of disk",
		Title: "the reserve of free disk was reached"},
	probeDataFull:        {Name: "put refused for lack of room", Title: "the limit on all data was reached"},
	probeConditionFailed: {Name: "condition failed", Title: "a conditional write had no effect"},
	probeAttemptDoubled: {Name: "attempt doubled",
		Title: "a client waited longer for a node that is alive, after an attempt without an answer"},
	probeRetryAfterUnknown: {Name: "retry after an unknown outcome",
		Title: "a client sent a write again that may have had its effect"},
	probeDeduplicated: {Name: "session retry deduplicated",
		Title: "a write came twice and took effect once"},
	probeEvicted: {Name: "session evicted", Title: "a session had to make room for another one"},
	probeSessionExpired: {Name: "write in an evicted session",
		Title: "a client learned that its session is gone"},
	probeClientDied: {Name: "client died", Title: "a client forgot what it had asked for"},
	probeRepeated: {Name: "write repeated under its request key",
		Title: "a client sent another one's request once more, and got the first result"},
	probeUndecided: {Name: UndecidedProbe, Title: "the checker of histories could not tell",
		Seldom: true},
	probeFollowerRead: {Name: "follower read",
		Title: "a node that does not lead released a linearizable read"},
	probeReadOverChange: {Name: "read released after leadership change",
		Title: "a read began under one leader and was released under another"},
	probeReadExpired: {Name: "read expired", Title: "a read got no answer in time"},
	probeLeaseRead:   {Name: "lease read served", Title: "a leader answered a read from its lease"},
	probeReadWithoutLease: {Name: "read without a lease",
		Title: "a leader with leases on had none and had to ask"},
	probeGetDuringDelete: {Name: "get during a large delete",
		Title: "a linearizable get was answered between two steps of a delete"},
	probeStaleOld: {Name: "stale read observed old state", Title: "a read that may be stale was"},
	probePastRead: {Name: "older revision read",
		Title: "keys were read as they had been before later writes"},
	probeCompacted: {Name: "compacted revision refused",
		Title: "a client asked for a revision that was given up"},
	probeHistoryKeptPastAge: {Name: "history kept beyond its age",
		Title: "old writes stayed, since the history was small"},
	probeHistoryCutForMemory: {Name: "history ended for memory",
		Title: "writes left the history for the budget of the smallest member"},
	probeNewestKept: {Name: "newest revision kept", Title: "the floor stopped below the newest revision"},
	probeBudgetChanged: {Name: "budget of memory changed",
		Title: "another member became the smallest, or one restarted with other memory"},
	probeWatchResumed: {Name: "watch resumed",
		Title: "a stream broke, and its client went on with another one"},
	probeWatchCompacted: {Name: "watch compacted", Title: "a watcher came too late for what it wanted"},
	probeWatchBelowFloor: {Name: "watch below the floor",
		Title: "a watch of an unchanged key began below the floor of the history"},
	probeWatchRevisionSplit: {Name: "revision in several batches",
		Title: "a watcher got the changes of one revision one after another"},
	probeKeepAliveGivenUp: {Name: "keep-alive given up",
		Title: "a node reported a keep-alive as unknown before its deadline, since its leader was lost"},
	probeLeaseLost: {Name: "lease lost", Title: "a holder could not renew its lease in time"},
	probeLockTaken: {Name: "lock taken", Title: "a holder got a lock"},
	probeTTLRefreshed: {Name: "time to live refreshed",
		Title: "a put with a time to live replaced a key that had not expired"},
	probeTTLRepeated: {Name: "put with a time to live repeated",
		Title: "a retry got the lease of the first attempt"},
	probeFenced: {Name: "late write stopped by its fence",
		Title: "a former holder's write came when another one had written"},
	probeEtcdConflict: {Name: "etcd: conflict",
		Title: "a transaction found another mod revision than its client knew"},
	probeEtcdUnknown: {Name: "etcd: outcome unknown",
		Title: "a write got an error that leaves its outcome open, and was not repeated"},
	probeEtcdResumed: {Name: "etcd: watch resumed",
		Title: "a stream broke, and its client continued as clientv3 does"},
	probeMemberAdded:    {Name: "member added", Title: "a learner joined"},
	probeMemberPromoted: {Name: "member promoted", Title: "a learner became a voter"},
	probeMemberRemoved:  {Name: "member removed", Title: "a member left"},
	probeLeaderRemoved: {Name: "leader removed",
		Title: "a leader found its own removal in its log, and applied it", Seldom: true},
	probeLeaderSelfRemoval: {Name: "leader asked to remove itself",
		Title: "a leader had to hand over before it could be removed"},
	probeLeaderExitNoticed: {Name: "leader's end told",
		Title: "a follower heard that its leader's process had ended"},
	probeChangePartitioned: {Name: "membership changed in a partition",
		Title: "members changed while some links were cut"},
	probeLearnerBehind: {Name: "promotion refused", Title: "a learner had not caught up"},
	probeRemovalRefused: {Name: "removal refused",
		Title: "without that member too few of the others would have answered"},
	probeRemovedPeerRejected: {Name: "message of a removed node refused",
		Title: "a node heard from one that is no member any more"},
	probeAllDown: {Name: "all nodes down", Title: "no process was up"},
	probeDiskErrorExit: {Name: "ended after a disk error",
		Title: "a process ended itself because its disk failed"},
	probeStopped: {Name: "stopped gracefully", Title: "a node ended because it was asked to"},
	probeHungLeaderReplaced: {Name: "leader with a hanging disk replaced",
		Title: "another node led while the disk of one that had led did not answer", Seldom: true},
	probeRecoveryPower: {Name: "power lost during recovery",
		Title: "a process crashed before it had recovered"},
	probeRecoveryError: {Name: "disk error during recovery", Title: "a process could not recover at first"},
	probeChosenOperation: {Name: "power lost at a chosen disk operation",
		Title: "a crash struck just before a certain call"},
	probeWriteSync: {Name: "power lost between write and sync",
		Title: "a crash struck when entries were written and not durable"},
	probeSyncSend: {Name: "power lost between sync and send",
		Title: "a crash struck when entries were durable and no other node knew of it"},
	probeSnapshotRename: {Name: "power lost during a snapshot's rename",
		Title: "a crash struck before a snapshot's name was durable"},
	probeSegmentRename: {Name: "power lost while a segment began",
		Title: "a crash struck before a segment got its name"},
	probeNameLost: {Name: "name lost in a crash",
		Title: "a change of a directory that was not synced was undone"},
	probeWriteLost: {Name: "write lost in a crash", Title: "a write that was not synced was undone"},
	probeWriteTorn: {Name: "write torn in a crash",
		Title: "a write that was not synced was undone in part"},
	probeWritesReordered: {Name: "writes reordered by a crash",
		Title: "a write survived an earlier one that was not synced either"},
	probeShortWrite: {Name: "write cut short by an error",
		Title: "a disk error came in the middle of a write"},
	probeCorruptLog: {Name: "rot in the log", Title: "a durable byte of a stopped node's log changed"},
	probeCorruptLastFrame: {Name: "rot at the end of the log",
		Title: "a byte changed of what a stopped node had synced last"},
	probeCorruptTail:     {Name: "rot in the tail", Title: "a byte changed that was written and not synced"},
	probeCorruptSnapshot: {Name: "rot in the snapshot", Title: "a byte of a stopped node's snapshot changed"},
	probeCorruptIdentity: {Name: "rot in the identity",
		Title: "a byte changed of what says whose a directory is"},
	probeRefusedLog: {Name: "start refused because of rot in the log",
		Title: "a node reported where its log is damaged, and did not start"},
	probeRefusedSnapshot: {Name: "start refused because of rot in the snapshot",
		Title: "a node found its only snapshot damaged, and did not start", Seldom: true},
	probeRefusedIdentity: {Name: "start refused because of rot in the identity",
		Title: "a node could not tell whose its directory is"},
	probeCorruptTailCut: {Name: "rotten tail cut on recovery",
		Title: "what had rotted was never acknowledged, and was cut off"},
	probeCorruptLastFrameHarmless: {Name: "rotten end cut on recovery without loss",
		Title: "what had rotted said nothing that the rest of the log did not say"},
	probeStartWithLostWrite: {Name: "node started without what it had acknowledged",
		Title: "nothing proved that what had rotted was ever synced"},
	probeStopForLostWrite: {Name: "node without what it had acknowledged stopped",
		Title: "a node learned that more is committed than it holds, and ended"},
	probeCorruptSnapshotSkipped: {Name: "rotten snapshot passed over",
		Title: "a node started from an older snapshot and a longer log"},
	probeWrongDirectory: {Name: "start refused on another node's directory",
		Title: "two nodes' disks were exchanged"},
	probeRejectedByPeers: {Name: "node without its directory refused by its peers",
		Title: "a node came back empty under a number that is known"},
	probeLeftDown:     {Name: "node left down by crash", Title: "a minority stayed down for good"},
	probeLeftIsolated: {Name: "node left isolated", Title: "a minority stayed cut off for good"},
	probeLeftHanging: {Name: "node left behind by disk-hang",
		Title: "the disks of a minority never answered again", Seldom: true},
	probeHealthyQuorum: {Name: "quorum left alone",
		Title: "nothing disturbed a quorum for longer than it may take to serve"},
	probeNoQuorum: {Name: "no progress without a quorum",
		Title: "more was lost than the cluster can do without", Seldom: true},
}

// probe records that the run has reached a coverage probe, a situation that some runs must
// exercise.
func (w *World) probe(p probe) {
	w.probeCounts[p]++
	w.emit(trace.Event{Kind: trace.Probe, What: probes[p].Name})
}

// reachedByName returns, by name, how often the run reached each coverage probe. It omits those
// that were not reached.
func (w *World) reachedByName() map[string]int {
	names := map[string]int{}
	for p, n := range w.probeCounts {
		if n > 0 {
			names[probes[p].Name] = n
		}
	}
	return names
}
