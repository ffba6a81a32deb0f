//go:build race

package sim

// slowdown divides the number of runs, because the race detector can find nothing in one goroutine.
const slowdown = 10
