package fleet

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"syscall"
	"time"
)

// The protocol between parent and worker is one JSON object per line. The worker first writes a
// hello. It then writes an answer to its standard output for each Task on its standard input. At
// the end of its input it exits at once, because its parent has died or does not need it.
//
// The code under test may print to the same output. So the worker begins a new line for each
// object, and the parent skips the lines that begin with neither of these prefixes.
const (
	helloPrefix  = `{"ready":`
	answerPrefix = `{"report":{"seed":`
)

// hello is the first line of a worker.
type hello struct {
	Ready bool `json:"ready"`
}

// answer is a worker's response to a Task.
type answer struct {
	Report Report `json:"report"`
	Error  string `json:"error,omitempty"` // why the run could not be saved
}

const (
	// gcPercent is a worker's GOGC. It trades memory for speed, since a run's heap is small. At
	// 400, runs take 6% more CPU time. Far above 1000, fresh pages cost more than the skipped
	// collections save.
	gcPercent = 1000
	// stackBytesMax ends an endless recursion sooner than Go's default limit of 1 GB.
	stackBytesMax = 64 << 20
	// heapBytesMax stops a worker that leaks memory before it harms the machine. A run needs some
	// tens of MB.
	heapBytesMax = 2 << 30
)

// Serve is a worker's main loop. It runs the tasks from in until in ends. It changes settings of
// the entire process, so the process should do nothing else.
func Serve(in io.Reader, out io.Writer, runner Runner) error {
	// Signals to the process group are meant for the parent, which stops its workers.
	signal.Ignore(os.Interrupt, syscall.SIGTERM)
	debug.SetGCPercent(gcPercent)
	debug.SetMemoryLimit(heapBytesMax / 2) // so that garbage does not reach heapBytesMax
	runtime.MemProfileRate = 0             // the allocation profile is never read
	debug.SetMaxStack(stackBytesMax)
	go watchHeap(heapBytesMax, func(bytes uint64) {
		fmt.Fprintf(os.Stderr, "fatal error: the run needs %d MiB of memory; %d are allowed\n",
			bytes>>20, heapBytesMax>>20)
		os.Exit(1)
	})
	if err := writeObject(out, hello{Ready: true}); err != nil {
		return err
	}
	tasks, failed := make(chan Task), make(chan error, 1)
	go func() { failed <- answerAll(tasks, out, runner) }()
	return readTasks(in, tasks, failed)
}

// writeObject writes v on a line of its own. It uses one call, so that no other goroutine can print
// in between.
func writeObject(out io.Writer, v any) error {
	text, err := json.Marshal(v)
	if err == nil {
		_, err = fmt.Fprintf(out, "\n%s\n", text)
	}
	return err
}

// readTasks passes the decoded tasks on. It keeps reading during a run, so that it notices the end
// of the input.
func readTasks(in io.Reader, tasks chan<- Task, failed <-chan error) error {
	d := json.NewDecoder(in)
	for {
		var task Task
		if err := d.Decode(&task); errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return err
		}
		select {
		case tasks <- task:
		case err := <-failed:
			return err
		}
	}
}

func answerAll(tasks <-chan Task, out io.Writer, runner Runner) error {
	for task := range tasks {
		before := cpuTime()
		r, err := runner(task)
		r.CPU = cpuTime() - before
		a := answer{Report: r}
		if err != nil {
			a.Error = err.Error()
		}
		if err := writeObject(out, a); err != nil {
			return err
		}
	}
	return nil
}

// cpuTime returns the user and system time of this process.
func cpuTime() time.Duration {
	var u syscall.Rusage
	_ = syscall.Getrusage(syscall.RUSAGE_SELF, &u) // fails only for invalid arguments
	return time.Duration(u.Utime.Nano() + u.Stime.Nano())
}

// heapCheckEvery is how often a worker compares its heap with heapBytesMax. The heap cannot grow
// much in that time, because new memory must be zeroed.
const heapCheckEvery = 50 * time.Millisecond

// watchHeap polls the heap's size. When it exceeds bytesMax, watchHeap calls the function beyond
// with the size, and returns.
func watchHeap(bytesMax uint64, beyond func(bytes uint64)) {
	sample := []metrics.Sample{{Name: "/memory/classes/heap/objects:bytes"}}
	for {
		metrics.Read(sample)
		if n := sample[0].Value.Uint64(); n > bytesMax {
			beyond(n)
			return
		}
		time.Sleep(heapCheckEvery)
	}
}
