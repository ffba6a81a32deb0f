package linequeue

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
)

// pipe is a file whose reader can hang, exit and come back.
type pipe struct {
	took strings.Builder
	hang chan struct{} // nil: the reader reads; closed when it continues
	err  error
	slow time.Duration
}

func (p *pipe) Write(line []byte) (int, error) {
	if p.hang != nil {
		<-p.hang
	}
	time.Sleep(p.slow)
	if p.err != nil {
		return 0, p.err
	}
	return p.took.Write(line)
}

// end stops a queue's goroutine. It normally runs until the process exits, but synctest waits for
// it.
func end(q *Queue) { close(q.wake) }

func TestLinesArriveInOrder(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := &pipe{slow: time.Millisecond}
		q := New(p)
		defer end(q)
		want := ""
		for i := range 100 {
			line := []byte(fmt.Sprintln(i))
			want += string(line)
			_, err := q.Write(line)
			require.NoError(t, err)
			clear(line) // loggers use their buffers again
		}
		q.Flush()
		require.Equal(t, want, p.took.String())
		q.Flush() // nothing to wait for
	})
}

// The newest lines say why a process exits: they are kept, and written if the reader comes back in
// time.
func TestAHangingReaderHoldsNothingUp(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := &pipe{hang: make(chan struct{})}
		q := New(p)
		defer end(q)
		fmt.Fprintln(q, "first")
		synctest.Wait() // it is on its way
		began := time.Now()
		line := strings.Repeat("x", backlogBytesMax/8-1) + "\n"
		for range 20 {
			fmt.Fprint(q, line)
		}
		require.Zero(t, time.Since(began))
		require.Len(t, q.lines, 8)
		fmt.Fprintln(q, "fatal")
		q.Flush()
		require.Equal(t, stallTimeout, time.Since(began))

		close(p.hang)
		q.Flush()
		require.Equal(t, "first\n"+string(formatDroppedText(13))+strings.Repeat(line, 7)+"fatal\n", p.took.String())
	})
}

func TestASlowReaderGetsTheLastLines(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := &pipe{slow: stallTimeout - time.Millisecond}
		q := New(p)
		defer end(q)
		for i := range 4 {
			fmt.Fprintln(q, i)
		}
		q.Flush()
		require.Equal(t, "0\n1\n2\n3\n", p.took.String())

		began := time.Now()
		for range 10 {
			fmt.Fprintln(q, "more")
		}
		q.Flush()
		require.Equal(t, flushTimeout, time.Since(began))
		time.Sleep(10 * stallTimeout)
	})
}

// A line that is too long for the backlog is still written when it is the only one.
func TestALongLine(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := &pipe{}
		q := New(p)
		defer end(q)
		line := strings.Repeat("x", 2*backlogBytesMax) + "\n"
		fmt.Fprint(q, line)
		q.Flush()
		require.Equal(t, line, p.took.String())
	})
}

func TestAReaderThatComesBackHearsWhatItMissed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := &pipe{err: errors.New("broken pipe")}
		q := New(p)
		defer end(q)
		for range 3 {
			fmt.Fprintln(q, "missed")
			q.Flush()
		}
		p.err = nil
		q.SetDroppedFormat(func(dropped uint64) []byte { return fmt.Appendf(nil, "dropped %d\n", dropped) })
		fmt.Fprintln(q, "heard")
		q.Flush()
		require.Equal(t, "dropped 3\nheard\n", p.took.String())
	})
}
