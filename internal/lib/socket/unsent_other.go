//go:build !linux

package socket

import "time"

func limitUnsent(int, int) {}

func draining(int) (time.Duration, bool) { return 0, false }

func acknowledged(int) (total, pending int64, ok bool) { return 0, 0, false }
