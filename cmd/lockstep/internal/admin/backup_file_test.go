package admin

import (
	"bytes"
	"cmp"
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/iotest"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/storage"
	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
	"github.com/lockstepdb/lockstep/internal/lib/exit"
	_ "github.com/lockstepdb/lockstep/internal/testutil/assertions"
	"github.com/stretchr/testify/require"
)

// validBackup is a small backup.
func validBackup(t *testing.T) []byte {
	fsys, mark := vfs.NewMem(), cluster.SnapshotMark{Index: 7, Term: 2}
	id := storage.Identity{Cluster: "x", Node: 1}
	require.NoError(t, storage.Restore(fsys, "/d", id, mark, func(w *storage.SnapshotWriter) error {
		return w.Write([]byte("state"))
	}))
	r, err := storage.OpenBackup(fsys, "/d/snapshots/0000000000000007-0000000000000002.snap")
	require.NoError(t, err)
	defer r.Close()
	var all []byte
	for err == nil {
		all = append(all, r.Raw()...)
		_, err = r.Next()
	}
	return append(all, r.Raw()...)
}

// Only a complete backup gets its final name.
func TestSaveKeepsOnlyWholeBackups(t *testing.T) {
	dir, file := t.TempDir(), validBackup(t)
	name := filepath.Join(dir, "x")
	sending := func(b []byte, err error) func(io.Writer) error {
		return func(w io.Writer) error {
			_, writeErr := w.Write(b)
			return errors.Join(writeErr, err)
		}
	}
	nothing := func(why string) {
		names, err := os.ReadDir(dir)
		require.NoError(t, err)
		require.Empty(t, names, why)
	}
	broken := errors.New("the connection broke")
	_, err := saveBackupFile(name, sending(file[:20], broken))
	require.ErrorIs(t, err, broken)
	nothing("it broke")
	_, err = saveBackupFile(name, sending(file[:len(file)-1], nil))
	require.Equal(t, exit.BadData, exit.CodeOf(err))
	nothing("it lacks its end")

	saved, err := saveBackupFile(name, sending(file, nil))
	require.NoError(t, err)
	require.Equal(t, backupResult{File: name, Bytes: int64(len(file)), Index: 7}, saved)
	_, err = verifyBackup(vfs.OS(), name)
	require.NoError(t, err)
	_, err = saveBackupFile(name, sending(file, nil))
	require.ErrorContains(t, err, "exists already")
}

func TestOverlappingBackupsLeaveOneCompleteFile(t *testing.T) {
	file := validBackup(t)
	for _, secondErr := range []error{nil, errors.New("canceled")} {
		name := filepath.Join(t.TempDir(), "x")
		// start returns once half of a backup is written.
		start := func() (finish func(error) error) {
			turn := make(chan error)
			go func() {
				_, err := saveBackupFile(name, func(w io.Writer) error {
					_, err := w.Write(file[:20])
					turn <- err
					if err := <-turn; err != nil {
						return err
					}
					_, err = w.Write(file[20:])
					return err
				})
				turn <- err
			}()
			require.NoError(t, <-turn)
			return func(err error) error {
				turn <- err
				return <-turn
			}
		}
		first, second := start(), start()
		require.NoError(t, first(nil))
		require.Regexp(t, "exists already|canceled", second(secondErr))
		_, err := verifyBackup(vfs.OS(), name)
		require.NoError(t, err)
		all, _ := filepath.Glob(name + "*")
		require.Len(t, all, 1)
	}
}

func TestThroughPipes(t *testing.T) {
	file := validBackup(t)
	read := func(in io.Reader) error {
		_, err := verifyBackup(pipeFS{Name: stdio, In: in}, stdio)
		return err
	}
	for name, c := range map[string]struct {
		sent []byte
		err  error
		code exit.Code
	}{
		"complete": {file, nil, exit.OK},
		"cut":      {file[:len(file)-1], nil, exit.BadData},
		"longer":   {append(bytes.Clone(file), 0), nil, exit.BadData},
		"damaged":  {append([]byte{file[0] ^ 1}, file[1:]...), nil, exit.BadData},
		"broken":   {file[:20], exit.New(exit.Unavailable, "", "the connection broke"), exit.Unavailable},
	} {
		t.Run(name, func(t *testing.T) {
			var out bytes.Buffer
			saved, err := streamBackup(&out, func(w io.Writer) error {
				_, writeErr := io.Copy(w, iotest.OneByteReader(bytes.NewReader(c.sent)))
				return cmp.Or(c.err, writeErr)
			})
			require.Equal(t, c.code, exit.CodeOf(err), "%v", err)
			if err == nil {
				require.Equal(t, backupResult{File: stdio, Bytes: int64(len(file)), Index: 7}, saved)
				require.Equal(t, file, out.Bytes())
			}
			require.Equal(t, c.code == exit.OK, read(iotest.HalfReader(bytes.NewReader(c.sent))) == nil)
		})
	}
	err := read(strings.NewReader("\x1f\x8b\x08"))
	require.ErrorContains(t, err, "gunzip")
	require.ErrorContains(t, read(strings.NewReader("PK\x03\x04")), "unzip")
	zipped := filepath.Join(t.TempDir(), "b.gz")
	require.NoError(t, os.WriteFile(zipped, []byte("\x1f\x8b\x08"), 0o600))
	_, err = pipeFS{FS: vfs.OS()}.Open(zipped)
	require.ErrorContains(t, err, "gunzip")
}

func TestBytes(t *testing.T) {
	require.Equal(t, "0.5 KiB", formatBytes(512))
	require.Equal(t, "1.5 MiB", formatBytes(3<<19))
	require.Equal(t, "2.0 GiB", formatBytes(2<<30))
}
