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

// etcdCall is a call of etcd's KV or lease service at a process. The real handler of package etcd
// serves it, and etcdCall is that handler's etcd.Node. A handler blocks while the replica works, so
// it runs as a coroutine: handler and simulator alternate, and the Go scheduler decides nothing.
type etcdCall struct {
	etcd.Node // nil: these services use only the methods in this file

	p           *process
	incarnation uint64
	method      string
	service     any
	methods     []grpc.MethodDesc
	resume      func() (struct{}, bool)
	stop        func()
	yield       func(struct{}) bool
	reply       cluster.Reply
	// abandoned is set when the client has stopped waiting. The handler then runs to its end, and
	// all its further requests fail. It keeps reading from the field node, which holds the node at
	// the time of the call, even if the process has restarted.
	abandoned bool
	node      *cluster.Node
}

// serveEtcd starts a call of an etcd method at the process. When the handler returns, response is
// filled in and done gets the error. The caller must call the result's stop function when the
// client stops waiting.
func (p *process) serveEtcd(method string, request, response proto.Message, done func(error)) *etcdCall {
	k := &etcdCall{p: p, incarnation: p.incarnation, node: p.node, method: method}
	etcd.Register(k, k, "sim", func(d *grpc.ServiceDesc) *grpc.ServiceDesc { return d })
	k.resume, k.stop = iter.Pull(func(yield func(struct{}) bool) {
		k.yield = yield
		done(k.handle(request, response))
	})
	p.w.after(0, onEtcdResume, 0, 0, k)
	return k
}

// RegisterService implements grpc.ServiceRegistrar. It keeps the handlers of the call's service.
func (k *etcdCall) RegisterService(d *grpc.ServiceDesc, service any) {
	wanted := &pb.KV_ServiceDesc
	if strings.HasPrefix(k.method, "Lease") {
		wanted = &pb.Lease_ServiceDesc
	}
	if d.ServiceName == wanted.ServiceName {
		k.service, k.methods = service, d.Methods
	}
}

// renewer is the method of the lease service that handles one keep-alive. The simulator calls it
// directly, because it has no gRPC streams.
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

// handle runs the server's handler for the call's etcd method, and fills in the response as a
// client would decode it.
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

// onEtcdResume resumes the coroutine that handles an etcd call, until it waits for the replica
// again or returns.
func onEtcdResume(w *World, ev *event) {
	switch k := ev.arg.(*etcdCall); {
	case k.p.incarnation != k.incarnation:
	case k.p.paused > 0:
		w.reschedule(ev, pausePollNanos)
	default:
		k.resume()
	}
}

// submit gives a request to the replica and suspends the handler until the reply arrives.
func (k *etcdCall) submit(r *request) (cluster.Reply, error) {
	p, q := k.p, r.toReplica()
	if p.shutdown != nil || k.abandoned {
		return cluster.Reply{}, apiError(policy.ReasonStopping)
	}
	q.Deadline = p.clock.now(p.w.now) + int64(p.w.plan.Clients.Attempt)
	q.WaitForLeader = k.method == "Txn" || k.method == "Compact" // clientv3 repeats the others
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

// handleResponse resumes the handler after a short delay, in which the node may apply more entries.
func (k *etcdCall) handleResponse(_ *process, q *replica.Response) {
	k.reply = q.Reply
	k.p.w.after(k.p.random.Between(0, 1_000_000), onEtcdResume, 0, 0, k)
}

func (k *etcdCall) Linearize(context.Context) error {
	_, err := k.submit(&request{kind: kindRead, sender: k})
	return err
}

func (k *etcdCall) LinearizeGet(context.Context) error {
	_, err := k.submit(&request{kind: kindRead, get: true, sender: k})
	return err
}

func (k *etcdCall) Propose(_ context.Context, c *kv.Command, _ int) (cluster.Reply, error) {
	return k.submit(&request{kind: kindWrite, command: *c, sender: k})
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

// MayUse allows everything, because the simulator has no access list.
func (k *etcdCall) MayUse(context.Context, uint64, bool) error { return nil }

func (k *etcdCall) Machine() *kv.Machine   { return k.node.Machine() }
func (k *etcdCall) Status() cluster.Status { return k.node.Status() }

// apiError returns the gRPC error with which the native API reports a reason.
func apiError(r policy.Reason) error {
	s, err := status.New(r.Definition().Code,
		r.Definition().Title).WithDetails(&errdetails.ErrorInfo{Reason: strings.ToUpper(r.Label())})
	if err != nil {
		panic(err)
	}
	return s.Err()
}
