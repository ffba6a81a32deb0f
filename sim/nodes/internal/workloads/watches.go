package workloads

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/cespare/xxhash/v2"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/lockstepdb/lockstep/chaos/driver/native"
	"github.com/lockstepdb/lockstep/cluster/client"
	"github.com/lockstepdb/lockstep/linearizability/history"
)

// watchWays are the protocols that have watches.
var watchWays = []string{native.Stream, wayHTTP, wayEtcd, wayGateway}

var errCompacted = errors.New("compacted")

// yieldFunc takes one message of a watch. complete is the revision up to which all changes have
// been delivered, or 0.
type yieldFunc func(changes []change, complete uint64)

// watchFunc watches a prefix at a node, from a revision, until ctx ends or the stream fails.
type watchFunc func(ctx context.Context, node int, prefix string, from uint64, yield yieldFunc) error

// openWatcher returns the watchFunc for a way and a caller, with its connections.
func (c *Clients) openWatcher(way, caller string) (watchFunc, io.Closer) {
	switch all := c.addresses(caller); way {
	case wayHTTP:
		h := newHTTPClient(all)
		return h.watch, h
	case wayEtcd, wayGateway:
		e := newEtcdClient(all, way == wayGateway)
		return e.watch, e
	}
	g := c.openGo(caller)
	return g.watch, g
}

// runWatches follows chaos's keys on several APIs. Watchers read slowly or not at all, leave, and
// resume at any node. After the faults each must catch up.
func (c *Clients) runWatches(ctx context.Context) {
	// Watchers on one API of one node share more of its state.
	together, way, node := rand.N(2) == 0, pick(watchWays...), c.anyNode()
	own := rand.N(3) == 0
	if own {
		go c.writeTwins(ctx)
	}
	c.spawn(pick(3, 4), func(i int) {
		w := watched{way: pick(watchWays...), prefix: pick("hot-", "hot-00", "key-", "pair-"), first: 1}
		if own {
			w.prefix = twins[i%2]
		}
		at := c.anyNode
		if i == 0 {
			w.prefix = "" // for the changes that no client was told of
		} else if together {
			w.way, at = way, func() int { return node }
		}
		watch, connections := c.openWatcher(w.way, pick(Admin, reader))
		defer connections.Close()
		defer func() { c.changes.recordWatcher(w) }()
		var reached atomic.Uint64
		following, stop := context.WithCancel(context.Background())
		go func() {
			defer stop()
			<-ctx.Done()
			if !slices.Contains(twins, w.prefix) {
				c.awaitWatcher(w.way, w.prefix, &reached)
			}
		}()
		for slow := rand.N(2) == 0; pause(following, 200*time.Millisecond); {
			length := pick(logUniform(100*time.Microsecond, time.Second), rand.N(recoveryMax))
			stream, cancel := context.WithTimeout(following, length)
			var pending []change
			c.operations.Add(1)
			err := watch(stream, at(), w.prefix, w.last+1, func(changes []change, complete uint64) {
				for _, e := range changes {
					if e.revision <= w.last || len(pending) > 0 && e.revision < pending[len(pending)-1].revision {
						c.failf("changes", "a watcher on %s got %v again, or out of order", w.way, e)
					}
					pending = append(pending, e)
				}
				// A message may end within a revision.
				for len(pending) > 0 && pending[0].revision <= complete {
					w.changes, pending = append(w.changes, pending[0]), pending[1:]
				}
				w.last = max(w.last, complete)
				reached.Store(w.last)
				if slow && rand.N(30) == 0 {
					pause(ctx, pick(time.Second, 6*time.Second))
				}
			})
			c.checkError(w.way, err)
			if cancel(); errors.Is(err, errCompacted) {
				c.changes.recordWatcher(w)
				w.last = max(w.last, c.changes.revision())
				w.first, w.changes = w.last+1, nil
			}
		}
	})
}

// twins are two keys that always change together, and that have watchers of their own.
var twins = []string{ownPrefix + "twin-a", ownPrefix + "twin-b"}

// writeTwins writes often, or so rarely that the watchers get reports of progress.
func (c *Clients) writeTwins(ctx context.Context) {
	kv := c.open(wayHTTP, Admin)
	defer kv.Close()
	for pauseMax := pick(time.Second, 12*time.Second); pause(ctx, pauseMax); {
		o, repeats := transaction(), pick(1, 200)
		for _, key := range twins {
			value := strings.Repeat(fmt.Sprint(key, rand.Uint32()), repeats)
			o.Transaction.Then = append(o.Transaction.Then, history.Step{Kind: history.Put, Key: key, Value: value})
		}
		call, cancel := c.call(ctx)
		r, _ := kv.execute(call, o, 0)
		cancel()
		c.changes.recordWrite(wayHTTP, &o, &r)
	}
}

// awaitWatcher verifies that a watcher reaches a change that is made after the faults. Chaos's
// workload is still running, and provides it.
func (c *Clients) awaitWatcher(way, prefix string, reached *atomic.Uint64) {
	before := c.changes.revision()
	for end := time.Now().Add(2 * recoveryMax); reached.Load() <= before; time.Sleep(100 * time.Millisecond) {
		if time.Now().After(end) {
			c.failf("liveness", "%v after the faults, a watcher of %q on %s is at revision %d of %d",
				2*recoveryMax, prefix, way, reached.Load(), c.changes.revision())
			return
		}
	}
}

func changeOf(revision uint64, key, value []byte, deleted bool) change {
	if deleted {
		return change{revision, string(key), 0}
	}
	return change{revision, string(key), xxhash.Sum64(value)}
}

// goClient is Lockstep's Go client, with the addresses of the nodes.
type goClient struct {
	*client.Client
	addresses []string
}

func (c *Clients) openGo(caller string) goClient {
	config := client.Config{Timeout: callTimeout}
	for _, a := range c.addresses(caller) {
		config.Addresses, config.TLS, config.Token = append(config.Addresses, a.GRPC), a.TLS, a.Token
	}
	g, err := client.New(config)
	if err != nil {
		panic(err) // only for a malformed address
	}
	return goClient{g, config.Addresses}
}

func (g goClient) at(node int) client.Option { return client.Node(g.addresses[node-1]) }

func (g goClient) watch(ctx context.Context, node int, prefix string, from uint64, yield yieldFunc) error {
	options := []client.WatchOption{client.Since(from), g.at(node), client.WithPrevious()}
	for b, err := range g.WatchBatches(ctx, []byte(prefix), options[:1+rand.N(3)]...) {
		if errors.Is(err, client.ErrCompacted) {
			return errCompacted
		} else if err != nil {
			return err
		}
		var changes []change
		for _, e := range b.Changes {
			changes = append(changes, changeOf(e.ModRevision, e.Key, e.Value, e.Deleted))
		}
		yield(changes, b.Revision)
	}
	return nil
}

// watch uses lines of JSON, or server-sent events.
func (h *httpClient) watch(ctx context.Context, node int, prefix string, from uint64, yield yieldFunc) error {
	path := fmt.Sprintf("/watch?prefix=%s&revision=%d%s", prefix, from, pick("", "&previous=true", "&progress=true"))
	response, err := h.send(ctx, http.MethodGet, h.at(node).HTTP, path, nil, "Accept", pick("*/*", "text/event-stream"))
	if err != nil {
		return err
	}
	defer response.Body.Close()
	if response.StatusCode == http.StatusGone {
		return errCompacted
	} else if response.StatusCode != http.StatusOK {
		return &statusError{status: response.StatusCode}
	}
	for lines := bufio.NewReader(response.Body); ; {
		text, err := lines.ReadBytes('\n')
		if err != nil {
			return err
		}
		var line struct {
			Revision uint64
			More     bool
			Changes  []keyJSON
			Error    *struct{ Reason string }
		}
		if text = bytes.TrimPrefix(text, []byte("data: ")); text[0] != '{' {
			continue // another field of an event
		}
		switch err := json.Unmarshal(text, &line); {
		case err != nil:
			return err
		case line.Error != nil && bytes.Contains(bytes.ToLower(text), []byte("compacted")):
			return errCompacted
		case line.Error != nil:
			return errors.New(line.Error.Reason)
		case line.More:
			line.Revision = uint64(line.Changes[len(line.Changes)-1].ModRevision - 1)
		}
		var changes []change
		for _, k := range line.Changes {
			key := append(k.KeyBase64, k.Key...)
			changes = append(changes, changeOf(uint64(k.ModRevision), key, []byte(k.Value), k.Deleted))
		}
		yield(changes, line.Revision)
	}
}

// watch uses clientv3's Watcher, which reads whatever arrives, or a plain stream, which does not.
func (e *etcdClient) watch(ctx context.Context, node int, prefix string, from uint64, yield yieldFunc) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	deliver := func(events []*mvccpb.Event) {
		var changes []change
		for _, e := range events {
			kv := e.Kv
			changes = append(changes, changeOf(uint64(kv.ModRevision-1), kv.Key, kv.Value, e.Type == mvccpb.DELETE))
		}
		if len(changes) > 0 {
			yield(changes, changes[len(changes)-1].revision)
		}
	}
	create := &pb.WatchCreateRequest{Key: []byte{0}, RangeEnd: []byte{0}, StartRevision: toEtcd(int64(from)),
		PrevKv: rand.N(2) == 0}
	if prefix != "" {
		create.Key, create.RangeEnd = []byte(prefix), []byte(history.PrefixEnd(prefix))
	}
	if e.gateway == nil && rand.N(2) == 0 {
		ctx = pick(ctx, clientv3.WithRequireLeader(ctx))
		for r := range e.client(node).Watch(ctx, prefix, clientv3.WithPrefix(), clientv3.WithRev(create.StartRevision),
			clientv3.WithFragment()) {
			if r.CompactRevision != 0 {
				return errCompacted
			}
			deliver(r.Events)
		}
		return ctx.Err()
	}
	stream, err := pb.NewWatchClient(e.conn(node)).Watch(ctx)
	if err == nil {
		err = stream.Send(&pb.WatchRequest{RequestUnion: &pb.WatchRequest_CreateRequest{CreateRequest: create}})
	}
	for err == nil {
		var r *pb.WatchResponse
		switch r, err = stream.Recv(); {
		case r.GetCompactRevision() != 0:
			return errCompacted
		case r.GetCanceled():
			return errors.New(r.CancelReason)
		}
		deliver(r.GetEvents())
	}
	return err
}
