package workloads

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/lockstepdb/lockstep/sim/nodes/internal/simrt"
)

// keySet is a few keys with a new prefix, which one transaction writes.
type keySet struct {
	prefix     string
	valueBytes int
}

const setKeys = 8

func (s keySet) key(i int) string { return fmt.Sprint(s.prefix, i%setKeys) }

func (s keySet) value(i int) string {
	return strings.Repeat(s.key(i), 1+s.valueBytes/len(s.key(i)))
}

func (s keySet) write(ctx context.Context, kv clientv3.KV) error {
	var puts []clientv3.Op
	for i := range setKeys {
		puts = append(puts, clientv3.OpPut(s.key(i), s.value(i)))
	}
	_, err := kv.Txn(ctx).Then(puts...).Commit()
	return err
}

// checkKeys verifies that got is count keys of a set, from the key first on.
func (c *Clients) checkKeys(what string, s keySet, got []*mvccpb.KeyValue, first, count int) {
	right := len(got) == count
	for i, k := range got {
		right = right && string(k.Key) == s.key(first+i) && string(k.Value) == s.value(first+i)
	}
	if !right {
		c.failf("values", "%s has not the %d keys from %s on, but %d: %.200v", what, count, s.key(first), len(got), got)
	}
}

// runResponses sends small requests of etcd's API that have large responses. After the faults each
// kind must get an answer.
func (c *Clients) runResponses(ctx context.Context) {
	c.spawn(1, func(int) {
		plain, gateway := newEtcdClient(c.addresses(Admin), false), newEtcdClient(c.addresses(Admin), true)
		defer plain.Close()
		defer gateway.Close()
		read := func(ctx context.Context) error { return c.readManyTimes(ctx, pick(plain, plain, gateway)) }
		watch := func(ctx context.Context) error { return c.watchManyTimes(ctx, plain) }
		c.repeat(ctx, "liveness", "a large response", 4*time.Second, func() error {
			c.operations.Add(1)
			call, cancel := c.maybeCancel(context.Background(), 3*callTimeout)
			defer cancel()
			return pick(read, read, watch)(call)
		})
	})
}

func newKeySet(valueBytes int) keySet {
	return keySet{fmt.Sprintf("%sresponses/%x/", ownPrefix, rand.Uint64()), valueBytes}
}

// readManyTimes reads a prefix many times in one transaction, and deletes it with prev_kv, in that
// transaction or afterwards. The client may stall while a response arrives.
func (c *Clients) readManyTimes(ctx context.Context, e *etcdClient) error {
	s, kv := newKeySet(logUniform(100, 30_000)), e.kv(c.anyNode())
	if err := s.write(ctx, kv); err != nil {
		return err
	}
	if p := simrt.Current(); !c.calm.Load() && rand.N(3) == 0 {
		time.AfterFunc(logUniform(100*time.Microsecond, 50*time.Millisecond), func() { c.Network.Throttle(p, 1) })
		time.AfterFunc(logUniform(100*time.Millisecond, 2*callTimeout), func() { c.Network.Throttle(p, 0) })
	}
	read := clientv3.OpGet(s.prefix, clientv3.WithPrefix())
	remove := clientv3.OpDelete(s.prefix, clientv3.WithPrefix(), clientv3.WithPrevKV())
	reads := slices.Repeat([]clientv3.Op{read}, min(100, logUniform(200_000, 2_000_000)/(setKeys*s.valueBytes)+1))
	txn := func(ops ...clientv3.Op) clientv3.Op { return clientv3.OpTxn(nil, ops, nil) }
	keys := setKeys
	// A refused delete must leave the keys for the next request.
	for _, op := range []clientv3.Op{pick(txn(reads...), txn(append(reads, remove, read)...)), remove, read} {
		r, err := kv.Do(ctx, op)
		if slices.Contains(etcdRefusals, err) {
			c.checkError("a large response", err)
			continue
		} else if err != nil {
			return err
		}
		_, ops, _ := op.Txn()
		var results []*pb.ResponseOp
		switch {
		case op.IsGet():
			c.checkKeys("a range", s, r.Get().Kvs, 0, keys)
		case op.IsDelete():
			c.checkKeys("a delete", s, r.Del().PrevKvs, 0, keys)
			keys = 0
		default:
			if results = r.Txn().Responses; len(results) != len(ops) {
				c.failf("responses", "a transaction of %d operations has %d results", len(ops), len(results))
			}
		}
		for _, result := range results {
			if deleted := result.GetResponseDeleteRange(); deleted != nil {
				c.checkKeys("a transaction's delete", s, deleted.PrevKvs, 0, keys)
				keys = 0
			} else {
				c.checkKeys("a transaction's range", s, result.GetResponseRange().GetKvs(), 0, keys)
			}
		}
	}
	return nil
}

// watchManyTimes opens many watches on one stream. Each must get the one put of its key, or be
// canceled.
func (c *Clients) watchManyTimes(ctx context.Context, e *etcdClient) error {
	s, watches, from := newKeySet(logUniform(100, 5000)), pick(12, 40), toEtcd(int64(c.changes.revision()+1))
	stream, err := pb.NewWatchClient(e.conn(c.anyNode())).Watch(ctx)
	for id := 1; id <= watches && err == nil; id++ {
		create := &pb.WatchCreateRequest{Key: []byte(s.key(id)), WatchId: int64(id), StartRevision: from}
		err = stream.Send(&pb.WatchRequest{RequestUnion: &pb.WatchRequest_CreateRequest{CreateRequest: create}})
	}
	if err == nil {
		err = s.write(ctx, e.kv(0))
	}
	for served, canceled := map[int64]bool{}, 0; err == nil && len(served)+canceled < watches; {
		var r *pb.WatchResponse
		if r, err = stream.Recv(); r.GetCanceled() {
			canceled++
			if r.CompactRevision != 0 {
				c.checkCompacted("a watch among many", uint64(from-1))
			} else {
				c.checkError("a watch among many", errors.New(r.CancelReason))
			}
		}
		for _, event := range r.GetEvents() {
			if served[r.WatchId] {
				c.failf("changes", "watch %d of %d on one stream got a second event", r.WatchId, watches)
			}
			served[r.WatchId] = true
			c.checkKeys("a watch among many", s, []*mvccpb.KeyValue{event.Kv}, int(r.WatchId), 1)
		}
	}
	return err
}
