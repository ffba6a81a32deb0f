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
// of every other one. The package comment explains why.
type formation struct {
	host *Host
	id   *identity

	mu sync.Mutex
	// confirmed holds the nodes that reported the same complete list of instances as this node.
	confirmed map[uint64]bool
	errors    map[uint64]string // why each other node is not confirmed yet
	// metCounts holds, for each node, how many founding nodes it had recorded at its last
	// handshake.
	metCounts map[uint64]int
	// retries has a channel for each other founding node, which ends the backoff before the next
	// handshake with it. The map never changes.
	retries map[uint64]chan struct{}
	// version is the newest version of commands that all confirmed nodes support. It is constant
	// once all are confirmed.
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

// wait returns once all other founding nodes are confirmed, and periodically logs the missing ones.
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

// describeMissing lists the unconfirmed nodes, each with the reason.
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

// meetFounder repeats the handshake with one founding node, with backoff, until that node is
// confirmed.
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

// recordHandshake records the result of a handshake. It returns true if no retry is needed: the
// node is confirmed, or has permanently refused this node.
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

// abort fails the formation, because the other nodes know an earlier instance of this node or have
// removed its id.
func (f *formation) abort(r *transport.Refusal) {
	select {
	case f.fatal <- r:
	default:
	}
}

// retryNow ends the backoff for the sender of h if that node has recorded more instances since its
// last handshake. Retrying after every handshake would make two nodes trigger each other for as
// long as they wait for a third.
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

// meetSelf records this node's own instance, so that the lists of all founding nodes can be
// compared directly.
func (i *identity) meetSelf() error {
	i.mu.Lock()
	defer i.mu.Unlock()
	if err := i.store.Meet(i.own.Node, i.own.Instance); err != nil {
		return err
	}
	i.readMet()
	return nil
}

// agreesWith reports whether this node and the peer have recorded the same instances for all
// founding nodes.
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
