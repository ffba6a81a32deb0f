package sim

import (
	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/storage"
	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
	"github.com/lockstepdb/lockstep/internal/peering"
	"github.com/lockstepdb/lockstep/sim/plan"
)

var probeStrayRefused = newProbe("misconfigured process refused",
	"a process with a wrong configuration or release dialled a node")

// strayNode is the id of a stray process. No node of a plan has it.
const strayNode = plan.NodesMax + plan.SparesMax + 1

// stray is a misconfigured process that does not belong to the cluster.
type stray struct {
	*peering.Identity
	node  uint64
	wrong plan.Mistake
}

// Hello implements peering.Endpoint.
func (s *stray) Hello(target uint64) peering.Hello {
	h := s.Identity.Hello(target, 1)
	h.Complete(s.node, target)
	switch s.wrong {
	case plan.WrongProtocol:
		h.Version++
	case plan.WrongFrames:
		h.Frames = peering.Versions{Oldest: h.Frames.Newest + 1, Newest: h.Frames.Newest + 2}
	}
	return h
}

// Verify implements peering.Endpoint.
func (s *stray) Verify(h peering.Hello) error { return s.Identity.Verify(&h) }

// onStrayDue lets the plan's stray process ev.a dial its node, which must refuse it for the right
// reason.
func onStrayDue(w *World, ev *event) {
	o := &w.plan.Peers.Strays[ev.a]
	p := w.process(uint64(o.Node))
	if !p.isAlive() {
		return
	}
	id := storage.Identity{Cluster: clusterName, Node: strayNode, Instance: cluster.Instance{1}, Join: true,
		Settings: identitySettings}
	c, target, want := p.peeringConfig(), p.number, peering.RefusedUnknown
	switch o.Wrong {
	case plan.WrongCluster:
		id.Cluster, want = "other", peering.RefusedCluster
	case plan.WrongSettings:
		id.Settings, want = "other", peering.RefusedSettings
	case plan.WrongLeases:
		c.Leases, want = "other", peering.RefusedSettings
	case plan.WrongAddress:
		target, want = strayNode+1, peering.RefusedTarget
	case plan.WrongID:
		id.Node, want = p.number, peering.RefusedTarget
	case plan.WrongProtocol, plan.WrongFrames:
		want = peering.RefusedVersion
	case plan.WrongFounders:
		id.Join, c.Peers = false, append(c.Peers, cluster.Member{ID: strayNode})
		if !p.join { // a node that has joined knows no founding nodes
			want = peering.RefusedFounding
		}
	}
	disk := vfs.NewMem()
	defer disk.Discard()
	if err := storage.Create(disk, dataDir, id); err != nil {
		panic(err)
	}
	store, err := storage.Open(disk, dataDir, p.storageOptions())
	if err != nil {
		panic(err)
	}
	defer store.Close()
	s := &stray{peering.NewIdentity(store, c), id.Node, o.Wrong}
	own, greeting := peering.Greet(s, target)
	answer, _ := p.answerHandshake(greeting)
	_, err = peering.Conclude(s, &own, answer)
	if r := peering.AsRefusal(err); r == nil || r.Code != want || r.By != p.number {
		w.fail("handshake", "n%d does not refuse a process with the mistake %q for that reason: %v", p.number, o.Wrong, err)
	}
	w.probe(probeStrayRefused)
}
