package input

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"

	"github.com/spf13/pflag"
)

// The keys of the flag annotations that AllowEmpty, Optional and Once set.
const (
	allowsEmpty = "input.allows-empty"
	optional    = "input.optional"
	takesOne    = "input.takes-one"
)

// AllowEmpty declares that an empty value has a meaning for these flags, such as "none". Every
// other flag refuses an empty value, because it usually comes from an unset shell variable.
func AllowEmpty(flags *pflag.FlagSet, names ...string) { annotate(flags, allowsEmpty, names) }

// Optional declares that an empty value counts as omitting these flags, with a warning. It is for
// flags without a default that scripts fill from optional variables, if omitting the flag cannot
// harm data.
func Optional(flags *pflag.FlagSet, names ...string) {
	AllowEmpty(flags, names...)
	annotate(flags, optional, names)
}

// Once declares that these flags refuse a second, different value. It is for flags that select what
// a command changes, where a user would expect both values to apply. For other flags the last value
// wins, so that a script can override its own defaults.
func Once(flags *pflag.FlagSet, names ...string) { annotate(flags, takesOne, names) }

func annotate(flags *pflag.FlagSet, key string, names []string) {
	for _, name := range names {
		if err := flags.SetAnnotation(name, key, []string{"true"}); err != nil {
			panic(err) // a programming error: the flag does not exist
		}
	}
}

// Apply makes all flags in the set tolerate common variations in their values, such as quotes
// around a number, and refuse an empty value unless AllowEmpty permits it. Call Apply after the
// last flag is defined, and Finish after parsing.
func Apply(flags *pflag.FlagSet) {
	flags.VisitAll(func(f *pflag.Flag) {
		if _, applied := f.Value.(*strictValue); applied {
			return
		}
		if isBuiltin(f.Value) && (f.DefValue == "0s" || f.DefValue == "[]") {
			// The help omits the defaults "0s" and "[]" only for pflag's own types, and the
			// strictValue below hides the type. So the default is cleared here.
			f.DefValue = ""
		}
		f.Value = &strictValue{Value: f.Value, flag: f}
	})
}

// Unwrap returns a flag's original pflag.Value, without the validating wrapper that Apply puts
// around it.
func Unwrap(f *pflag.Flag) pflag.Value {
	if c, ok := f.Value.(*strictValue); ok {
		return c.Value
	}
	return f.Value
}

// strictValue is the wrapper that Apply puts around a flag's value. It parses the text leniently,
// refuses an empty value, and detects a flag that is repeated with another value.
type strictValue struct {
	pflag.Value
	flag       *pflag.Flag
	overridden string // an earlier value that a repeated flag replaced
	isSet      bool   // the user has given a non-empty value
	empty      bool   // the last value was empty
}

var errEmpty = errors.New("it is empty, as from a variable that is not set: give a value, or omit the flag")

func (c *strictValue) Set(text string) error {
	// A plain string flag is taken verbatim, with its blanks and quotes, because it may be a key of
	// the store.
	verbatim := isBuiltin(c.Value) && c.Type() == "string"
	c.empty = text == "" || !verbatim && Unquote(text) == ""
	// An empty element of a list is not refused here: Finish checks the complete list.
	if c.empty && !c.hasAnnotation(allowsEmpty) && c.Type() != "stringSlice" {
		if c.Type() == "string" {
			// Finish refuses the empty string, unless a later value overrides it.
			return nil
		}
		return errEmpty
	}
	before, set := c.String(), c.Value.Set
	if isBuiltin(c.Value) && !verbatim {
		set = func(text string) error { return setLeniently(c.Value, text) }
	}
	if err := set(text); err != nil {
		return err
	}
	if c.isSet && c.String() != before {
		if c.hasAnnotation(takesOne) {
			return fmt.Errorf("it is already %q, and takes only one value", before)
		}
		c.overridden = before
	}
	c.isSet = !c.empty
	return nil
}

func (c *strictValue) hasAnnotation(annotation string) bool {
	return c.flag.Annotations[annotation] != nil
}

// Finish completes the validation after all flags are parsed. It trims the elements of lists, and
// refuses an empty string or list unless the flag allows that. It warns if an Optional flag is
// empty, if a path was left unexpanded because it exists as written, or if a repeated flag overrode
// a path or a string.
func Finish(flags *pflag.FlagSet, warnings io.Writer) (err error) {
	flags.Visit(func(f *pflag.Flag) {
		c, ok := f.Value.(*strictValue)
		if ok && c.overridden != "" && isPathOrString(c.Value) {
			fmt.Fprintf(warnings, "warning: --%s is given twice: %q counts, and %q does not\n",
				f.Name, c.String(), c.overridden)
		}
		empty := ok && c.empty
		switch v := Unwrap(f).(type) {
		case pathValue:
			if today, literal := WasTakenLiterally(*v.to); literal {
				fmt.Fprintf(warnings,
					"warning: --%s uses %s as it is written, since that exists; without it this would be %s\n",
					f.Name, *v.to, today)
			}
		case pflag.SliceValue:
			err = cmp.Or(err, trimList(v))
			empty = len(v.GetSlice()) == 0
		}
		switch {
		case empty && f.Annotations[optional] != nil:
			fmt.Fprintf(warnings, "warning: --%s is empty, and counts as omitted\n", f.Name)
		case empty && f.Annotations[allowsEmpty] == nil:
			err = cmp.Or(err, fmt.Errorf("--%s: %w", f.Name, errEmpty))
		}
	})
	return err
}

// isPathOrString reports whether v is a path or a plain string. A user who repeats such a flag may
// expect both values to apply, which is not plausible for a number.
func isPathOrString(v pflag.Value) bool {
	_, isPath := v.(pathValue)
	return isPath || isBuiltin(v) && v.Type() == "string"
}

// trimList unquotes the elements of a list flag, and drops those that are empty.
func trimList(list pflag.SliceValue) error {
	var texts []string
	for _, text := range list.GetSlice() {
		if text = Unquote(text); text != "" {
			texts = append(texts, text)
		}
	}
	if slices.Equal(texts, list.GetSlice()) {
		return nil
	}
	return list.Replace(texts)
}
