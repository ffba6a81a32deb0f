package cli

import (
	"regexp"
	"strings"

	"github.com/lockstepdb/lockstep/internal/lib/quote"
	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

var (
	suggestedCommand = regexp.MustCompile("`lockstep [^`]+")
	clusterCommand   = regexp.MustCompile(`^ (member|status|transfer-leader|kv (compact|limits|txn))\b`)
	connectionFlag   = regexp.MustCompile(`^(endpoint|token-file|tls-.*)$`)
)

// AdaptHints rewrites each `lockstep ...` in a message of c, so that the user can paste it. Nodes
// and libraries that suggest a command know neither the program's path nor the flags with which c
// has connected. Without those flags, the command could change another cluster.
func AdaptHints(c *cobra.Command, message string) string {
	flags := ""
	c.Flags().Visit(func(f *pflag.Flag) {
		value := f.Value.String()
		if list, err := c.Flags().GetStringSlice(f.Name); err == nil {
			value = strings.Join(list, ",")
		}
		if connectionFlag.MatchString(f.Name) {
			flags += " " + quote.Words("--"+f.Name, value)
		}
	})
	return suggestedCommand.ReplaceAllStringFunc(message, func(command string) string {
		args := strings.TrimPrefix(command, "`lockstep")
		if args == " up" { // names a process, and is no suggestion
			return command
		}
		connects := clusterCommand.MatchString(args) && !strings.HasSuffix(args, " --help")
		if connects && c.Flags().Lookup("endpoint") != nil {
			args += flags
		}
		return "`" + ProgramName() + args
	})
}
