package host

import (
	"fmt"
	"log/slog"
	"sync/atomic"
	"time"

	"github.com/lockstepdb/lockstep/internal/lib/human"
)

// progress tracks a task that may take long, such as the transfer of a snapshot, and logs it
// periodically. Only the task's goroutine updates it.
type progress struct {
	log          *slog.Logger
	text         string
	bytes, total atomic.Int64
	loggedAt     time.Time
}

// newProgress begins to track a task. attributes are added to its lines in the log.
func (h *Host) newProgress(text string, attributes ...any) *progress {
	return &progress{log: h.log.With(attributes...), text: text, loggedAt: time.Now()}
}

func (p *progress) update(bytes, total int64) {
	p.bytes.Store(bytes)
	p.total.Store(total)
	if now := time.Now(); now.Sub(p.loggedAt) >= progressInterval {
		p.loggedAt = now
		p.log.Info(p.text, "bytes", bytes, "of-bytes", total)
	}
}

// catchUpProgress holds the task that keeps the node from being ready, for its status. Of two such
// tasks, it holds the one that has advanced last.
type catchUpProgress struct {
	task       atomic.Pointer[progress]
	recovering atomic.Bool // the node is starting, also between the tasks
}

// show updates p, and makes it the current task.
func (c *catchUpProgress) show(p *progress, bytes, total int64) {
	p.update(bytes, total)
	c.task.Store(p)
}

func (c *catchUpProgress) hide(p *progress) { c.task.CompareAndSwap(p, nil) }

// String describes the current task, or returns "" if there is none.
func (c *catchUpProgress) String() string {
	p := c.task.Load()
	if p == nil && c.recovering.Load() {
		return "reading its log"
	}
	if p == nil {
		return ""
	}
	bytes := p.bytes.Load()
	return fmt.Sprintf("%s, %s of %s", p.text, human.Size(bytes), human.Size(max(bytes, p.total.Load())))
}
