package check

import (
	"os"
	"slices"
	"strings"
	"syscall"

	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/cli"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/input"
	"github.com/lockstepdb/lockstep/linearizability/readers"
	"github.com/spf13/cobra"
)

// NewCommand returns `lockstep check`.
func NewCommand() *cobra.Command {
	var s settings
	c := &cobra.Command{
		Use:   "check [FILE...]",
		Short: "Check whether recorded histories are linearizable",
		Args:  cli.Args(0, -1),
		Long: `Check whether the results that clients got from a store could have come from one copy that does one operation at a time.

A FILE is a history of Lockstep, Jepsen (history.edn, history.txt or jepsen.log), Maelstrom, porcupine's tests or etcd's robustness tests;
its format is detected. For a directory, the history in it is read. Without FILE, or for "-", standard input is read.

For a violation, it prints the smallest set of operations that contradict each other, and the reason.

Exit codes: 0 all histories are linearizable; 1 one is not; 2 a verdict needs a larger budget, or nothing could be checked; 65 a file can't
be read.`,
		Example: `  lockstep check history.jsonl
  lockstep check --html report.html store/latest/history.edn
  lockstep check --format jepsen-log --model cas-register --budget 30s,50000000 etcd_*.log
  lockstep check --json < history.jsonl`,
		RunE: func(c *cobra.Command, args []string) error {
			if err := completeSettings(c, &s, args); err != nil {
				return err
			}
			ctx, stop := cli.NotifyContext(c, os.Interrupt, syscall.SIGTERM)
			defer stop()
			return checkFiles(ctx, s)
		},
	}
	f := c.Flags()
	input.WordVar(f, &s.Format, "format", "auto", "auto, "+strings.Join(readers.Formats, ", "))
	input.WordVar(f, &s.Model, "model", "", "register, cas-register, kv, lock or mutex: "+
		"operations that it lacks are an error (default: what the format implies)")
	f.StringVar(&s.Initial, "initial", "",
		"what every key holds at the start, as the history writes it (default: what the format implies)")
	input.AllowEmpty(f, "initial") // keys may start as the empty string
	f.Var(&s.Budget, "budget", "the search's bounds: steps of the model for each key (5000000 if not given), "+
		"a time for each history (none), or both with a comma")
	f.Var(&s.Tiers, "tiers", "the methods that may decide: witness, zones, search")
	f.IntVar(&s.Workers, "workers", 0, "keys that are searched at once; 0: one per CPU")
	input.PathVar(f, &s.HTML, "html", "",
		"write an HTML report: a file (-: to stdout), or a directory for several histories")
	input.PathVar(f, &s.JUnit, "junit", "", "write JUnit XML with a test case for each key to a file (-: to stdout)")
	input.Optional(f, "model")
	f.BoolVarP(&s.Quiet, "quiet", "q", false, "print no keys but those with a problem")
	f.BoolVar(&s.KnownAnswers, "known-answers", false,
		"expect a violation in each file of a directory named bad, of the kind that begins the file's name")
	return c
}

// completeSettings fills in the settings that no flag sets directly, and validates all of them.
func completeSettings(c *cobra.Command, s *settings, args []string) error {
	s.Files, s.JSON = args, cli.WantsJSON(c)
	s.In, s.Out, s.Errs = c.InOrStdin(), c.OutOrStdout(), c.ErrOrStderr()
	s.InitialGiven = c.Flags().Changed("initial")
	s.Command = "lockstep check"
	if s.Format != "auto" && !slices.Contains(readers.Formats, s.Format) {
		return cli.Usagef(c, "unknown format %q: use auto, %s", s.Format, strings.Join(readers.Formats, ", "))
	}
	if s.Model != "" && !slices.Contains(readers.Models, s.Model) {
		return cli.Usagef(c, "unknown model %q: use %s", s.Model, strings.Join(readers.Models, ", "))
	}
	if err := assignStdout(c, s); err != nil {
		return err
	}
	if s.Workers < 0 {
		return cli.Usagef(c, "--workers must not be negative")
	}
	if len(args) == 0 {
		if cli.IsTerminal(s.In) {
			return cli.Usagef(c, "FILE is missing, and standard input is a terminal")
		}
		s.Files = []string{"-"}
	}
	if i := slices.Index(args, "-"); i >= 0 && slices.Contains(args[i+1:], "-") {
		return cli.Usagef(c, "standard input can be read only once")
	}
	return nil
}

// assignStdout ensures that at most one report is written to stdout. If that is the HTML or JUnit
// report, the normal output moves to stderr.
func assignStdout(c *cobra.Command, s *settings) error {
	var wanted []string
	for _, w := range []struct {
		flag string
		is   bool
	}{{"--html -", s.HTML == stdio}, {"--junit -", s.JUnit == stdio}, {"--json", s.JSON}} {
		if w.is {
			wanted = append(wanted, w.flag)
		}
	}
	switch {
	case len(wanted) > 1:
		return cli.Usagef(c, "%s and %s both want standard output", wanted[0], wanted[1])
	case s.HTML == stdio && len(s.Files) > 1:
		return cli.Usagef(c, "--html - is one page, and there are %d histories: name a directory for their pages",
			len(s.Files))
	case len(wanted) > 0 && !s.JSON:
		s.Out, s.Reports = s.Errs, s.Out
	}
	return nil
}
