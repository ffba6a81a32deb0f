package peering

import (
	"encoding/binary"
	"fmt"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/engine"
	"github.com/lockstepdb/lockstep/cluster/internal/crosscheck"
	"github.com/lockstepdb/lockstep/cluster/internal/wire"
	"github.com/lockstepdb/lockstep/internal/lib/manual"
	"github.com/lockstepdb/lockstep/kv"
)

// ProtocolVersion is the version of the handshake. A peer with another version is refused.
const ProtocolVersion = 1

// Versions is an inclusive range of versions that a node supports.
type Versions struct{ Oldest, Newest uint64 }

// overlaps reports whether the two ranges have a version in common.
func (v Versions) overlaps(other Versions) bool {
	return v.Oldest <= other.Newest && other.Oldest <= v.Newest
}

func (v Versions) String() string {
	if v.Oldest == v.Newest {
		return fmt.Sprintf("version %d", v.Newest)
	}
	return fmt.Sprintf("versions %d to %d", v.Oldest, v.Newest)
}

// These are the versions of frames and of commands that this release supports. A link uses the
// newest frame version that both sides know. The entire cluster must agree on the version of
// commands; see kv.BatchVersion.
var (
	frameVersions   = Versions{2, 2}
	commandVersions = Versions{kv.BatchVersionOldest, kv.BatchVersion}
)

// retiredFrames is the newest version of frames that marks a build as too old, even if it also
// knows a later one. Such a build, as 1a3e400c, switches the format only on a follower's request.
const retiredFrames = 1

// upgradeAdvice says how to upgrade a cluster whose build knows retiredFrames.
const upgradeAdvice = "stop all nodes and upgrade them together, or upgrade through build ba2f9cc3; see " +
	manual.Dir + "upgrade.md"

// Hello is the handshake message, with which a node introduces itself. It is the first frame in
// each direction.
type Hello struct {
	Version uint64   // ProtocolVersion; set by the transport
	Frames  Versions // versions of frames and messages; set by the transport
	// Commands is the range of versions of log entries that the sender can apply. The transport
	// fills in the range that this release supports. If the handler has set a higher Oldest (the
	// version of the node's replicated state), that is kept.
	Commands Versions
	Cluster  string
	Node     uint64 // the sender's id
	Instance cluster.Instance
	Address  string // the sender's address for peers, host:port; may be empty

	// Target is the id of the node that the sender expects to reach. A sender that has no
	// membership knows only its number.
	Target         uint64
	TargetInstance cluster.Instance // the target's instance as the sender knows it; zero if unknown

	// Settings are the settings that affect the results of commands. They must be the same on all
	// nodes.
	Settings string
	// Leases describes the timing settings that the leader lease relies on, or is empty if leader
	// leases are off (see cluster.Config.LeaseReads). It must be the same on all nodes.
	Leases string
	Formed bool // the sender has completed cluster formation and may vote
	// Founding is a digest of the founding nodes and their addresses as the sender knows them, or 0
	// if the sender is no founding node.
	Founding uint64
	// Met lists the founding nodes that the sender has durably recorded, including itself, by
	// ascending id.
	Met []Met

	HTTP, GRPC string // the sender's addresses for clients, host:port
	Etcd       string // the sender's address for etcd's clients; may lack a host

	MemoryBytes uint64 // the sender's budget for data plus history

	Application Application
	TargetState TargetState

	FoundedAt uint64 // see storage.Origin
	// Report is nil if the sender's node does not run. An applicant sends one only to say that it
	// is outdated.
	Report *crosscheck.Report
}

// Application says whether the sender of a Hello is an Applicant. The numbers are part of the
// protocol.
type Application uint8

const (
	ApplicationNone Application = iota
	// ApplicationInquiry is in an applicant's greeting. It only asks for Hello.TargetState, since a
	// process must answer at the member's address to be taken for that member.
	ApplicationInquiry
	ApplicationOnRequest // the applicant needs an operator's request
	ApplicationAutomatic // the applicant needs none
)

// TargetState is what the membership of a Hello's sender says about the target's number. The
// numbers are part of the protocol.
type TargetState uint8

const (
	TargetUnknown      TargetState = iota // no member has had the number
	TargetNoMembership                    // the sender has no membership
	TargetMember                          // a member has the number
	TargetLost                            // that member is being replaced
	TargetRemoved                         // the number was removed, which is final
	TargetIDUsed                          // a former member had the successor's id that was named
)

// Applicant returns the event that informs a node of the applicant that has sent h as its answer to
// that node's greeting. The result is false for any other Hello.
func (h *Hello) Applicant() (cluster.Event, bool) {
	if h.Application != ApplicationOnRequest && h.Application != ApplicationAutomatic ||
		h.Node != cluster.SuccessorID(cluster.NodeNumber(h.Node), h.Instance) {
		return cluster.Event{}, false
	}
	return cluster.Event{Kind: cluster.EventApplicant, Applicant: &cluster.Applicant{
		ID: h.Node, Instance: h.Instance, Automatic: h.Application == ApplicationAutomatic,
	}}, true
}

// Met is a founding node's id, and the instance (the random id of its data directory) that the
// sender of a Hello has recorded for it.
type Met struct {
	Node     uint64
	Instance cluster.Instance
}

// MetMax is the most founding nodes in a Hello.
const MetMax = 1024

// Complete sets the fields that follow from the release and the link: the versions, the sender's
// node and the target. It keeps a higher Commands.Oldest.
func (h *Hello) Complete(node, target uint64) {
	h.Version, h.Frames, h.Node, h.Target = ProtocolVersion, frameVersions, node, target
	h.Commands = Versions{max(h.Commands.Oldest, commandVersions.Oldest), commandVersions.Newest}
}

// MemberEvents returns the events that inform a node of an accepted peer's memory budget and
// Report.
func (h *Hello) MemberEvents() []cluster.Event {
	events := []cluster.Event{cluster.MemberMemoryEvent(h.Node, h.MemoryBytes)}
	if h.Report != nil && !h.Report.Outdated {
		r := *h.Report
		r.KnowsRecipient = h.TargetInstance != cluster.Instance{} // checkHello refuses a wrong one
		events = append(events, cluster.Event{Kind: cluster.EventMemberReport, Peer: h.Node, Report: &r})
	}
	return events
}

// ApplicantEvents returns the events for the Hello of an applicant: that of Applicant, and the
// report that it is outdated.
func (h *Hello) ApplicantEvents() (events []cluster.Event) {
	if e, applies := h.Applicant(); applies {
		events = append(events, e)
	}
	if h.Report != nil && h.Report.Outdated {
		events = append(events, cluster.Event{Kind: cluster.EventMemberReport, Peer: h.Node, Report: h.Report})
	}
	return events
}

// Attach adds the Report for the node target from a node's record, which may be nil.
func (h *Hello) Attach(r *crosscheck.Record, target uint64) {
	if r == nil {
		return
	}
	if h.Report = r.Greeting(target); h.TargetInstance == (cluster.Instance{}) {
		h.Report.Yours = crosscheck.Progress{} // the target may have another directory now
	}
}

// Packet returns the packet that carries h.
func (h *Hello) Packet() []byte {
	const usualBytes = 512
	b, at := BeginFrame(make([]byte, 0, usualBytes), FrameHello)
	return EndFrame(appendHello(b, h), at)
}

func appendHello(dst []byte, h *Hello) []byte {
	dst = binary.AppendUvarint(dst, h.Version)
	for _, v := range []Versions{h.Frames, h.Commands} {
		dst = binary.AppendUvarint(dst, v.Oldest)
		dst = binary.AppendUvarint(dst, v.Newest)
	}
	dst = wire.AppendBytes(dst, h.Cluster)
	dst = binary.AppendUvarint(dst, h.Node)
	dst = append(dst, h.Instance[:]...)
	dst = wire.AppendBytes(dst, h.Address)
	dst = binary.AppendUvarint(dst, h.Target)
	dst = append(dst, h.TargetInstance[:]...)
	dst = wire.AppendBytes(dst, h.Settings)
	dst = wire.AppendBytes(dst, h.Leases)
	dst = wire.AppendBool(dst, h.Formed)
	dst = binary.AppendUvarint(dst, h.Founding)
	dst = binary.AppendUvarint(dst, uint64(len(h.Met)))
	for _, m := range h.Met {
		dst = binary.AppendUvarint(dst, m.Node)
		dst = append(dst, m.Instance[:]...)
	}
	dst = wire.AppendBytes(wire.AppendBytes(dst, h.HTTP), h.GRPC)
	dst = binary.AppendUvarint(wire.AppendBytes(dst, h.Etcd), h.MemoryBytes)
	dst = wire.AppendBool(dst, true) // unused, but part of the layout that ba2f9cc3 reads
	dst = append(dst, byte(h.Application), byte(h.TargetState))
	var report []byte
	if h.Report != nil {
		report = h.Report.Append(nil)
	}
	return wire.AppendBytes(binary.AppendUvarint(dst, h.FoundedAt), report)
}

// decodeHello decodes a Hello. If a version differs, the rest may have another layout, so decoding
// stops: after Version for another protocol, and after Node for other frames. checkHello refuses
// such a Hello.
func decodeHello(b []byte) (Hello, error) {
	c := wire.Read(b)
	h := Hello{Version: c.Number()}
	if !c.Failed() && h.Version != ProtocolVersion {
		return h, nil
	}
	h.Frames = Versions{c.Number(), c.Number()}
	h.Commands = Versions{c.Number(), c.Number()}
	h.Cluster, h.Node = string(c.Bytes()), c.Number()
	if !c.Failed() && !h.Frames.overlaps(frameVersions) {
		return h, nil
	}
	h.Instance, h.Address = readInstance(&c), string(c.Bytes())
	h.Target, h.TargetInstance = c.Number(), readInstance(&c)
	h.Settings, h.Leases = string(c.Bytes()), string(c.Bytes())
	h.Formed, h.Founding = c.Bool(), c.Number()
	n := c.Number()
	if n > MetMax {
		c.Fail("too many founding nodes")
	}
	for i := uint64(0); i < n && !c.Failed(); i++ {
		h.Met = append(h.Met, Met{Node: c.Number(), Instance: readInstance(&c)})
	}
	h.HTTP, h.GRPC, h.Etcd = string(c.Bytes()), string(c.Bytes()), string(c.Bytes())
	h.MemoryBytes = c.Number()
	c.Bool() // always true
	h.Application, h.TargetState = Application(c.Byte()), TargetState(c.Byte())
	h.FoundedAt, h.Report = c.Number(), crosscheck.DecodeReport(c.Bytes())
	if c.Failed() { // trailing bytes are fine: a later release may add fields
		return Hello{}, &ProtocolError{Text: "the handshake's first frame can't be understood"}
	}
	return h, nil
}

// checkHello compares a peer's Hello with this node's, and returns a Refusal if the two nodes are
// incompatible.
func checkHello(own, theirs *Hello) *Refusal {
	refuse := func(code RefusalCode, format string, args ...any) *Refusal {
		return &Refusal{Code: code, Node: theirs.Node, By: own.Node, Text: fmt.Sprintf(format, args...)}
	}
	number := cluster.NodeNumber(own.Node)
	switch {
	case theirs.Version != ProtocolVersion:
		return refuse(RefusedVersion,
			"it uses version %d of the peer protocol and node %d uses version %d: run adjacent releases",
			theirs.Version, number, uint64(ProtocolVersion))
	case theirs.Frames.Oldest <= retiredFrames, theirs.Frames.Newest < own.Frames.Oldest:
		return refuse(RefusedVersion, "its build is too old to run with that of node %d: %s", number, upgradeAdvice)
	case !theirs.Frames.overlaps(own.Frames):
		return refuse(RefusedVersion, "it uses %v of the peers' messages and node %d uses %v: run adjacent releases",
			theirs.Frames, number, own.Frames)
	case !theirs.Commands.overlaps(own.Commands):
		return refuse(RefusedVersion, "it applies %v of the log's commands and node %d applies %v, "+
			"which would give different data: run adjacent releases",
			theirs.Commands, number, own.Commands)
	case theirs.Cluster != own.Cluster:
		return refuse(RefusedCluster, "it belongs to cluster %q and node %d belongs to cluster %q: "+
			"check the cluster's name and the peers' addresses",
			theirs.Cluster, number, own.Cluster)
	case cluster.NodeNumber(theirs.Target) != number:
		return refuse(RefusedTarget, "it looks for node %d and found node %d: check the peers' addresses",
			cluster.NodeNumber(theirs.Target), number)
	case cluster.NodeNumber(theirs.Node) == number:
		return refuse(RefusedTarget, "it has this node's own id %d: give each node an id of its own", number)
	case engine.NameInSettings(theirs.Settings) != engine.NameInSettings(own.Settings):
		return refuse(RefusedSettings, "it has the engine %q and node %d has %q: run the same binary on all nodes; %s",
			engine.NameInSettings(theirs.Settings), number, engine.NameInSettings(own.Settings), engine.SwitchAdvice)
	case theirs.Settings != own.Settings:
		return refuse(RefusedSettings, "its settings are %q and those of node %d are %q: "+
			"these settings change how commands are applied; they must be identical on all nodes",
			theirs.Settings, number, own.Settings)
	case theirs.Leases != own.Leases:
		return refuse(RefusedSettings, "its timing of lease reads is %q and that of node %d is %q: "+
			"lease reads rely on it, stop all nodes and configure the same on each",
			theirs.Leases, number, own.Leases)
	case own.Application != ApplicationNone || theirs.Application != ApplicationNone:
	case theirs.TargetInstance == (cluster.Instance{}) || theirs.TargetInstance == own.Instance:
	case cluster.IsSuccessor(own.Node):
		// The peer's membership is outdated, or still holds the predecessor.
		return refuse(RefusedTarget, "it looks for another directory of node %d, which was replaced", number)
	default:
		r := OtherInstance(own.Node, theirs.Node)
		r.greeting = theirs
		return r
	}
	return nil
}
