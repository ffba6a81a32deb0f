package workloads

import (
	"context"
	"sync"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
)

// runLogins floods a node with wrong logins, more than its rate limit allows if it has one. None
// may succeed, and after the faults a right one from the same address must.
func (c *Clients) runLogins(ctx context.Context) {
	c.spawn(1, func(int) {
		e, node := newEtcdClient(c.addresses(anonymous), pick(false, false, true)), c.anyNode()
		defer e.Close()
		login := func(ctx context.Context, password string) error {
			request := &pb.AuthenticateRequest{Name: Admin, Password: password}
			_, err := pb.NewAuthClient(e.conn(node)).Authenticate(ctx, request)
			c.checkError("a login", err)
			return err
		}
		pause(ctx, 12*time.Second)
		var calling sync.WaitGroup
		for range 10 + 2*int(c.Config.Server.RateMax) {
			calling.Go(func() {
				call, cancel := c.call(ctx)
				defer cancel()
				if login(call, stranger) == nil {
					c.failf("access", "a wrong password has logged in")
				}
			})
		}
		calling.Wait()
		<-ctx.Done()
		c.eventually("liveness", "a right login fails", func(ctx context.Context) error { return login(ctx, Admin) })
	})
}
