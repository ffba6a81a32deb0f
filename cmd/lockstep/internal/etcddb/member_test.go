package etcddb

import (
	"encoding/binary"
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/bbolt"
	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/encoding/protowire"
)

// logFrame returns a frame of etcd's write-ahead log with a put, or with an empty entry.
func logFrame(index uint64, put bool) []byte {
	entry := &raftpb.Entry{Index: &index}
	if put {
		entry.Data = marshal(&etcdserverpb.InternalRaftRequest{Put: &etcdserverpb.PutRequest{Key: []byte("a")}})
	}
	record := protowire.AppendBytes([]byte{1 << 3, 2, 2 << 3, 99, 3<<3 | 2}, marshal(entry))
	length, padding := uint64(len(record)), -len(record)&7
	if padding > 0 {
		length |= uint64(0x80|padding) << 56
	}
	return append(append(binary.LittleEndian.AppendUint64(nil, length), record...), make([]byte, padding)...)
}

func TestWritesThatAreOnlyInTheLog(t *testing.T) {
	frames := func(all ...[]byte) (log []byte) {
		for _, frame := range all {
			log = append(log, frame...)
		}
		return log
	}
	applied, zeros := frames(logFrame(4, true), logFrame(5, true)), make([]byte, 512)
	behind := frames(applied, logFrame(6, true), logFrame(7, false), logFrame(8, true), zeros)
	garbage := append(binary.LittleEndian.AppendUint64(nil, 8), "garbage!"...)
	for name, c := range map[string]struct {
		logs             map[uint64][]byte // by first index
		withoutTerm      bool
		refusal, warning string
	}{
		"stopped":    {logs: map[uint64][]byte{0: frames(applied, logFrame(6, false), zeros)}},
		"killed":     {logs: map[uint64][]byte{0: behind}, refusal: "lacks 2 writes"},
		"etcd 3.4":   {logs: map[uint64][]byte{0: behind}, withoutTerm: true, warning: "has 2 requests after"},
		"replaced":   {logs: map[uint64][]byte{0: frames(applied, logFrame(6, true), logFrame(6, false))}},
		"incomplete": {logs: map[uint64][]byte{0: frames(applied, logFrame(6, true)[:12])}},
		"torn":       {logs: map[uint64][]byte{0: frames(applied, garbage, zeros)}},
		"damaged":    {logs: map[uint64][]byte{0: frames(garbage, behind)}, warning: "was not checked"},
		"no log":     {warning: "was not checked"},
		"several files": {
			logs: map[uint64][]byte{
				0: frames(garbage, garbage), 4: frames(applied, logFrame(6, true)), 7: logFrame(7, true),
			},
			refusal: "lacks 2 writes",
		},
	} {
		t.Run(name, func(t *testing.T) {
			dir, d := t.TempDir(), newDatabase()
			if d.buckets["meta"]["consistent_index"] = bigEndian(5); !c.withoutTerm {
				d.buckets["meta"]["term"] = bigEndian(2)
			}
			file := writeFile(t, filepath.Join(dir, "member/snap/db"), d.bytes(t, dir, 4096))
			for first, log := range c.logs {
				writeFile(t, filepath.Join(dir, fmt.Sprintf("member/wal/%016x-%016x.wal", first, first)), log)
			}
			for _, given := range []string{dir, dir + "/", dir + "/member", dir + "/member/snap", file} {
				require.Equal(t, file, Locate(given))
			}
			if c.refusal != "" {
				requireDamaged(t, file, c.refusal)
				return
			}
			_, report, err := load(file)
			require.NoError(t, err)
			require.Contains(t, report.Warnings[len(report.Warnings)-1], "may have been behind the others")
			others := strings.Join(report.Warnings[:len(report.Warnings)-1], "\n")
			require.Contains(t, others, c.warning)
			require.Equal(t, c.warning == "", others == "", others)
		})
	}
}

func TestARunningMemberIsRefused(t *testing.T) {
	dir := t.TempDir()
	name := writeFile(t, filepath.Join(dir, "db"), newDatabase().bytes(t, dir, 4096))
	db, err := bbolt.Open(name, 0, nil)
	require.NoError(t, err)
	defer db.Close()
	_, _, err = load(name)
	require.ErrorContains(t, err, "etcd is running on it")
}

func FuzzReadLog(f *testing.F) {
	dir := f.TempDir()
	f.Add(append(logFrame(1, true), logFrame(2, false)...))
	f.Fuzz(func(t *testing.T, log []byte) {
		entries := 0
		err := readLog(writeFile(t, filepath.Join(dir, "log"), log), func(*raftpb.Entry) { entries++ })
		if err != nil {
			require.ErrorContains(t, err, "is damaged")
		}
		require.LessOrEqual(t, entries, len(log)/8)
	})
}
