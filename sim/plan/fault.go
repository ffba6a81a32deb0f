package plan

import (
	"fmt"
	"slices"
	"strconv"
)

// Kind names what a fault does.
type Kind string

// The kinds of faults. In brackets the fields that count besides At and For.
const (
	// Of the network.
	Partition Kind = "partition"  // [Groups] messages pass only within a group; a node in none is alone
	Isolate   Kind = "isolate"    // [Node, Stays] from all others
	OneWay    Kind = "one-way"    // [Node, Peer] what Node sends to Peer is lost; Peer 0: to all
	Deaf      Kind = "deaf"       // [Node, Peer] what Peer sends to Node is lost; Peer 0: what anybody sends
	Ring      Kind = "ring"       // each node hears only its nearest neighbours, so that majorities overlap and nobody hears all
	Flap      Kind = "flap"       // [Node, Period] cut off and back, again and again
	Lose      Kind = "lose"       // [PPM, Message, Node, Peer] messages, or those of one type, are lost; with Node: only what Node sends; with Peer: to Peer
	Duplicate Kind = "duplicate"  // [PPM] messages and snapshots arrive twice
	Replay    Kind = "replay"     // [PPM] messages are delivered once more, up to 10 s later
	Slow      Kind = "slow"       // [Node, Latency] everything to and from Node takes this much longer
	Clog      Kind = "clog"       // [Node, Peer] messages are held back and arrive together at the end
	ClientCut Kind = "client-cut" // [Node] no client reaches Node
	// Of processes.
	Crash    Kind = "crash"     // [Node, Stays] loses power, and starts again after For
	CrashAll Kind = "crash-all" // all at once
	Storm    Kind = "storm"     // [Node, Period] crash after crash, also in the middle of recovery
	Stop     Kind = "stop"      // [Node] is asked to stop: it hands over, seals its log and ends, and starts again after For
	Rolling  Kind = "rolling"   // one after the other is stopped and started again, each once the one before is ready
	Pause    Kind = "pause"     // [Node] its process stands still; time goes on
	// Busy [Node]: what decides about events gets no CPU time. Disk, network and snapshots go on, so that events come together that hardly ever do.
	Busy Kind = "busy"
	// Suspend [Node]: its machine sleeps. The process and the monotonic clock stand still; the wall clock goes on, and so does the clock
	// that counts sleep. What is sent to it meanwhile arrives after it has woken.
	Suspend Kind = "suspend"
	// Freeze [Node]: the same for a virtual machine, but no clock counts the time, except that the wall clock is right again once it goes on.
	Freeze Kind = "freeze"
	// CrashAt [Node, Op, Nth]: loses power just before its nth disk operation of that kind from now on. Op may also be
	// OpRecovery: it loses power now, and again just before the nth operation that changes something in the recovery that follows;
	// or OpPersisted: just after its nth append became durable, before it could say so to anybody.
	CrashAt    Kind = "crash-at"
	ClientDies Kind = "client-dies" // [Client] forgets what it asked for, and a new one takes its place
	// Of disks.
	DiskSlow   Kind = "disk-slow"   // [Node, Latency] each write takes this much longer
	DiskHang   Kind = "disk-hang"   // [Node, Stays] no disk operation returns until the end; then they complete
	DiskError  Kind = "disk-error"  // [Node, Op, Nth] the nth operation of that kind from now on fails
	ShortWrite Kind = "short-write" // [Node, Nth] of its nth write from now on a part is written, and then it fails
	DiskFull   Kind = "disk-full"   // [Node, Nth] writes that need room fail; Nth not 0: from the nth on
	DiskLow    Kind = "disk-low"    // [Node] the reserve is reached
	// DiskFluctuates [Node, Period]: others fill the disk and empty it, again and again, so that free disk is now above the reserve and now below.
	DiskFluctuates Kind = "disk-fluctuates"
	NoDescriptors  Kind = "no-descriptors" // [Node] no file can be opened
	SnapshotRots   Kind = "snapshot-rots"  // [Node] bits of its newest snapshot flip while it runs
	// Of whole directories. The node loses power, and starts again after For. Wipe and Rot are not carried out when too few voters
	// would be left with their data, unless Beyond says so. Rot of a tail waits within For for a write whose sync has not happened.
	Wipe      Kind = "wipe"       // [Node, Beyond] all of it is gone
	Rot       Kind = "rot"        // [Node, Part, Beyond] bits of it flip: of the log below its durable end, of what was synced last, of the log's unsynced tail, of a snapshot, or of the identity
	SwapDisks Kind = "swap-disks" // [Node, Peer, Part] two nodes get each other's, all of it or the log alone, and their own after For; Peer empty: any other node
	// Of clocks.
	Drift     Kind = "drift"      // [Node, PPM] its clock runs faster or, below 0, slower. With lease reads only as far as these allow, all such faults together
	ClockJump Kind = "clock-jump" // [Node, Latency] its clock jumps ahead, as when a virtual machine was suspended; not with lease reads, which trust clocks
)

// Kinds lists all of them, in the order in which they are told.
func Kinds() []Kind {
	return []Kind{Partition, Isolate, OneWay, Deaf, Ring, Flap, Lose, Duplicate, Replay, Slow, Clog, ClientCut,
		Crash, CrashAll, Storm, Stop, Rolling, Pause, Busy, Suspend, Freeze, CrashAt, ClientDies, DiskSlow, DiskHang, DiskError, ShortWrite, DiskFull, DiskLow, DiskFluctuates, NoDescriptors, SnapshotRots, Wipe, Rot, SwapDisks, Drift, ClockJump}
}

// Target says who suffers: a number, or a role that is looked up when the fault begins.
type Target string

// Roles that are targets.
const (
	Leader   Target = "leader"   // who leads in the highest term; if nobody does, any node
	Deposed  Target = "deposed"  // who leads in the lowest term, and may not know yet that another one leads; if nobody does, any node
	Follower Target = "follower" // one that does not lead
	Rising   Target = "rising"   // the next one that becomes candidate, at that moment
	Any      Target = "any"
	Itself   Target = "itself" // the one to which the moment happened that Fault.When names
	Other    Target = "other"  // whom that moment concerns besides: who gets the vote, the leadership or the snapshot; if it concerns nobody, another follower
)

// Number is the target with that number.
func Number(n int) Target { return Target(strconv.Itoa(n)) }

// Node returns the number, or 0 for a role.
func (t Target) Node() int {
	n, err := strconv.Atoi(string(t))
	if err != nil {
		return 0
	}
	return n
}

// Moment is something that happens to a node. What goes wrong just after one of them is what a random time seldom meets.
type Moment string

// The moments.
const (
	Starts        Moment = "starts"
	Campaigns     Moment = "campaigns"      // it asks the others whether they would vote for it
	Stands        Moment = "stands"         // it is candidate in a new term
	Votes         Moment = "votes"          // for another one, durably
	Leads         Moment = "leads"          // it was elected
	HandsOver     Moment = "hands-over"     // it tells another one to campaign
	LogsChange    Moment = "logs-change"    // it appends a change of members
	CommitsChange Moment = "commits-change" // it is the first to commit one, and applies it once that is durable
	AppliesChange Moment = "applies-change" // the members have changed for it
	SavesSnapshot Moment = "saves-snapshot" // it begins to
	SendsSnapshot Moment = "sends-snapshot" // it is about to
	TakesSnapshot Moment = "takes-snapshot" // it has received one whose mark goes to its log
	Compacts      Moment = "compacts"       // it drops the beginning of its log
)

// Moments lists all of them.
func Moments() []Moment {
	return []Moment{Starts, Campaigns, Stands, Votes, Leads, HandsOver, LogsChange, CommitsChange, AppliesChange, SavesSnapshot, SendsSnapshot, TakesSnapshot, Compacts}
}

// Fault is something that happens to the cluster, at At, for For. If When is given, it waits from At on until that happens to any node, and begins After that.
type Fault struct {
	At      Duration `yaml:"at"`
	When    Moment   `yaml:"when,omitempty"`
	After   Duration `yaml:"after,omitempty"`
	For     Duration `yaml:"for,omitempty"`
	Do      Kind     `yaml:"do"`
	Node    Target   `yaml:"node,omitempty"`
	Peer    Target   `yaml:"peer,omitempty"`
	Groups  [][]int  `yaml:"groups,omitempty,flow"`
	Client  int      `yaml:"client,omitempty"`
	Message string   `yaml:"message,omitempty"` // a raft message type, like MsgAppResp; empty: all
	PPM     int      `yaml:"ppm,omitempty"`
	Latency Duration `yaml:"latency,omitempty"`
	Period  Duration `yaml:"period,omitempty"`
	Op      string   `yaml:"op,omitempty"` // a disk operation: read, write, sync, create, rename, syncdir, remove, truncate; empty: any that changes something
	Nth     int      `yaml:"nth,omitempty"`
	Part    string   `yaml:"part,omitempty"`   // of a directory: PartLog, PartEnd, PartTail, PartSnapshot or PartIdentity; empty: any but PartEnd and PartTail
	Stays   bool     `yaml:"stays,omitempty"`  // also when the others are healed, if they are a quorum without Node; For does not count then
	Beyond  bool     `yaml:"beyond,omitempty"` // even if it takes more data away than the cluster can do without
}

// Moments that are no operations of a disk, for CrashAt's Op.
const (
	OpRecovery  = "recovery"
	OpPersisted = "persisted"
)

// Parts of a directory.
const (
	PartLog      = "log"      // what it holds durably
	PartEnd      = "end"      // its last frame: nothing after it proves that it was synced, unless the log was sealed
	PartTail     = "tail"     // what was written after it, and never synced
	PartSnapshot = "snapshot" // the files
	PartIdentity = "identity" // what says to whom it belongs
)

// validate says what is wrong with the fault.
func (f *Fault) validate(p *Plan) error {
	if f.At < 0 || f.For < 0 || f.At > DurationMax || f.For > DurationMax {
		return fmt.Errorf("at %v for %v", f.At, f.For)
	}
	if err := needs(!f.Stays || f.Do == Crash || f.Do == Isolate || f.Do == DiskHang, "no stays: only a crash, an isolation or a hanging disk can"); err != nil {
		return err
	}
	if err := f.moment(); err != nil {
		return err
	}
	switch f.Do {
	case Partition:
		return needs(len(f.Groups) > 0, "groups")
	case Isolate, OneWay, Deaf, Pause, Busy, Suspend, Freeze, Crash, Stop, DiskHang, DiskLow, NoDescriptors, SnapshotRots, ClientCut, Clog, Wipe:
		return f.target(p)
	case DiskFull:
		if err := needs(f.Nth >= 0, "nth from 0 on"); err != nil {
			return err
		}
		return f.target(p)
	case Rot, SwapDisks:
		return f.directory(p)
	case ClockJump:
		if err := needs(f.Latency > 0 && !p.Node.LeaseReads, "a latency, and lease_reads off"); err != nil {
			return err
		}
		return f.target(p)
	case Flap, Storm, DiskFluctuates:
		if err := needs(f.Period > 0, "a period"); err != nil {
			return err
		}
		return f.target(p)
	case Slow, DiskSlow:
		if err := needs(f.Latency > 0, "a latency"); err != nil {
			return err
		}
		return f.target(p)
	case CrashAt, DiskError, ShortWrite:
		if err := needs(f.Nth > 0 && f.knowsOp(), "nth, and an operation that there is"); err != nil {
			return err
		}
		return f.target(p)
	case Lose, Duplicate, Replay:
		if f.Do == Lose && f.Node != "" {
			if err := f.target(p); err != nil {
				return err
			}
		}
		return needs(f.PPM > 0 && f.PPM <= 1_000_000, "ppm from 1 to 1000000")
	case Drift:
		if err := needs(f.PPM != 0 && f.PPM > -500_000 && f.PPM < 500_000, "ppm within half a million"); err != nil {
			return err
		}
		return f.target(p)
	case ClientDies:
		return needs(f.Client >= 1 && f.Client <= p.Clients.Count, "a client")
	case CrashAll, Rolling, Ring:
		return nil
	}
	return fmt.Errorf("unknown fault %q", f.Do)
}

// moment validates what the fault waits for.
func (f *Fault) moment() error {
	if f.When == "" {
		return needs(f.After == 0 && f.Node != Itself && f.Node != Other, "when: a moment; without one it takes neither after nor itself nor other")
	}
	if f.After < 0 || f.After > DurationMax || f.Node == Rising {
		return fmt.Errorf("%v after it %s, to node %q; use a time from 0 on, and itself for rising", f.After, f.When, f.Node)
	}
	return needs(slices.Contains(Moments(), f.When), fmt.Sprintf("when: one of %v", Moments()))
}

// knowsOp says whether the operation can be waited for.
func (f *Fault) knowsOp() bool {
	switch f.Op {
	case "", "read", "write", "sync", "create", "rename", "syncdir", "remove", "truncate", "preallocate":
		return true
	case OpRecovery, OpPersisted:
		return f.Do == CrashAt
	}
	return false
}

// directory validates what happens to a part of a directory.
func (f *Fault) directory(p *Plan) error {
	ok := f.Part == "" || f.Part == PartLog || f.Do == Rot && (f.Part == PartEnd || f.Part == PartTail || f.Part == PartSnapshot || f.Part == PartIdentity)
	if err := needs(ok, "no part, or one that this can happen to"); err != nil {
		return err
	}
	if f.Do == SwapDisks && f.Peer != "" {
		if err := needs(p.isNode(f.Peer.Node()) && f.Peer != f.Node, "a peer: the number of another node, or none"); err != nil {
			return err
		}
	}
	return f.target(p)
}

func (f *Fault) target(p *Plan) error {
	switch f.Node {
	case Leader, Deposed, Follower, Rising, Any, Itself, Other:
		return nil
	}
	return needs(p.isNode(f.Node.Node()), "a node: its number, leader, follower, rising, any, or with when itself or other")
}
