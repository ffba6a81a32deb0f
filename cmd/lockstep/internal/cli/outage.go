package cli

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"sync"
	"time"

	"github.com/lockstepdb/lockstep/cluster/client"
	"github.com/lockstepdb/lockstep/internal/lib/exit"
	"github.com/spf13/cobra"
)

// OutageQuietTime is how long an outage must last before it is reported. Most failovers are
// shorter.
const OutageQuietTime = time.Second

// OutageLog reports on stderr that a command is waiting for an unavailable cluster. It prints a
// line for each distinct reason during an outage, and a line when the outage is over. It is safe
// for concurrent use.
type OutageLog struct {
	out  io.Writer
	json bool
	// Advice maps a reason for an outage to a hint, which is appended to the line that reports that
	// reason.
	Advice map[client.Reason]string

	mu          sync.Mutex
	since       time.Time       // the start of the current outage, or zero
	reported    []client.Reason // the reasons printed during this outage
	lastRetry   client.Retry
	waitMax     time.Duration // the longest outage to wait for; 0 means no limit
	giveUpTimer *time.Timer   // runs during an outage; nil without waitMax
}

// outageEvent is the line that an OutageLog prints with --json.
type outageEvent struct {
	Event        string `json:"event"` // waiting, resumed, token-changed or token-kept
	Reason       string `json:"reason,omitempty"`
	Node         string `json:"node,omitempty"`
	Message      string `json:"message,omitempty"`
	WaitedMillis int64  `json:"waited_millis,omitempty"`
}

// NewOutageLog returns a log that writes to the command's stderr.
func NewOutageLog(c *cobra.Command) *OutageLog {
	return &OutageLog{out: c.ErrOrStderr(), json: WantsJSON(c)}
}

// Attach sets the callbacks in a client's configuration, so that the client reports its retries,
// and the end of an outage, to l.
func (l *OutageLog) Attach(o *client.Config) { o.OnRetry, o.OnResume = l.OnRetry, l.OnResume }

// CancelAfter arranges for the function `cancel` to be called when a single outage has lasted for
// waitMax.
func (l *OutageLog) CancelAfter(waitMax time.Duration, cancel context.CancelCauseFunc) {
	l.waitMax = waitMax
	l.giveUpTimer = time.AfterFunc(time.Hour, func() {
		l.mu.Lock()
		defer l.mu.Unlock()
		cancel(exit.New(exit.Unavailable, l.lastRetry.Reason.Definition().Advice,
			"gave up after --wait %v: %v", waitMax, l.lastRetry))
	})
	l.giveUpTimer.Stop()
}

// OnRetry records a failed attempt, which begins or continues an outage.
func (l *OutageLog) OnRetry(r client.Retry) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.lastRetry = r
	if l.since.IsZero() {
		if l.since = time.Now(); l.giveUpTimer != nil {
			l.giveUpTimer.Reset(l.waitMax)
		}
	}
	if time.Since(l.since) < OutageQuietTime || slices.Contains(l.reported, r.Reason) {
		return
	}
	l.reported = append(l.reported, r.Reason)
	l.print(outageEvent{Event: "waiting", Reason: r.Reason.Label(), Node: r.Node, Message: r.Message},
		"waiting for the cluster: "+r.String()+l.Advice[r.Reason])
}

// OnResume records that the outage is over.
func (l *OutageLog) OnResume() {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.giveUpTimer != nil {
		l.giveUpTimer.Stop()
	}
	if waited := time.Since(l.since); len(l.reported) > 0 {
		l.print(outageEvent{Event: "resumed", WaitedMillis: waited.Milliseconds()},
			fmt.Sprint("resumed after ", waited.Round(time.Second)))
	}
	l.since, l.reported = time.Time{}, nil
}

// print writes one line about an outage: e as JSON if --json is set, and otherwise the given text.
// It ignores write errors, because the command's work does not depend on stderr.
func (l *OutageLog) print(e outageEvent, text string) {
	if l.json {
		_ = json.NewEncoder(l.out).Encode(e)
		return
	}
	fmt.Fprintln(l.out, exit.OneLine(text))
}

// ShouldRetry reports whether a long-running command should repeat a failed call. That is the case
// if the call only timed out, and the user has not set --timeout.
func ShouldRetry(ctx context.Context, c *cobra.Command, err error) bool {
	return errors.Is(err, context.DeadlineExceeded) && ctx.Err() == nil && !c.Flags().Changed("timeout")
}
