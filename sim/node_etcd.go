package sim

import (
	"cmp"
	"context"
	"slices"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/etcd"
	"github.com/lockstepdb/lockstep/internal/lib/knobs"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

// etcdServer is etcd's port of one incarnation of a process. It holds the real services of package
// etcd, and is their etcd.Node and their scheduler.
type etcdServer struct {
	p           *process
	incarnation uint64
	node        *cluster.Node
	knobs       knobs.Set
	handlers    map[string]func(*etcdCall) error // by method
	draining    chan struct{}

	calls    []*etcdCall // that may have tasks
	watchers []*etcdHubWatcher
	// call and task are the ones that are running.
	call *etcdCall
	task *etcdTask

	// acknowledged is the revision of the latest write through this server, which its serializable
	// reads must see. A failed read barrier ends that promise; barrierFailures counts those.
	acknowledged    int64
	barrierFailures int
}

// errConnectionLost ends a call whose node is down or unreachable.
var errConnectionLost = status.Error(codes.Canceled, "the connection is lost")

func newEtcdServer(p *process) *etcdServer {
	s := &etcdServer{
		p: p, incarnation: p.incarnation, node: p.node, knobs: *p.knobs(), draining: make(chan struct{}),
		handlers: map[string]func(*etcdCall) error{},
	}
	// A run ends only when all leases have expired, which must not take a minute.
	s.knobs.EtcdLockSeconds = cmp.Or(s.knobs.EtcdLockSeconds, leaseTTLMillisMax/1000)
	etcd.Register(s, s, "sim", func(d *grpc.ServiceDesc) *grpc.ServiceDesc { return d })
	return s
}

// RegisterService implements grpc.ServiceRegistrar. No two services have a method of the same name.
func (s *etcdServer) RegisterService(d *grpc.ServiceDesc, service any) {
	for _, m := range d.Methods {
		s.handlers[m.MethodName] = func(k *etcdCall) error {
			// Real servers always have an interceptor.
			response, err := m.Handler(service, k.ctx, k.RecvMsg,
				func(ctx context.Context, q any, _ *grpc.UnaryServerInfo, handle grpc.UnaryHandler) (any, error) {
					return handle(ctx, q)
				})
			if err == nil {
				err = k.deliver(response)
			}
			return err
		}
	}
	for _, m := range d.Streams {
		s.handlers[m.StreamName] = func(k *etcdCall) error { return m.Handler(service, k) }
	}
}

func (s *etcdServer) isRunning() bool { return s.p.isRunning(s.incarnation) }

// hasLockCalls reports whether a waiter for a lock has not left yet, which delays a stop.
func (s *etcdServer) hasLockCalls() bool {
	return slices.ContainsFunc(s.calls, func(k *etcdCall) bool { return k.isLockCall() && !k.returned })
}

// serve starts the handler of a call that has arrived.
func (s *etcdServer) serve(k *etcdCall) {
	if len(s.calls) == 0 {
		s.p.w.after(drainEvery, onEtcdServerCheck, 1, 0, s)
	}
	k.server, s.calls = s, append(s.calls, k)
	k.startTask(k.handle)
	k.wake(0)
}

// blockedCheckEvery is how many repetitions of onEtcdServerCheck call checkBlocked once.
const blockedCheckEvery = 5

// onEtcdServerCheck repeats while a server has calls. It ends them if the process has exited or
// their connections are cut, and notifies them of a graceful stop. ev.a counts the repetitions.
func onEtcdServerCheck(w *World, ev *event) {
	s := ev.arg.(*etcdServer)
	p := s.p
	if !s.isRunning() {
		s.close()
		return
	}
	drains := p.shutdown != nil && !isClosed(s.draining)
	if drains {
		close(s.draining)
	}
	everySecond := ev.a%(keepAliveNanos/drainEvery) == 0
	if everySecond && p.paused == 0 {
		s.endWatchesIfUnready()
	}
	s.calls = slices.DeleteFunc(s.calls, func(k *etcdCall) bool { return len(k.tasks) == 0 })
	isCut := w.network.cut[0][p.number]+w.network.cut[p.number][0] > 0
	// An operator stops a node that never catches up. It does not exit if its peers are gone too.
	_, isMember := w.budget.latest.Find(p.id)
	isLost := w.healed && (p.permanentFault != "" || !isMember)
	for _, k := range s.calls {
		if everySecond && isLost && k.isLockCall() {
			k.kill() // an abandoned call would still try to delete its key
		} else if everySecond && (isCut || (isLost && k.staysOnNode())) {
			k.abandon()
		} else if drains {
			k.wake(0)
		} else if ev.a%blockedCheckEvery == 0 {
			k.checkBlocked()
		}
	}
	if len(s.calls) > 0 {
		w.after(drainEvery, onEtcdServerCheck, ev.a+1, 0, s)
	}
}

func isClosed(c chan struct{}) bool {
	select {
	case <-c:
		return true
	default:
		return false
	}
}

// close ends all calls where they are.
func (s *etcdServer) close() {
	for _, k := range s.calls {
		k.kill()
	}
	s.calls = nil
}
