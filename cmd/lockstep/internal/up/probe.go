package up

import (
	"context"
	"slices"
	"time"

	"github.com/lockstepdb/lockstep/kv/kvpb"
	"google.golang.org/grpc"
	"google.golang.org/grpc/backoff"
)

const (
	// probeInterval is the time between two questions to a node; an event is told at most this late.
	probeInterval = 200 * time.Millisecond
	// probeTimeout is how long a node may take to answer; it answers from memory.
	probeTimeout = time.Second
)

// probeResult is what a probe learned, and of whom.
type probeResult struct {
	id uint64
	observation
}

// probeNode asks a node for its status until ctx ends.
func probeNode(ctx context.Context, n plannedNode, security []grpc.DialOption, answers chan<- probeResult) {
	conn, err := grpc.NewClient(n.GRPC, append(slices.Clip(security), // each probe adds to a list of its own
		grpc.WithConnectParams(grpc.ConnectParams{Backoff: backoff.Config{BaseDelay: probeInterval, Multiplier: 1, MaxDelay: probeInterval}, MinConnectTimeout: probeTimeout}))...)
	if err != nil {
		panic("up: " + err.Error()) // the address is ours and well formed
	}
	defer conn.Close()
	client := kvpb.NewClusterClient(conn)
	tick := time.NewTicker(probeInterval)
	defer tick.Stop()
	for {
		a := probeResult{id: n.ID, observation: fetchStatus(ctx, client)}
		select {
		case answers <- a:
		case <-ctx.Done():
			return
		}
		select {
		case <-tick.C:
		case <-ctx.Done():
			return
		}
	}
}

func fetchStatus(ctx context.Context, client kvpb.ClusterClient) observation {
	ctx, cancel := context.WithTimeout(ctx, probeTimeout)
	defer cancel()
	s, err := client.Status(ctx, &kvpb.StatusRequest{})
	if err != nil {
		return observation{err: err}
	}
	return observation{ready: s.GetReady(), role: s.GetRole(), leader: s.GetLeader(), term: s.GetTerm()}
}
