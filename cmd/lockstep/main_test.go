package main

import (
	"bytes"
	"net"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lockstepdb/lockstep/chaos/cluster"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/commands"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/config"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/lock"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/serve"
	_ "github.com/lockstepdb/lockstep/internal/testutil/assertions"
	"github.com/lockstepdb/lockstep/internal/testutil/closed"
	"github.com/lockstepdb/lockstep/tools/mutate/mutant"
	"github.com/rogpeppe/go-internal/testscript"
	"github.com/spf13/cobra"
	"github.com/stretchr/testify/require"
)

var run = commands.Run

// progressLines matches the progress and outage lines that slow commands add to stderr.
var progressLines = regexp.MustCompile(`(?m)^((\[[#.]+\]|waiting for the cluster:|resumed after|reading:) .*|` +
	`[a-z ]+ [\d.,]+ [KMG]iB|node \d+: .* \(\w+s\))\n`)

func TestMain(m *testing.M) {
	testscript.Main(m, map[string]func(){"lockstep": main, lock.KeeperName: main})
}

// TestScripts runs the scripts that test the command line. Tests with a running cluster are in
// test/e2e.
func TestScripts(t *testing.T) {
	t.Parallel()
	testscript.Run(t, testscript.Params{
		Dir: "testdata/script",
		Cmds: map[string]func(*testscript.TestScript, bool, []string){
			"exits": expectExitCode,
			"says":  expectOutput,
			"nodes": configureNodes,
			"until": repeatUntil,
			"auth":  setEtcdAuthentication,
		},
		Setup: func(e *testscript.Env) error {
			e.Setenv("HOME", e.WorkDir)
			e.Setenv(mutant.Variable, os.Getenv(mutant.Variable)) // for `make sim-mutants`
			// free ports for a script that starts a node
			for _, name := range []string{"HTTP", "GRPC"} {
				address, err := cluster.FreeAddress()
				if err != nil {
					return err
				}
				_, port, _ := net.SplitHostPort(address)
				e.Setenv(name, port)
			}
			// addresses that refuse connections
			for _, name := range []string{"CLOSED", "CLOSED2"} {
				address, free, err := closed.Bind()
				if err != nil {
					return err
				}
				e.Defer(free)
				_, port, _ := net.SplitHostPort(address)
				e.Setenv(name, address)
				e.Setenv(name+"_PORT", port)
			}
			return nil
		},
	})
}

// expectExitCode runs `lockstep ARGS...` and checks the exit code that it is given first, and that
// an error is one line.
func expectExitCode(ts *testscript.TestScript, negated bool, given []string) {
	if negated || len(given) < 2 {
		ts.Fatalf("usage: exits CODE ARGS...")
	}
	err := ts.Exec("lockstep", given[1:]...)
	code := "0"
	if err != nil {
		code = strings.TrimPrefix(err.Error(), "exit status ")
	}
	if code != given[0] {
		ts.Fatalf("exit code %s, want %s", code, given[0])
	}
	// a slow machine prints progress
	errs := progressLines.ReplaceAllString(ts.ReadFile("stderr"), "")
	if code != "0" && (strings.Count(errs, "\n") != 1 || !strings.HasPrefix(errs, "lockstep: ")) {
		ts.Fatalf("stderr is not one line: %q", errs)
	}
}

// expectOutput runs `lockstep ARGS...` like expectExitCode, and doubles --timeout until the output
// matches. On a busy machine a short timeout can expire before the expected error occurs.
func expectOutput(ts *testscript.TestScript, negated bool, given []string) {
	if negated || len(given) < 3 {
		ts.Fatalf("usage: says REGEXP CODE ARGS...")
	}
	wanted := regexp.MustCompile(given[0])
	for timeout := time.Second; ; timeout *= 2 {
		expectExitCode(ts, false, append(given[1:len(given):len(given)], "--timeout", timeout.String()))
		switch out := ts.ReadFile("stdout") + ts.ReadFile("stderr"); {
		case wanted.MatchString(out):
			return
		case timeout > time.Minute:
			ts.Fatalf("it never says %q: %s", given[0], out)
		}
	}
}

// Every command explains itself.
func TestEveryCommandHasHelp(t *testing.T) {
	eachCommand(commands.NewRoot(), func(c *cobra.Command, words []string) {
		if slices.Contains(words, "help") || slices.Contains(words, "completion") { // cobra's own
			return
		}
		require.NotEmpty(t, c.Short, c.CommandPath())
		if c.Runnable() && !c.HasSubCommands() && c.Name() != "exit-codes" {
			require.NotEmpty(t, c.Example, c.CommandPath())
			require.NotNil(t, c.Args, c.CommandPath())
		}
		for line := range strings.SplitSeq(c.Long+"\n"+c.Example, "\n") {
			require.LessOrEqual(t, len(line), 140, "%s: %s", c.CommandPath(), line)
		}
	})
}

// Every setting is a flag of serve, with a usage.
func TestServeFlagsAreDocumented(t *testing.T) {
	var out bytes.Buffer
	require.Zero(t, run([]string{"serve", "--help"}, strings.NewReader(""), &out, os.Stderr))
	for _, name := range []string{"--raft-tick", "--peer ", "--storage-disk-reserve", "--server-writes", "--insecure"} {
		require.Contains(t, out.String(), name)
	}
	require.NotContains(t, out.String(), serve.ParentFlag)
}

func TestEverySettingIsInTheExample(t *testing.T) {
	example, err := os.ReadFile("../../deploy/lockstep.example.yaml")
	require.NoError(t, err)
	for _, s := range config.Settings() {
		name := s.Key[strings.LastIndex(s.Key, ".")+1:]
		require.Regexp(t, `(?m)^ *`+regexp.QuoteMeta(name)+`:`, string(example), s.Key)
		require.Contains(t, regexp.MustCompile(`\n *#`).ReplaceAllString(string(example), ""), s.Usage[1:], s.Key)
	}
}

func TestAPanicIsAnInternalError(t *testing.T) {
	var errs bytes.Buffer
	code := run([]string{"version"}, nil, panicWriter{}, &errs)
	require.Equal(t, 70, code)
	require.Contains(t, errs.String(), "internal error: no paper")
}

type panicWriter struct{}

func (panicWriter) Write([]byte) (int, error) { panic("no paper") }
