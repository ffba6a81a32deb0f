//go:build !linux

package load

import "time"

// Nap sleeps for d. Only Linux has a version that is more precise than time.Sleep.
func Nap(d time.Duration) { time.Sleep(d) }
