package input

import (
	"github.com/spf13/pflag"
)

// pathValue is the pflag.Value of a flag that holds a file path. It removes quotes and expands a
// leading ~, with the function Path.
type pathValue struct{ to *string }

// PathVar defines a flag for the path of a file or directory.
// FlagSet.GetString can read it.
func PathVar(flags *pflag.FlagSet, to *string, name, defaultValue, usage string) {
	PathVarP(flags, to, name, "", defaultValue, usage)
}

// PathVarP is like PathVar, but accepts a shorthand letter.
func PathVarP(flags *pflag.FlagSet, to *string, name, letter, defaultValue, usage string) {
	*to = defaultValue
	flags.VarP(pathValue{to}, name, letter, usage)
}

func (p pathValue) String() string {
	if p.to == nil { // pflag calls String on a zero value
		return ""
	}
	return *p.to
}

func (p pathValue) Type() string { return "string" }

func (p pathValue) Set(text string) (err error) {
	*p.to, err = Path(text, InUse)
	return err
}
