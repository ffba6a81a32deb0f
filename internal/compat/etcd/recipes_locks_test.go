package main

import (
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
	electionpb "go.etcd.io/etcd/server/v3/etcdserver/api/v3election/v3electionpb"
	lockpb "go.etcd.io/etcd/server/v3/etcdserver/api/v3lock/v3lockpb"
)

// mixedMutex lets clientv3's mutex contend with two clients of the Lock service. Then it locks
// without a lease, and again with the lease that this has granted.
func (p recipeRunner) mixedMutex() []any {
	name := []byte("mixed-mutex")
	runConcurrently(func(i int) {
		session, locks := p.session(i), lockpb.NewLockClient(p.client(i).ActiveConnection())
		m := concurrency.NewMutex(session, string(name))
		for range 10 {
			if i == 0 {
				check(m.Lock(p.ctx))
				p.increment(i, "mixed-guarded")
				check(m.Unlock(p.ctx))
				continue
			}
			held := must(locks.Lock(p.ctx, &lockpb.LockRequest{Name: name, Lease: int64(session.Lease())}))
			p.increment(i, "mixed-guarded")
			must(locks.Unlock(p.ctx, &lockpb.UnlockRequest{Key: held.Key}))
		}
	})
	locks := lockpb.NewLockClient(p.client(0).ActiveConnection())
	held := must(locks.Lock(p.ctx, &lockpb.LockRequest{Name: name}))
	lease := must(p.client(0).Get(p.ctx, string(held.Key))).Kvs[0].Lease
	again := must(locks.Lock(p.ctx, &lockpb.LockRequest{Name: name, Lease: lease}))
	return []any{
		p.get(p.client(0), "mixed-guarded"), must(p.client(0).TimeToLive(p.ctx, clientv3.LeaseID(lease))).GrantedTTL,
		string(again.Key) == string(held.Key), concurrency.NewMutex(p.session(1), string(name)).TryLock(p.ctx),
	}
}

// mixedElection passes the leadership from clientv3's election to a client of the Election service
// and back, while another client of that service observes.
func (p recipeRunner) mixedElection() (seen []any) {
	name := []byte("mixed-election")
	own := concurrency.NewElection(p.session(0), string(name))
	service := electionpb.NewElectionClient(p.client(1).ActiveConnection())
	leaders := must(electionpb.NewElectionClient(p.client(2).ActiveConnection()).
		Observe(p.ctx, &electionpb.LeaderRequest{Name: name}))
	observe := func() { seen = append(seen, string(must(leaders.Recv()).Kv.Value)) }
	elected := make(chan error, 1)
	awaitSecondCandidate := func() {
		for len(elected) == 0 && must(p.client(0).Get(p.ctx, string(name), clientv3.WithPrefix())).Count < 2 {
			time.Sleep(10 * time.Millisecond)
		}
	}
	check(own.Campaign(p.ctx, "first"))
	observe()

	q := &electionpb.CampaignRequest{Name: name, Lease: int64(p.session(1).Lease()), Value: []byte("second")}
	var won *electionpb.CampaignResponse
	go func() {
		var err error
		won, err = service.Campaign(p.ctx, q)
		elected <- err
	}()
	awaitSecondCandidate()
	check(own.Resign(p.ctx))
	check(<-elected)
	observe()

	go func() { elected <- own.Campaign(p.ctx, "third") }()
	awaitSecondCandidate()
	must(service.Proclaim(p.ctx, &electionpb.ProclaimRequest{Leader: won.Leader, Value: []byte("proclaimed")}))
	observe()
	must(service.Resign(p.ctx, &electionpb.ResignRequest{Leader: won.Leader}))
	check(<-elected)
	observe()
	return seen
}
