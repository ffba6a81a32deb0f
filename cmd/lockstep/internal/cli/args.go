package cli

import (
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// emptyAllowedArguments names the arguments for which an empty one has a meaning. For the others it is what a
// shell passes for a variable that is not set.
var emptyAllowedArguments = []string{"VALUE", "PREFIX"}

// Args checks the number of arguments: between least and most, or any number when most is negative.
// It refuses empty ones, see emptyAllowedArguments.
func Args(least, most int) cobra.PositionalArgs {
	return func(c *cobra.Command, given []string) error {
		switch {
		case len(given) < least:
			return Usagef(c, "%s is missing", ArgumentName(c, len(given)))
		case most >= 0 && len(given) > most:
			return Usagef(c, "%q is one argument too many", given[most])
		}
		for i, argument := range given {
			if name := ArgumentName(c, i); argument == "" && !slices.Contains(emptyAllowedArguments, name) {
				return Usagef(c, "%s is empty, as from a variable that is not set", name)
			}
		}
		return nil
	}
}

// ArgumentName finds the i-th argument in the usage line: KEY in `get KEY`.
func ArgumentName(c *cobra.Command, i int) string {
	words := strings.Fields(c.Use)[1:]
	if i < len(words) {
		return strings.Trim(words[i], "[].")
	}
	return "an argument"
}

// SetArgs sets the command line, and has the command that it names check it by rejectMisparsedWords.
func SetArgs(root *cobra.Command, line []string) {
	root.SetArgs(line)
	c, words, err := root.Find(line)
	if err != nil || c.Args == nil {
		return // Execute reports an unknown command
	}
	checkArguments := c.Args
	c.Args = func(c *cobra.Command, given []string) error {
		wrong := checkArguments(c, given)
		if err := rejectMisparsedWords(c, words, wrong != nil); err != nil {
			return Usage(c, err)
		}
		if wrong == nil {
			warnOfNonUTF8(c, words)
		}
		return wrong
	}
}

// rejectMisparsedWords refuses command lines that pflag parses otherwise than their writer meant. It needs
// the words as typed, because pflag does not report which of them were adjacent.
func rejectMisparsedWords(c *cobra.Command, words []string, argumentsWrong bool) error {
	position := 0 // of the next argument
	for i := 0; i < len(words) && words[i] != "--"; i++ {
		word, next := words[i], ""
		if i+1 < len(words) {
			next = words[i+1]
		}
		f := lookupFlag(c, word)
		switch {
		case f == nil:
			// Word processors turn -- into one long dash.
			if name := strings.TrimLeft(word, "–—"); name != word && lookupFlag(c, "--"+name) != nil {
				return fmt.Errorf("%q begins with a typographic dash: write --%s", word, name)
			}
			position++
		case strings.Contains(word, "="):
		case f.NoOptDefVal == "":
			// In `--dir $DIR --tls` an empty variable leaves no word.
			if lookupFlag(c, next) != nil {
				return fmt.Errorf("%s has no value before %s: give one, or write %s=%s if that is the value",
					word, next, word, next)
			}
			i++
		case strings.EqualFold(next, "true") || strings.EqualFold(next, "false"):
			// An argument may well be "true". An optional PREFIX would hide the mistake.
			doubt := fmt.Errorf("%s %s reads %q as an argument: write %s=%s, or put arguments before flags",
				word, next, next, word, next)
			if argumentsWrong {
				return doubt
			}
			if ArgumentName(c, position) == "PREFIX" {
				fmt.Fprintln(c.ErrOrStderr(), "warning:", doubt)
			}
		}
	}
	return nil
}

// lookupFlag returns the flag that a word such as --dir, --dir=data or -c names, or nil.
func lookupFlag(c *cobra.Command, word string) *pflag.Flag {
	word, _, _ = strings.Cut(word, "=")
	if name, ok := strings.CutPrefix(word, "--"); ok {
		return c.Flags().Lookup(name)
	}
	if len(word) == 2 && word[0] == '-' {
		return c.Flags().ShorthandLookup(word[1:])
	}
	return nil
}

// warnOfNonUTF8 warns of a name or path that JSON can't hold. Commands with --hex need no warning:
// they print keys and values in base64.
func warnOfNonUTF8(c *cobra.Command, words []string) {
	if !WantsJSON(c) || c.Flags().Lookup("hex") != nil {
		return
	}
	for _, word := range words {
		if word == "--" && c.ArgsLenAtDash() > 0 {
			return // the command of `lock` follows
		}
		if !utf8.ValidString(word) {
			fmt.Fprintf(c.ErrOrStderr(), "warning: %q is not UTF-8: JSON shows U+FFFD for such bytes\n", word)
		}
	}
}

// NoUnknownCommand is for commands that only hold others.
func NoUnknownCommand(c *cobra.Command, given []string) error {
	if len(given) == 0 {
		return nil
	}
	c.SuggestionsMinimumDistance = 2 // edits; 0 would suggest only prefixes
	err := fmt.Errorf("unknown command %q", given[0])
	if near := c.SuggestionsFor(given[0]); len(near) > 0 {
		err = fmt.Errorf("%w, did you mean %s?", err, strings.Join(near, " or "))
	}
	return Usage(c, err)
}

func ShowHelp(c *cobra.Command, _ []string) error { return c.Help() }
