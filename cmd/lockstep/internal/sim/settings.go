// Package sim is `lockstep sim`: it has the fleet run many seeds or runs one in this process, shows how far it is, and prints
// and writes what was found.
package sim

import (
	"errors"
	"io"
	"time"

	"github.com/lockstepdb/lockstep/sim/plan"
)

// settings are what the command line says.
type settings struct {
	// Single is set when one run is asked for: that of Seed, or of the plan in File.
	Single bool
	Seed   uint64
	File   string
	Trace  bool
	Until  untilFlag

	// The others say which seeds a fleet runs.
	Seeds, From uint64
	For         time.Duration
	Workers     int
	// RequireProbes makes a probe that no run reached a failure.
	RequireProbes bool
	// Verbose prints every failure, figure, fault and probe. Without it the output fits on a screen.
	Verbose bool

	Profile string
	JSON    string // a file, or Standard; empty: none
	Dir     string // for what is kept

	// Command is how this command is called, for the lines that replay a run.
	Command string

	// In is read if File is Standard, and JSONOut gets what JSON asks for if that is Standard.
	In        io.Reader
	JSONOut   io.Writer
	Out, Errs io.Writer
}

// stdio stands for standard input or output in the place of a file's name.
const stdio = "-"

// untilFlag is the value of --until: a time within a run. 0, which no user can pass: its end.
type untilFlag plan.Duration

// String returns what Set takes.
func (m *untilFlag) String() string {
	if *m == 0 {
		return ""
	}
	return plan.Duration(*m).String()
}

// Type names the value in the help.
func (m *untilFlag) Type() string { return "time" }

// Set reads "12.5s".
func (m *untilFlag) Set(s string) error {
	d, err := plan.ParseDuration(s)
	switch {
	case err != nil:
		return errors.New("write it like 1.5s or 20ms")
	case d <= 0:
		return errors.New("it is not above 0")
	}
	*m = untilFlag(d)
	return nil
}
