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

// comparison is one run of random requests. It compares responses, the codes and texts of errors, and the events of watches, except what can't be equal: ids of
// clusters and members, terms, hashes, and the time that leases have left. Requests depend on the seed and on etcd's answers alone, so a seed repeats a run.
type comparison struct {
	pair
	at, watched  *node // of Lockstep: where requests go now, and where the watches are
	route        *rand.Rand
	theirs, ours *watches
	next         *requests
	before       []proto.Message // the last requests
	kinds        map[string]*kind

	shown                     int
	sent, events, differences int
}

// kind counts the requests of a method.
type kind struct{ sent, refused, different int }

func runRequests(ctx context.Context, o *options, p pair, t *table) (err error) {
	nodes := len(p.lockstep.nodes)
	c := &comparison{pair: p, at: p.lockstep.nodes[0], watched: p.lockstep.follower(ctx), route: rand.New(rand.NewPCG(o.seed, 0)),
		next: newRequests(o.seed, uint64(nodes)), shown: o.shown, kinds: map[string]*kind{}}
	if c.theirs, err = newWatches(ctx, p.etcd.nodes[0], false); err != nil {
		return err
	}
	if c.ours, err = newWatches(ctx, c.watched, true); err != nil {
		return err
	}
	began, printed := time.Now(), time.Now()
	for (time.Since(began) < o.lasts && (o.requests == 0 || c.sent < o.requests) || len(c.next.queue) > 0) && c.differences < o.differences {
		if err := c.step(ctx); err != nil {
			return err
		}
		if time.Since(printed) > max(progressInterval, o.lasts/100) {
			printed = time.Now()
			fmt.Printf("  %v: %d requests\n", time.Since(began).Round(time.Second), c.sent)
		}
	}
	if c.differences < o.differences {
		c.settle(ctx)
	}
	w := tabwriter.NewWriter(os.Stdout, 0, 0, 2, ' ', tabwriter.AlignRight)
	fmt.Fprintln(w, "request\tsent\trefused\tdifferent\t")
	for _, name := range slices.Sorted(maps.Keys(c.kinds)) {
		k, differs := c.kinds[name], error(nil)
		fmt.Fprintf(w, "%s\t%d\t%d\t%d\t\n", name, k.sent, k.refused, k.different)
		if k.different > 0 {
			differs = errors.New("answers differ")
		}
		t.add("random requests", name, "same responses, errors and events as etcd", differs)
	}
	w.Flush()
	fmt.Printf("seed %d, cluster of %d: %d requests and %d events compared, %d differences\n", o.seed, nodes, c.sent, c.events, c.differences)
	return nil
}

// step sends one request to both.
func (c *comparison) step(ctx context.Context) error {
	q := c.next.request()
	if q.settles {
		c.settle(ctx)
	}
	c.before = append(c.before, q.message)
	c.before = c.before[max(0, len(c.before)-c.shown):]
	ctx, cancel := context.WithTimeout(ctx, answerTimeout)
	defer cancel()
	ours := make(chan answer, 1)
	go func() { ours <- c.askLockstep(ctx, q.message) }()
	a, b := ask(ctx, c.etcd.nodes[0], c.theirs, q.message), <-ours
	if a.lost {
		return fmt.Errorf("etcd does not answer: %s", a)
	}
	c.next.learn(q.message, a)
	k := c.of(nameOf(q.message))
	c.sent++
	k.sent++
	if a.refused {
		k.refused++
	}
	if a.failure != b.failure || !proto.Equal(a.response, b.response) {
		c.differ(k, a.String(), b.String())
	}
	if b.lost {
		return fmt.Errorf("a node of Lockstep does not answer\n%s", c.lockstep.logs())
	}
	return nil
}

// askLockstep changes the node now and then. The next one catches up first: as in etcd, only writes through the same node are visible to serializable reads at once.
func (c *comparison) askLockstep(ctx context.Context, message proto.Message) answer {
	before := c.at
	if _, watches := message.(*pb.WatchRequest); watches {
		c.at = c.watched
	} else if c.route.IntN(10) == 0 {
		c.at = c.lockstep.nodes[c.route.IntN(len(c.lockstep.nodes))]
	}
	if c.at != before {
		if err := c.at.sync(ctx); err != nil {
			return answer{failure: err.Error(), lost: true}
		}
	}
	return ask(ctx, c.at, c.ours, message)
}

func (c *comparison) of(name string) *kind {
	if c.kinds[name] == nil {
		c.kinds[name] = &kind{}
	}
	return c.kinds[name]
}

// settle compares the events that both have sent when they report progress. Where etcd reports none, it waits for them.
func (c *comparison) settle(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, answerTimeout)
	defer cancel()
	k, reports := c.of("WatchProgress"), c.next.allStarted()
	k.sent++
	if reports {
		if err := errors.Join(c.watched.sync(ctx), c.theirs.awaitProgress(ctx, c.next.revision), c.ours.awaitProgress(ctx, c.next.revision)); err != nil {
			c.differ(k, fmt.Sprint("progress at ", c.next.revision), err.Error())
		}
	} else {
		k.refused++
		c.ours.requestProgress() // a response that sets a watch back counts as an event
		time.Sleep(quiet)
	}
	events, a, b := settled(ctx, c.theirs, c.ours, reports)
	if c.events += events; a != b {
		c.differ(c.of("Watch"), a, b)
	}
}

func (c *comparison) differ(k *kind, etcd, lockstep string) {
	c.differences++
	k.different++
	fmt.Printf("\ndifference %d, after these requests:\n", c.differences)
	for i, q := range c.before {
		fmt.Printf("  %6d %s %.1500s\n", c.sent-len(c.before)+i+1, nameOf(q), fmt.Sprint(q))
	}
	fmt.Printf("  etcd:     %.3000s\n  Lockstep: %.3000s\n", etcd, lockstep)
}
