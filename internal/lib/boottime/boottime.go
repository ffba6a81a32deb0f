// Package boottime reads the clock that counts the time in which the machine is suspended. Go's monotonic clock does not, so that a program which
// compares it with another machine's time would believe in what ended meanwhile.
package boottime
