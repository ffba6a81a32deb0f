package client

import (
	"context"
	"testing"
	"time"

	"github.com/lockstepdb/lockstep/kv"
)

// Fake is the fake cluster for tests of what is built on this package.
type Fake struct{ *fakeCluster }

func NewFake(t testing.TB, nodes int) Fake {
	f := newFakeCluster(t, nodes)
	f.upgrade()
	return Fake{f}
}

func (f Fake) Connect(t testing.TB) *Client { return connect(t, f.fakeCluster) }

// ConnectWithTimeout is Connect with a Config.Timeout.
func (f Fake) ConnectWithTimeout(t testing.TB, d time.Duration) *Client {
	return connect(t, f.fakeCluster, func(c *Config) { c.Timeout = d })
}

// StopFirst ends the first node, and returns the function that starts it again.
func (f Fake) StopFirst(t testing.TB) (restart func()) {
	f.nodes[0].kill()
	return func() { f.nodes[0].restart(t) }
}

// Pass lets time pass in the store alone.
func (f Fake) Pass(d time.Duration) { f.pass(d) }

// Silence has keep-alives get no answer.
func (f Fake) Silence() {
	f.keepAlives.with(func(k *keepAlives) { k.silent = func(int) bool { return true } })
}

// BreakStreams has each watch break after some responses.
func (f Fake) BreakStreams(after int) { f.watches.set(func(w *fakeWatches) { w.breaks = after }) }

// ReportProgress makes watches report each revision, also if it changed only other keys.
func (f Fake) ReportProgress() { f.watches.set(func(w *fakeWatches) { w.progress = true }) }

// Watches is how many streams there were.
func (f Fake) Watches() (begun int) {
	f.watches.set(func(w *fakeWatches) { begun = w.begun })
	return begun
}

// Compact forgets what was before the newest revision.
func (f Fake) Compact() {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.applyCommand(&kv.Command{Kind: kv.Compact, Revision: f.machine.Revision()})
}

func Within(t testing.TB, d time.Duration) context.Context { return within(t, d) }
