package load

import (
	"time"

	"golang.org/x/sys/unix"
)

// Nap sleeps with a precision of some tens of microseconds, but may return early. A Go timer fires
// up to a millisecond late in an idle process, because epoll counts in milliseconds. For a sleep of
// 200 µs the measured median was 1.07 ms with a timer and 0.28 ms with Nap.
func Nap(d time.Duration) {
	t := unix.NsecToTimespec(int64(d))
	_ = unix.Nanosleep(&t, nil) // a signal may interrupt it; the caller checks the clock
}
