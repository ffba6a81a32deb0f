package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/lockstepdb/lockstep/internal/harness/launch"
	"github.com/lockstepdb/lockstep/internal/harness/parallel"
	"github.com/lockstepdb/lockstep/internal/lib/wait"
)

const (
	valueBytes = 1 << 10
	listPause  = 2 * time.Second
	// keepEvery exempts every ninth object from being deleted. It is odd because the objects
	// alternate between two resource types, and some of each should remain.
	keepEvery = 9
)

// faultsResult is the output of the command "faults".
type faultsResult struct {
	Store         string    `json:"store"`
	Seconds       float64   `json:"seconds"`
	LeaderKills   int64     `json:"leader_kills"`
	FollowerKills int64     `json:"follower_kills"`
	ClusterKills  int64     `json:"cluster_kills"`
	Retried       int64     `json:"retried_writes"`
	Resources     []verdict `json:"resources"`
	Contradiction string    `json:"contradiction,omitempty"` // the error that stopped the run
}

// runFaults implements the command "faults".
func runFaults(ctx context.Context, o options) (_ result, err error) {
	// Frequent snapshots and a short log make nodes restart from snapshots and receive them from
	// the leader.
	flags := []string{"--raft-snapshot-entries", "500", "--raft-tail-entries", "50"}
	if o.store == etcd {
		flags = []string{"--snapshot-count", "500", "--snapshot-catchup-entries", "50"}
	}
	c, err := startCluster(ctx, o, flags...)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, c.Kill()) }()
	api, err := startAPIServer(ctx, o, c.Addresses("http://"), "--watch-cache-sizes", podTemplates.name+"#0",
		"--etcd-compaction-interval", "20s")
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, api.Kill()) }()

	var recorders []*recorder
	for _, resource := range []resource{configMaps, podTemplates} {
		r := &recorder{api: &api.client, history: history{resource: resource, writes: map[string][]event{}}}
		if err := r.list(ctx); err != nil {
			return nil, err
		}
		r.position.Store(r.lists[0].version)
		recorders = append(recorders, r)
	}
	var n nemesis
	err = runWorkload(ctx, o, c, &n, recorders)
	out := &faultsResult{
		Store: o.store, LeaderKills: n.leaders.Load(), FollowerKills: n.followers.Load(),
		ClusterKills: n.clusters.Load(),
	}
	for _, r := range recorders {
		out.Retried += r.retried.Load()
	}
	defer func() { out.Seconds = time.Since(startTime).Seconds() }()
	if errors.Is(err, errContradiction) {
		out.Contradiction = err.Error()
		return out, nil
	}
	if err != nil {
		return nil, err
	}

	logProgress("restarting kube-apiserver, so that the last lists come from the store")
	if err := api.restart(ctx); err != nil {
		return nil, err
	}
	for _, r := range recorders {
		if err := r.list(ctx); err != nil {
			return nil, err
		}
		out.Resources = append(out.Resources, r.verify())
	}
	return out, nil
}

// runWorkload runs writers, watchers, listers and the nemesis. The first error stops all of them.
func runWorkload(ctx context.Context, o options, c *launch.Cluster, n *nemesis, recorders []*recorder) error {
	var background sync.WaitGroup
	defer background.Wait()
	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	check := func(err error) {
		if err != nil {
			stop(err)
		}
	}
	for _, r := range recorders {
		background.Go(func() { check(r.watch(ctx)) })
		background.Go(func() {
			for wait.For(ctx, listPause) {
				check(r.list(ctx))
			}
		})
	}
	faults, heal := context.WithCancel(ctx)
	var killing sync.WaitGroup
	killing.Go(func() { check(n.run(faults, c)) })

	end := time.Now().Add(o.duration)
	for round := 1; ctx.Err() == nil && (time.Now().Before(end) || n.clusters.Load() == 0); round++ {
		logProgress("round %d: creating, updating and deleting %d objects", round, o.objects)
		for _, kind := range []eventKind{added, modified, deleted} {
			check(parallel.For(ctx, o.workers, o.objects, func(_, i int) error {
				r, bytes := recorders[i%len(recorders)], valueBytes
				if i < len(recorders) {
					bytes = r.valueBytesMax
				}
				if kind != deleted || i%keepEvery != keepEvery-1 {
					// The error goes to check instead of being returned, because check also cancels
					// the other workers' writes, which may be retrying.
					check(r.write(ctx, kind, fmt.Sprintf("round-%d-%d", round, i), bytes))
				}
				return nil
			}))
		}
	}
	heal()
	killing.Wait()
	for _, r := range recorders {
		check(r.drain(ctx))
	}
	return context.Cause(ctx)
}

func (r *faultsResult) passed() bool {
	return r.Contradiction == "" && !slices.ContainsFunc(r.Resources, func(v verdict) bool {
		return len(v.Violations) > 0
	})
}

func (r *faultsResult) String() string {
	var b strings.Builder
	const row = "%-13v %8v %8v %8v %9v %6v\n"
	if len(r.Resources) > 0 {
		fmt.Fprintf(&b, row, "resource", "objects", "writes", "events", "relisted", "lists")
	}
	relisted := 0
	for _, v := range r.Resources {
		relisted += v.Relisted
		fmt.Fprintf(&b, row, v.Resource, v.Objects, v.Writes, v.Events, v.Relisted, v.Lists)
		for _, text := range v.Violations {
			fmt.Fprintln(&b, " ", text)
		}
	}
	fmt.Fprintf(&b, "kills: %d of the leader, %d of a follower, %d of all nodes; %d writes were retried\n",
		r.LeaderKills, r.FollowerKills, r.ClusterKills, r.Retried)
	if r.passed() {
		fmt.Fprintf(&b, "%s passed in %.0f s: no watch event was lost apart from %d writes that only a relist "+
			"covered, and no object changed without a version\n",
			r.Store, r.Seconds, relisted)
	} else {
		fmt.Fprintf(&b, "%s FAILED after %.0f s. %s\n", r.Store, r.Seconds, r.Contradiction)
	}
	return b.String()
}
