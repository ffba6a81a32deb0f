// Package tasks lets deterministic code use more than one CPU. That code starts a task, and later
// waits for it. The driver decides where tasks run: cluster/host on goroutines, and the simulator
// on its only thread. No result may depend on that.
package tasks

// Runner runs tasks. Until wait has returned, a task shares only memory that is not written.
type Runner interface {
	// Start returns a function that returns once the task has run. It is called at most once, and
	// the task may never run without that call.
	Start(task func()) (wait func())
}

// Sequential runs each task when its caller waits for it.
type Sequential struct{}

// Start implements Runner.
func (Sequential) Start(task func()) (wait func()) { return task }
