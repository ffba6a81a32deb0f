package sim

import (
	"slices"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/replica"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/sim/plan"
)

var probeMembersBehind = newProbe("switch refused for a member of an older release",
	"a request needed a format version that a member lacks")

// releaseOperator asks for the switch to the newest format version at the times in the plan. When
// the faults have ended it upgrades the remaining nodes, and asks until the cluster has switched.
type releaseOperator struct {
	w      *World
	random *plan.Stream
	// proposed is the highest version to which any leader has proposed to switch.
	proposed uint64
	dataFull bool // the plan's limit on data has refused the request
}

func (w *World) addReleaseOperator() {
	if w.releases.w = w; w.plan.Releases.Older > 0 {
		w.actors = append(w.actors, &w.releases)
	}
}

func (o *releaseOperator) start() {
	o.reseed(o.w.plan.Seed)
	for _, at := range o.w.plan.Releases.Switches {
		o.w.at(int64(at), onSwitchDue, 0, 0, nil)
	}
	o.w.at(int64(o.w.plan.Safety)+1, onUpgradeRest, 0, 0, nil)
}

func (o *releaseOperator) reseed(seed uint64) { o.random = plan.NewStream(seed, "releases", 0) }

func (o *releaseOperator) finish() {}

func (o *releaseOperator) pendingWork() string {
	w := o.w
	if slices.ContainsFunc(w.processes, func(p *process) bool {
		return p.up && p.runsOlderRelease() && p.permanentFault == ""
	}) {
		return "a node has not restarted with the newest release"
	}
	// The leader may never have had a report from a member that is gone permanently.
	if o.isWaiting() && !slices.ContainsFunc(w.budget.latest.Members, func(m cluster.Member) bool {
		return !w.process(m.ID).hasDirectoryOf(&m) || w.process(m.ID).permanentFault != ""
	}) {
		return "all members run the newest release, and the cluster does not switch when asked"
	}
	return ""
}

func (o *releaseOperator) isWaiting() bool {
	return uint64(o.w.checks.model.Settings.Version) < kv.BatchVersion && !o.dataFull
}

// onUpgradeRest upgrades the nodes that the plan's faults have not.
func onUpgradeRest(w *World, _ *event) {
	for _, p := range w.processes {
		if p.release.next = kv.BatchVersion; p.runsOlderRelease() {
			p.upgrade(0)
		}
	}
	w.after(w.electionTimeout(), onSwitchDue, 1, 0, nil)
}

// onSwitchDue sends a request that needs the newest version: a put with a time to live. Its
// condition never holds, so it changes no key. If ev.a is 1, the request goes to the leader and is
// repeated until the switch.
func onSwitchDue(w *World, ev *event) {
	o := &w.releases
	p := w.processes[o.random.Below(len(w.processes))]
	if ev.a == 1 || !p.up {
		p = w.leader()
	}
	if !o.isWaiting() {
		return
	}
	if ev.a == 1 {
		w.reschedule(ev, w.electionTimeout())
	}
	if p == nil || p.shutdown != nil {
		return
	}
	r := &request{sender: o, kind: kindWrite, command: kv.Command{
		Kind: kv.Put, Key: []byte("switch"), Condition: kv.MustExist, KeyTTLMillis: 1000,
	}}
	q := r.toReplica()
	q.Deadline = p.clock.now(w.now) + w.electionTimeout()
	p.admit(r, q)
}

func (o *releaseOperator) handleResponse(p *process, q *replica.Response) {
	switch q.Reply.Reason {
	case cluster.ReasonDataFull:
		o.dataFull = true
	case cluster.ReasonMembersBehind:
		if len(q.Reply.Behind) == 0 {
			o.w.fail("release", "n%d refuses a request because members are behind, and names none", p.number)
		} else if o.w.process(q.Reply.Behind[0]).runsOlderRelease() {
			o.w.probe(probeMembersBehind)
		}
	}
}
