// Package timens shifts the monotonic and boot clocks of child processes, by Linux time namespaces. The machine's clocks and those of the caller stay.
//
// The kernel fixes a namespace's offsets when the first process enters it, and has none for the wall clock. So clocks can differ between processes and
// between the starts of one program, but can't jump or drift while it runs.
package timens
