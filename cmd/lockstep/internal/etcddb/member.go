package etcddb

import (
	"bufio"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"

	"github.com/lockstepdb/lockstep/internal/lib/exit"
	"github.com/lockstepdb/lockstep/internal/lib/human"
)

// Locate returns the path of the database if name is a member's data directory, or one of the
// directories between the two. Otherwise it returns name. A path that cannot be examined, as for
// lack of permission, is returned too, so that opening it reports the reason.
func Locate(name string) string {
	if found, err := os.Stat(name); err != nil || !found.IsDir() {
		return name
	}
	for _, below := range []string{"member/snap/db", "snap/db", "db"} {
		// The paths are not cleaned, so that they cannot name anything outside a directory.
		path := strings.TrimSuffix(name, "/") + "/" + below
		found, err := os.Stat(path)
		if err == nil && found.Mode().IsRegular() || err != nil && !errors.Is(err, fs.ErrNotExist) {
			return path
		}
	}
	return name
}

// checkMember reports what may be missing in a member's database. etcd acknowledges a write once it
// is in the write-ahead log, and commits the database up to 100 ms later. So a member that was
// killed may have writes only in its log.
func (s *Source) checkMember() error {
	if s.report.Snapshot {
		return nil
	}
	const advice = "start the member, and restore a file from `etcdctl snapshot save`"
	writes, err := countUnappliedWrites(s.name, s.appliedIndex)
	switch {
	case err != nil:
		s.warn("the member's write-ahead log was not checked (%v): if the member was killed, "+
			"its last acknowledged writes may be missing", err)
	case writes > 0 && s.hasTerm:
		return exit.New(exit.BadData, advice+"; to do without these writes, restore a copy of the database from elsewhere",
			"%s lacks %s that the member's write-ahead log has, and that may have been acknowledged",
			s.name, human.Count(writes, "write"))
	case writes > 0:
		// etcd 3.4 advances the index in its database only when a key changes, so these entries may
		// have been applied.
		s.warn("the member's write-ahead log has %s after the last change of a key in the database: unless the "+
			"member was stopped cleanly, acknowledged writes may be missing; to be sure, %s",
			human.Count(writes, "request"), advice)
	}
	s.warn("a member's database has no checksum, and a member may have been behind the others: "+
		"check that none has a revision above %d, and restore this one file on all nodes", s.report.Revision)
	return nil
}

// countUnappliedWrites counts the entries above an index that write keys or leases, in the
// write-ahead log next to a member's database.
func countUnappliedWrites(database string, applied uint64) (int, error) {
	database, err := filepath.EvalSymlinks(database)
	if err == nil {
		database, err = filepath.Abs(database)
	}
	if err != nil || filepath.Base(filepath.Dir(database)) != "snap" {
		return 0, fmt.Errorf("the database is not in a data directory")
	}
	dir := filepath.Join(database, "..", "..", "wal")
	entries, err := os.ReadDir(dir)
	if err != nil {
		return 0, err
	}
	// A file is named after its sequence number and its first index.
	var files []string
	for _, e := range entries {
		var sequence, first uint64
		if _, err := fmt.Sscanf(e.Name(), "%016x-%016x", &sequence, &first); err != nil ||
			filepath.Ext(e.Name()) != ".wal" || !e.Type().IsRegular() {
			continue
		}
		if first <= applied {
			files = nil
		}
		files = append(files, filepath.Join(dir, e.Name()))
	}
	if len(files) == 0 {
		return 0, fmt.Errorf("%s has no log", dir)
	}
	var writes []uint64 // their indexes, ascending
	for _, name := range files {
		err := readLog(name, func(e *raftpb.Entry) {
			// An entry replaces those from its index on.
			kept, _ := slices.BinarySearch(writes, e.GetIndex())
			if writes = writes[:kept]; e.GetIndex() > applied && isWrite(e) {
				writes = append(writes, e.GetIndex())
			}
		})
		if err != nil {
			return 0, err
		}
	}
	return len(writes), nil
}

func isWrite(e *raftpb.Entry) bool {
	var r etcdserverpb.InternalRaftRequest
	return e.GetType() == raftpb.EntryNormal && proto.Unmarshal(e.GetData(), &r) == nil &&
		(r.Put != nil || r.DeleteRange != nil || r.Txn != nil || r.LeaseGrant != nil || r.LeaseRevoke != nil)
}

// A file of etcd's write-ahead log is a sequence of frames, followed by zeros.
//
//	frame   length u56 | 0x80 plus the padding's length, or 0, u8 | record | padding
//	record  protobuf: 1 type, 2 CRC, 3 data; the data of type 2 is a Raft entry
const (
	entryRecord = 2
	// logRecordBytesMax is far above the requests that etcd is configured for.
	logRecordBytesMax = 64 << 20
)

// readLog visits the Raft entries in a file of the write-ahead log. It stops at a record that is
// incomplete: a member that was killed while it wrote one had not acknowledged it.
func readLog(name string, visit func(*raftpb.Entry)) error {
	f, err := os.Open(name)
	if err != nil {
		return err
	}
	defer f.Close()
	in := bufio.NewReader(f)
	read := func(buffer []byte, n int) ([]byte, error) {
		buffer = slices.Grow(buffer[:0], n)[:n]
		_, err := io.ReadFull(in, buffer)
		return buffer, err
	}
	var frame []byte
	for {
		if frame, err = read(frame, 8); err != nil {
			break
		}
		length, padding := binary.LittleEndian.Uint64(frame)&(1<<56-1), int(frame[7]&7)
		if length == 0 {
			break
		}
		if length > logRecordBytesMax {
			return fmt.Errorf("%s is damaged", name)
		}
		if frame, err = read(frame, int(length)+padding); err != nil {
			break
		}
		var (
			kind, crc int64
			data      []byte
			entry     raftpb.Entry
		)
		if decode(frame[:length], []field{{number: &kind}, {number: &crc}, {bytes: &data}}) != nil ||
			kind == entryRecord && proto.Unmarshal(data, &entry) != nil {
			if next, _ := in.Peek(8); len(next) == 8 && binary.LittleEndian.Uint64(next) != 0 {
				return fmt.Errorf("%s is damaged", name) // not the last record
			}
			break
		}
		if kind == entryRecord {
			visit(&entry)
		}
	}
	if err == io.EOF || err == io.ErrUnexpectedEOF {
		return nil
	}
	return err
}
