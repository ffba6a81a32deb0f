//go:build !linux && !darwin

package boottime

import "errors"

// Nanos has no such clock here: nodes run on Linux and macOS only, and clients fall back on Go's.
func Nanos() (int64, error) { return 0, errors.ErrUnsupported }
