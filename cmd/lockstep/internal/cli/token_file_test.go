package cli

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
)

// lineWriter passes each write to a test.
type lineWriter chan string

func (w lineWriter) Write(p []byte) (int, error) {
	w <- string(p)
	return len(p), nil
}

func TestATokenFileIsReadAgain(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	file, next := filepath.Join(dir, "token"), filepath.Join(dir, "next")
	write := func(name, text string) error { return os.WriteFile(name, []byte(text), 0o600) }
	require.NoError(t, write(file, "first"))
	synctest.Test(t, func(t *testing.T) {
		out := make(lineWriter, 100)
		go reloadToken(t.Context(), file, "first", &OutageLog{out: out}, func(token string) error {
			if token == "sec" {
				return errors.New("a node refuses it")
			}
			out <- token + ": "
			return nil
		})
		time.Sleep(tokenReloadInterval / 2) // the file changes between two reads
		after := func(errs ...error) (printed string) {
			require.NoError(t, errors.Join(errs...))
			time.Sleep(3 * tokenReloadInterval)
			for len(out) > 0 {
				printed += <-out
			}
			require.LessOrEqual(t, strings.Count(printed, "\n"), 1, printed)
			return printed
		}
		require.Empty(t, after())
		require.Regexp(t, "^warning: keeping the last token: .*no such file", after(os.Remove(file)))
		require.Regexp(t, "^warning: .*holds no token", after(write(file, "")))
		require.Regexp(t, "^warning: .*more than one line", after(write(file, "a\nb")))
		require.Regexp(t, "^warning: .*a node refuses it", after(write(file, "sec")))
		require.Regexp(t, "^second: using the new token", after(write(file, "second\n")))
		require.Regexp(t, "^third: using", after(write(next, "third"), os.Rename(next, file)))
		require.Empty(t, after(os.Remove(file), syscall.Mkfifo(file, 0o600)))
		require.Regexp(t, "^fourth: using", after(write(next, "fourth"), os.Remove(file), os.Symlink(next, file)))
	})
}

func TestAPipeIsNotReadAgainForAToken(t *testing.T) {
	t.Parallel()
	file := filepath.Join(t.TempDir(), "token")
	require.NoError(t, syscall.Mkfifo(file, 0o600))
	reloadToken(t.Context(), file, "first", nil, nil) // returns at once
}
