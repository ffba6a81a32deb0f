package lock

import (
	"encoding/gob"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"strconv"
	"syscall"
	"time"

	"github.com/lockstepdb/lockstep/internal/lib/exit"
	"golang.org/x/sys/unix"
)

// KeeperName is the process name of the keeper: the child process that `lockstep lock` (the
// wrapper) starts to hold the lock. The keeper's only argument is the descriptor of a pipe, on
// which the wrapper sends its command line and then each signal that it receives.
//
// The name and the arguments differ from the wrapper's on purpose. Otherwise `pkill lockstep` would
// signal both processes. That would look like a signal to the process group, which is not
// forwarded, and so the user's command would receive nothing.
const KeeperName = "lock-keeper"

// fromWrapper decodes the pipe on which the parent, `lockstep lock`, sends its command line and the
// signals that it receives. It is nil except in the keeper, the child process that holds the lock.
var fromWrapper *gob.Decoder

// isKeeper reports whether this process is the keeper: the child process that `lockstep lock`
// starts to hold the lock. Args must have been called.
func isKeeper() bool { return fromWrapper != nil }

// Args returns the command line that main should parse: normally os.Args[1:]. In the keeper, the
// child process that `lockstep lock` starts to hold the lock, Args reads the parent's command line
// from a pipe and returns that.
func Args() []string {
	if len(os.Args) != 2 || os.Args[0] != KeeperName {
		return os.Args[1:]
	}
	fd, err := strconv.Atoi(os.Args[1])
	if err != nil {
		return os.Args[1:]
	}
	_ = os.WriteFile("/proc/self/comm", []byte(KeeperName), 0) // this file exists only on Linux
	syscall.CloseOnExec(fd)
	fromWrapper = gob.NewDecoder(os.NewFile(uintptr(fd), "wrapper"))
	if fromWrapper.Decode(&os.Args) != nil { // with the program's name, which hints repeat
		os.Exit(int(exit.Failure)) // the parent was killed before anything started
	}
	return os.Args[1:]
}

// runWrapper is the main function of the wrapper: the `lockstep lock` process that the user
// started. It starts the keeper, the child process that holds the lock, and sends it the command
// line and the signals that arrive. It returns the keeper's exit code as an error without text.
func runWrapper() error {
	received := make(chan os.Signal, signalsMax)
	// This process may later have to kill itself with SIGINT, so that the shell notices a Ctrl-C.
	// That is impossible if the signal is ignored, or if this process is PID 1 of a container.
	interruptible := !signal.Ignored(syscall.SIGINT) && os.Getpid() != 1
	// The child process must inherit the signals that are ignored, but catching a signal here would
	// reset it to its default action in the child. So ignored signals are caught only after the
	// fork below.
	for _, s := range forwardedSignals {
		if !signal.Ignored(s) {
			signal.Notify(received, s)
		}
	}
	keeper, pipe, err := forkKeeper()
	if err != nil {
		return exit.New(exit.Failure, "", "start the process that holds the lock: %v", err)
	}
	defer pipe.Close()
	signal.Notify(received, forwardedSignals...)

	interrupted := make(chan bool)
	go func() {
		toKeeper, sawInterrupt := gob.NewEncoder(pipe), false
		_ = toKeeper.Encode(os.Args) // writes fail only when the child has exited
		for s := range received {
			sawInterrupt = sawInterrupt || s == syscall.SIGINT
			_ = toKeeper.Encode(s.(syscall.Signal))
		}
		interrupted <- sawInterrupt
	}()
	_, status, err := waitForChild(keeper)
	if err != nil {
		return fmt.Errorf("wait for the process that holds the lock: %w", err)
	}
	signal.Stop(received)
	close(received)

	code := exitCode(status)
	if <-interrupted && interruptible && code == signalCode(syscall.SIGINT) {
		// After Ctrl-C, a shell aborts its loop or script only if its child has died of SIGINT.
		_ = syscall.Kill(os.Getpid(), syscall.SIGINT)
		// Wait for the signal to kill this process: another thread handles it.
		time.Sleep(time.Second)
	}
	if status.Signaled() && status.Signal() == syscall.SIGKILL {
		return exit.New(exit.Code(code), "look for processes that the command has left",
			"the process that held the lock was killed")
	}
	return silentExit(code)
}

// forkKeeper starts the keeper, the child process that holds the lock. It returns the keeper's
// process id and the write end of the pipe to it.
func forkKeeper() (pid int, pipe *os.File, err error) {
	program, err := ownProgram()
	if err != nil {
		return 0, nil, err
	}
	theirs, ours, err := os.Pipe()
	if err != nil {
		return 0, nil, err
	}
	defer theirs.Close()
	// The pipe keeps its descriptor number in the child. Passing it as descriptor 3, as os/exec
	// would, could replace a descriptor that the user's command should inherit.
	fd := theirs.Fd()
	if _, err = unix.FcntlInt(fd, unix.F_SETFD, 0); err == nil {
		pid, err = forkExec(program, []string{KeeperName, strconv.Itoa(int(fd))}, nil)
	}
	if err != nil {
		ours.Close()
		return 0, nil, err
	}
	return pid, ours, nil
}

// ownProgram returns a path of this executable. It prefers Linux's /proc/self/exe, which remains
// valid after an upgrade has replaced or deleted the file.
func ownProgram() (string, error) {
	const running = "/proc/self/exe"
	if _, err := os.Stat(running); err == nil {
		return running, nil
	}
	if program, err := os.Executable(); err == nil {
		return program, nil
	}
	return exec.LookPath(os.Args[0])
}
