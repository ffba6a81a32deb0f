// Package check is `lockstep check`: it reads histories, checks them, and prints and writes what was found.
package check

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/lockstepdb/lockstep/cluster/host"
	"github.com/lockstepdb/lockstep/linearizability/verdict"
)

// settings are what the command line says.
type settings struct {
	Files        []string // at least one; "-" is In
	Format       string
	Model        string
	Initial      string
	InitialGiven bool
	Budget       budgetFlag
	Tiers        tiersFlag
	Workers      int
	HTML, JUnit  string // a report's file; "-" is Reports
	JSON, Quiet  bool
	KnownAnswers bool
	// Command is how this command is called, for the lines that reproduce a check.
	Command string

	In        io.Reader
	Out, Errs io.Writer
	Reports   io.Writer // standard output, when a report is what goes there
}

// budgetFlag is the value of --budget. The zero Budget stands for the defaults.
type budgetFlag struct {
	Steps int64
	Time  time.Duration
}

// String returns what Set takes.
func (b *budgetFlag) String() string {
	var parts []string
	if b.Time != 0 {
		parts = append(parts, b.Time.String())
	}
	if b.Steps != 0 {
		parts = append(parts, strconv.FormatInt(b.Steps, 10))
	}
	return strings.Join(parts, ",")
}

// Type names the value in the help.
func (b *budgetFlag) Type() string { return "time,steps" }

// Set reads "30s", "5000000" or both with a comma.
func (b *budgetFlag) Set(s string) error {
	*b = budgetFlag{}
	for _, part := range strings.Split(s, ",") {
		part = strings.TrimSpace(part)
		steps, err := strconv.ParseInt(part, 10, 64)
		if err == nil && steps > 0 && b.Steps == 0 {
			b.Steps = steps
			continue
		}
		var d host.Duration
		if err := d.UnmarshalText([]byte(part)); err != nil || d <= 0 || b.Time != 0 {
			return errors.New("give a number of steps above 0, a time like 30s, or both with a comma")
		}
		b.Time = time.Duration(d)
	}
	return nil
}

// tiersFlag is the value of --tiers.
type tiersFlag []verdict.Tier

var allTiers = []verdict.Tier{verdict.Witness, verdict.Zones, verdict.Search}

// String returns what Set takes.
func (t *tiersFlag) String() string {
	var names []string
	for _, tier := range *t {
		names = append(names, tier.String())
	}
	return strings.Join(names, ",")
}

// Type names the value in the help.
func (t *tiersFlag) Type() string { return "list" }

// Set reads names with commas.
func (t *tiersFlag) Set(s string) error {
	*t = nil
	for _, name := range strings.Split(s, ",") {
		i := slices.IndexFunc(allTiers, func(tier verdict.Tier) bool { return strings.EqualFold(tier.String(), strings.TrimSpace(name)) })
		if i < 0 {
			return fmt.Errorf("unknown tier %q: use witness, zones, search, or several with commas", name)
		}
		*t = append(*t, allTiers[i])
	}
	return nil
}
