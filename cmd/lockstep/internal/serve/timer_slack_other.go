//go:build !linux

package serve

// TuneTimerSlack does nothing, because only Linux has a timer slack.
func TuneTimerSlack() {}
