package outfile

import (
	"io/fs"
	"os"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func read(t *testing.T, name string) string {
	b, err := os.ReadFile(name)
	assert.NoError(t, err)
	return string(b)
}

func create(name, text string) error {
	return Create(name, func(f *os.File) error {
		_, err := f.WriteString(text)
		return err
	})
}

func TestConcurrentWritersLeaveOneCompleteFile(t *testing.T) {
	t.Chdir(t.TempDir())
	require.NoError(t, os.Symlink("target", "link"))
	content := func(b byte) string { return strings.Repeat(string(rune(b)), 10000*int(b)) }
	isComplete := func(name string) bool {
		text := read(t, name)
		return text != "" && text == content(text[0])
	}
	var created atomic.Int32
	var writers sync.WaitGroup
	for i := range byte(8) {
		writers.Go(func() {
			text := content(i + 1)
			if err := create("new", text); err != nil {
				assert.ErrorContains(t, err, "exists already")
			} else {
				created.Add(1)
				assert.True(t, read(t, "new") == text)
			}
			for range 20 {
				assert.NoError(t, Write("link", []byte(text)))
				assert.NoError(t, Write("plain", []byte(text)))
				assert.True(t, isComplete("plain"))
			}
		})
	}
	writers.Wait()
	require.EqualValues(t, 1, created.Load())
	require.True(t, isComplete("target"))
	all, _ := os.ReadDir(".")
	require.Len(t, all, 4)
}

func TestWriteChangesOnlyTheContent(t *testing.T) {
	t.Chdir(t.TempDir())
	defer syscall.Umask(syscall.Umask(0o027))
	mode := func(name string) fs.FileMode {
		found, err := os.Lstat(name)
		require.NoError(t, err)
		return found.Mode()
	}
	long := strings.Repeat("x", 255)
	require.NoError(t, create(long, "x"))
	require.EqualValues(t, 0o600, mode(long))
	require.NoError(t, Write("file", nil))
	require.EqualValues(t, 0o640, mode("file"))
	require.NoError(t, os.Chmod(long, 0o666))
	require.NoError(t, Write(long, nil))
	require.EqualValues(t, 0o666, mode(long))

	require.NoError(t, os.Symlink("file", "symbolic"))
	require.NoError(t, os.Link("file", "hard"))
	for _, name := range []string{"symbolic", "hard"} {
		require.NoError(t, Write(name, []byte(name)))
		require.Equal(t, name, read(t, "file"))
	}
	require.NoError(t, syscall.Mkfifo("pipe", 0o600))
	piped := make(chan string)
	go func() { piped <- read(t, "pipe") }()
	require.NoError(t, Write("pipe", []byte("x")))
	require.Equal(t, "x", <-piped)
	require.Equal(t, fs.ModeNamedPipe, mode("pipe").Type())
	require.ErrorIs(t, Write("absent/file", nil), fs.ErrNotExist)
}

func TestOnlyLeftoversAreRemoved(t *testing.T) {
	for name, c := range map[string]struct {
		target, text string
		age          time.Duration
		open, stays  bool
	}{
		"killed":            {target: "a", text: "x"},
		"paused":            {target: "a", text: "x", age: 2 * leftoverAge, open: true, stays: true},
		"not locked yet":    {target: "a", stays: true},
		"another name":      {target: "a.b", text: "x", stays: true},
		"another name, old": {target: "b", age: 2 * leftoverAge},
	} {
		t.Run(name, func(t *testing.T) {
			t.Chdir(t.TempDir())
			f, err := createPart(c.target, 0o600)
			require.NoError(t, err)
			defer f.Close()
			_, err = f.WriteString(c.text)
			require.NoError(t, err)
			require.NoError(t, os.Chtimes(f.Name(), time.Time{}, time.Now().Add(-c.age)))
			if !c.open {
				f.Close()
			}
			require.NoError(t, create("a", "x"))
			_, err = os.Stat(f.Name())
			require.Equal(t, c.stays, err == nil)
		})
	}
}

func TestTheWaitForALockIsBounded(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		dir, began := t.TempDir(), time.Now()
		LockDir(dir)()
		defer LockDir(dir)()
		require.Zero(t, time.Since(began))
		LockDir(dir)()
		require.Equal(t, lockWaitMax, time.Since(began))
	})
}
