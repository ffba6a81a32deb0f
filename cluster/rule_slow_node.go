package cluster

import "slices"

// healthView is what a node knows of the delays of all members, itself included, in the order of
// their ids. Its methods decide which nodes are slow and which voter would lead faster. They depend
// on nothing else.
type healthView []memberHealth

type memberHealth struct {
	id     uint64
	voter  bool
	report *healthReport // nil if the member has sent none lately
}

// slowMarginNanos is by how much a delay must exceed twice the usual one, by frequency. Rare delays
// need more, because most machines have some.
var slowMarginNanos = [frequencies]int64{sometimes: 25e6, often: 10e6, mostly: 10e6}

// threshold decides whether one delay is clearly longer than another.
type threshold struct {
	frequency frequency
	// lenient halves the required difference. It applies to a node that counts as slow already, so
	// that a node at the threshold does not alternate between slow and healthy.
	lenient bool
}

func (t threshold) exceeds(nanos, usualNanos int64) bool {
	difference := usualNanos + slowMarginNanos[t.frequency]
	if t.lenient {
		difference /= 2
	}
	return nanos > usualNanos+difference
}

// cpuDelayFactor is how many times its tick lateness the syncs and round trips of a node may take
// for lack of CPU time alone. A tick usually falls into the middle of a stall, and a round trip may
// meet two.
const cpuDelayFactor = 4

// delay returns the estimate of a member's delay of one kind. For SlowLink, that is the round trip
// within which it reaches half of the other voters.
func (v healthView) delay(m *memberHealth, cause SlowCause, f frequency) delayRange {
	switch {
	case m.report == nil:
		return unknownDelays[f]
	case cause == SlowDisk:
		return m.report.disk[f]
	case cause == SlowCPU:
		return m.report.cpu[f]
	}
	return v.medianOfOthers(m, func(other *memberHealth) delayRange { return roundTrip(m, other, f) })
}

// roundTrip returns the estimate of the round trip between two members. Both measure it, and the
// result covers both estimates.
func roundTrip(a, b *memberHealth, f frequency) delayRange {
	there, back := a.roundTripsTo(b.id)[f], b.roundTripsTo(a.id)[f]
	return delayRange{min(there.atLeast, back.atLeast), max(there.atMost, back.atMost)}
}

func (m *memberHealth) roundTripsTo(peer uint64) *delays {
	for i := 0; m.report != nil && i < len(m.report.links); i++ {
		if l := &m.report.links[i]; l.peer == peer {
			return &l.roundTrips
		}
	}
	return &unknownDelays
}

// medianOfOthers returns the lower median of a delay over the voters other than m. If m is a voter,
// that is the delay of the slowest member in its fastest quorum.
func (v healthView) medianOfOthers(m *memberHealth, of func(*memberHealth) delayRange) delayRange {
	atLeast, atMost := make([]int64, 0, 8), make([]int64, 0, 8)
	for i := range v {
		if other := &v[i]; other.voter && other != m {
			r := of(other)
			atLeast, atMost = append(atLeast, r.atLeast), append(atMost, r.atMost)
		}
	}
	if len(atLeast) == 0 {
		return unknownDelays[0]
	}
	slices.Sort(atLeast)
	slices.Sort(atMost)
	middle := (len(atLeast) - 1) / 2
	return delayRange{atLeast[middle], atMost[middle]}
}

// slowness reports whether a member is clearly slower than the other voters, and in what. Of
// several causes it returns the one with the longest delay. A lack of CPU time delays syncs and
// round trips too, and is returned in their place if it explains them. A round trip also waits for
// the CPU at its other end, so it does not count if the others lack enough CPU time to explain it.
func (v healthView) slowness(m *memberHealth, t threshold) (worst SlowNode, slow bool) {
	usual := func(cause SlowCause) int64 {
		return v.medianOfOthers(m, func(other *memberHealth) delayRange {
			return v.delay(other, cause, t.frequency)
		}).atMost
	}
	measure := func(cause SlowCause) SlowNode {
		s := SlowNode{ID: m.id, Cause: cause, Nanos: v.delay(m, cause, t.frequency).atLeast}
		if s.Nanos > slowMarginNanos[t.frequency]/2 { // otherwise the others do not matter
			s.UsualNanos = usual(cause)
		}
		return s
	}
	cpu := measure(SlowCPU)
	for _, s := range [...]SlowNode{cpu, measure(SlowDisk), measure(SlowLink)} {
		if t.exceeds(s.Nanos, s.UsualNanos) && s.Nanos > worst.Nanos &&
			(s.Cause != SlowLink || s.Nanos > cpuDelayFactor*usual(SlowCPU)) {
			worst, slow = s, true
		}
	}
	if slow && cpu.Nanos > cpu.UsualNanos && cpuDelayFactor*cpu.Nanos >= worst.Nanos {
		// If the others lack as much, the longer delay is only a matter of when it falls.
		return cpu, t.exceeds(cpu.Nanos, cpu.UsualNanos) || cpuDelayFactor*cpu.UsualNanos < worst.Nanos
	}
	return worst, slow
}

// leaderDelay estimates what would delay requests most if a voter led: its own disk and CPU, or the
// link, disk or CPU of the slowest member in its fastest quorum.
func (v healthView) leaderDelay(leader *memberHealth, f frequency) delayRange {
	own := func(m *memberHealth) delayRange { return longer(v.delay(m, SlowDisk, f), v.delay(m, SlowCPU, f)) }
	return longer(own(leader), v.medianOfOthers(leader, func(follower *memberHealth) delayRange {
		return longer(own(follower), roundTrip(leader, follower, f))
	}))
}

func longer(a, b delayRange) delayRange {
	return delayRange{max(a.atLeast, b.atLeast), max(a.atMost, b.atMost)}
}

// fasterLeaders returns the candidates that would lead clearly faster than the leader does, with
// their delays.
func (v healthView) fasterLeaders(leader *memberHealth, t threshold, candidates []candidate) (faster []candidate) {
	now := v.leaderDelay(leader, t.frequency).atLeast
	for _, c := range candidates {
		if m := v.find(c.id); t.exceeds(now, v.leaderDelay(m, t.frequency).atMost) {
			c.delayNanos = v.leaderDelay(m, sometimes).atMost
			faster = append(faster, c)
		}
	}
	return faster
}

// find returns the member with that id, or nil.
func (v healthView) find(id uint64) *memberHealth {
	for i := range v {
		if v[i].id == id {
			return &v[i]
		}
	}
	return nil
}

// isComplete reports whether every voter has sent a report.
func (v healthView) isComplete() bool {
	return !slices.ContainsFunc(v, func(m memberHealth) bool { return m.voter && m.report == nil })
}
