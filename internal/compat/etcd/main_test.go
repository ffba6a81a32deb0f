// Command etcd-compare checks Lockstep's etcd API against a real etcd, with servers that it starts
// on loopback.
//
// It runs each command of etcdctl and the recipes of clientv3. Then it sends the same random
// requests to etcd and to Lockstep, with one node, with three, and through the JSON gateway. It
// prints the table of docs/etcd.md, and exits with code 1 if it finds a difference.
//
// Like driver-etcd, these checks share no client code with Lockstep. With --only speed it runs a
// benchmark instead, using package bench.
package main

import (
	"context"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"slices"
	"strings"
	"syscall"
	"time"
)

// options holds the command's flags.
type options struct {
	etcd, etcdctl, lockstep, docs string
	module, only                  string
	seed                          uint64
	duration, turn                time.Duration
	requests, differences, shown  int
}

// part is a group of checks that gets its own pair of clusters.
type part struct {
	name  string
	nodes int
	run   func(context.Context, *options, clusterPair, *table) error
}

var parts = []part{
	{"etcdctl", 3, runCommands}, {"recipes", 3, runRecipes}, {"one", 1, runRequests}, {"three", 3, runRequests},
	{"gateway", 3, runGatewayRequests},
}

func main() {
	var o options
	flag.StringVar(&o.etcd, "etcd", "bin/peers/etcd", "the binary of etcd")
	flag.StringVar(&o.etcdctl, "etcdctl", "bin/peers/etcdctl", "the binary of etcdctl")
	flag.StringVar(&o.lockstep, "lockstep", "bin/lockstep", "the binary of Lockstep")
	flag.StringVar(&o.docs, "docs", "", "a page that must hold the table")
	flag.StringVar(&o.module, "module", "bench/peers", "the Go module in which clientv3's examples are built")
	flag.StringVar(&o.only, "only", "", "run one part: etcdctl, recipes, random requests to one or three nodes "+
		"or through the gateway, or examples or speed, which run in no other way")
	flag.Uint64Var(&o.seed, "seed", 1, "what the random requests are made from")
	flag.DurationVar(&o.duration, "for", 30*time.Second, "how long to send them in each part")
	flag.DurationVar(&o.turn, "turn", 1500*time.Millisecond,
		"with --only speed: how long a store is measured at a time")
	flag.IntVar(&o.requests, "requests", 0, "stop after this many, or a quarter of that through the gateway; 0 is no bound")
	flag.IntVar(&o.differences, "differences", 1,
		"stop after this many differences; those after the first may follow from it")
	flag.IntVar(&o.shown, "show", 25, "how many requests before a difference are printed")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	err := run(ctx, &o)
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "etcd-compare:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context, o *options) error {
	if o.only == "speed" {
		return withPair(ctx, o, 3, func(p clusterPair) error { return runSpeed(ctx, o, p) })
	}
	chosen := slices.DeleteFunc(slices.Clone(parts), func(p part) bool { return o.only != "" && o.only != p.name })
	if o.only == "examples" { // only on request, since it downloads and compiles a module
		chosen = []part{{o.only, 3, runExamples}}
	}
	if len(chosen) == 0 {
		return fmt.Errorf("--only %s: use etcdctl, recipes, examples, speed, one, three or gateway", o.only)
	}
	var t table
	for _, part := range chosen {
		fmt.Printf("running part %q\n", part.name)
		if err := withPair(ctx, o, part.nodes, func(p clusterPair) error {
			return part.run(ctx, o, p, &t)
		}); err != nil {
			return err
		}
	}
	fmt.Print("\n", &t)
	if t.failures > 0 {
		return fmt.Errorf("%d checks failed: see above", t.failures)
	}
	if o.docs == "" || o.only != "" {
		return nil
	}
	page, err := os.ReadFile(o.docs)
	if err == nil && !strings.Contains(string(page), t.String()) {
		err = fmt.Errorf("%s has another table: replace it by the one above", o.docs)
	}
	return err
}
