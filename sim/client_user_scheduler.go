package sim

import (
	"fmt"
	"runtime"
	"runtime/debug"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/lockstepdb/lockstep/sim/internal/usercode"
	"github.com/lockstepdb/lockstep/sim/plan"
)

// userScheduler runs the goroutines of a user's clients as coroutines: one at a time, while the
// event loop waits, in an order that the seed decides.
//
// They are real goroutines with a hand-over by channels, not those of iter.Pull, because the code
// is not trusted to follow the rules. The event loop can abandon one that blocks or spins, and
// survives one that calls runtime.Goexit.
type userScheduler struct {
	w      *World
	test   *usercode.Test
	random *plan.Stream
	now    atomic.Int64 // a copy of World.now for the user's goroutines

	// mu guards the World and the following fields. The event loop holds it, except while it waits
	// for a task. So a goroutine that the simulator does not know can't corrupt the run.
	mu      sync.Mutex
	running *userTask
	over    bool // no task may continue
	// yielded signals the event loop that the running task waits or has ended. Its capacity is 1.
	yielded  chan struct{}
	watchdog *time.Ticker

	tasks    []*userTask // those of running processes
	all      []*userTask // also those of killed processes
	triggers []*userTimer
	waking   bool // onUserWake is scheduled
	checking bool // the running task checks the invariants
	// calls counts the user's calls of the simulator, and callsBefore those before the current
	// time.
	calls, callsBefore int
}

// userTask is a goroutine of a user's client.
type userTask struct {
	process   *userProcess
	goroutine atomic.Uint64
	root      uintptr // see Stack.Root
	ready     func() bool
	stack     usercode.Stack // where it waits
	resume    chan struct{}  // closed when the run is over
	exited    chan struct{}
}

// Bounds on a user's code.
const (
	userCallsMax        = 5_000_000 // calls of the simulator in a run; a request makes about ten
	userInstantCallsMax = 200_000   // such calls without simulated time passing
	// watchdogTicks is the number of ticks in Test.Watchdog. Counting ticks instead of measuring
	// time tolerates a process that was stopped, as by a debugger.
	watchdogTicks = 100
)

func (u *userScheduler) init(w *World, t *usercode.Test) {
	u.w, u.test, u.random = w, t, plan.NewStream(w.plan.Seed, "user scheduler", 0)
	u.yielded, u.watchdog = make(chan struct{}, 1), time.NewTicker(max(1, t.Watchdog/watchdogTicks))
	u.mu.Lock()
	t.Now, t.Faults = u.now.Load, map[int]usercode.Call{}
	t.Fail = func(message string) {
		u.mu.Lock()
		defer u.mu.Unlock()
		if !u.over {
			var s usercode.Stack
			s.Record()
			u.fail("assertion", "%s%s: %s", u.runningName(), s.Place(), message)
			u.abort()
		}
	}
}

// runningName names the code that is running.
func (u *userScheduler) runningName() string {
	switch {
	case u.checking:
		return "an invariant"
	case u.running == nil:
		return "a goroutine"
	}
	return u.running.process.client.Name
}

// wake schedules a search for tasks that can continue. They never run in the middle of an event.
func (u *userScheduler) wake() {
	if !u.waking {
		u.waking = true
		u.w.after(0, onUserWake, 0, 0, u)
	}
}

// onUserWake runs tasks until all of them wait.
func onUserWake(w *World, ev *event) {
	u := ev.arg.(*userScheduler)
	if u.now.Swap(w.now) != w.now {
		u.callsBefore = u.calls
	}
	for w.failure == nil {
		u.fireTriggers()
		t := u.nextTask()
		if t == nil {
			break
		}
		u.run(t)
	}
	u.waking = false
}

// fireTriggers calls the functions of Process.When whose conditions hold, which may fulfil others.
func (u *userScheduler) fireTriggers() {
	for before := -1; before != len(u.triggers); {
		before = len(u.triggers)
		u.triggers = slices.DeleteFunc(u.triggers, func(t *userTimer) bool {
			if t.process.isAlive() && !t.done.Load() && t.ready() && t.Stop() {
				t.f()
			}
			return !t.process.isAlive() || t.done.Load()
		})
	}
}

// nextTask returns a random task that can continue, or nil.
func (u *userScheduler) nextTask() *userTask {
	first := u.random.Below(len(u.tasks))
	for i := range u.tasks {
		t := u.tasks[(first+i)%len(u.tasks)]
		if t.process.client.paused == 0 && (t.ready == nil || t.ready()) {
			return t
		}
	}
	return nil
}

// run lets a task run until it waits or ends.
func (u *userScheduler) run(t *userTask) {
	u.running = t
	u.mu.Unlock()
	t.resume <- struct{}{}
	// A time.Sleep is reported early, because one in a loop would only make the test endlessly
	// slow.
	yielded := u.await(u.yielded, 2) || !isSleeping(t) && u.await(u.yielded, watchdogTicks-2)
	u.mu.Lock()
	switch {
	case yielded:
	case u.running == t && !u.over:
		u.failStuck(t, u.runningName())
	default: // it has yielded just now
		<-u.yielded
	}
}

func isSleeping(t *userTask) bool {
	_, state, _ := usercode.Inspect(t.goroutine.Load())
	return state == "sleep"
}

// await receives from a channel, and returns false if the watchdog's ticks pass first.
func (u *userScheduler) await(c <-chan struct{}, ticks int) bool {
	for range ticks {
		select {
		case <-c:
			return true
		case <-u.watchdog.C:
		}
	}
	return false
}

// failStuck fails the run because a task neither waits in the simulator nor ends.
func (u *userScheduler) failStuck(t *userTask, who string) {
	stack, state, place := usercode.Inspect(t.goroutine.Load())
	what := fmt.Sprintf("is blocked (%s)%s, outside the simulator, which runs one goroutine at a time; "+
		"wait only with Sleep, Receive and Send of package portable, and hold no mutex during a call", state, place)
	if state == "running" || state == "runnable" {
		what = fmt.Sprintf("has computed for %v of real time%s, during which no simulated time passes; "+
			"a loop that waits must call Sleep", u.test.Watchdog, place)
	}
	u.fail("misuse", "%s %s", who, what)
	u.test.Stack, u.test.Misused, u.over = stack, true, true
}

// abort ends all tasks at their next call, and lets the event loop continue. The caller holds mu
// and is not the event loop.
func (u *userScheduler) abort() {
	if !u.over && u.running != nil {
		u.yielded <- struct{}{}
	}
	u.over = true
}

// misuse fails the run because the calling code breaks a rule, and ends its goroutine. The caller
// holds mu, and has deferred its release.
func (u *userScheduler) misuse(who, what string) {
	var s usercode.Stack
	s.Record()
	u.fail("misuse", "%s%s %s", who, s.Place(), what)
	u.test.Misused = true
	u.abort()
	runtime.Goexit()
}

// foreignGoroutine is the advice for a call from a goroutine that the scheduler did not start.
const foreignGoroutine = "calls a simulated client; start it with the Go method of portable.Client, not with go"

// enter begins a call of the simulator from the user's code: it locks mu. It ends the goroutine
// instead if the run is over.
func (u *userScheduler) enter() {
	u.mu.Lock()
	entered := false
	defer func() {
		if !entered {
			u.mu.Unlock()
		}
	}()
	u.calls++
	switch {
	case u.over:
		runtime.Goexit()
	case u.running == nil:
		u.misuse("a goroutine", foreignGoroutine)
	case u.checking:
		u.misuse("an invariant", "calls a client; it may only read the test's variables, so use Finally or a Service")
	case u.calls-u.callsBefore > userInstantCallsMax:
		u.misuse(u.runningName(), "makes calls endlessly while no simulated time passes; "+
			"a loop that waits or retries must call Sleep, and end with its context")
	case u.calls > userCallsMax:
		u.misuse(u.runningName(), "makes too many calls for one run; sleep longer, or lower Options.Duration")
	}
	entered = true
}

// spawn creates a task that will call f.
func (u *userScheduler) spawn(p *userProcess, f func()) *userTask {
	t := &userTask{process: p, resume: make(chan struct{}), exited: make(chan struct{})}
	u.tasks, u.all = append(u.tasks, t), append(u.all, t)
	go func() {
		defer close(t.exited)
		t.goroutine.Store(usercode.Goroutine())
		if _, ok := <-t.resume; !ok {
			return
		}
		t.stack.Record()
		t.root = t.stack.Root()
		returned := false
		defer func() { u.exit(t, returned, recover()) }()
		f()
		u.enter()
		defer u.mu.Unlock()
		u.checkInvariant()
		returned = true
	}()
	return t
}

// exit ends the running task, which has returned, panicked or called runtime.Goexit.
func (u *userScheduler) exit(t *userTask, returned bool, panicked any) {
	var s usercode.Stack
	s.Record()
	value := fmt.Sprint(panicked)
	u.mu.Lock()
	defer u.mu.Unlock()
	switch {
	case u.over:
		return
	case panicked != nil:
		u.fail("panic", "%s panics%s: %s", u.runningName(), s.Place(), value)
		u.test.Stack = string(debug.Stack())
	case !returned:
		u.fail("misuse", "%s ends its goroutine%s, as t.Fatal does; "+
			"return an error, or pass the simtest.Sim to assertions instead of t", u.runningName(), s.Place())
		u.test.Misused = true
	}
	is := func(o *userTask) bool { return o == t }
	u.tasks, u.all = slices.DeleteFunc(u.tasks, is), slices.DeleteFunc(u.all, is)
	u.running = nil
	u.yielded <- struct{}{}
}

// unlocked calls f without holding mu, and then ends the goroutine if the run is over. The caller
// holds mu, and has deferred its release.
func (u *userScheduler) unlocked(f func()) {
	func() {
		u.mu.Unlock()
		defer u.mu.Lock()
		f()
	}()
	if u.over {
		runtime.Goexit()
	}
}

// checkInvariant calls the user's invariants. It runs in a task, so the watchdog covers them.
func (u *userScheduler) checkInvariant() {
	if u.test.Invariant == nil {
		return
	}
	var message string
	var err error
	u.checking = true
	u.unlocked(func() {
		if err = u.test.Invariant(); err != nil {
			message = err.Error()
		}
	})
	u.checking = false
	if err != nil {
		u.fail("invariant", "an invariant fails: %s", message)
	}
}

// block parks the running task until ready returns true and its process may run. The caller holds
// mu, and has deferred its release.
func (u *userScheduler) block(ready func() bool) {
	t := u.running
	// Only the running task can be here with the root of a task. That is cheaper to get than its
	// id.
	if t.stack.Record(); t.stack.Root() != t.root && t.goroutine.Load() != usercode.Goroutine() {
		u.misuse("a goroutine", foreignGoroutine)
	}
	u.checkInvariant()
	t.ready = ready
	u.running = nil
	u.yielded <- struct{}{}
	u.unlocked(func() { <-t.resume })
}

// finish ends the remaining goroutines, one after another, since they run their deferred functions.
// After a misuse they stay parked, because one that the scheduler does not control may be running.
func (u *userScheduler) finish() {
	defer u.watchdog.Stop()
	defer u.mu.Unlock()
	u.over = true
	if i := slices.Index(u.all, u.running); i > 0 {
		// An assertion has failed, and its task is still running.
		u.all[0], u.all[i] = u.all[i], u.all[0]
	}
	for i := 0; i < len(u.all) && !u.test.Misused; i++ {
		t := u.all[i]
		close(t.resume)
		u.mu.Unlock()
		exited := u.await(t.exited, watchdogTicks)
		if u.mu.Lock(); !exited {
			u.failStuck(t, "a deferred function of "+t.process.client.Name)
		}
	}
}
