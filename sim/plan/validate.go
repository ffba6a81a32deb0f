package plan

import (
	"errors"
	"fmt"
	"slices"
	"strings"
)

// Lower bounds of a node's options, and of a fault's period.
const (
	tickMin          = Duration(1e6)
	electionTicksMin = 3
	segmentBytesMin  = 1 << 10
	periodMin        = Duration(1e6)
)

// Messages lists the raft message types that a fault may select. The empty string selects all
// types.
var Messages = []string{
	"", "MsgApp", "MsgAppResp", "MsgHeartbeat", "MsgHeartbeatResp", "MsgVote", "MsgVoteResp", "MsgPreVote",
	"MsgPreVoteResp", "MsgTimeoutNow", "MsgReadIndex", "MsgReadIndexResp", "MsgSnap",
}

// validateNumbers checks that operation numbers are unique, because they make the written values
// unique.
func (p *Plan) validateNumbers() error {
	seen := make(map[int]bool, len(p.Operations))
	for i := range p.Operations {
		n := p.Operations[i].Number
		if seen[n] {
			return fmt.Errorf("plan: two operations have the number %d; give each its own, "+
				"since it distinguishes the values that they write", n)
		}
		seen[n] = true
	}
	return nil
}

// validateReferences checks a fault's peer, message type, period and groups.
func (f *Fault) validateReferences(p *Plan) error {
	switch {
	case f.Peer != "" && !p.isNode(f.Peer.Node()):
		return fmt.Errorf("peer %q; the number of a node", f.Peer)
	case !slices.Contains(Messages, f.Message):
		return fmt.Errorf("message %q; one of %v", f.Message, Messages[1:])
	case f.Period != 0 && f.Period < periodMin:
		return fmt.Errorf("a period of %v; at least %v", f.Period, periodMin)
	}
	seen := map[int]bool{}
	for _, group := range f.Groups {
		for _, n := range group {
			if !p.isNode(n) || seen[n] {
				return errors.New("groups need numbers of nodes, each at most once")
			}
			seen[n] = true
		}
	}
	return nil
}

// kindFields lists the fields that each kind of fault uses, in addition to the times. Stays is
// validated separately.
var kindFields = map[Kind]string{
	Retransmit: "node ppm latency", DiskPause: "node period latency",
	Partition: "groups", Isolate: "node", OneWay: "node peer", Deaf: "node peer", Ring: "", Flap: "node period",
	Lose: "ppm message node peer", Duplicate: "ppm", Replay: "ppm", Garble: "ppm", Slow: "node latency", Clog: "node peer",
	ClientCut: "node", Crash: "node", CrashAll: "", Storm: "node period", Stop: "node", Pause: "node", Busy: "node",
	Suspend: "node", Freeze: "node", CrashAt: "node op nth", ClientDies: "client", DiskSlow: "node latency rate",
	DiskHang: "node", DiskError: "node op nth", ShortWrite: "node nth", DiskFull: "node nth", DiskLow: "node",
	DiskFluctuates: "node period", NoDescriptors: "node", SnapshotRots: "node", Rolling: "", Wipe: "node beyond",
	Rot: "node part beyond", SwapDisks: "node peer part", Drift: "node ppm", ClockJump: "node latency",
	Cancel: "ppm", BreakForward: "ppm", Upgrade: "node", Narrow: "node rate", Starve: "node ppm period",
	Late: "ppm latency", Downgrade: "node", UserPause: "client nth", UserCrash: "client nth", UserCut: "client nth",
	OldDirectory: "node part", Rewind: "node", SameID: "node", Twin: "node peer period", DamageFile: "node part",
	MTU: "node bytes with_clients", CutAppend: "node", CutForward: "node",
}

// validateUnusedFields rejects a field that the fault's kind ignores, because the plan's author
// expected it to have an effect.
func (f *Fault) validateUnusedFields() error {
	takes := strings.Fields(kindFields[f.Do])
	for _, given := range []struct {
		name string
		set  bool
	}{
		{"node", f.Node != ""}, {"peer", f.Peer != ""}, {"groups", len(f.Groups) > 0}, {"client", f.Client != 0},
		{"message", f.Message != ""}, {"ppm", f.PPM != 0}, {"latency", f.Latency != 0}, {"period", f.Period != 0},
		{"op", f.Op != ""}, {"nth", f.Nth != 0}, {"part", f.Part != ""}, {"beyond", f.Beyond}, {"rate", f.Rate != 0},
		{"bytes", f.Bytes != 0}, {"with_clients", f.WithClients},
	} {
		if given.set && !slices.Contains(takes, given.name) {
			if len(takes) == 0 {
				return fmt.Errorf("%s has no use for %s", f.Do, given.name)
			}
			return fmt.Errorf("%s has no use for %s; it takes %s", f.Do, given.name, strings.Join(takes, ", "))
		}
	}
	return nil
}
