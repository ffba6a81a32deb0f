package cli

import (
	"testing"
	"time"

	"github.com/spf13/cobra"
	"github.com/stretchr/testify/require"
)

func TestHintsKeepTheProgramAndTheCluster(t *testing.T) {
	c := &cobra.Command{}
	AddClientFlags(c, time.Second)
	applyFlagRules(c)
	require.NoError(t, c.ParseFlags([]string{"--endpoints=a:1", "--endpoint=b:1", "--tls-ca=my ca", "--timeout=2s"}))
	program := "`" + ProgramName()
	for message, want := range map[string]string{
		"run `lockstep member add 4`.": "run " + program + " member add 4 --endpoint a:1,b:1 --tls-ca 'my ca'`.",
		"`lockstep status --help`":     program + " status --help`",
		"`lockstep config print`":      program + " config print`",
		"another `lockstep up` runs":   "another `lockstep up` runs",
		"this lockstep knows 2":        "this lockstep knows 2",
	} {
		require.Equal(t, want, AdaptHints(c, message))
	}
}
