package progress

import (
	"bytes"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
)

// Where there is no terminal, a line is added when the phase changes, and every ten seconds.
func TestWithoutATerminal(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var out bytes.Buffer
		l := NewLine(&out).Delay(0, 5*time.Second)
		for range 26 {
			l.Show("load", "a")
			time.Sleep(time.Second)
		}
		l.Show("check", "b")
		l.Clear()
		require.Equal(t, "a\na\na\nb\n", out.String(), "after 5, 15 and 25 seconds")
	})
}

func TestOnATerminal(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var out bytes.Buffer
		l := NewLine(&out)
		l.Terminal = true
		l.Show("load", "a")
		l.Show("load", "too soon")
		time.Sleep(time.Second)
		l.Show("load", "b")
		l.Clear()
		l.Clear()
		require.Equal(t, drawn("a")+drawn("b")+"\r \x1b[J\r\x1b[K", out.String())
	})
}

// drawn returns what Show writes to a terminal for a text that fits.
func drawn(text string) string { return "\r\x1b[K\x1b[?7l" + text + "\x1b[?7h\x1b[J\r" }
