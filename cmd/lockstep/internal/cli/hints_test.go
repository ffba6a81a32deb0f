package cli

import (
	"strconv"
	"testing"
	"time"

	"github.com/spf13/cobra"
	"github.com/stretchr/testify/require"
)

func TestHintsKeepTheProgramAndTheCluster(t *testing.T) {
	c := &cobra.Command{}
	AddClientFlags(c, time.Second)
	applyFlagRules(c)
	require.NoError(t, c.ParseFlags([]string{
		"--endpoints=a:1", "--endpoint=b:1", "--tls-ca=my ca", "--timeout=2s", "after `lockstep status`.jsonl",
	}))
	full := func(args string) string { return " (full command: `" + ProgramName() + " " + args + "`)" }
	for message, added := range map[string]string{
		"run `lockstep member add 4`":      full("member add 4 --endpoint a:1,b:1 --tls-ca 'my ca'"),
		"`lockstep status --help`":         full("status --help"),
		"`lockstep a 1`, `lockstep a 1`":   full("a 1"),
		"`lockstep a 1` or `lockstep b 2`": full("a 1") + full("b 2"),
		"what `lockstep backup` wrote":     "",
		"another `lockstep up` runs":       "",
		"after `lockstep status`.jsonl":    "",
		"this lockstep knows 2":            "",
		"no such file: `lockstep a":        "",
	} {
		require.Equal(t, message+added, AdaptHints(c, message))
		require.Equal(t, message+added+"\nnext\n", AdaptHints(c, message+"\nnext\n"))
	}
}

func TestAFlagErrorRepeatsTheValue(t *testing.T) {
	c := &cobra.Command{}
	c.Flags().Func("wait", "", func(s string) error { _, err := time.ParseDuration(s); return err })
	c.Flags().Func("count", "", func(s string) error { _, err := strconv.Atoi(s); return err })
	for arg, want := range map[string]string{
		"--wait=time: 5": `invalid argument "time: 5" for "--wait" flag: invalid duration "time: 5"`,
		`--count=a"b`:    `invalid argument "a\"b" for "--count" flag: invalid syntax`,
		"--time: 5":      "unknown flag: --time: 5",
		"-wait":          "unknown shorthand flag: 'w' in -wait: write --wait",
	} {
		require.EqualError(t, simplifyFlagError(c, c.Flags().Parse([]string{arg})), want)
	}
}
