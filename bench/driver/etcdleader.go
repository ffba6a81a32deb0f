package driver

import (
	"context"
	"errors"
	"sync"
	"time"

	"github.com/lockstepdb/lockstep/bench/load"
	"github.com/lockstepdb/lockstep/bench/workload"
	"github.com/lockstepdb/lockstep/linearizability/history"
	etcdpb "go.etcd.io/etcd/api/v3/etcdserverpb"
)

// etcdLeader asks the node that leads. It looks for it again only when an operation had no result: one that leads no more forwards.
type etcdLeader struct {
	*etcd

	mu     sync.Mutex // held while a worker looks for the leader
	leader int        // index in connections; negative: not known
}

func openEtcdLeader(nodes []Address, timeout time.Duration) (Client, error) {
	connections, err := dial(nodes)
	return &etcdLeader{etcd: &etcd{timeout: timeout, connections: connections}, leader: -1}, err
}

// Do makes one call.
func (e *etcdLeader) Do(ctx context.Context, o *workload.Operation) load.Answer {
	ctx, cancel := context.WithTimeout(ctx, e.timeout)
	defer cancel()
	leader, err := e.find(ctx)
	if err != nil {
		return load.Answer{Outcome: history.Refused, Err: err}
	}
	a := e.ask(ctx, e.connections[leader], o)
	if a.Outcome != history.Done {
		e.leave(leader)
	}
	return a
}

func (e *etcdLeader) find(ctx context.Context) (leader int, err error) {
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.leader >= 0 {
		return e.leader, nil
	}
	for i, node := range e.connections {
		s, failed := etcdpb.NewMaintenanceClient(node).Status(ctx, &etcdpb.StatusRequest{})
		if failed == nil && s.Leader == s.GetHeader().GetMemberId() {
			e.leader = i
			return i, nil
		}
		err = errors.Join(err, failed)
	}
	return 0, errors.Join(errors.New("no node reports that it leads"), err)
}

func (e *etcdLeader) leave(leader int) {
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.leader == leader {
		e.leader = -1
	}
}
