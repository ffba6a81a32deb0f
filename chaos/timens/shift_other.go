//go:build !linux

package timens

import (
	"errors"
	"time"
)

// Available says why clocks can't be shifted here.
func Available() error { return errors.New("shifting clocks needs Linux") }

// Shift fails.
func Shift(time.Duration) (time.Duration, error) { return 0, Available() }
