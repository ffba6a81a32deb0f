package peering

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/engine"
	"github.com/lockstepdb/lockstep/cluster/internal/crosscheck"
	"github.com/lockstepdb/lockstep/cluster/storage"
	"github.com/lockstepdb/lockstep/internal/lib/manual"
)

// InquiryIntervalNanos is the pause between two rounds of an Applicant.
const InquiryIntervalNanos = 500_000_000

// reportRoundsMax is for how many rounds an Applicant believes what a peer has reported. A member
// that it is not configured with dials it about once a second.
const reportRoundsMax = 10

// silentRoundsMax is for how many rounds an Applicant that needs a request waits to be dialled.
// That matters if its configured peers are gone. isDenied ends the wait sooner.
const silentRoundsMax = 4

// usualRoundsMax is after how many rounds an Applicant names the leader's back-off as a possible
// reason for its wait.
const usualRoundsMax = 30

var (
	// ErrNotRequested ends an application that needs an operator's request, if no peer reports one.
	ErrNotRequested = errors.New("no replacement was requested")
	// ErrNumberRemoved ends the application of a node that was removed from the cluster.
	ErrNumberRemoved = errors.New("the node was removed from the cluster")
	// ErrIDUsed ends an application whose random id an earlier successor had. The driver begins a
	// new one, with another instance.
	ErrIDUsed = errors.New("an earlier successor had the same id")
	// ErrTryAgain ends an application whose cause may have gone. Nothing was given up, and the
	// driver starts the node again. An error that wraps it states the reason.
	ErrTryAgain = errors.New("the node starts again")
)

// Applicant is a node without a usable directory that offers to succeed itself; see replacement.go
// in package cluster for the leader's side. It changes no data: the directory may be the only good
// copy until a quorum of the others has agreed.
//
// The driver answers handshakes with the Applicant's Hello and Verify, as an Endpoint. In each
// round it also begins one with each of Peers, ignores the errors, and then calls EndRound. It
// calls Observe before the first handshake, and in each round. If MayReplace right after Observe,
// it calls storage.OldFiles.SetAside, creates the directory with Identity, and starts the node.
//
// The instance exists only in memory until then, and is never used for a second directory. After a
// crash the node applies with a new one, which supersedes the first.
type Applicant struct {
	config Config
	own    storage.Identity
	cause  Cause
	// waits is the setting auto-replace: the node waits even if no replacement was requested.
	waits bool
	// outdated is set if the node has stopped because of a contradiction, and restored if a member
	// of the old cluster has refused it before its restored cluster was founded.
	outdated, restored bool

	round   int
	reports []peerReport // by ascending number; at most cluster.MembersMax
	agreed  bool

	first, last *DirectoryState // what Observe was given; nil until the directory could be read
	obstacle    error           // why the replacement can't be carried out now
}

// DirectoryState is what an applicant finds when it looks at its data directory.
type DirectoryState struct {
	Moved bool   // the path leads to another directory than the one that is locked
	Files string // from storage.OldFiles.Fingerprint
	Keep  bool   // that field of storage.OldFiles
}

// peerReport is what a peer has stated in its last handshake with an Applicant.
type peerReport struct {
	number   uint64
	round    int
	state    TargetState
	applies  bool // the peer is an applicant, too
	empty    bool // the peer has no membership
	founding bool // the peer waits for the other founding nodes
}

// LookAt returns the arguments for Applicant.Observe. moved is DirectoryState.Moved.
func LookAt(old *storage.OldFiles, moved bool) (*DirectoryState, error) {
	if moved {
		return &DirectoryState{Moved: true}, nil
	}
	files, err := old.Fingerprint()
	if err != nil {
		return nil, err
	}
	err = old.CheckRoom()
	return &DirectoryState{Files: files, Keep: old.Keep}, err
}

// NewApplicant returns the applicant of a node that can't use its directory because of cause. want
// is the identity that the node would give a new directory, with a new random instance. autoReplace
// is the setting of that name. The node's number must be at most cluster.ReplaceableNumberMax.
func NewApplicant(c Config, want storage.Identity, cause Cause, autoReplace bool) *Applicant {
	want.Node, want.Join = cluster.SuccessorID(want.Node, want.Instance), true
	return &Applicant{config: c, own: want, cause: cause, waits: autoReplace}
}

// SetFailure takes the error that has stopped the node, and the identity in its directory, which is
// zero if that can't be read.
func (a *Applicant) SetFailure(err error, found storage.Identity) {
	a.outdated = Contradictions(err) != nil
	a.restored = AsRefusal(err) != nil && found.Restored != "" && !found.Formed
}

// Identity returns the identity of the successor's directory. Its field Node is the successor's id.
func (a *Applicant) Identity() storage.Identity { return a.own }

// Peers returns the nodes to greet in each round.
func (a *Applicant) Peers() []cluster.Member {
	return slices.DeleteFunc(slices.Clone(a.config.Peers), func(p cluster.Member) bool { return p.ID == a.number() })
}

func (a *Applicant) number() uint64 { return cluster.NodeNumber(a.own.Node) }

func (a *Applicant) isAutomatic() bool { return a.waits && a.cause != CauseOutdated }

// Hello returns the applicant's handshake message, before Hello.Complete.
func (a *Applicant) Hello() Hello {
	h := Hello{
		Cluster: a.own.Cluster, Node: a.own.Node, Instance: a.own.Instance, Settings: a.own.Settings,
		Leases: a.config.Leases, Application: ApplicationOnRequest,
	}
	if a.outdated {
		h.Report = &crosscheck.Report{Outdated: true}
	}
	if a.obstacle != nil {
		h.Application = ApplicationInquiry // the leader adds no successor
	} else if a.isAutomatic() {
		h.Application = ApplicationAutomatic
	}
	return h
}

// Observe records the state of the directory, which is nil if it could not be read. obstacle is the
// error of that read, or of storage.OldFiles.CheckRoom.
//
// If the directory is not the one that the node could not use, Observe returns an error that wraps
// ErrTryAgain, also after the agreement. It first waits for two equal states in a row, so that the
// node does not start in the middle of a copy. It gives nothing up meanwhile.
func (a *Applicant) Observe(now *DirectoryState, obstacle error) error {
	if a.obstacle = obstacle; now == nil {
		return nil
	}
	if now.Keep && a.cause != CauseOutdated {
		a.cause, a.outdated = CauseOutdated, true // it had diverged before it was damaged
	}
	previous := a.last
	a.first, a.last = cmp.Or(a.first, now), now
	switch {
	case !now.Moved && *now == *a.first:
	case previous == nil || *now != *previous:
		a.obstacle = errors.New("its data directory is changing")
	case now.Moved:
		return fmt.Errorf("the path of the data directory leads to another directory now, so %w", ErrTryAgain)
	default:
		return fmt.Errorf("the files in the data directory have changed, so %w", ErrTryAgain)
	}
	return nil
}

// MayReplace reports whether the cluster has agreed, and the last Observe has found no obstacle.
func (a *Applicant) MayReplace() bool { return a.agreed && a.obstacle == nil }

// Verify records what a peer's Hello reports. It always returns a refusal, since an applicant has
// no links.
func (a *Applicant) Verify(h *Hello) error {
	// A peer learns an instance only from a membership that it has applied, and so is committed.
	a.agreed = a.agreed || h.Target == a.own.Node && h.TargetInstance == a.own.Instance
	r := peerReport{
		number: cluster.NodeNumber(h.Node), round: a.round, state: h.TargetState,
		applies: h.Application != ApplicationNone, empty: h.TargetState == TargetNoMembership,
		founding: h.Founding != 0 && !h.Formed,
	}
	if h.Target == a.own.Node && h.TargetInstance != (cluster.Instance{}) && !a.agreed {
		r.state = TargetIDUsed // by a current member
	}
	at, known := slices.BinarySearchFunc(a.reports, r.number,
		func(r peerReport, number uint64) int { return cmp.Compare(r.number, number) })
	if known {
		a.reports[at] = r
	} else if len(a.reports) < cluster.MembersMax {
		a.reports = slices.Insert(a.reports, at, r)
	}
	return refuseApplicant(a.own.Node, h.Node)
}

// IsAgreed reports whether the cluster has added this applicant as a member.
func (a *Applicant) IsAgreed() bool { return a.agreed }

// EndRound returns ErrNumberRemoved, ErrIDUsed, ErrNotRequested or ErrTryAgain if the application
// has ended, and otherwise nil.
func (a *Applicant) EndRound() error {
	a.round++
	a.reports = slices.DeleteFunc(a.reports, func(r peerReport) bool { return a.round-r.round > reportRoundsMax })
	switch {
	case a.agreed:
	case a.isReported(TargetRemoved):
		return ErrNumberRemoved
	case a.isReported(TargetIDUsed):
		return ErrIDUsed
	case a.restored && a.waits && a.round > silentRoundsMax && !slices.ContainsFunc(a.reports, a.isOldFounder):
		return fmt.Errorf("no founding node runs the old cluster any more, so %w", ErrTryAgain)
	case a.waits || a.isReported(TargetLost):
	case a.round > silentRoundsMax || a.isDenied():
		return ErrNotRequested
	}
	return nil
}

// isDenied reports whether two members know of no request, so that the node need not wait to be
// dialled. One is not enough: it may have been removed without learning that, and would end every
// application. If fewer than two answer, no replacement is possible or the peers are out of date.
func (a *Applicant) isDenied() bool {
	denials := 0
	for _, r := range a.reports {
		if r.state == TargetMember {
			denials++
		}
	}
	return denials >= 2
}

// isOldFounder reports whether a peer with which a restored node must found its cluster still has a
// membership.
func (a *Applicant) isOldFounder(r peerReport) bool {
	return !r.applies && !r.empty && a.isConfigured(r.number)
}

func (a *Applicant) isConfigured(number uint64) bool {
	return slices.ContainsFunc(a.config.Peers, func(p cluster.Member) bool { return p.ID == number })
}

func (a *Applicant) isReported(s TargetState) bool {
	return slices.ContainsFunc(a.reports, func(r peerReport) bool { return r.state == s })
}

// isRequested reports whether more than half of the members that answer say that this node is being
// replaced. A member that is cut off, or whose disk hangs, may never learn that an earlier
// replacement has ended. In doubt the advice names the command, since a second request is harmless.
// For EndRound one report is enough, so that the node does not exit just after a request.
func (a *Applicant) isRequested() bool {
	lost, member := 0, 0
	for _, r := range a.reports {
		switch r.state {
		case TargetLost:
			lost++
		case TargetMember:
			member++
		}
	}
	return lost > member
}

// Waiting returns what the applicant waits for, and what an operator can do about it.
func (a *Applicant) Waiting() string {
	if a.obstacle != nil {
		return "it can't be replaced yet, and continues by itself once it can: " + a.obstacle.Error()
	}
	var members, lost []string
	founding := false
	for _, r := range a.reports {
		name := fmt.Sprint(r.number)
		switch {
		case (r.applies || r.empty) && !a.isConfigured(r.number):
			// It may be a learner, or not added yet.
		case r.applies || r.empty:
			lost, founding = append(lost, name), founding || r.founding
		default:
			members = append(members, name)
		}
	}
	const rescue = "if a majority has lost its state, see " + manual.Dir + "recovery.md#a-lost-majority"
	command := fmt.Sprintf("run `lockstep member replace %d`", a.number())
	requested := a.isRequested()
	switch {
	case a.restored && !requested:
		return "it was restored, but another founding node still runs the old cluster: restore that node from the " +
			"same file, and this one continues by itself; to return to the old cluster instead, " + command
	case a.outdated && !requested:
		return "this directory or another one may hold the only copy of a write, so keep all of them, and see " +
			manual.Dir + "recovery.md#a-contradiction"
	case founding && len(members) == 0 && a.cause == CauseAbsent:
		// A peer that has lost its directory looks the same, so only an operator can decide.
		return fmt.Sprintf("the founding of the cluster is not complete on %s, and can't be without this node's "+
			"first directory: if the cluster has never served, stop all founding nodes, clear the directories of all, "+
			"and start them again; %s", nodeList(lost), rescue)
	case len(lost) > 0 && len(members) <= len(lost)+1:
		text := fmt.Sprintf("the state of %s is lost, too, and only a quorum of the others can replace a node: %s",
			nodeList(lost), rescue)
		if len(members) > 0 {
			text += " (the state is left on " + nodeList(members) + ")"
		}
		// An applicant does not know who votes.
		if len(members) > 0 && !requested && !a.isAutomatic() {
			text += "; otherwise " + command
		}
		return text
	case len(members) == 0 && len(a.Peers()) == 0:
		return "no other node is configured, and none has dialled it: if the cluster has other members, start them; " +
			"otherwise put this node's directory back, or restore a backup; to make one from what is intact here, " +
			"stop this node and run `lockstep backup FILE --data-dir DIR`"
	case len(members) == 0:
		return "no member answers, and only a quorum of the others can replace a node: start them; " + rescue
	case !requested && len(members) == 1 && len(a.config.Peers) == 2 && len(a.Peers()) == 1:
		return fmt.Sprintf("only %s answers, and one of two voters is no quorum: %s; if the cluster has more voters, "+
			"start them and %s", nodeList(members), rescue, command)
	case !requested && a.cause != CauseOutdated && !a.waits:
		return "auto-replace is off: if data-dir is right and its volume is mounted, " + command
	case !requested && !a.isAutomatic():
		return "this directory may hold the only copy of a write, so only an operator replaces it: " + command
	case a.round > usualRoundsMax && !requested:
		return fmt.Sprintf("it waits for the leader, which must reach it at the member's address (%s answered), and "+
			"delays a node that was replaced several times in a row: in that case check the disk, and %s; %s",
			nodeList(members), command, rescue)
	}
	return fmt.Sprintf("it waits for the leader, which must reach it at the member's address (%s answered); %s",
		nodeList(members), rescue)
}

// nodeList returns "node 1" or "nodes 1, 2".
func nodeList(numbers []string) string {
	if len(numbers) == 1 {
		return "node " + numbers[0]
	}
	return "nodes " + strings.Join(numbers, ", ")
}

// refuseApplicant returns the refusal that ends a handshake with an applicant. It is not sent: both
// sides send their Hello.
func refuseApplicant(applicant, by uint64) *Refusal {
	text := "it has no usable directory, and waits to be replaced"
	if e := engine.Linked(); !e.Has(engine.MemberChanges) {
		// Such a node only reports its failure to its peers, and then exits.
		text = "it has no usable directory: " + e.LostNodeAdvice(cluster.NodeNumber(applicant))
	}
	return &Refusal{Code: RefusedApplicant, Node: applicant, By: by, Text: text}
}
