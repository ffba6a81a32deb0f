package progress

import (
	"bufio"
	"fmt"
	"io"
	"os"
	"strings"
	"testing"

	"github.com/lockstepdb/lockstep/internal/lib/terminal"
	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"
)

// openTerminal returns the program's side of a pseudo-terminal, and a function that sets its width,
// calls print, and returns what was printed.
func openTerminal(t *testing.T) (*os.File, func(columns uint16, print func()) string) {
	user, err := os.OpenFile("/dev/ptmx", os.O_RDWR|unix.O_NOCTTY, 0)
	if err != nil {
		t.Skipf("this machine has no pseudo-terminals: %v", err)
	}
	t.Cleanup(func() { user.Close() })
	require.NoError(t, unix.IoctlSetPointerInt(int(user.Fd()), unix.TIOCSPTLCK, 0))
	number, err := unix.IoctlGetInt(int(user.Fd()), unix.TIOCGPTN)
	require.NoError(t, err)
	program, err := os.OpenFile(fmt.Sprint("/dev/pts/", number), os.O_RDWR|unix.O_NOCTTY, 0)
	require.NoError(t, err)
	t.Cleanup(func() { program.Close() })
	screen := bufio.NewReader(user)
	return program, func(columns uint16, print func()) string {
		require.NoError(t, unix.IoctlSetWinsize(int(user.Fd()), unix.TIOCSWINSZ, &unix.Winsize{Col: columns}))
		print()
		fmt.Fprint(program, "\x00")
		text, err := screen.ReadString(0)
		require.NoError(t, err)
		return strings.TrimSuffix(text, "\x00")
	}
}

func TestTheLineFitsATerminalThatIsResized(t *testing.T) {
	t.Setenv("TERM", "xterm")
	out, capture := openTerminal(t)
	l := NewLine(out)
	for i, c := range []struct {
		columns    uint16
		text, want string
	}{
		{11, "0123456789", "0123456789"},
		{10, "0123456789", "0123456…"},
		{1, "0123456789", ""},
		{20, "1s, 200 seeds, 4,490 faults", "1s, 200 seeds"},
		{10, "日本語の鍵", "日本語…"},
		{80, "a\nb\x1b[2Jc", "a\ufffdb\ufffd[2Jc"},
		{0, strings.Repeat("x", 200), strings.Repeat("x", 77) + "…"}, // the width is unknown
	} {
		got := capture(c.columns, func() { l.Show(fmt.Sprint(i), c.text) })
		require.Equal(t, drawn(c.want), got)
	}
}

func TestADumbTerminalGetsNoEscapeCodes(t *testing.T) {
	t.Setenv("TERM", "dumb")
	out, capture := openTerminal(t)
	l := NewLine(out)
	require.Equal(t, "text\r\n", capture(80, func() {
		l.Show("load", "text")
		l.Clear()
	}))
}

func TestTheResultAfterTheLineIsWrapped(t *testing.T) {
	out, capture := openTerminal(t)
	w := terminal.NewWriter(out)
	print := func() {
		for _, part := range []string{"one ", "two three", "\n"} { // as a tabwriter writes
			_, err := io.WriteString(w, part)
			require.NoError(t, err)
		}
	}
	require.Equal(t, "one two three\r\n", capture(13, print))
	require.Equal(t, "one two\r\nthree\r\n", capture(12, print))
	require.Equal(t, "one two three\r\n", capture(0, print))
	require.Zero(t, terminal.Columns(out), "the width is unknown")
}
