package etcd

import (
	"context"
	"hash/fnv"
	"slices"
	"sync/atomic"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc"
	"google.golang.org/grpc/metadata"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/outcome"
	"github.com/lockstepdb/lockstep/cluster/watch"
	"github.com/lockstepdb/lockstep/kv"
)

// Node is what this API needs of the node that it is served by. Errors are those of the node's own API, which Error translates.
type Node interface {
	// Linearize waits until everything that was acknowledged before is applied here.
	Linearize(context.Context) error
	// LinearizeGet is Linearize for kv.Machine.Get alone, which need not wait for a large delete.
	LinearizeGet(context.Context) error
	// Propose has a command applied. bytes is what its request holds in memory.
	Propose(ctx context.Context, c *kv.Command, bytes int) (cluster.Reply, error)
	// Range reads what is applied here.
	Range(*kv.Range) (kv.RangeResult, error)
	// ReserveKeys waits until there is memory to look up so many keys, and holds it until the context ends.
	ReserveKeys(ctx context.Context, keys int) error
	// ReserveEvents waits until there is memory to send a large revision to a watcher. It returns nil if the context ends first.
	ReserveEvents(ctx context.Context, bytes int) (release func())
	Machine() *kv.Machine
	Status() cluster.Status
	// Watch begins a watch, or says why not. Its first batch comes at once.
	Watch(context.Context, watch.Request) (Watcher, error)
	// Permit checks a message of a stream against the access list; those of unary calls are checked before they get here. Admit first waits until the client's rate allows it.
	Permit(ctx context.Context, message any) error
	Admit(ctx context.Context, message any) error
	// MayUse says whether the caller may delete, or read, all keys of a lease.
	MayUse(ctx context.Context, lease uint64, write bool) error
	Transfer(ctx context.Context, to uint64) error
	ChangeMember(context.Context, cluster.MemberChange) error
	// Applicant is the node with a peer address that waits to be added.
	Applicant(peerAddress string) (cluster.Member, bool)
	// Backup sends a backup in parts. total is its size with the first one, and then 0.
	Backup(ctx context.Context, send func(part []byte, total uint64) error) error
	// Authenticate returns the token for a name and password.
	Authenticate(name, password string) (token string, err error)
	// Address is where etcd's clients reach a node, as a URL; empty: nobody knows.
	Address(node uint64) string
	// URL adds the scheme to a host:port.
	URL(address string) string
	// Draining is closed when the server stops.
	Draining() <-chan struct{}
}

// Watcher is a watch that was begun. One goroutine uses it; Progress may be called by any.
type Watcher interface {
	Next() (*watch.Batch, error)
	Progress()
	Close()
}

// service is what all services have in common.
type service struct {
	node    Node
	cluster uint64 // identifies the cluster

	acknowledged atomic.Uint64 // the highest revision in the response to a write or a get; see catchUp
}

// Register adds the services to a server, whose codec must encode a Page. name is the cluster's. each may wrap a service.
func Register(to grpc.ServiceRegistrar, n Node, name string, each func(*grpc.ServiceDesc) *grpc.ServiceDesc) {
	h := fnv.New64a()
	h.Write([]byte(name))
	s := &service{node: n, cluster: h.Sum64()}
	to.RegisterService(each(kvServiceDesc()), kvService{service: s})
	to.RegisterService(each(&pb.Watch_ServiceDesc), watchService{service: s})
	to.RegisterService(each(&pb.Lease_ServiceDesc), leaseService{service: s})
	to.RegisterService(each(&pb.Cluster_ServiceDesc), clusterService{service: s})
	to.RegisterService(each(&pb.Maintenance_ServiceDesc), maintenanceService{service: s})
	to.RegisterService(each(&pb.Auth_ServiceDesc), authService{service: s})
}

// header says who answers, and at which revision the store is.
func (s *service) header(revision uint64) *pb.ResponseHeader {
	status := s.node.Status()
	return &pb.ResponseHeader{ClusterId: s.cluster, MemberId: status.ID, Revision: revisionOut(revision), RaftTerm: status.Role.Term}
}

// now is the header of a response that is about no revision of its own.
func (s *service) now() *pb.ResponseHeader { return s.header(s.node.Machine().Revision()) }

// propose has a command applied. The cluster switches versions before, if it can, so that what etcd's clients write has a history from the first write on.
func (s *service) propose(ctx context.Context, c *kv.Command, bytes int) (cluster.Reply, error) {
	if err := s.upgrade(ctx); err != nil && reasonOf(err) != outcome.ReasonMembersBehind {
		return cluster.Reply{}, err
	}
	reply, err := s.node.Propose(ctx, c, bytes)
	s.acknowledge(reply.Result.Revision)
	return reply, err
}

// acknowledge notes a revision that a client learns of, perhaps before this node has applied it.
func (s *service) acknowledge(revision uint64) {
	for {
		known := s.acknowledged.Load()
		if revision <= known || s.acknowledged.CompareAndSwap(known, revision) {
			return
		}
	}
}

// requiresLeader says that the client prefers an error to waiting at a node without a leader.
func requiresLeader(ctx context.Context) bool {
	return slices.Contains(metadata.ValueFromIncomingContext(ctx, rpctypes.MetadataRequireLeaderKey), rpctypes.MetadataHasLeader)
}

// versionWanted is that of a state with everything that etcd has: older revisions, leases, and values as large as etcd takes.
const versionWanted = 3

// upgrade has the cluster switch to the version that this API needs, when a client first needs it. Members that run too old a release refuse that.
func (s *service) upgrade(ctx context.Context) error {
	if s.node.Machine().Version() >= versionWanted {
		return nil
	}
	// Any command of that version does. This one changes nothing.
	if _, err := s.node.Propose(ctx, &kv.Command{Kind: kv.KeepAlive, Lease: kv.LeaseIDMax}, 0); err != nil && reasonOf(err) != outcome.ReasonLeaseNotFound {
		return err
	}
	return s.node.Linearize(ctx) // until this node has applied the switch
}
