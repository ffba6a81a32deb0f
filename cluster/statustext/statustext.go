// Package statustext has the words for a node's trouble, such as a stall or a full disk, so that
// the log, the metrics, the status page and `lockstep status` use the same ones.
//
// The API of this package may change in any release.
package statustext

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/internal/lib/human"
	"github.com/lockstepdb/lockstep/internal/lib/inodes"
)

// What to check if a link fails while heartbeats pass, and if a leader commits nothing.
const (
	LinkAdvice  = "check the MTU and the firewalls between the nodes"
	StallAdvice = LinkAdvice + ", and the followers' disks and memory"
)

// Overloaded is a sentence, without its period, about a node that holds or refuses writes.
const Overloaded = "writes are delayed or refused as overloaded, because they arrive faster than the nodes' links " +
	"or disks carry them: write less, or repair the slow or missing nodes"

// Resend says why a follower needs another snapshot, and what to do.
func Resend(c cluster.ResendCause) string {
	return map[cluster.ResendCause]string{
		cluster.ResendBacklog: "it can't keep up with the writes; give it a faster link or disk, or write less " +
			"until it is ready",
		cluster.ResendSilence:    "it did not respond for too long; check its log and its link",
		cluster.ResendDiskSpace:  "the leader's disk has no room for the entries that it lacks; free some space",
		cluster.ResendUnreadable: "the leader could not read the entries that it lacks; check the leader's disk",
		cluster.ResendNewLeader:  "the leader has changed, and has not kept the entries that it lacks",
	}[c]
}

// dataWarningShare is the share of the data limit at which Warnings begins to warn.
const dataWarningShare = .9

// Warnings returns sentences, without their periods, about what makes a node refuse writes, and
// about its followers that need another snapshot. s must have node numbers, and dataBytes is the
// size of the node's data.
func Warnings(s *cluster.Status, dataBytes int64) (list []string) {
	for _, p := range s.Peers {
		if p.Resend != 0 {
			list = append(list, fmt.Sprintf("node %d has needed another snapshot: %s", p.ID, Resend(p.Resend)))
		}
	}
	if s.Overloaded {
		list = append(list, Overloaded)
	}
	if s.DiskLow && s.NoInodes {
		list = append(list, "the disk has no free inodes, so puts are refused while the node leads: "+inodes.Advice)
	} else if s.DiskLow {
		list = append(list, "the disk is nearly full, so puts are refused while the node leads: free some space")
	}
	if limit := float64(s.DataBytesMax); limit > 0 && float64(dataBytes) >= dataWarningShare*limit {
		list = append(list, fmt.Sprintf("the store has reached %.0f%% of its data limit, above which puts are "+
			"refused: delete keys, or give the nodes more memory", 100*float64(dataBytes)/limit))
	}
	return list
}

// Stall returns a sentence, without its period, about a leader that commits nothing.
func Stall(leader uint64, lasted time.Duration) string {
	return fmt.Sprintf("the leader, node %d, has committed nothing for %v: %s", leader,
		lasted.Round(100*time.Millisecond), StallAdvice)
}

// Cause returns the name of a cause in labels and JSON: "disk", "cpu" or "link". It returns
// "unknown" for a cause that only a later release has.
func Cause(c cluster.SlowCause) string {
	switch c {
	case cluster.SlowDisk:
		return "disk"
	case cluster.SlowCPU:
		return "cpu"
	case cluster.SlowLink:
		return "link"
	}
	return "unknown"
}

// SlowNode returns a sentence, without its period, that names a slow node and what is slow about
// it.
func SlowNode(s cluster.SlowNode) string {
	what := "is slow: it takes %s"
	switch s.Cause {
	case cluster.SlowDisk:
		what = "has a slow disk: a sync takes %s"
	case cluster.SlowCPU:
		what = "lacks CPU time or pauses: it runs %s late"
	case cluster.SlowLink:
		what = "has slow links: a round trip takes %s"
	}
	return fmt.Sprintf("node %d "+what+" (other nodes: %s)", cluster.NodeNumber(s.ID),
		human.Span(time.Duration(s.Nanos)), human.Span(time.Duration(s.UsualNanos)))
}

// Replacement returns a sentence, without its period, about the replacement of a node that is in
// progress. match is the last entry that the node has and commit the last that is committed, or
// both are 0 if that is not known.
func Replacement(node uint64, state cluster.ReplacementState, match, commit uint64) string {
	step := "it is catching up"
	switch {
	case state == cluster.ReplacementWaiting:
		return fmt.Sprintf("node %d is marked as lost: start or restart it, and it is replaced", node)
	case state == cluster.ReplacementSnapshot:
		step = "it is receiving a snapshot"
	case state == cluster.ReplacementPromoting:
		step = "it has caught up and is about to vote"
	case match > 0:
		step += fmt.Sprintf(", at entry %s of %s", human.Thousands(match), human.Thousands(max(match, commit)))
	}
	return fmt.Sprintf("node %d is being replaced: %s", node, step)
}

// SplitContradictions separates the messages of contradictions into their first sentences, which
// state the evidence, and the advice that follows, without repeats. Each result has its period.
func SplitContradictions(messages []string) (evidence, advice []string) {
	for _, message := range messages {
		first, rest, _ := strings.Cut(message, ". ")
		evidence = append(evidence, first+".")
		if rest != "" && !slices.Contains(advice, rest+".") {
			advice = append(advice, rest+".")
		}
	}
	return evidence, advice
}
