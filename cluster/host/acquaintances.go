package host

import (
	"slices"
	"sync"
	"time"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/transport"
)

const (
	// acquaintancesMax bounds the nodes of each kind that are remembered; the one that spoke longest ago makes room.
	acquaintancesMax = 4 * cluster.MembersMax
	// applicantSilenceMax is how long a node counts as waiting to be added. One that runs connects every second.
	applicantSilenceMax = 10 * time.Second
)

// acquaintances keeps what etcd's API needs of other nodes' handshakes; see server.PeerDirectory. All members connect to each other, so it need not be in the
// membership, which would take a new format.
type acquaintances struct {
	mu                  sync.Mutex
	members, applicants []acquaintance // the newest last
}

type acquaintance struct {
	cluster.Member
	etcd  string
	heard time.Time
}

// note takes in the handshake of a member, or of a node that was refused because it is none.
func (a *acquaintances) note(h *transport.Hello, member bool) {
	if max(len(h.Address), len(h.HTTP), len(h.GRPC), len(h.Etcd)) > cluster.AddressBytesMax {
		return
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	list := &a.applicants
	if member {
		list = &a.members
	}
	others := slices.DeleteFunc(*list, func(known acquaintance) bool { return known.ID == h.Node })
	*list = append(others[max(0, len(others)+1-acquaintancesMax):],
		acquaintance{cluster.Member{ID: h.Node, Instance: h.Instance, Peer: h.Address, HTTP: h.HTTP, GRPC: h.GRPC}, h.Etcd, time.Now()})
}

func (a *acquaintances) EtcdAddress(node uint64) string {
	a.mu.Lock()
	defer a.mu.Unlock()
	for _, known := range a.members {
		if known.ID == node {
			return known.etcd
		}
	}
	return ""
}

func (a *acquaintances) Applicant(peerAddress string) (cluster.Member, bool) {
	a.mu.Lock()
	defer a.mu.Unlock()
	for _, known := range slices.Backward(a.applicants) {
		if known.Peer == peerAddress && known.HTTP != "" && known.GRPC != "" && time.Since(known.heard) < applicantSilenceMax {
			return known.Member, true
		}
	}
	return cluster.Member{}, false
}
