package driver

import (
	"context"
	"sync/atomic"
	"time"

	"github.com/lockstepdb/lockstep/bench/load"
	"github.com/lockstepdb/lockstep/bench/workload"
	"github.com/lockstepdb/lockstep/internal/harness/store"
	"github.com/lockstepdb/lockstep/linearizability/history"
)

// httpClient uses any store with PUT, GET and DELETE of /v1/KEY. Where a redirect leads, the next operations go at once.
type httpClient struct {
	store   store.HTTP
	conns   *httpConns
	timeout time.Duration
	hosts   []string
	host    atomic.Pointer[string]
	next    atomic.Uint32 // index of the host to try when this one fails
}

func openHTTP(nodes []Address, timeout time.Duration) (Client, error) {
	return newHTTP(nodes, timeout, false), nil
}

func openLockstepHTTP(nodes []Address, timeout time.Duration) (Client, error) {
	return newHTTP(nodes, timeout, true), nil
}

func newHTTP(nodes []Address, timeout time.Duration, revisions bool) *httpClient {
	conns := &httpConns{timeout: timeout}
	h := &httpClient{timeout: timeout, conns: conns, store: store.HTTP{Dialect: store.Dialect{Revisions: revisions}, Transport: conns}}
	for _, n := range nodes {
		h.hosts = append(h.hosts, n.HTTP)
	}
	h.host.Store(&h.hosts[0])
	return h
}

func (h *httpClient) Close() error {
	h.conns.close()
	return nil
}

// Do sends the operation to the node that answered last.
func (h *httpClient) Do(ctx context.Context, o *workload.Operation) load.Answer {
	ctx, cancel := context.WithTimeout(ctx, h.timeout)
	defer cancel()
	host := h.host.Load()
	r := h.store.Do(ctx, *host, &store.Request{Kind: o.Kind, Key: o.Key, Value: o.Value}, nil)
	switch {
	case r.Outcome != history.Done: // another node, unless another worker has seen to that
		h.host.CompareAndSwap(host, &h.hosts[int(h.next.Add(1))%len(h.hosts)])
	case r.Host != *host:
		h.host.CompareAndSwap(host, &r.Host)
	}
	return r.Answer
}
