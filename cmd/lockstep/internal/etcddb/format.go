// Package etcddb converts between Lockstep's state and the database of etcd 3.4 to 3.7.
// docs/format/etcd.md describes the file.
//
// Open verifies a file and finds its newest keys, Source.Load converts them, and Export writes a
// file. Errors carry their exit codes.
//
// There is no copying from a running etcd with a watch, since importing a gigabyte takes seconds.
package etcddb

import (
	"encoding/binary"
	"errors"
	"os"

	"go.etcd.io/bbolt"
	"golang.org/x/sys/unix"
	"google.golang.org/protobuf/encoding/protowire"
)

// The buckets that this package reads, and their keys.
const (
	keyBucket     = "key"
	leaseBucket   = "lease"
	metaBucket    = "meta"
	clusterBucket = "cluster"
	authBucket    = "auth"
	usersBucket   = "authUsers"
	rolesBucket   = "authRoles"

	scheduledCompactKey = "scheduledCompactRev"
	finishedCompactKey  = "finishedCompactRev"
	consistentIndexKey  = "consistent_index"
	termKey             = "term" // from etcd 3.5 on
	clusterVersionKey   = "clusterVersion"
	authEnabledKey      = "authEnabled"
)

// allBuckets are the buckets of every database of etcd.
var allBuckets = []string{
	keyBucket, leaseBucket, metaBucket, clusterBucket, authBucket, usersBucket, rolesBucket,
	"alarm", "members", "members_removed",
}

// Progress is called with the bytes that a phase has processed so far, and their total.
type Progress = func(phase string, done, of int64)

// revision identifies a write: main is the store's revision, and sub counts the writes within it.
type revision struct{ main, sub int64 }

const (
	revisionBytes   = 8 + 1 + 8
	tombstoneSuffix = 't'
)

func (r revision) append(dst []byte) []byte {
	dst = append(binary.BigEndian.AppendUint64(dst, uint64(r.main)), '_')
	return binary.BigEndian.AppendUint64(dst, uint64(r.sub))
}

// parseRevision decodes a key of the bucket "key", or a compaction mark.
func parseRevision(b []byte) (r revision, tombstone bool, err error) {
	tombstone = len(b) == revisionBytes+1 && b[revisionBytes] == tombstoneSuffix
	if len(b) != revisionBytes && !tombstone || b[8] != '_' {
		return r, false, errors.New("a revision is malformed")
	}
	r = revision{int64(binary.BigEndian.Uint64(b)), int64(binary.BigEndian.Uint64(b[9:]))}
	if r.main < 0 || r.sub < 0 {
		return r, false, errors.New("a revision is negative")
	}
	return r, tombstone, nil
}

// record is etcd's message KeyValue. It has a decoder of its own because the generated one copies
// every value, also those of the history, and accepts unknown fields, which here mean damage.
type record struct {
	key, value                                  []byte
	createRevision, modRevision, version, lease int64
}

// fields returns pointers to the fields of a message, by field number from 1.
func (r *record) fields() [6]field {
	return [...]field{
		{bytes: &r.key}, {number: &r.createRevision}, {number: &r.modRevision}, {number: &r.version},
		{bytes: &r.value}, {number: &r.lease},
	}
}

// lease is a value of the bucket "lease". Times are in seconds. remainingTTL is 0 unless etcd has
// checkpointed the lease.
type lease struct{ id, ttl, remainingTTL int64 }

func (l *lease) fields() [3]field {
	return [...]field{{number: &l.id}, {number: &l.ttl}, {number: &l.remainingTTL}}
}

// field points to a field of a protobuf message. One of the pointers is nil.
type field struct {
	number *int64
	bytes  *[]byte
}

var errMalformed = errors.New("its encoding is malformed")

// decode sets the fields that b has. Byte fields point into b.
func decode(b []byte, fields []field) error {
	for last := protowire.Number(0); len(b) > 0; {
		number, kind, n := protowire.ConsumeTag(b)
		if n < 0 || number <= last || int(number) > len(fields) {
			return errMalformed
		}
		b, last = b[n:], number
		switch f := fields[number-1]; {
		case kind == protowire.VarintType && f.number != nil:
			var v uint64
			v, n = protowire.ConsumeVarint(b)
			*f.number = int64(v)
		case kind == protowire.BytesType && f.bytes != nil:
			*f.bytes, n = protowire.ConsumeBytes(b)
		default:
			return errMalformed
		}
		if n < 0 {
			return errMalformed
		}
		b = b[n:]
	}
	return nil
}

// encode appends the fields that are not zero or empty.
func encode(dst []byte, fields []field) []byte {
	for i, f := range fields {
		switch number := protowire.Number(i + 1); {
		case f.number != nil && *f.number != 0:
			dst = protowire.AppendVarint(protowire.AppendTag(dst, number, protowire.VarintType), uint64(*f.number))
		case f.bytes != nil && len(*f.bytes) > 0:
			dst = protowire.AppendBytes(protowire.AppendTag(dst, number, protowire.BytesType), *f.bytes)
		}
	}
	return dst
}

// openBolt opens the database in f, which may have no name. Closing the database leaves f open.
func openBolt(f *os.File, o bbolt.Options) (*bbolt.DB, error) {
	o.OpenFile = func(name string, _ int, _ os.FileMode) (*os.File, error) {
		fd, err := unix.FcntlInt(f.Fd(), unix.F_DUPFD_CLOEXEC, 0)
		if err != nil {
			return nil, err
		}
		return os.NewFile(uintptr(fd), name), nil
	}
	return bbolt.Open(f.Name(), 0, &o)
}
