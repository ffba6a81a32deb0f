package input

import (
	"github.com/spf13/pflag"
)

// path is a flag's value that Path reads.
type path struct{ to *string }

// PathVar adds a flag for the path of a file or directory. GetString reads it, too.
func PathVar(flags *pflag.FlagSet, to *string, name, standard, usage string) {
	PathVarP(flags, to, name, "", standard, usage)
}

// PathVarP is PathVar with a letter for the flag.
func PathVarP(flags *pflag.FlagSet, to *string, name, letter, standard, usage string) {
	*to = standard
	flags.VarP(path{to}, name, letter, usage)
}

func (p path) String() string {
	if p.to == nil { // pflag asks a zero value for its text
		return ""
	}
	return *p.to
}

func (p path) Type() string { return "string" }

func (p path) Set(text string) (err error) {
	*p.to, err = Path(text, InUse)
	return err
}
