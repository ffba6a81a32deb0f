//go:build !linux

package socket

import "time"

func limitUnsent(int, int) {}

func draining(int) (time.Duration, bool) { return 0, false }
