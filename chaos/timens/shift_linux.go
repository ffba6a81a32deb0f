package timens

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"sync"
	"time"

	"github.com/lockstepdb/lockstep/internal/lib/process"
	"golang.org/x/sys/unix"
)

// Available says why clocks can't be shifted here; nil: they can.
func Available() error { return available() }

// available tries it on a thread of its own: a thread can't undo Shift, and on some kernels it can't start a process afterwards.
var available = sync.OnceValue(func() error {
	t := process.NewThread()
	defer t.Close()
	err := t.Run(func() error {
		if _, err := Shift(time.Hour); err != nil {
			return err
		}
		own, _ := os.Readlink("/proc/thread-self/ns/time_for_children") // empty differs, too
		child, err := exec.Command("readlink", "-n", "/proc/self/ns/time").Output()
		if err == nil && string(child) != own {
			err = errors.New("a new process does not enter the namespace")
		}
		return err
	})
	if err != nil {
		return fmt.Errorf("shifting clocks needs root and a kernel with time namespaces: %w", err)
	}
	return nil
})

// Shift moves the clocks of the processes that the calling thread starts from now on, in addition to earlier shifts, and returns by how much: whole
// seconds, and less than was asked for if a clock would be negative. The caller is locked to a thread that ends with it.
func Shift(by time.Duration) (time.Duration, error) {
	if err := unix.Unshare(unix.CLONE_NEWTIME); err != nil {
		return 0, os.NewSyscallError("unshare", err)
	}
	name := fmt.Sprintf("/proc/%d/timens_offsets", unix.Gettid()) // /proc/thread-self lacks it
	text, err := os.ReadFile(name)
	if err != nil {
		return 0, err
	}
	var clock string
	var monotonic, monotonicNanos, boot, bootNanos int64
	if _, err := fmt.Sscan(string(text), &clock, &monotonic, &monotonicNanos, &clock, &boot, &bootNanos); err != nil {
		return 0, fmt.Errorf("%s: %w", name, err)
	}
	for seconds := int64(by / time.Second); seconds != 0; seconds /= 2 {
		err := os.WriteFile(name, fmt.Appendf(nil, "monotonic %d %d\nboottime %d %d\n", monotonic+seconds, monotonicNanos, boot+seconds, bootNanos), 0)
		if !errors.Is(err, unix.ERANGE) {
			return time.Duration(seconds) * time.Second, err
		}
	}
	return 0, fmt.Errorf("the clocks have no room for a shift by %v", by)
}
