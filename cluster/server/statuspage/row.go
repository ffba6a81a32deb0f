package statuspage

import (
	"time"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/internal/lib/human"
)

// row is a member of the cluster.
type row struct {
	ID         uint64
	Self       bool
	Learner    bool
	Role       string
	State      string
	Silent     time.Duration // how long it has not answered; 0: it does, or this node can't tell
	Log        string        // the highest index on its disk, as far as known
	Behind     string
	HTTP, GRPC string
	Page       string // its admin address, if known
}

// rows are the members by id. Only a leader knows more of the others than their addresses.
func (r *Reading) rows(h *History) []row {
	peers := map[uint64]*cluster.PeerStatus{}
	for i := range r.Status.Peers {
		peers[r.Status.Peers[i].ID] = &r.Status.Peers[i]
	}
	var out []row
	for _, m := range r.Status.Membership.Members {
		one := row{ID: m.ID, Learner: m.Learner, Role: r.role(&m), HTTP: m.HTTP, GRPC: m.GRPC, Page: r.Pages[m.ID]}
		if m.ID == r.Status.ID {
			r.describeSelf(&one)
		} else if p := peers[m.ID]; p != nil {
			r.describePeer(&one, p, h.silence(r.Now, m.ID))
		}
		out = append(out, one)
	}
	return out
}

func (r *Reading) role(m *cluster.Member) string {
	switch {
	case m.ID == r.Status.ID:
		return r.Status.Role.State.String()
	case m.ID == r.Status.Role.Leader:
		return "leader"
	case m.Learner:
		return "learner"
	case r.leads():
		return "follower"
	}
	return voter
}

// voter is the role of a node that may be down, for all that this one knows.
const voter = "voter"

func (r *Reading) describeSelf(n *row) {
	s := &r.Status
	n.Self, n.State, n.Page = true, "ready", ""
	if r.Unready != "" {
		n.State = r.Unready
	}
	n.Log, n.Behind = human.Thousands(s.LastIndex), human.Thousands(less(s.Commit, s.Applied))
}

func (r *Reading) describePeer(n *row, p *cluster.PeerStatus, silence time.Duration) {
	n.Silent = silence
	if p.Match > 0 { // else it has not told this leader
		n.Log, n.Behind = human.Thousands(p.Match), human.Thousands(less(r.Status.LastIndex, p.Match))
	}
	switch {
	case silence > 0:
		n.State = "silent for " + ago(silence)
		if !n.Learner {
			n.Role = voter
		}
	case p.State == "snapshot":
		n.State = "receiving a snapshot"
	case p.State == "probe":
		n.State = "probing its log"
	default:
		n.State = "replicating"
	}
}

// less is a - b, and 0 if b has run ahead: the two are not from the same moment.
func less(a, b uint64) uint64 { return max(a, b) - b }
