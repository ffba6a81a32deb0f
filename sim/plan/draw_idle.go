package plan

import "slices"

const minute = 60 * second

// idleTick is the longest tick at which the replicated clock keeps up with real time even if a tick
// is missed (kv.ElapsedMillisMax). With a heartbeat in every other tick, an idle hour then takes as
// many as three minutes at the usual 100 ms.
const idleTick = second

// drawIdle replaces one standard plan in 128 by one with a busy minute, a long idle time, and two
// more busy minutes that begin with restarts. The limits in time are production's: 2 minutes for
// request keys, and 10 or 15 for the MVCC history. It reports whether it replaced the plan.
func (d *generator) drawIdle() bool {
	s, p := d.fork("idle"), d.p
	if p.Profile != "standard" || s.Below(128) > 0 {
		return false
	}
	operations := slices.DeleteFunc(p.Operations, func(o Operation) bool {
		// A client that repeats a request key after its lifetime has no guarantee.
		return o.Keyed || o.Node != 0 || o.Target != "" || !o.Do.isRead() && !o.Do.isWrite()
	})
	idle := Idle{At: minute, For: pick(s, 3, 11, 11, 16, 16, 16, Duration(60)) * minute}
	if idle.For < 60*minute {
		idle.Lease = pick(s, 0, minute, minute, 5*minute)
	}
	*p = Plan{
		Version: Version, Seed: p.Seed, Profile: p.Profile, Nodes: pick(s, 1, 3, 3),
		Safety: idle.For + 3*minute, Liveness: 10 * minute, Idle: idle, Disk: p.Disk,
		Node: Node{
			Tick: idleTick, ElectionTicks: 6, HeartbeatTicks: 2, RequestTicks: 20, FoundingVersion: pick(s, 3, 4, 4),
			SnapshotEntries: pick(s, 50, 200), TailEntries: 50, SegmentBytes: 16 << 10,
		},
		Network: Network{LatencyMin: p.Network.LatencyMin, LatencyMax: p.Network.LatencyMax, Ordered: true},
		Clients: Clients{
			Count: p.Clients.Count, Pipeline: 1, Sessions: true, Attempt: 10 * second, Deadline: 30 * second,
			Watchers: 4,
		},
		Bulk:       Bulk{Keys: 20, Rounds: 30},
		Operations: operations[:min(len(operations), 40)],
	}
	if p.Node.FoundingVersion == 4 {
		p.Node.HistoryTime, p.Node.HistorySpareBytes = 15*minute, 1<<30 // as kv.FoundingLimits
		p.Node.HistoryBytes, p.Node.MemoryBytes = pick(s, 0, 1000), 1<<30
	}
	for i := range p.Operations {
		p.Operations[i].At = idle.Skip(s.duration(0, 3*minute))
	}
	slices.SortStableFunc(p.Operations, func(a, b Operation) int { return int(min(1, max(-1, a.At-b.At))) })
	for range 1 + s.Below(3) {
		f := Fault{
			At: idle.At + idle.For - s.duration(0, 40*second), For: s.duration(0, 20*second),
			Do: pick(s, Stop, Crash, CrashAll, ClientCut, Isolate),
		}
		s.drawFaultFields(&f)
		p.Faults = append(p.Faults, f)
	}
	return true
}
