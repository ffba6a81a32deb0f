package transport

import (
	"encoding/binary"
	"fmt"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/internal/lib/wire"
	"github.com/lockstepdb/lockstep/kv"
)

// ProtocolVersion of the handshake. A peer that speaks another one is refused.
const ProtocolVersion = 1

// Versions are those of something that a node understands.
type Versions struct{ Oldest, Newest uint64 }

// meets says whether there is a version that both understand.
func (v Versions) meets(other Versions) bool {
	return v.Oldest <= other.Newest && other.Oldest <= v.Newest
}

func (v Versions) String() string {
	if v.Oldest == v.Newest {
		return fmt.Sprintf("version %d", v.Newest)
	}
	return fmt.Sprintf("versions %d to %d", v.Oldest, v.Newest)
}

// What this release understands. A link carries the newest frames that both sides know; which commands are written is for the whole cluster
// to agree on: see kv.BatchVersion.
var (
	frameVersions   = Versions{1, 1}
	commandVersions = Versions{kv.BatchVersionOldest, kv.BatchVersion}
)

// Hello is the first frame both ways.
type Hello struct {
	Version  uint64   // ProtocolVersion; set by the transport, like the next one
	Frames   Versions // of frames and messages
	Commands Versions // of the log's entries; the transport sets it, but keeps a higher Oldest: that of the state
	Cluster  string
	Node     uint64 // who speaks
	Instance cluster.Instance
	Address  string // where the speaker takes peers' connections, host:port; may be empty

	Target         uint64           // whom the speaker believes to talk to
	TargetInstance cluster.Instance // as the speaker knows it; zero when it does not

	Settings string // those that decide what commands come to; the same on all nodes
	Leases   string // with lease reads: the timing that leases rely on, the same on all nodes; empty without
	Formed   bool   // the speaker's directory is formed: it may vote
	Founding uint64 // digest of the founding nodes and their addresses as the speaker knows them; 0: it founds nothing
	Met      []Met  // the founding nodes that the speaker has recorded durably, itself included, by ascending id

	HTTP, GRPC string // where the speaker takes clients' connections, host:port; empty from earlier releases
	Etcd       string // the same for etcd's clients; its host may be unspecified

	MemoryBytes uint64 // the speaker's budget for data plus history; 0 from earlier releases
}

// Met is a founding node with the instance that was recorded for it.
type Met struct {
	Node     uint64
	Instance cluster.Instance
}

const metMax = 1024 // founding nodes in a Hello

func appendHello(dst []byte, h *Hello) []byte {
	dst = binary.AppendUvarint(dst, h.Version)
	for _, v := range []Versions{h.Frames, h.Commands} {
		dst = binary.AppendUvarint(dst, v.Oldest)
		dst = binary.AppendUvarint(dst, v.Newest)
	}
	dst = wire.AppendBytes(dst, h.Cluster)
	dst = binary.AppendUvarint(dst, h.Node)
	dst = append(dst, h.Instance[:]...)
	dst = wire.AppendBytes(dst, h.Address)
	dst = binary.AppendUvarint(dst, h.Target)
	dst = append(dst, h.TargetInstance[:]...)
	dst = wire.AppendBytes(dst, h.Settings)
	dst = wire.AppendBytes(dst, h.Leases)
	dst = wire.AppendBool(dst, h.Formed)
	dst = binary.AppendUvarint(dst, h.Founding)
	dst = binary.AppendUvarint(dst, uint64(len(h.Met)))
	for _, m := range h.Met {
		dst = binary.AppendUvarint(dst, m.Node)
		dst = append(dst, m.Instance[:]...)
	}
	dst = wire.AppendBytes(wire.AppendBytes(dst, h.HTTP), h.GRPC)
	return binary.AppendUvarint(wire.AppendBytes(dst, h.Etcd), h.MemoryBytes)
}

// decodeHello reads the version first and nothing else of another version.
func decodeHello(b []byte) (Hello, error) {
	c := wire.Read(b)
	h := Hello{Version: c.Number()}
	if !c.Failed() && h.Version != ProtocolVersion {
		return h, nil
	}
	h.Frames = Versions{c.Number(), c.Number()}
	h.Commands = Versions{c.Number(), c.Number()}
	h.Cluster, h.Node, h.Instance, h.Address = string(c.Bytes()), c.Number(), instance(&c), string(c.Bytes())
	h.Target, h.TargetInstance = c.Number(), instance(&c)
	h.Settings, h.Leases = string(c.Bytes()), string(c.Bytes())
	h.Formed, h.Founding = c.Bool(), c.Number()
	n := c.Number()
	if n > metMax {
		c.Fail("too many founding nodes")
	}
	for i := uint64(0); i < n && !c.Failed(); i++ {
		h.Met = append(h.Met, Met{Node: c.Number(), Instance: instance(&c)})
	}
	if len(c.Rest()) > 0 {
		h.HTTP, h.GRPC = string(c.Bytes()), string(c.Bytes())
	}
	if len(c.Rest()) > 0 {
		h.Etcd = string(c.Bytes())
	}
	if len(c.Rest()) > 0 {
		h.MemoryBytes = c.Number()
	}
	if c.Failed() { // what a later release adds behind is not for this one
		return Hello{}, &ProtocolError{Text: "the handshake's first frame can't be understood"}
	}
	return h, nil
}

// judge compares a peer's Hello with what this node says of itself.
func judge(own, theirs *Hello) *Refusal {
	refuse := func(code RefusalCode, format string, args ...any) *Refusal {
		return &Refusal{Code: code, Node: theirs.Node, By: own.Node, Text: fmt.Sprintf(format, args...)}
	}
	switch {
	case theirs.Version != ProtocolVersion:
		return refuse(RefusedVersion, "it uses version %d of the peer protocol and node %d uses version %d: run adjacent releases",
			theirs.Version, own.Node, uint64(ProtocolVersion))
	case !theirs.Frames.meets(own.Frames):
		return refuse(RefusedVersion, "it uses %v of the peers' messages and node %d uses %v: run adjacent releases",
			theirs.Frames, own.Node, own.Frames)
	case !theirs.Commands.meets(own.Commands):
		return refuse(RefusedVersion, "it applies %v of the log's commands and node %d applies %v, which would give different data: run adjacent releases",
			theirs.Commands, own.Node, own.Commands)
	case theirs.Cluster != own.Cluster:
		return refuse(RefusedCluster, "it belongs to cluster %q and node %d belongs to cluster %q: check the cluster's name and the peers' addresses",
			theirs.Cluster, own.Node, own.Cluster)
	case theirs.Target != own.Node:
		return refuse(RefusedTarget, "it looks for node %d and found node %d: check the peers' addresses", theirs.Target, own.Node)
	case theirs.Node == own.Node:
		return refuse(RefusedTarget, "it has this node's own id %d: give each node an id of its own", own.Node)
	case theirs.Settings != own.Settings:
		return refuse(RefusedSettings, "its settings are %q and those of node %d are %q: these settings change how commands are applied; they must be identical on all nodes",
			theirs.Settings, own.Node, own.Settings)
	case theirs.Leases != own.Leases:
		return refuse(RefusedSettings, "its timing of lease reads is %q and that of node %d is %q: lease reads rely on it, stop all nodes and configure the same on each",
			theirs.Leases, own.Node, own.Leases)
	case theirs.TargetInstance != (cluster.Instance{}) && theirs.TargetInstance != own.Instance:
		return OtherInstance(own.Node, theirs.Node)
	}
	return nil
}
