//go:build !linux && !darwin && !simnodes

package boottime

import "errors"

// Nanos always fails on this platform. Nodes run only on Linux and macOS, and clients fall back to
// Go's clock.
func Nanos() (int64, error) { return 0, errors.ErrUnsupported }
