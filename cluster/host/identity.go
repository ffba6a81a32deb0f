package host

import (
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/storage"
	"github.com/lockstepdb/lockstep/cluster/transport"
)

// identityStore is the part of storage.Store that records a directory's identity.
type identityStore interface {
	Identity() storage.Identity
	Meet(node uint64, instance cluster.Instance) error
	Form(founding cluster.Membership) error
}

// identity holds this node's own identity and what it knows about its peers. It builds this node's
// handshake message (transport.Hello), and decides whether to accept a peer's.
type identity struct {
	own   storage.Identity // as of startup; only its immutable fields are used
	place transport.Place  // this node's configured addresses; empty on most joined nodes
	store identityStore
	// leaseTiming is the text of the settings that the leader lease relies on, which all nodes must
	// share. It is empty without lease reads.
	leaseTiming string
	founders    []Peer // Config.Peers, by id; for a joining node, the nodes to contact

	mu             sync.Mutex
	formed         bool
	foundingDigest uint64 // hash of the founding nodes; see the function foundingDigest
	met            []transport.Met
	// guests maps node ids to addresses. A guest is a node that knows this node as a member, but is
	// not in this node's membership yet.
	guests        map[uint64]string
	guestsChanged bool // a guest was added or moved since takeGuestsChanged
	// membership is the cluster's membership as this node currently knows it. Until recovery from
	// the log it is that of the founding nodes. It is empty until a new cluster has formed, or
	// until a joining node has received one.
	membership cluster.Membership
}

func newIdentity(r identityStore, peers []Peer) *identity {
	id := r.Identity()
	i := &identity{own: id, store: r, founders: peers, formed: id.Formed || id.Join}
	for _, p := range peers {
		if p.Node == id.Node {
			i.place = transport.Place{Peer: p.Peer, HTTP: p.HTTP, GRPC: p.GRPC}
		}
	}
	switch {
	case id.Formed:
		i.foundingDigest, i.membership = foundingDigest(id.Founding, id.Restored), id.Founding
	case !id.Join:
		i.foundingDigest = foundingDigest(membershipOf(peers, nil), id.Restored)
	}
	i.readMet()
	return i
}

// readMet copies the founding nodes' data directory ids (instances), as far as the store has
// recorded them, into i.met. The caller holds i.mu or is the constructor.
func (i *identity) readMet() {
	i.met = i.met[:0:0]
	for _, m := range i.store.Identity().Met {
		i.met = append(i.met, transport.Met{Node: m.Node, Instance: m.Instance})
	}
}

// membershipOf builds the founding membership from the configured peers. met has the data directory
// ids (instances) that were recorded for them in handshakes.
func membershipOf(peers []Peer, met []transport.Met) cluster.Membership {
	var m cluster.Membership
	for _, p := range peers {
		member := cluster.Member{ID: p.Node, Peer: p.Peer, HTTP: p.HTTP, GRPC: p.GRPC}
		if at := slices.IndexFunc(met, func(v transport.Met) bool { return v.Node == p.Node }); at >= 0 {
			member.Instance = met[at].Instance
		}
		m.Members = append(m.Members, member)
	}
	slices.SortFunc(m.Members, func(a, b cluster.Member) int { return int(int64(a.ID) - int64(b.ID)) })
	return m
}

// foundingDigest returns a nonzero hash of the founding nodes' ids and addresses, and of restored,
// which identifies the backup that the cluster starts from, if any. It omits instances (the random
// ids of the data directories), which are not known yet when nodes compare the digest.
func foundingDigest(m cluster.Membership, restored string) uint64 {
	h := sha256.New()
	for _, v := range m.Members {
		fmt.Fprintf(h, "%d %q %q %q\n", v.ID, v.Peer, v.HTTP, v.GRPC)
	}
	// The line is omitted for a cluster that was not restored, so that its digest equals the one
	// that releases without backups compute.
	if restored != "" {
		fmt.Fprintf(h, "restored %s\n", restored)
	}
	return binary.BigEndian.Uint64(h.Sum(nil)) | 1
}

// hello returns the handshake message that this node would now send to the node with the id target.
func (i *identity) hello(target uint64) transport.Hello {
	i.mu.Lock()
	defer i.mu.Unlock()
	place := i.ownPlace()
	return transport.Hello{
		Cluster: i.own.Cluster, Node: i.own.Node, Instance: i.own.Instance, Address: place.Peer, HTTP: place.HTTP,
		GRPC: place.GRPC, Settings: i.own.Settings, Leases: i.leaseTiming, TargetInstance: i.instanceOf(target),
		Formed: i.formed && !i.own.Join, Founding: i.foundingDigest, Met: slices.Clone(i.met),
	}
}

// ownPlace returns this node's addresses: the configured ones or, on a node that joined, those in
// the membership. The caller holds i.mu.
func (i *identity) ownPlace() transport.Place {
	if at := i.memberIndex(i.own.Node); i.place.Peer == "" && at >= 0 {
		m := &i.membership.Members[at]
		return transport.Place{Peer: m.Peer, HTTP: m.HTTP, GRPC: m.GRPC}
	}
	return i.place
}

// instanceOf returns the id of a node's data directory (its instance), or zero if that is not
// known. The caller holds i.mu.
func (i *identity) instanceOf(node uint64) cluster.Instance {
	if at := i.memberIndex(node); at >= 0 {
		return i.membership.Members[at].Instance
	}
	if at := slices.IndexFunc(i.met, func(v transport.Met) bool { return v.Node == node }); at >= 0 && !i.formed {
		return i.met[at].Instance
	}
	return cluster.Instance{}
}

// memberIndex returns a node's index in the membership, or -1. The caller holds i.mu.
func (i *identity) memberIndex(node uint64) int {
	return slices.IndexFunc(i.membership.Members, func(m cluster.Member) bool { return m.ID == node })
}

// verify returns nil if the peer that sent the handshake h may connect. It checks the id of the
// peer's data directory (its instance), its list of founding nodes, and its membership. The
// transport has already checked the cluster name and that h is addressed to this node. While a new
// cluster forms, verify durably records the peer's instance before it returns nil.
func (i *identity) verify(h transport.Hello) error {
	i.mu.Lock()
	defer i.mu.Unlock()
	if h.Instance == (cluster.Instance{}) {
		return i.refuse(&h, transport.RefusedInstance, "it names no instance")
	}
	// Compare the id of the peer's data directory before the digest of the founding nodes: a node
	// that has lost its directory may have been given other addresses too, and the lost directory
	// is the error to report.
	if known := i.instanceOf(h.Node); known != (cluster.Instance{}) && known != h.Instance {
		return transport.OtherInstance(h.Node, i.own.Node)
	}
	if h.Founding != 0 && i.foundingDigest != 0 && h.Founding != i.foundingDigest {
		return i.refuse(&h, transport.RefusedFounding, "its list of founding nodes and their addresses is not that "+
			"of node %d, or one was not restored from the other's backup: "+
			"configure the same list on both, and restore the same file with the same --again on all nodes, or none "+
			"(a file of etcd also with the same kv settings)", i.own.Node)
	}
	if !i.formed {
		return i.recordFounder(&h)
	}
	return i.verifyMember(&h)
}

// recordFounder durably records the data directory id (instance) of the node that sent the
// handshake h. It refuses a node that is not a founding node, or for which another id is recorded.
func (i *identity) recordFounder(h *transport.Hello) error {
	if !slices.ContainsFunc(i.founders, func(p Peer) bool { return p.Node == h.Node }) {
		return i.refuse(h, transport.RefusedUnknown,
			"it is not among the founding nodes that node %d is configured with", i.own.Node)
	}
	err := i.store.Meet(h.Node, h.Instance)
	if other := (*storage.OtherInstanceError)(nil); errors.As(err, &other) {
		return transport.OtherInstance(h.Node, i.own.Node)
	}
	if err != nil {
		return err
	}
	i.readMet()
	return nil
}

// verifyMember returns nil if the sender of the handshake h is a member and has the data directory
// that the membership records for it. It also accepts a non-member that knows the id of this node's
// data directory (a guest), since that id can only come from a membership. A node whose membership
// is outdated, or that joins and has none, needs this: its leader may have been added while it was
// away. A node without a membership also accepts its configured peers.
func (i *identity) verifyMember(h *transport.Hello) error {
	switch i.membership.PeerAdmission(i.own.Instance,
		cluster.Introduction{Node: h.Node, Instance: h.Instance, Target: h.TargetInstance}) {
	case cluster.KnownPeer:
		return nil
	case cluster.Guest:
		i.addGuest(h)
		return nil
	case cluster.Expelled:
		return i.refuse(h, transport.RefusedRemoved,
			"it was removed from the cluster; add it under a new id with an empty directory")
	case cluster.Replaced:
		return transport.OtherInstance(h.Node, i.own.Node)
	case cluster.Mistaken:
		return transport.OtherInstance(i.own.Node, h.Node)
	}
	if len(i.membership.Members) == 0 && i.isConfigured(h.Node) {
		return nil
	}
	return i.refuse(h, transport.RefusedUnknown, "it is not a member as far as node %d knows: add it first", i.own.Node)
}

// guestsMax bounds the number of guests: nodes that know this node as a member, but are not in its
// own membership yet.
const guestsMax = cluster.MembersMax

// addGuest stores the address of a node that is not in this node's membership yet (a guest), so
// that this node can dial it to respond.
func (i *identity) addGuest(h *transport.Hello) {
	if h.Address == "" || len(i.guests) >= guestsMax && i.guests[h.Node] == "" {
		return
	}
	if i.guests == nil {
		i.guests = map[uint64]string{}
	}
	i.guestsChanged = i.guestsChanged || i.guests[h.Node] != h.Address
	i.guests[h.Node] = h.Address
}

// takeGuestsChanged reports whether, since the last call, a node that is not in this node's
// membership yet (a guest) was accepted or has changed its address.
func (i *identity) takeGuestsChanged() bool {
	i.mu.Lock()
	defer i.mu.Unlock()
	changed := i.guestsChanged
	i.guestsChanged = false
	return changed
}

func (i *identity) isConfigured(node uint64) bool {
	return slices.ContainsFunc(i.founders, func(p Peer) bool { return p.Node == node })
}

func (i *identity) refuse(h *transport.Hello, code transport.RefusalCode, format string, args ...any) error {
	return &transport.Refusal{Code: code, Node: h.Node, By: i.own.Node, Text: fmt.Sprintf(format, args...)}
}

// setMembership updates the membership. The nodes that m lists as members or as removed are dropped
// from i.guests, which holds the accepted peers that are not members yet.
func (i *identity) setMembership(m cluster.Membership) {
	i.mu.Lock()
	defer i.mu.Unlock()
	i.membership = m
	for node := range i.guests {
		if i.memberIndex(node) >= 0 || slices.Contains(m.Removed, node) {
			delete(i.guests, node)
		}
	}
}

// addresses returns the addresses of the peers to dial, by node id: the members, the accepted peers
// that are not members yet (guests) and, while there is no membership, the configured peers. A
// configured address takes precedence.
func (i *identity) addresses() map[uint64]string {
	i.mu.Lock()
	defer i.mu.Unlock()
	out := maps.Clone(i.guests)
	if out == nil {
		out = map[uint64]string{}
	}
	for _, m := range i.membership.Members {
		out[m.ID] = m.Peer
	}
	for _, p := range i.founders {
		if _, member := out[p.Node]; member || len(i.membership.Members) == 0 {
			out[p.Node] = p.Peer
		}
	}
	delete(out, i.own.Node)
	return out
}

// overrideAddresses replaces the members' addresses in m with those in this node's configuration.
// The argument `moved` takes precedence over both: it holds the addresses that a node has
// advertised itself, if it was reached at another address than expected.
func (i *identity) overrideAddresses(m *cluster.Membership, moved map[uint64]transport.Place) {
	for at := range m.Members {
		for _, p := range i.founders {
			if p.Node != m.Members[at].ID {
				continue
			}
			m.Members[at].Peer = p.Peer
			if p.HTTP != "" {
				m.Members[at].HTTP = p.HTTP
			}
			if p.GRPC != "" {
				m.Members[at].GRPC = p.GRPC
			}
		}
		if p, ok := moved[m.Members[at].ID]; ok {
			m.Members[at].Peer = p.Peer
			m.Members[at].HTTP, m.Members[at].GRPC = cmp.Or(p.HTTP, m.Members[at].HTTP),
				cmp.Or(p.GRPC, m.Members[at].GRPC)
		}
	}
}
