package input

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/pflag"
)

// ChoiceVar defines a flag that accepts one of the given words, ignoring case. Its default is
// empty.
func ChoiceVar(flags *pflag.FlagSet, to *string, name string, words []string, usage string) {
	flags.Var(choiceValue{to, words}, name, usage)
}

// choiceValue is the pflag.Value of ChoiceVar.
type choiceValue struct {
	to    *string
	words []string
}

func (c choiceValue) String() string { return *c.to }

func (c choiceValue) Type() string { return "string" }

func (c choiceValue) Set(text string) error {
	word := strings.ToLower(Unquote(text))
	if !slices.Contains(c.words, word) {
		return fmt.Errorf("use one of %s", strings.Join(c.words, ", "))
	}
	*c.to = word
	return nil
}
