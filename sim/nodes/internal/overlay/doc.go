// Package overlay patches the Go runtime so that a seed determines a run.
package overlay
