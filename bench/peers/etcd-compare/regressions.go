package main

import (
	"bytes"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/protobuf/proto"
)

// regressions begin each run. They have every method once, and each difference that was mended.
func regressions() (all []request) {
	a, everything := []byte("a"), []byte{0}
	readAt := func(revision int64) *pb.TxnRequest {
		return &pb.TxnRequest{Success: []*pb.RequestOp{{Request: &pb.RequestOp_RequestRange{RequestRange: &pb.RangeRequest{Key: a, Revision: revision}}}}}
	}
	for _, message := range []proto.Message{
		// The empty store has a revision, and none is compacted.
		readAt(1), readAt(2), streamed{&pb.RangeRequest{Key: a, Revision: 1}}, &pb.HashKVRequest{},
		// A watch may have both filters.
		createRequest(&pb.WatchCreateRequest{Key: a, Filters: []pb.WatchCreateRequest_FilterType{pb.WatchCreateRequest_NOPUT, pb.WatchCreateRequest_NODELETE}}),
		// Keys without their values have no leases either.
		&pb.LeaseGrantRequest{ID: 1, TTL: leaseSeconds}, &pb.PutRequest{Key: a, Lease: 1}, &pb.RangeRequest{Key: a, KeysOnly: true}, &pb.LeaseLeasesRequest{},
		// A negative lease is one that does not exist.
		&pb.PutRequest{Key: a, Lease: -1}, &pb.LeaseRevokeRequest{ID: -1}, &pb.LeaseKeepAliveRequest{ID: -1}, &pb.LeaseTimeToLiveRequest{ID: -1},
		// A stream of an older revision has the store's in its header.
		&pb.PutRequest{Key: a}, streamed{&pb.RangeRequest{Key: a, Revision: 2}},
		// Revisions that the store has no number for are compacted in transactions, too. The end of a compacted watch has no revision.
		&pb.CompactionRequest{Revision: 3}, readAt(1), readAt(-1), createRequest(&pb.WatchCreateRequest{Key: a, StartRevision: 2}),
		&pb.PutRequest{Key: a, Value: make([]byte, 3<<19+1)},
		// A watch from the compacted revision gets its delete, without the previous value.
		&pb.DeleteRangeRequest{Key: a}, &pb.CompactionRequest{Revision: 4, Physical: true}, createRequest(&pb.WatchCreateRequest{Key: a, StartRevision: 4, PrevKv: true}),
		// Nothing comes between fragments.
		createRequest(&pb.WatchCreateRequest{Key: a, RangeEnd: everything, PrevKv: true, Fragment: true}),
		createRequest(&pb.WatchCreateRequest{Key: a, RangeEnd: everything, PrevKv: true}),
	} {
		_, compacts := message.(*pb.CompactionRequest)
		all = append(all, request{message, compacts})
	}
	return append(all, largeRevision(3<<19-100)...)
}

// largeRevision deletes more with one request than a fragment holds, and at 1 MiB more than Lockstep's store returns of a transaction.
func largeRevision(valueBytes int) (all []request) {
	for i := range byte(4) {
		all = append(all, request{message: &pb.PutRequest{Key: []byte{'l', i}, Value: bytes.Repeat([]byte{'0' + i}, valueBytes)}})
	}
	return append(all, request{message: streamed{&pb.RangeRequest{Key: []byte("l"), RangeEnd: []byte("m"), Limit: 3}}},
		request{message: &pb.DeleteRangeRequest{Key: []byte("l"), RangeEnd: []byte("m"), PrevKv: true}})
}
