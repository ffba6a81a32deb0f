package input

import (
	"github.com/spf13/pflag"
)

// pathValue is a flag's value that Path reads.
type pathValue struct{ to *string }

// PathVar adds a flag for the path of a file or directory. GetString reads it, too.
func PathVar(flags *pflag.FlagSet, to *string, name, standard, usage string) {
	PathVarP(flags, to, name, "", standard, usage)
}

// PathVarP is PathVar with a letter for the flag.
func PathVarP(flags *pflag.FlagSet, to *string, name, letter, standard, usage string) {
	*to = standard
	flags.VarP(pathValue{to}, name, letter, usage)
}

func (p pathValue) String() string {
	if p.to == nil { // pflag asks a zero value for its text
		return ""
	}
	return *p.to
}

func (p pathValue) Type() string { return "string" }

func (p pathValue) Set(text string) (err error) {
	*p.to, err = Path(text, InUse)
	return err
}
