package sim

import (
	"slices"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/sim/plan"
	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"
)

// checkDamagedStart starts a node outside the cluster from the founding membership and the
// committed log, with one defect that checksums don't reveal: memory has failed before the write,
// or a later release has written. The node must refuse to start, or stop before the defect. If it
// skipped an entry, its state would silently differ from its peers'.
func (w *World) checkDamagedStart(random *plan.Stream) {
	var log []*raftpb.Entry
	for i := cluster.FoundingIndex + 1; i < len(w.checks.committed); i++ {
		log = append(log, w.checks.committed[i].entry)
	}
	if len(log) == 0 {
		return
	}
	members, conf := cluster.Founding(w.founding.members)
	w.checkDamagedMembership(cluster.AppendMembership(nil, members, conf), random)

	// Changes of members are rare, so prefer them.
	at := slices.IndexFunc(log, func(e *raftpb.Entry) bool { return e.GetType() != raftpb.EntryNormal })
	if at < 0 {
		at = random.Below(min(len(log), 32))
	}
	last := log[min(at+1, len(log)-1)]
	r := cluster.Recovered{
		HardState:  cluster.HardState{Term: last.GetTerm(), Commit: last.GetIndex()},
		Membership: members, ConfState: conf, Entries: log[:min(at+2, len(log))],
	}
	e := proto.CloneOf(log[at])
	log[at] = e
	switch n := random.Below(6); {
	case n == 0:
		r.Entries = slices.Delete(r.Entries, at, at+1)
	case n == 1:
		r.Entries = r.Entries[:at]
	case n == 2 || len(e.Data) == 0:
		e.Type = raftpb.EntryConfChange.Enum()
	case n > 3:
		e.Data = e.Data[:len(e.Data)-1]
	case e.GetType() == raftpb.EntryNormal:
		e.Data = append(e.Data, 15<<3, 1) // a protobuf field of a later release
	default:
		e.Data = nil // raft takes this for a valid change
	}
	node, err := w.runAlone(r, random)
	if err == nil || node != nil && node.Step().Fatal != err {
		w.fail("damage", "a node continues although its entry %d is damaged or missing", e.GetIndex())
	} else if node != nil && node.Marks().Applied > e.GetIndex() {
		w.fail("damage", "a node applies entries after its damaged entry %d", e.GetIndex())
	}
}

// checkDamagedMembership starts nodes from damaged copies of the membership in a snapshot. Damage
// to an address can't be noticed, but no node may start with other voters than were encoded.
func (w *World) checkDamagedMembership(encoded []byte, random *plan.Stream) {
	_, want, _ := cluster.DecodeMembership(encoded)
	for range 8 {
		b := slices.Clone(encoded)
		// Half of the time, damage the version, the count or the first id.
		damageByte(b[:[]int{3, len(b)}[random.Below(2)]], random)
		members, conf, err := cluster.DecodeMembership(b)
		if err == nil {
			_, err = w.runAlone(cluster.Recovered{Membership: members, ConfState: conf}, random)
		}
		if err == nil && (!proto.Equal(conf, want) || len(members.Members) != len(want.Voters) ||
			slices.ContainsFunc(members.Members, func(m cluster.Member) bool {
				return m.Learner || !slices.Contains(want.Voters, m.ID)
			})) {
			w.fail("damage", "a node starts with the damaged membership %+v and %v", members, conf)
		}
	}
}

// runAlone starts a node with an empty state machine and without peers, and lets it apply what is
// committed. It returns the error of the start, with a nil node, or that of a step.
func (w *World) runAlone(r cluster.Recovered, random *plan.Stream) (node *cluster.Node, err error) {
	w.jitter.current = random
	defer func() { w.jitter.current = nil }()
	if r.Machine, err = kv.New(w.machineOptions()); err != nil {
		return nil, err
	}
	if node, err = cluster.New(cluster.Config{ID: strayNode, Epoch: 1, Machine: w.machineOptions()}, r); err != nil {
		return nil, err
	}
	for {
		if effects := node.Step(); effects.Fatal != nil || !effects.More {
			return node, effects.Fatal
		}
	}
}
