package workloads

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"sync"
	"time"

	"go.etcd.io/etcd/api/v3/mvccpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
	"google.golang.org/grpc"
	"google.golang.org/protobuf/types/known/emptypb"
)

const lockName = ownPrefix + "lock"

// runLocks lets programs take turns at one lock, with clientv3's own recipe or with the server's
// Lock service. They log in with a password. Each holder writes its fencing token, which must never
// decrease, and after the faults each program must get the lock again.
func (c *Clients) runLocks(ctx context.Context) {
	c.spawn(3, func(int) {
		config := etcdConfig(c.addresses(Admin))
		if config.DialTimeout = callTimeout; config.Token != "" {
			config.Username, config.Password, config.Token = Admin, config.Token, ""
		}
		h := newHTTPClient(c.addresses(Admin))
		defer h.Close()
		var etcd *clientv3.Client
		turn := func(ctx context.Context) (err error) {
			if etcd == nil {
				if etcd, err = clientv3.New(config); err != nil {
					return err
				}
			}
			return c.holdLock(ctx, lockName, 200*time.Millisecond, etcd, etcd.ActiveConnection(), h)
		}
		for pause(ctx, time.Second) {
			call, cancel := c.call(ctx)
			_ = turn(call) // during the faults, only the fencing tokens count
			cancel()
		}
		if c.eventually("locks", "a program can't get the lock", turn); etcd != nil {
			etcd.Close()
		}
	})
}

// runLockQueue makes many programs ask for one lock at once, on all nodes, during the faults and
// after them. Some give up while they wait.
func (c *Clients) runLockQueue(ctx context.Context) {
	c.spawn(1, func(int) {
		pause(ctx, 10*time.Second)
		c.queueUp(ctx, pick(12, 24))
		<-ctx.Done()
		last, cancel := context.WithTimeout(context.Background(), recoveryMax)
		defer cancel()
		if c.queueUp(last, 8); last.Err() != nil {
			c.failf("locks", "a waiter has neither the lock nor an error, %v after the faults", recoveryMax)
		}
	})
}

func (c *Clients) queueUp(ctx context.Context, waiters int) {
	// The calls that wait have their own connections, so that they leave streams for the holder.
	all := c.addresses(Admin)
	e, waits, h := newEtcdClient(all, false), newEtcdClient(all, false), newHTTPClient(all)
	defer e.Close()
	defer waits.Close()
	defer h.Close()
	var waiting sync.WaitGroup
	for range waiters {
		waiting.Go(func() {
			c.operations.Add(1)
			pause(ctx, 300*time.Millisecond)
			call, cancel := context.WithCancel(ctx)
			defer cancel()
			if pick(true, false, false) {
				time.AfterFunc(logUniform(10*time.Millisecond, 2*time.Second), cancel)
			}
			c.checkError("a lock", c.holdLock(call, lockName+"-queue", 100*time.Millisecond, e.client(0), waits.conn(0), h))
		})
	}
	waiting.Wait()
}

// holdLock acquires a lock, writes under it after pauses of up to pauseMax, and releases it. It
// calls the Lock service through conn or h.
func (c *Clients) holdLock(ctx context.Context, name string, pauseMax time.Duration,
	etcd *clientv3.Client, conn grpc.ClientConnInterface, h *httpClient) error {
	session, err := concurrency.NewSession(etcd, concurrency.WithTTL(2), concurrency.WithContext(ctx))
	if err != nil {
		return err
	}
	defer session.Close() // that releases the lock, unless ctx has ended; the lease then expires
	var held struct{ Key []byte }
	switch mutex := concurrency.NewMutex(session, name); pick("recipe", "grpc", "json") {
	case "recipe":
		err = mutex.Lock(ctx)
		held.Key = []byte(mutex.Key())
	case "grpc":
		// The service's messages are not public. This one has the same encoding as its request.
		request := &mvccpb.KeyValue{Key: []byte(name), CreateRevision: int64(session.Lease())}
		err = conn.Invoke(ctx, "/v3lockpb.Lock/Lock", request, &emptypb.Empty{})
		held.Key = fmt.Appendf(nil, "%s/%x", name, session.Lease())
	default:
		body, _ := json.Marshal(object{"name": []byte(name), "lease": session.Lease()})
		if body, err = h.fetch(ctx, http.MethodPost, h.at(0).Etcd, "/v3/lock/lock", body); err == nil {
			err = json.Unmarshal(body, &held)
		}
	}
	if err != nil {
		return err
	}
	queue, err := etcd.Get(ctx, name+"/", clientv3.WithPrefix(),
		clientv3.WithSort(clientv3.SortByCreateRevision, clientv3.SortAscend))
	if err != nil {
		return err
	}
	place := slices.IndexFunc(queue.Kvs, func(k *mvccpb.KeyValue) bool { return bytes.Equal(k.Key, held.Key) })
	if place < 0 {
		return nil // its lease has expired
	} else if place > 0 {
		c.failf("locks", "%s has got the lock with %d keys before it", held.Key, place)
	}
	fence := queue.Kvs[place].CreateRevision
	for range 2 {
		pause(ctx, pauseMax)
		r, err := etcd.Txn(ctx).If(clientv3.Compare(clientv3.CreateRevision(string(held.Key)), "=", fence)).
			Then(clientv3.OpPut(name+"-fence", strconv.FormatInt(fence, 10), clientv3.WithPrevKV())).Commit()
		if err != nil || !r.Succeeded {
			return err
		}
		before := r.Responses[0].GetResponsePut().GetPrevKv().GetValue()
		if other, _ := strconv.ParseInt(string(before), 10, 64); other > fence {
			c.failf("locks", "the holder with fencing token %d wrote after the one with %d", fence, other)
		}
	}
	return nil
}
