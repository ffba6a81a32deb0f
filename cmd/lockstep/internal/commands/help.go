package commands

import (
	"strings"

	"github.com/spf13/pflag"
)

// Flag is one line of a command's help, for the manual pages and the reference.
type Flag struct {
	Name   string
	Syntax string // such as "-c, --config string"
	Usage  string // with the default
}

// DescribeFlags returns the flags that --help lists, in its words.
func DescribeFlags(flags *pflag.FlagSet) []Flag {
	var all []Flag
	flags.VisitAll(func(f *pflag.Flag) {
		if f.Hidden {
			return
		}
		one := pflag.NewFlagSet("", pflag.ContinueOnError)
		one.AddFlag(f)
		syntax, usage, _ := strings.Cut(strings.TrimSpace(one.FlagUsages()), "   ")
		all = append(all, Flag{f.Name, syntax, strings.Join(strings.Fields(usage), " ")})
	})
	return all
}

// IsPreformatted reports whether a paragraph of a help text has an indented line, so that its line
// breaks matter.
func IsPreformatted(paragraph string) bool {
	return strings.Contains("\n"+paragraph, "\n ") || strings.Contains("\n"+paragraph, "\n\t")
}
