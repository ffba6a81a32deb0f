package sim

import (
	"slices"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/sim/plan"
	"go.etcd.io/raft/v3/raftpb"
)

var probeGarbledDropped = newProbe("garbled message dropped", "a node ignored a message that no correct peer sends")

// garbledTerm is the term of every garbled message. No run reaches it, and raft adopts the higher
// term of a message or answers with it, so a node that does not drop the message gives itself away.
const garbledTerm = 1 << 40

// receiveGarbled gives the process a copy of a packet with one defect, as a faulty or newer release
// might send it. The transport's checksums are valid, and so are sender and recipient.
func (p *process) receiveGarbled(k *packet, random *plan.Stream) {
	m, err := cluster.DecodeMessage(slices.Clone(k.bytes))
	if err != nil {
		return // receive reports it
	}
	m.Term = new(uint64(garbledTerm))
	if random.Below(2) == 0 {
		garbleField(m, random)
		if m, err = cluster.DecodeMessage(cluster.AppendMessage(nil, m)); err == nil {
			p.inbox.Receive(m)
		}
		return
	}
	b := cluster.AppendMessage(nil, m)
	switch random.Below(4) {
	case 0:
		b[0]++ // the version
	case 1:
		b[1] = byte(raftpb.MsgForgetLeader) + 1 // the type
	case 2:
		b = append(b, 0)
	default:
		b = b[:random.Below(len(b))]
	}
	if _, err := cluster.DecodeMessage(b); err != nil {
		p.w.emitUndelivered(k, "as a garbled copy: "+err.Error())
	} else {
		p.w.fail(codecCheck, "n%d decodes the malformed message %x", p, b)
	}
}

// garbleField makes a message invalid in a way that its encoding can express.
func garbleField(m *raftpb.Message, random *plan.Stream) {
	switch n := random.Below(4); {
	case m.GetType() == raftpb.MsgApp && len(m.Entries) > 0:
		e := m.Entries[random.Below(len(m.Entries))]
		switch n {
		case 0:
			e.Index = new(e.GetIndex() + 1)
		case 1:
			e.Term = new(m.GetTerm() + 1)
		default:
			e.Type = raftpb.EntryConfChange.Enum()
		}
	case n == 0:
		m.Index = new(uint64(1<<64 - 1))
	case n == 1:
		m.Type, m.Context = raftpb.MsgHeartbeatResp.Enum(), []byte{1}
	case n == 2:
		m.Type, m.Entries = raftpb.MsgReadIndexResp.Enum(), nil
	default: // raft knows this type, and no node sends it
		m.Type = raftpb.MsgProp.Enum()
	}
}

// checkGarbledIgnored verifies that the garbled messages among a step's events had no effect. It
// returns the other events, so that all other checkers see the step as if those had never come.
func (p *process) checkGarbledIgnored(events []cluster.Event, effects *cluster.Effects) []cluster.Event {
	isGarbled := func(m *raftpb.Message) bool { return m.GetTerm() == garbledTerm }
	holdsGarbled := func(e cluster.Event) bool { return isGarbled(e.Message) }
	if !slices.ContainsFunc(events, holdsGarbled) {
		return events
	}
	if p.node.Marks().Term == garbledTerm || slices.ContainsFunc(effects.Messages, isGarbled) {
		p.w.fail(validationCheck, "n%d acts on a message that no correct peer sends", p)
	}
	p.w.probe(probeGarbledDropped)
	return slices.DeleteFunc(slices.Clone(events), holdsGarbled)
}
