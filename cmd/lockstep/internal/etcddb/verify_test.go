package etcddb

import (
	"bytes"
	"fmt"
	"hash/fnv"
	"math"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/etcd/api/v3/mvccpb"

	"github.com/lockstepdb/lockstep/internal/lib/exit"
)

const testPageBytes = 1024

// treeDatabase has a bucket with a branch and overflow pages, and inline buckets. It is compacted,
// so no gap in the revisions exposes a lost record.
func treeDatabase() *database {
	d := newDatabase().grant(1, 60, 0).grant(2, 60, 0)
	for i := range 24 {
		d.next().put(fmt.Sprint("key", i), bytes.Repeat([]byte("v"), 50+i/23*2000), int64(i%3))
	}
	d.compact(true)
	return d
}

// findPage returns the first page of a kind that has at least the given count.
func findPage(t *testing.T, file []byte, kind uint16, count uint64) []byte {
	for id := 2; id < len(file)/testPageBytes; id++ {
		page := file[id*testPageBytes:][:testPageBytes]
		if native.Uint64(page) == uint64(id) && native.Uint16(page[8:]) == kind && elementCount(page) >= count &&
			(kind == branchPage || native.Uint32(page[pageHeaderBytes:]) != bucketFlag) {
			return page
		}
	}
	require.FailNow(t, "there is no such page")
	return nil
}

// setMetaField changes a field of both meta pages, and corrects their checksums.
func setMetaField(file []byte, offset int, value uint64) {
	for _, meta := range [][]byte{file[pageHeaderBytes:], file[testPageBytes+pageHeaderBytes:]} {
		native.PutUint64(meta[offset:], value)
		sum := fnv.New64a()
		sum.Write(meta[:metaBytes-8])
		native.PutUint64(meta[metaBytes-8:], sum.Sum64())
	}
}

func requireDamaged(t *testing.T, name, reason string) {
	t.Helper()
	_, _, err := load(name)
	require.ErrorContains(t, err, reason)
	require.Equal(t, exit.BadData, exit.CodeOf(err), err)
}

func TestDamagedPages(t *testing.T) {
	dir := t.TempDir()
	sound := treeDatabase().bytes(t, dir, testPageBytes)
	child := func(branch []byte, i uint64) []byte { return branch[elementOffset(i)+8:][:8] }
	for name, c := range map[string]struct {
		damage func(file, branch, leaf []byte)
		reason string
	}{
		"cycle":         {func(_, b, _ []byte) { copy(child(b, 0), b) }, "used twice"},
		"shared child":  {func(_, b, _ []byte) { copy(child(b, 1), child(b, 0)) }, "used twice"},
		"distant child": {func(_, b, _ []byte) { native.PutUint64(child(b, 1), 1<<60) }, "impossible"},
		"swapped children": {func(_, b, _ []byte) {
			first := bytes.Clone(child(b, 0))
			copy(child(b, 0), child(b, 1))
			copy(child(b, 1), first)
		}, "out of order"},
		"huge count":      {func(_, _, l []byte) { native.PutUint16(l[10:], math.MaxUint16) }, "elements"},
		"no count":        {func(_, _, l []byte) { native.PutUint16(l[10:], 0) }, "elements"},
		"lower count":     {func(_, _, l []byte) { native.PutUint16(l[10:], 1) }, "elements"},
		"huge overflow":   {func(_, _, l []byte) { native.PutUint32(l[12:], math.MaxUint32) }, "header"},
		"zeroed page":     {func(_, _, l []byte) { clear(l) }, "header"},
		"first meta":      {func(f, _, _ []byte) { f[pageHeaderBytes+48]++ }, "meta page"},
		"second meta":     {func(f, _, _ []byte) { f[testPageBytes+pageHeaderBytes+48]++ }, "meta page"},
		"huge page count": {func(f, _, _ []byte) { setMetaField(f, 40, math.MaxUint64) }, "cut off"},
		"no page size":    {func(f, _, _ []byte) { setMetaField(f, 8, 0) }, "meta page"},
	} {
		t.Run(name, func(t *testing.T) {
			file := bytes.Clone(sound)
			c.damage(file, findPage(t, file, branchPage, 3), findPage(t, file, leafPage, 2))
			requireDamaged(t, writeFile(t, filepath.Join(dir, "db"), file), c.reason)
			// etcd hashes what it reads, so the snapshot of a damaged member has a right hash.
			requireDamaged(t, writeFile(t, filepath.Join(dir, "db"), withHash(file)), c.reason)
		})
	}
}

func TestDamagedContent(t *testing.T) {
	at := revisionKey(3, 0)
	record := func(create, mod, version int64) func(*database) {
		item := &mvccpb.KeyValue{Key: []byte("b"), CreateRevision: create, ModRevision: mod, Version: version}
		return func(d *database) { d.buckets["key"][at] = marshal(item) }
	}
	for reason, damage := range map[string]func(*database){
		`no bucket "lease"`:        func(d *database) { delete(d.buckets, "lease") },
		"revision is malformed":    func(d *database) { d.buckets["key"]["x"] = nil },
		"encoding is malformed":    func(d *database) { d.buckets["key"][at] = []byte{7 << 3, 1} },
		"lease 0000000000000001":   func(d *database) { d.buckets["lease"][string(bigEndian(1))] = []byte{1 << 3, 2} },
		"revision 3 is impossible": record(2, 2, 1),
		"b: impossible version":    record(3, 3, 2),
		"b: impossible revisions":  record(0, 3, 1),
		"impossible revision 9223": func(d *database) { d.revision = math.MaxInt64; d.compact(false) },
	} {
		d := newDatabase().next().put("a", nil, 0).next().put("b", nil, 0).put("c", nil, 0).next().put("d", nil, 0)
		damage(d)
		requireDamaged(t, d.snapshot(t), reason)
	}
}

// `etcdctl migrate` leaves gaps in a sound database.
func TestAGapInTheRevisionsIsRefusedOnlyWithoutAHash(t *testing.T) {
	for reason, missing := range map[string][]string{
		"before revision 3 is missing": {"b"}, "before revision 4 is missing": {"b", "c"},
	} {
		d := newDatabase().next().put("a", nil, 0).next().put("b", nil, 0).put("c", nil, 0).next().put("d", nil, 0)
		for sub, key := range missing {
			delete(d.buckets["key"], revisionKey(3, int64(sub)))
			delete(d.keys, key)
		}
		dir := t.TempDir()
		requireDamaged(t, writeFile(t, filepath.Join(dir, "db"), d.bytes(t, dir, testPageBytes)), reason)

		m, report, err := load(d.snapshot(t))
		require.NoError(t, err)
		requireSameKeys(t, d.keys, keysOf(t, m))
		require.Len(t, report.Warnings, 1)
		require.Contains(t, report.Warnings[0], reason)
	}
}

func TestASnapshotIsVerifiedToItsLastByte(t *testing.T) {
	dir := t.TempDir()
	sound := withHash(treeDatabase().bytes(t, dir, testPageBytes))
	name := filepath.Join(dir, "db")
	for size := 0; size < len(sound)-32; size += 512 {
		for _, more := range []int{0, 32, 100} {
			requireDamaged(t, writeFile(t, name, sound[:size+more]), "is damaged")
		}
	}
	for _, at := range []int{bytes.Index(sound, []byte("vvv")), len(sound) - 1} {
		file := bytes.Clone(sound)
		file[at]++
		requireDamaged(t, writeFile(t, name, file), "SHA-256")
	}
}

// A member's database has no hash. Still, no flipped bit in a page's header or elements may change
// what is imported.
func TestFlippedBitsInThePageTreeLoseNothing(t *testing.T) {
	dir := t.TempDir()
	d := treeDatabase()
	sound := d.bytes(t, dir, testPageBytes)
	name := writeFile(t, filepath.Join(dir, "db"), sound)
	want, _, err := load(name)
	require.NoError(t, err)
	f, err := os.OpenFile(name, os.O_WRONLY, 0)
	require.NoError(t, err)
	defer f.Close()
	set := func(at int, b byte) {
		_, err := f.WriteAt([]byte{b}, int64(at))
		require.NoError(t, err)
	}
	refused := 0
	for start := 2 * testPageBytes; start < len(sound); start += testPageBytes {
		if native.Uint64(sound[start:]) != uint64(start/testPageBytes) {
			continue // the continuation of a page
		}
		for at := start; at < start+int(elementOffset(elementCount(sound[start:]))); at++ {
			for _, bit := range []byte{1, 2, 16, 128} {
				set(at, sound[at]^bit)
				if got, _, err := load(name); err != nil {
					require.Equal(t, exit.BadData, exit.CodeOf(err), err)
					refused++
				} else {
					require.Equal(t, want.StateHash(), got.StateHash(), "bit %d of byte %d", bit, at)
				}
			}
			set(at, sound[at])
		}
	}
	require.Greater(t, refused, 2000)
}

// FuzzImport checks that any file is either refused or results in a state that a node can load.
func FuzzImport(f *testing.F) {
	dir := f.TempDir()
	f.Add(treeDatabase().bytes(f, dir, testPageBytes))
	f.Add(newDatabase().next().put("a", nil, 1).next().delete("a").bytes(f, dir, testPageBytes))
	f.Fuzz(func(t *testing.T, file []byte) {
		m, _, err := load(writeFile(t, filepath.Join(dir, "db"), file))
		if err != nil {
			require.Equal(t, exit.BadData, exit.CodeOf(err), err)
			require.NotContains(t, err.Error(), "failed:", "the verification missed what made bbolt panic")
			return
		}
		reload(t, m)
	})
}
