//go:build simnodes

package boottime

import "time"

// Nanos returns the virtual time of sim/nodes, in which no machine is ever suspended.
func Nanos() (int64, error) { return time.Now().UnixNano(), nil }
