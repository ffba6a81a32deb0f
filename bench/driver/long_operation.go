package driver

import (
	"context"
	"errors"
	"io"
	"math"

	etcdpb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc"
)

// LongOperator is a Client with operations whose duration grows with the store. Each discards what
// it reads.
type LongOperator interface {
	Client
	// ReadBackup reads a backup from one node.
	ReadBackup(ctx context.Context) error
	// ListPrefix reads all keys that have the prefix, with their values. The keys must be text.
	ListPrefix(ctx context.Context, prefix []byte) error
	// CompactAll discards the history before the newest revision.
	CompactAll(ctx context.Context) error
}

var _, _ LongOperator = (*lockstepClient)(nil), (*etcdClient)(nil)

func (l lockstepClient) ReadBackup(ctx context.Context) error {
	return l.Client.Backup(ctx, io.Discard, nil)
}

func (l lockstepClient) ListPrefix(ctx context.Context, prefix []byte) error {
	for _, err := range l.Client.List(ctx, prefix) {
		if err != nil {
			return err
		}
	}
	return nil
}

func (l lockstepClient) CompactAll(ctx context.Context) error {
	_, err := l.Client.Compact(ctx, 0)
	return err
}

// nextNode returns the connections in turn.
func (e *etcdClient) nextNode() *grpc.ClientConn {
	return e.connections[int(e.next.Add(1))%len(e.connections)]
}

func (e *etcdClient) ReadBackup(ctx context.Context) error {
	stream, err := etcdpb.NewMaintenanceClient(e.nextNode()).Snapshot(ctx, &etcdpb.SnapshotRequest{})
	for err == nil {
		_, err = stream.Recv()
	}
	if errors.Is(err, io.EOF) {
		return nil
	}
	return err
}

func (e *etcdClient) ListPrefix(ctx context.Context, prefix []byte) error {
	q := &etcdpb.RangeRequest{Key: prefix, RangeEnd: []byte(string(prefix) + "\xff")}
	_, err := etcdpb.NewKVClient(e.nextNode()).Range(ctx, q, grpc.MaxCallRecvMsgSize(math.MaxInt32))
	return err
}

func (e *etcdClient) CompactAll(ctx context.Context) error {
	c := etcdpb.NewKVClient(e.nextNode())
	r, err := c.Range(ctx, &etcdpb.RangeRequest{Key: []byte{0}})
	if err == nil {
		_, err = c.Compact(ctx, &etcdpb.CompactionRequest{Revision: r.GetHeader().GetRevision()})
	}
	if errors.Is(err, rpctypes.ErrGRPCCompacted) { // nothing was written since the last compaction
		return nil
	}
	return err
}
