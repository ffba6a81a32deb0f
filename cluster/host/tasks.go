package host

import "sync"

// goroutineRunner is the tasks.Runner that gives each task a goroutine. Its users bound the number
// of their tasks.
type goroutineRunner struct{}

func (goroutineRunner) Start(task func()) (wait func()) {
	var running sync.WaitGroup
	running.Go(task)
	return running.Wait
}
