package etcd

import (
	"context"
	"encoding/binary"
	"hash/crc32"
	"strconv"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/lockstepdb/lockstep/kv"
)

type maintenanceService struct {
	pb.UnimplementedMaintenanceServer
	*service
}

// Version is that of etcd whose API this is. Clients look at it before they use what only later versions have.
const Version = "3.7.4"

const storageVersion = "3.7.0"

func nameOf(id uint64) string { return "node-" + strconv.FormatUint(id, 10) }

// Status describes this node.
func (s maintenanceService) Status(ctx context.Context, _ *pb.StatusRequest) (*pb.StatusResponse, error) {
	s.catchUp(ctx)
	own, size := s.node.Status(), max(1, s.node.Machine().DataBytes()) // clients divide by it
	out := &pb.StatusResponse{Header: s.now(), Version: Version, StorageVersion: storageVersion, Leader: own.Role.Leader, RaftIndex: own.Commit, RaftTerm: own.Role.Term,
		RaftAppliedIndex: own.Applied, DbSize: size, DbSizeInUse: size, DbSizeQuota: own.DataBytesMax, DowngradeInfo: &pb.DowngradeInfo{}}
	for i := range own.Membership.Members {
		out.IsLearner = out.IsLearner || own.Membership.Members[i].ID == own.ID && own.Membership.Members[i].Learner
	}
	if own.Role.Leader == 0 {
		out.Errors = append(out.Errors, "etcdserver: no leader")
	}
	for _, a := range s.alarms() {
		out.Errors = append(out.Errors, a.String())
	}
	return out, nil
}

// alarms are raised while puts are refused for want of room, and go by themselves.
func (s *service) alarms() []*pb.AlarmMember {
	own := s.node.Status()
	m := s.node.Machine()
	margin := min(int64(m.ValueBytesMax()), own.DataBytesMax/16) // the limit itself is never reached: the put that would exceed it is refused
	if own.DiskLow || own.DataBytesMax > 0 && m.DataBytes()+margin >= own.DataBytesMax {
		return []*pb.AlarmMember{{MemberID: own.ID, Alarm: pb.AlarmType_NOSPACE}}
	}
	return nil
}

// Alarm lists this node's alarms. There is nothing to disarm.
func (s maintenanceService) Alarm(_ context.Context, q *pb.AlarmRequest) (*pb.AlarmResponse, error) {
	out := &pb.AlarmResponse{Header: s.now()}
	switch {
	case q.Action == pb.AlarmRequest_ACTIVATE:
		return nil, status.Error(codes.Unimplemented, "etcdserver: Lockstep raises and clears its alarms by itself")
	case q.Action == pb.AlarmRequest_GET && q.Alarm != pb.AlarmType_CORRUPT:
		out.Alarms = s.alarms()
	}
	return out, nil
}

// Defragment has nothing to do: there is no file with holes.
func (s maintenanceService) Defragment(context.Context, *pb.DefragmentRequest) (*pb.DefragmentResponse, error) {
	return &pb.DefragmentResponse{Header: s.now()}, nil
}

// HashKV is equal on nodes that hold the same keys at a revision.
func (s maintenanceService) HashKV(ctx context.Context, q *pb.HashKVRequest) (*pb.HashKVResponse, error) {
	s.catchUp(ctx)
	if err := s.checkRevision(q.Revision); err != nil {
		return nil, err
	}
	m := s.node.Machine()
	at := m.Revision()
	switch {
	case q.Revision > revisionOut(at):
		return nil, rpctypes.ErrGRPCFutureRev
	case q.Revision == 1:
		at = 0
	case q.Revision > 1:
		at = uint64(q.Revision) - 1
	}
	sum, err := s.hash(ctx, at)
	if err != nil {
		return nil, err
	}
	out := &pb.HashKVResponse{Header: s.now(), Hash: sum, HashRevision: revisionOut(at), CompactRevision: -1}
	if floor := m.Compacted(); floor > 0 {
		out.CompactRevision = revisionOut(floor)
	}
	return out, stillServing(m)
}

// Hash is that of the newest revision.
func (s maintenanceService) Hash(ctx context.Context, _ *pb.HashRequest) (*pb.HashResponse, error) {
	at := s.node.Machine().Revision()
	sum, err := s.hash(ctx, at)
	if err != nil {
		return nil, err
	}
	return &pb.HashResponse{Header: s.header(at), Hash: sum}, nil
}

// hash covers all keys at a revision, and not the history, of which nodes may hold more or less at a moment.
func (s *service) hash(ctx context.Context, revision uint64) (uint32, error) {
	h := crc32.New(crc32.MakeTable(crc32.Castagnoli))
	var numbers [48]byte
	err := s.scan(ctx, kv.Range{Key: []byte{0}, End: []byte{0}, Revision: revision}, func(one *kv.KeyValue) bool {
		for at, n := range [...]uint64{uint64(len(one.Key)), uint64(len(one.Value)), one.CreateRevision, one.ModRevision, one.Version, one.Lease} {
			binary.LittleEndian.PutUint64(numbers[8*at:], n)
		}
		h.Write(numbers[:])
		h.Write(one.Key)
		h.Write(one.Value)
		return true
	})
	return h.Sum32(), err
}

// MoveLeader hands leadership to another member.
func (s maintenanceService) MoveLeader(ctx context.Context, q *pb.MoveLeaderRequest) (*pb.MoveLeaderResponse, error) {
	own := s.node.Status()
	if own.Role.Leader != own.ID {
		return nil, rpctypes.ErrGRPCNotLeader
	}
	if q.TargetID == own.ID {
		return &pb.MoveLeaderResponse{Header: s.now()}, nil
	}
	for _, m := range own.Membership.Members {
		if m.ID == q.TargetID && !m.Learner {
			if err := s.node.Transfer(ctx, q.TargetID); err != nil {
				return nil, err
			}
			return &pb.MoveLeaderResponse{Header: s.now()}, nil
		}
	}
	return nil, rpctypes.ErrGRPCBadLeaderTransferee
}
