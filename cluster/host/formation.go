package host

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/lockstepdb/lockstep/cluster/transport"
	"github.com/lockstepdb/lockstep/kv"
)

// formation bootstraps a new cluster: it waits until every founding node has recorded the instance
// (the random id of the data directory) of every other one. The package comment explains why.
type formation struct {
	host *Host
	id   *identity

	mu sync.Mutex
	// confirmed holds the founding nodes whose handshake listed the same data directory ids
	// (instances) for all founding nodes as this node has recorded.
	confirmed map[uint64]bool
	errors    map[uint64]string // why each other node is not confirmed yet
	// metCounts holds, for each node, how many founding nodes' data directory ids that node had
	// recorded at its last handshake.
	metCounts map[uint64]int
	// retries has a channel for each other founding node, which ends the backoff before the next
	// handshake with it. The map never changes.
	retries map[uint64]chan struct{}
	// version is the newest version of the log's commands that this node and all nodes in the field
	// confirmed support. It is constant once all founding nodes are confirmed.
	version uint64

	fatal chan error // capacity 1
}

// newFormation returns a formation with a retry channel for each other founding node.
func newFormation(h *Host) *formation {
	f := &formation{host: h, id: h.identity, version: kv.BatchVersion, confirmed: map[uint64]bool{},
		errors: map[uint64]string{}, metCounts: map[uint64]int{}, retries: map[uint64]chan struct{}{},
		fatal: make(chan error, 1)}
	for _, p := range h.identity.founders {
		if p.Node != h.identity.own.Node {
			f.retries[p.Node] = make(chan struct{}, 1)
		}
	}
	return f
}

// run returns once this node has durably recorded that the cluster is formed.
func (f *formation) run(ctx context.Context) error {
	if f.id.formed {
		return nil
	}
	if err := f.id.meetSelf(); err != nil {
		return err
	}
	ctx, cancel := context.WithCancel(ctx)
	var meeting sync.WaitGroup
	defer meeting.Wait()
	defer cancel()
	for _, p := range f.id.founders {
		if p.Node != f.id.own.Node {
			meeting.Go(func() { f.meetFounder(ctx, p) })
		}
	}
	if err := f.wait(ctx); err != nil {
		return err
	}
	// A restored cluster keeps the version of its backup, because restoring a backup is the way to
	// downgrade to an earlier release.
	if f.id.own.Restored == "" {
		if err := f.host.store.SetFoundingVersion(kv.BatchVersion); err != nil {
			return err
		}
		if err := f.host.store.SetFoundersVersion(f.version); err != nil {
			return err
		}
	}
	return f.id.form()
}

// wait returns nil once every other founding node has reported the same complete list of data
// directory ids as this node, and periodically logs the nodes that have not. It returns an error if
// ctx ends or a node permanently refuses this one.
func (f *formation) wait(ctx context.Context) error {
	progress := time.NewTicker(progressInterval)
	defer progress.Stop()
	check := time.NewTicker(drainInterval)
	defer check.Stop()
	for {
		select {
		case <-ctx.Done():
			return ctx.Err()
		case err := <-f.fatal:
			return err
		case <-progress.C:
			f.host.log.Info("waiting for founding nodes", "for", f.describeMissing())
		case <-check.C:
			if f.isComplete() {
				return nil
			}
		}
	}
}

func (f *formation) isComplete() bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	return len(f.confirmed) == len(f.retries)
}

// describeMissing lists, for the log, the founding nodes that have not yet agreed with this node in
// a handshake, each with the reason.
func (f *formation) describeMissing() string {
	f.mu.Lock()
	defer f.mu.Unlock()
	var out []string
	for id := range f.retries {
		if !f.confirmed[id] {
			out = append(out, fmt.Sprintf("node %d (%s)", id, f.errors[id]))
		}
	}
	slices.Sort(out)
	return strings.Join(out, "; ")
}

// meetFounder repeats the handshake with the founding node p, with backoff, until both nodes have
// recorded the same data directory ids for all founding nodes, p permanently refuses this node, or
// ctx ends.
func (f *formation) meetFounder(ctx context.Context, p Peer) {
	for wait := meetIntervalMin; ; wait = min(2*wait, meetIntervalMax) {
		hello, err := f.host.transport.Meet(ctx, p.Node, p.Peer)
		if f.recordHandshake(p.Node, hello, err) {
			return
		}
		select {
		case <-ctx.Done():
			return
		case <-f.retries[p.Node]:
			wait = meetIntervalMin
		case <-time.After(wait):
		}
	}
}

// recordHandshake records the result of a handshake with a founding node. It returns true if no
// retry is needed: that node has recorded the same data directory ids for all founding nodes as
// this one, or has permanently refused this node.
func (f *formation) recordHandshake(node uint64, hello transport.Hello, err error) bool {
	if r := (*transport.Refusal)(nil); errors.As(err, &r) && r.Node == f.id.own.Node &&
		(r.Code == transport.RefusedInstance || r.Code == transport.RefusedRemoved) {
		f.abort(r)
		return true
	}
	agreed := err == nil && f.id.agreesWith(hello)
	f.mu.Lock()
	defer f.mu.Unlock()
	switch {
	case agreed:
		f.confirmed[node] = true
		f.version = min(f.version, hello.Commands.Newest)
	case err != nil:
		f.errors[node] = err.Error()
	default:
		f.errors[node] = "it has not met all others yet"
	}
	return agreed
}

// abort ends the bootstrap of the cluster with the error r, because another node knows this node's
// id with a different data directory, or as removed.
func (f *formation) abort(r *transport.Refusal) {
	select {
	case f.fatal <- r:
	default:
	}
}

// retryNow ends the backoff before the next handshake with the sender of h, if the number of
// founding nodes that the sender has recorded has changed since its last handshake. Retrying after
// every handshake would make two nodes trigger each other for as long as they wait for a third.
func (f *formation) retryNow(h transport.Hello) {
	f.mu.Lock()
	changed := f.metCounts[h.Node] != len(h.Met)
	f.metCounts[h.Node] = len(h.Met)
	f.mu.Unlock()
	if c, ok := f.retries[h.Node]; ok && changed {
		select {
		case c <- struct{}{}:
		default:
		}
	}
}

// meetSelf adds this node's own data directory id to the list that it keeps of the founding nodes'
// ids, so that the lists of all founding nodes can be compared directly.
func (i *identity) meetSelf() error {
	i.mu.Lock()
	defer i.mu.Unlock()
	if err := i.store.Meet(i.own.Node, i.own.Instance); err != nil {
		return err
	}
	i.readMet()
	return nil
}

// agreesWith reports whether this node has recorded the data directory ids (instances) of all
// founding nodes, and the peer's handshake h lists the same ones.
func (i *identity) agreesWith(h transport.Hello) bool {
	i.mu.Lock()
	defer i.mu.Unlock()
	return len(i.met) == len(i.founders) && slices.Equal(i.met, h.Met)
}

// form durably records the founding membership.
func (i *identity) form() error {
	i.mu.Lock()
	defer i.mu.Unlock()
	m := membershipOf(i.founders, i.met)
	if err := i.store.Form(m); err != nil {
		return err
	}
	i.formed, i.membership = true, m
	return nil
}
