package sim

import (
	"context"
	"errors"
	"iter"
	"slices"
	"strings"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/client/policy"
	"github.com/lockstepdb/lockstep/cluster/etcd"
	"github.com/lockstepdb/lockstep/cluster/replica"
	"github.com/lockstepdb/lockstep/kv"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/genproto/googleapis/rpc/errdetails"
	"google.golang.org/grpc"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"
)

// etcdCall is a call of etcd's KV or lease service at a process. Package etcd's own handler serves it, and the call is that handler's node. A handler blocks
// while the replica works, so it runs as a coroutine: it and the simulation take turns, and no scheduler decides anything.
type etcdCall struct {
	etcd.Node // nil: these services need only the methods of this file

	p       *process
	life    uint64
	method  string
	service any
	methods []grpc.MethodDesc
	resume  func() (struct{}, bool)
	stop    func()
	yield   func(struct{}) bool
	reply   cluster.Reply
	// abandoned: the client no longer waits. The handler runs to its end, on the node of the process's life then, and can ask it nothing more.
	abandoned bool
	node      *cluster.Node
}

// serveEtcd begins a call. Its stop must be called once the client no longer waits.
func (p *process) serveEtcd(method string, request, response proto.Message, done func(error)) *etcdCall {
	k := &etcdCall{p: p, life: p.life, node: p.node, method: method}
	etcd.Register(k, k, "sim", func(d *grpc.ServiceDesc) *grpc.ServiceDesc { return d })
	k.resume, k.stop = iter.Pull(func(yield func(struct{}) bool) {
		k.yield = yield
		done(k.handle(request, response))
	})
	p.w.later(0, resumeEtcd, 0, 0, k)
	return k
}

// RegisterService takes the handlers, instead of a gRPC server.
func (k *etcdCall) RegisterService(d *grpc.ServiceDesc, service any) {
	wanted := &pb.KV_ServiceDesc
	if strings.HasPrefix(k.method, "Lease") {
		wanted = &pb.Lease_ServiceDesc
	}
	if d.ServiceName == wanted.ServiceName {
		k.service, k.methods = service, d.Methods
	}
}

// renewer is the lease service without its stream.
type renewer interface {
	Renew(ctx context.Context, id int64) (*pb.LeaseKeepAliveResponse, error)
}

func (k *etcdCall) invoke(request proto.Message) (any, error) {
	if q, ok := request.(*pb.LeaseKeepAliveRequest); ok {
		return k.service.(renewer).Renew(context.Background(), q.ID)
	}
	m := k.methods[slices.IndexFunc(k.methods, func(m grpc.MethodDesc) bool { return m.MethodName == k.method })]
	return m.Handler(k.service, context.Background(), func(to any) error {
		proto.Merge(to.(proto.Message), request)
		return nil
	}, nil)
}

// handle runs the method, and fills in the response as the client decodes it.
func (k *etcdCall) handle(request, response proto.Message) error {
	out, err := k.invoke(request)
	if err != nil {
		return etcd.Error(err)
	}
	if page, ok := out.(*etcd.Page); ok {
		return proto.Unmarshal(page.Append(nil), response)
	}
	proto.Merge(response, out.(proto.Message))
	return nil
}

// resumeEtcd is the task that runs a handler until it waits again.
func resumeEtcd(w *World, t *task) {
	switch k := t.it.(*etcdCall); {
	case k.p.life != k.life:
	case k.p.paused > 0:
		w.later(stillEvery, resumeEtcd, 0, 0, k)
	default:
		k.resume()
	}
}

// ask gives the replica a request, and waits for the reply.
func (k *etcdCall) ask(r *request) (cluster.Reply, error) {
	p, q := k.p, r.replicas()
	if p.leaving != nil || k.abandoned {
		return cluster.Reply{}, apiError(policy.ReasonStopping)
	}
	q.Deadline = p.clock.now(p.w.now) + int64(p.w.plan.Clients.Attempt)
	p.admit(r, q)
	if !k.yield(struct{}{}) {
		k.abandoned = true
		return cluster.Reply{}, context.Canceled
	}
	switch a := answerTo(r, &k.reply); a.Outcome {
	case policy.Unknown:
		return cluster.Reply{}, apiError(policy.ReasonOutcomeUnknown)
	case policy.Refused:
		return cluster.Reply{}, apiError(a.Reason)
	}
	return k.reply, nil
}

// answered lets the handler continue, a little later: more may be applied by then.
func (k *etcdCall) answered(q *replica.Response) {
	k.reply = q.Reply
	k.p.w.later(k.p.local.Between(0, 1_000_000), resumeEtcd, 0, 0, k)
}

func (k *etcdCall) Linearize(context.Context) error {
	_, err := k.ask(&request{do: askRead, etcd: k})
	return err
}

func (k *etcdCall) LinearizeGet(context.Context) error {
	_, err := k.ask(&request{do: askRead, get: true, etcd: k})
	return err
}

func (k *etcdCall) Propose(_ context.Context, c *kv.Command, _ int) (cluster.Reply, error) {
	return k.ask(&request{do: askWrite, command: *c, etcd: k})
}

func (k *etcdCall) Range(r *kv.Range) (kv.RangeResult, error) {
	result, err := k.Machine().Range(r)
	var gone *kv.CompactedError
	switch {
	case k.Machine().Released(): // a received snapshot is being installed
		err = apiError(policy.ReasonNoLeader)
	case errors.As(err, &gone):
		err = apiError(policy.ReasonCompacted)
	}
	return result, err
}

// MayUse allows everything: there is no access list.
func (k *etcdCall) MayUse(context.Context, uint64, bool) error { return nil }

func (k *etcdCall) Machine() *kv.Machine   { return k.node.Machine() }
func (k *etcdCall) Status() cluster.Status { return k.node.Status() }

// apiError is a reason as the node's own API reports it.
func apiError(r policy.Reason) error {
	s, err := status.New(r.Definition().Code, r.Definition().Title).WithDetails(&errdetails.ErrorInfo{Reason: strings.ToUpper(r.Label())})
	if err != nil {
		panic(err)
	}
	return s.Err()
}
