package main

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"slices"
	"text/tabwriter"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/protobuf/proto"
)

const progressInterval = 10 * time.Second

// comparison is a differential test: it sends the same random requests to etcd and to Lockstep. It
// compares responses, error codes and messages, and watch events. It ignores what must differ:
// cluster and member IDs, terms, hashes, and the remaining TTL of leases. The requests depend only
// on the seed and on etcd's replies, so a seed reproduces a run.
type comparison struct {
	clusterPair
	current, watchNode *node // Lockstep's nodes for requests and for watches
	route              *rand.Rand
	theirs, ours       *watchStream
	generator          *generator
	recent             []proto.Message // the latest requests, printed with a difference
	methods            map[string]*methodStats

	shown                     int
	sent, events, differences int
}

// methodStats counts the requests of one gRPC method.
type methodStats struct{ sent, refused, different int }

// gatewayShare is by how much the part that uses the JSON gateway divides --requests.
const gatewayShare = 4

// runGatewayRequests is runRequests through the JSON gateways of both stores.
func runGatewayRequests(ctx context.Context, o *options, p clusterPair, t *table) error {
	for _, n := range slices.Concat(p.etcd.nodes, p.lockstep.nodes) {
		n.gateway = gateway{n.address, n.lockstep}
	}
	own := *o
	own.requests = (o.requests + gatewayShare - 1) / gatewayShare
	return runRequests(ctx, &own, p, t)
}

// runRequests runs the differential test with random requests, and adds its results to the table.
func runRequests(ctx context.Context, o *options, p clusterPair, t *table) (err error) {
	nodes := len(p.lockstep.nodes)
	c := &comparison{clusterPair: p, current: p.lockstep.nodes[0], watchNode: p.lockstep.follower(ctx),
		route: rand.New(rand.NewPCG(o.seed, 0)), generator: newGenerator(o.seed, uint64(nodes)), shown: o.shown,
		methods: map[string]*methodStats{}}
	if c.theirs, err = newWatchStream(ctx, p.etcd.nodes[0]); err != nil {
		return err
	}
	if c.ours, err = newWatchStream(ctx, c.watchNode); err != nil {
		return err
	}
	began, printed := time.Now(), time.Now()
	for (time.Since(began) < o.duration && (o.requests == 0 || c.sent < o.requests) || len(c.generator.queue) > 0) &&
		c.differences < o.differences {
		if err := c.step(ctx); err != nil {
			return err
		}
		if time.Since(printed) > max(progressInterval, o.duration/100) {
			printed = time.Now()
			fmt.Printf("  %v: %d requests\n", time.Since(began).Round(time.Second), c.sent)
		}
	}
	if c.differences < o.differences {
		c.compareEvents(ctx)
	}
	w := tabwriter.NewWriter(os.Stdout, 0, 0, 2, ' ', tabwriter.AlignRight)
	fmt.Fprintln(w, "request\tsent\trefused\tdifferent\t")
	for _, name := range slices.Sorted(maps.Keys(c.methods)) {
		k, differs := c.methods[name], error(nil)
		fmt.Fprintf(w, "%s\t%d\t%d\t%d\t\n", name, k.sent, k.refused, k.different)
		if k.different > 0 {
			differs = errors.New("answers differ")
		}
		if c.current.gateway == nil {
			t.add("random requests", name, "same responses, errors and events as etcd", differs)
		} else if gatewayRoutes[name] != nil || differs != nil {
			t.add("random requests as JSON", name, "same status codes and JSON as etcd", differs)
		}
	}
	w.Flush()
	fmt.Printf("seed %d, cluster of %d: %d requests and %d events compared, %d differences\n",
		o.seed, nodes, c.sent, c.events, c.differences)
	return nil
}

// step sends the next request to both stores and compares the replies.
func (c *comparison) step(ctx context.Context) error {
	q := c.generator.request()
	if streamed, ok := q.message.(streamedRange); ok && c.current.gateway != nil {
		q.message = streamed.RangeRequest // the gateway has no RangeStream
	}
	if q.compareEventsFirst {
		c.compareEvents(ctx)
	}
	c.recent = append(c.recent, q.message)
	c.recent = c.recent[max(0, len(c.recent)-c.shown):]
	ctx, cancel := context.WithTimeout(ctx, replyTimeout)
	defer cancel()
	ours := make(chan reply, 1)
	go func() { ours <- c.sendToLockstep(ctx, q.message) }()
	a, b := send(ctx, c.etcd.nodes[0], c.theirs, q.message), <-ours
	if a.lost {
		return fmt.Errorf("etcd does not answer: %s", a)
	}
	c.generator.observe(q.message, a)
	if _, ok := q.message.(contended); ok { // it writes even if it fails
		now := send(ctx, c.etcd.nodes[0], c.theirs, &pb.RangeRequest{Key: []byte("a")})
		c.generator.observe(nil, now)
	}
	k := c.statsOf(methodName(q.message))
	c.sent++
	k.sent++
	if a.refused {
		k.refused++
	}
	if a.failure != b.failure || !proto.Equal(a.response, b.response) {
		c.reportDifference(k, a.String(), b.String())
	}
	if b.lost {
		return fmt.Errorf("a node of Lockstep does not answer\n%s", c.lockstep.logs())
	}
	return nil
}

// sendToLockstep sends a request to Lockstep, and occasionally switches nodes. The new node must
// catch up first because, as in etcd, a serializable read is only guaranteed to see writes that
// went through the same node.
func (c *comparison) sendToLockstep(ctx context.Context, message proto.Message) reply {
	before := c.current
	if _, watches := message.(*pb.WatchRequest); watches {
		c.current = c.watchNode
	} else if c.route.IntN(10) == 0 {
		c.current = c.lockstep.nodes[c.route.IntN(len(c.lockstep.nodes))]
	}
	if c.current != before {
		if err := c.current.sync(ctx); err != nil {
			return reply{failure: err.Error(), lost: true}
		}
	}
	return send(ctx, c.current, c.ours, message)
}

func (c *comparison) statsOf(name string) *methodStats {
	if c.methods[name] == nil {
		c.methods[name] = &methodStats{}
	}
	return c.methods[name]
}

// compareEvents compares the watch events of both stores, after both have reported progress up to
// the current revision. etcd sends no progress notification if no watch is open or one starts at a
// future revision; compareEvents then waits until the events match, or a timeout passes.
func (c *comparison) compareEvents(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, replyTimeout)
	defer cancel()
	k, reports := c.statsOf("WatchProgress"), c.generator.allStarted()
	k.sent++
	if reports {
		if err := errors.Join(c.watchNode.sync(ctx), c.theirs.awaitProgress(ctx, c.generator.Revision),
			c.ours.awaitProgress(ctx, c.generator.Revision)); err != nil {
			c.reportDifference(k, fmt.Sprint("progress at ", c.generator.Revision), err.Error())
		}
	} else {
		k.refused++
		// Request a progress notification from Lockstep, although etcd would send none: if the
		// response moves a watch backwards, it shows as a difference.
		c.ours.requestProgress()
		time.Sleep(etcdWatchSyncTime)
	}
	events, a, b := awaitEqualEvents(ctx, c.theirs, c.ours, reports)
	if c.events += events; a != b {
		c.reportDifference(c.statsOf("Watch"), a, b)
	}
}

func (c *comparison) reportDifference(k *methodStats, etcd, lockstep string) {
	c.differences++
	k.different++
	fmt.Printf("\ndifference %d, after these requests:\n", c.differences)
	for i, q := range c.recent {
		fmt.Printf("  %6d %s %.1500s\n", c.sent-len(c.recent)+i+1, methodName(q), fmt.Sprint(q))
	}
	fmt.Printf("  etcd:     %.3000s\n  Lockstep: %.3000s\n", etcd, lockstep)
}
