package grpcapi

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/replica"
	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
	"github.com/lockstepdb/lockstep/kv/kvpb"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

// Backup streams a snapshot file. Followers serve it too, even without Options.FollowerReads.
func (c clusterService) Backup(q *kvpb.BackupRequest, stream grpc.ServerStreamingServer[kvpb.BackupResponse]) error {
	s, ctx := c.s, stream.Context()
	// Backend.Status has the applied index too, but may lag behind acknowledged writes.
	index := s.Backend.Machine().Applied()
	switch q.Consistency {
	case kvpb.Consistency_CONSISTENCY_STALE:
	case kvpb.Consistency_CONSISTENCY_LINEARIZABLE:
		var err error
		if index, err = s.readBarrier(ctx, service.MethodBackup); err != nil {
			return err
		}
	default:
		return s.fail(ctx, failConsistency)
	}
	return s.sendBackup(ctx, index, stream.Send)
}

// backupDetails explains the reasons that have another cause for a backup than for a write.
var backupDetails = map[cluster.Reason]string{
	cluster.ReasonOverloaded: fmt.Sprintf("a node serves %d backups at a time (no setting raises this limit), "+
		"and none while it refuses other requests: wait, or use another node", replica.BackupsMax),
	cluster.ReasonDiskFull: "a backup needs space and an inode for a copy of the data, and this node could " +
		"not write one: see its log, or use another node",
}

// sendBackup streams the raw bytes of a snapshot file that includes the log index, and verifies
// each chunk before it sends it. The first message also has the file's size.
func (s *Server) sendBackup(ctx context.Context, index uint64, send func(*kvpb.BackupResponse) error) error {
	file, err := s.Backend.Backup(ctx, index)
	if r, ok := errors.AsType[*cluster.Rejection](err); ok && backupDetails[r.Reason] != "" {
		return s.fail(ctx, service.RefusalFor(r.Reason).WithDetail(backupDetails[r.Reason]))
	}
	if err != nil {
		return s.rejectionError(ctx, err, "")
	}
	defer file.Close()
	r := &kvpb.BackupResponse{Data: bytes.Clone(file.Raw()), TotalBytes: uint64(file.Bytes())}
	for {
		if err := send(r); err != nil {
			return err
		}
		_, err := file.Next()
		if err != nil && !errors.Is(err, io.EOF) {
			return status.Error(codes.DataLoss, err.Error())
		}
		// a copy, since gRPC may read the message after Send
		r = &kvpb.BackupResponse{Data: bytes.Clone(file.Raw())}
		if err != nil {
			return send(r)
		}
	}
}
