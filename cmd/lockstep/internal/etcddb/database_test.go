package etcddb

import (
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/bbolt"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"google.golang.org/protobuf/proto"

	"github.com/lockstepdb/lockstep/cluster/host"
	"github.com/lockstepdb/lockstep/kv"
)

// database is a model of etcd that writes its files. It shares no encoder with the package.
type database struct {
	buckets  map[string]map[string][]byte
	keys     map[string]*mvccpb.KeyValue
	revision int64
	sub      int64
}

func newDatabase() *database {
	d := &database{buckets: map[string]map[string][]byte{}, keys: map[string]*mvccpb.KeyValue{}, revision: 1}
	for _, name := range allBuckets {
		d.buckets[name] = map[string][]byte{}
	}
	return d
}

func bigEndian(n int64) []byte { return binary.BigEndian.AppendUint64(nil, uint64(n)) }

func revisionKey(main, sub int64) string {
	return string(bigEndian(main)) + "_" + string(bigEndian(sub))
}

func marshal(m proto.Message) []byte {
	b, err := proto.Marshal(m)
	if err != nil {
		panic(err)
	}
	return b
}

// next begins a revision.
func (d *database) next() *database {
	d.revision, d.sub = d.revision+1, 0
	return d
}

func (d *database) put(key string, value []byte, lease int64) *database {
	item := &mvccpb.KeyValue{
		Key: []byte(key), Value: value, CreateRevision: d.revision, ModRevision: d.revision, Version: 1, Lease: lease,
	}
	if old := d.keys[key]; old != nil {
		item.CreateRevision, item.Version = old.CreateRevision, old.Version+1
	}
	d.keys[key], d.buckets["key"][revisionKey(d.revision, d.sub)] = item, marshal(item)
	d.sub++
	return d
}

func (d *database) delete(key string) *database {
	delete(d.keys, key)
	d.buckets["key"][revisionKey(d.revision, d.sub)+"t"] = marshal(&mvccpb.KeyValue{Key: []byte(key)})
	d.sub++
	return d
}

func (d *database) grant(id, ttl, remaining int64) *database {
	b := binary.AppendUvarint([]byte{1 << 3}, uint64(id))
	b = binary.AppendUvarint(append(b, 2<<3), uint64(ttl))
	if remaining != 0 {
		b = binary.AppendUvarint(append(b, 3<<3), uint64(remaining))
	}
	d.buckets["lease"][string(bigEndian(id))] = b
	return d
}

// compact compacts at the newest revision. Unless it finishes, it removes nothing.
func (d *database) compact(finish bool) {
	mark := []byte(revisionKey(d.revision, 0))
	if d.buckets["meta"]["scheduledCompactRev"] = mark; !finish {
		return
	}
	d.buckets["meta"]["finishedCompactRev"] = mark
	for at, value := range d.buckets["key"] {
		var item mvccpb.KeyValue
		if proto.Unmarshal(value, &item) != nil || !proto.Equal(&item, d.keys[string(item.Key)]) {
			delete(d.buckets["key"], at)
		}
	}
}

// bytes returns the file of a member.
func (d *database) bytes(t require.TestingT, dir string, pageBytes int) []byte {
	name := filepath.Join(dir, "model")
	defer os.Remove(name)
	db, err := bbolt.Open(name, 0o600, &bbolt.Options{
		NoSync: true, NoGrowSync: true, NoFreelistSync: true, PageSize: pageBytes,
	})
	require.NoError(t, err)
	require.NoError(t, db.Update(func(tx *bbolt.Tx) error {
		for name, entries := range d.buckets {
			b, err := tx.CreateBucket([]byte(name))
			require.NoError(t, err)
			for key, value := range entries {
				require.NoError(t, b.Put([]byte(key), value))
			}
		}
		return nil
	}))
	require.NoError(t, db.Close())
	file, err := os.ReadFile(name)
	require.NoError(t, err)
	return file
}

func withHash(file []byte) []byte {
	sum := sha256.Sum256(file)
	return append(file[:len(file):len(file)], sum[:]...)
}

// snapshot writes a snapshot into a new directory, and returns its path.
func (d *database) snapshot(t *testing.T) string {
	dir := t.TempDir()
	return writeFile(t, filepath.Join(dir, "snapshot.db"), withHash(d.bytes(t, dir, 4096)))
}

func writeFile(t require.TestingT, name string, content []byte) string {
	require.NoError(t, os.MkdirAll(filepath.Dir(name), 0o700))
	require.NoError(t, os.WriteFile(name, content, 0o600))
	return name
}

func noProgress(string, int64, int64) {}

// load imports a file with the default limits.
func load(name string) (*kv.Machine, *ImportReport, error) {
	f, err := os.Open(name)
	if err != nil {
		return nil, nil, err
	}
	defer f.Close()
	s, err := Open(f, name, noProgress)
	if err != nil {
		return nil, nil, err
	}
	importer, err := s.Load(kv.Options{}.WithDefaults(), kv.FoundingLimits())
	if err != nil {
		return nil, nil, err
	}
	m := importer.Finish(1)
	if _, dataBytes := s.Size(); dataBytes != m.DataBytes() {
		panic(fmt.Sprintf("the source announced %d bytes, and has %d", dataBytes, m.DataBytes()))
	}
	return m, s.Report(), nil
}

// open returns the source of a sound file.
func open(t *testing.T, name string) host.ImportSource {
	f, err := os.Open(name)
	require.NoError(t, err)
	t.Cleanup(func() { f.Close() })
	s, err := Open(f, name, noProgress)
	require.NoError(t, err)
	return s
}

// keysOf returns the keys of a machine as etcd's API shows them.
func keysOf(t require.TestingT, m *kv.Machine) map[string]*mvccpb.KeyValue {
	all, err := m.Range(&kv.Range{Key: []byte{0}, End: []byte{0}})
	require.NoError(t, err)
	keys := map[string]*mvccpb.KeyValue{}
	for _, item := range all.Items {
		keys[string(item.Key)] = &mvccpb.KeyValue{
			Key: item.Key, Value: item.Value, CreateRevision: int64(item.CreateRevision) + 1,
			ModRevision: int64(item.ModRevision) + 1, Version: int64(item.Version), Lease: int64(item.Lease),
		}
	}
	return keys
}

func requireSameKeys(t require.TestingT, want, got map[string]*mvccpb.KeyValue) {
	require.Len(t, got, len(want))
	for key, item := range want {
		if !proto.Equal(item, got[key]) {
			require.Failf(t, "a key differs", "%.80q: want %.200v, got %.200v", key, item, got[key])
		}
	}
}
