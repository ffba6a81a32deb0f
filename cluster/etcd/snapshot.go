package etcd

import (
	"crypto/sha256"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"
)

// sectorBytes is the unit of etcd's snapshots. Its clients keep a snapshot only if it consists of
// complete sectors followed by a SHA-256.
const sectorBytes = 512

// Snapshot sends a Lockstep backup, padded with zeros and followed by its hash. `lockstep restore`
// can read the result; etcdutl can after `lockstep export etcd`.
func (s maintenanceService) Snapshot(
	_ *pb.SnapshotRequest, stream grpc.ServerStreamingServer[pb.SnapshotResponse],
) error {
	hash := sha256.New()
	var remaining uint64
	send := func(blob []byte) error {
		hash.Write(blob)
		remaining -= min(remaining, uint64(len(blob)))
		return stream.Send(&pb.SnapshotResponse{
			Header: s.currentHeader(), RemainingBytes: remaining, Blob: blob, Version: MinorVersion,
		})
	}
	err := s.node.Backup(stream.Context(), func(part []byte, total uint64) error {
		remaining += (total + sectorBytes - 1) / sectorBytes * sectorBytes
		return send(part)
	})
	if err == nil && remaining > 0 {
		err = send(make([]byte, remaining))
	}
	if err != nil {
		return err
	}
	return send(hash.Sum(nil))
}
