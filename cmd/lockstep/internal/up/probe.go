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
	// probeInterval is the time between two status requests to a node. It is also the usual delay
	// until `lockstep up` reports a change, such as a new leader.
	probeInterval = 200 * time.Millisecond
	// probeTimeout limits a status request. It can be short, because a node responds from memory.
	probeTimeout = time.Second
)

// probeResult is the result of one status request, together with the id of the node that was asked.
type probeResult struct {
	id uint64
	observation
}

// probeNode polls the status of a node, and sends each result on the channel `answers`, until ctx
// is canceled. security holds the credentials for the connection.
func probeNode(ctx context.Context, n plannedNode, security []grpc.DialOption, answers chan<- probeResult) {
	// Clip makes append copy `security`, which the goroutines of all nodes share.
	conn, err := grpc.NewClient(n.GRPC, append(slices.Clip(security),
		grpc.WithConnectParams(grpc.ConnectParams{
			Backoff:           backoff.Config{BaseDelay: probeInterval, Multiplier: 1, MaxDelay: probeInterval},
			MinConnectTimeout: probeTimeout,
		}))...)
	if err != nil {
		panic("up: " + err.Error()) // unreachable: this package has built the address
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
	return observation{
		ready: s.GetReady(), role: s.GetRole(), leader: s.GetLeader(), term: s.GetTerm(), waiting: s.GetWaiting(),
	}
}
