package cluster

import (
	"cmp"
	"slices"
)

// ByNumber returns the status as users see it: with node numbers instead of raft ids, and with one
// member, peer and slow node for each number, in ascending order. Membership.Removed then lists
// only the numbers that no member has. s must be a result of Node.Status, and is not modified.
//
// Of two members with one number it keeps the successor, unless the predecessor is this node or
// the leader.
func (s Status) ByNumber() Status {
	s.Contradictions = slices.Clone(s.Contradictions)
	for i := range s.Contradictions {
		s.Contradictions[i].Peer = NodeNumber(s.Contradictions[i].Peer)
	}
	if !s.mentionsReplacement() {
		return s
	}
	out := s
	out.ID, out.Role.Leader = NodeNumber(s.ID), NodeNumber(s.Role.Leader)
	out.Membership = Membership{Removed: s.Membership.RemovedNodes()}
	out.Peers, out.Slow = nil, nil
	var holders []Member
	for _, m := range s.Membership.Members {
		if m.Predecessor == 0 {
			holders = append(holders, m)
		}
	}
	slices.SortFunc(holders, func(a, b Member) int { return cmp.Compare(NodeNumber(a.ID), NodeNumber(b.ID)) })
	for _, holder := range holders {
		number, shown := NodeNumber(holder.ID), holder
		successor, added := s.Membership.FindSuccessor(holder.ID)
		if added && holder.ID != s.ID && holder.ID != s.Role.Leader {
			shown = successor
		}
		snapshot := false
		for _, p := range s.Peers {
			if p.ID == shown.ID {
				p.ID, snapshot = number, p.State == "snapshot"
				out.Peers = append(out.Peers, p)
			}
		}
		for _, slow := range s.Slow {
			if slow.ID == shown.ID {
				slow.ID = number
				out.Slow = append(out.Slow, slow)
			}
		}
		if r := replacementOf(&holder, added, snapshot); r.State != NotReplaced {
			out.Replacements = append(out.Replacements, r)
		}
		shown.ID, shown.Predecessor = number, NodeNumber(shown.Predecessor)
		out.Membership.Members = append(out.Membership.Members, shown)
	}
	return out
}

// mentionsReplacement reports whether ByNumber has anything to change.
func (s *Status) mentionsReplacement() bool {
	return IsSuccessor(s.ID) || IsSuccessor(s.Role.Leader) || slices.ContainsFunc(s.Membership.Removed, IsSuccessor) ||
		slices.ContainsFunc(s.Membership.Members, func(m Member) bool { return m.Lost || IsSuccessor(m.ID) })
}

// replacementOf describes the replacement of the member that holds a number. added is true if it
// has a successor, and snapshot if that is being sent a snapshot.
func replacementOf(holder *Member, added, snapshot bool) ReplacementStatus {
	r := ReplacementStatus{Node: NodeNumber(holder.ID)}
	switch {
	case added && snapshot:
		r.State = ReplacementSnapshot
	case added:
		r.State = ReplacementCatchingUp
	case holder.Lost:
		r.State = ReplacementWaiting
	case holder.BecomesVoter:
		r.State = ReplacementPromoting
	case IsSuccessor(holder.ID):
		r.State = ReplacementComplete
	}
	if holder.Lost {
		r.Old = holder.Instance
	}
	return r
}

// Replacement returns the element of s.Replacements for a node, or one in the state NotReplaced.
func (s *Status) Replacement(number uint64) ReplacementStatus {
	for _, r := range s.Replacements {
		if r.Node == number {
			return r
		}
	}
	return ReplacementStatus{Node: number}
}

// RemovedNodes returns the numbers that were removed and that no member has, in ascending order.
func (m *Membership) RemovedNodes() []uint64 {
	return slices.DeleteFunc(NodeNumbers(m.Removed), func(number uint64) bool {
		_, member := m.FindNode(number)
		return member
	})
}

// NodeNumbers returns the numbers of the nodes with the given ids, each once, in ascending order.
func NodeNumbers(ids []uint64) []uint64 {
	numbers := slices.Clone(ids)
	for i, id := range numbers {
		numbers[i] = NodeNumber(id)
	}
	slices.Sort(numbers)
	return slices.Compact(numbers)
}

// UseNumbers replaces the raft ids in the reply with node numbers. That is for a client; a reply to
// another node keeps its ids.
func (r *Reply) UseNumbers() { r.Leader = NodeNumber(r.Leader) }
