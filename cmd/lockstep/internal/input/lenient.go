package input

import (
	"encoding/csv"
	"errors"
	"reflect"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/lockstepdb/lockstep/cluster/host"
	"github.com/spf13/pflag"
)

// Bool reads what strconv.ParseBool reads, and yes, no, on and off, in any case.
func Bool(text string) (bool, error) {
	switch text = strings.ToLower(Unquote(text)); text {
	case "yes", "on":
		return true, nil
	case "no", "off":
		return false, nil
	}
	return strconv.ParseBool(text)
}

// Duration reads a time with its unit, such as 30s, 1h30m or "30 s".
func Duration(text string) (time.Duration, error) {
	var d host.Duration
	err := d.UnmarshalText([]byte(Unquote(text)))
	return time.Duration(d), err
}

// Uint reads a number as a flag does, see normalizeInteger.
func Uint(text string) (uint64, error) { return strconv.ParseUint(normalizeInteger(text), 0, 64) }

// Int is Uint for a signed number.
func Int(text string) (int64, error) {
	return strconv.ParseInt(normalizeInteger(text), 0, strconv.IntSize)
}

// leadingZeros would make Go read a number as octal.
var leadingZeros = regexp.MustCompile(`^([+-]?)0[0_]*([0-9])`)

// normalizeInteger writes an integer for strconv's base 0. It is decimal unless it has a prefix such as
// 0x. It may be quoted like an ETag, which proxies mark as weak.
func normalizeInteger(text string) string {
	text = Unquote(strings.TrimPrefix(Unquote(text), "W/"))
	return leadingZeros.ReplaceAllString(text, "$1$2")
}

// isBuiltin reports whether pflag parses a value. Paths and node settings have their own parser.
func isBuiltin(v pflag.Value) bool {
	t := reflect.TypeOf(v)
	if t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	return t.PkgPath() == reflect.TypeFor[pflag.Flag]().PkgPath()
}

// setLeniently sets a builtin value. What pflag can't read as typed is read in the usual spelling.
func setLeniently(v pflag.Value, text string) error {
	switch v.Type() {
	case "int", "int32", "int64", "uint", "uint32", "uint64":
		err := v.Set(normalizeInteger(text))
		switch {
		case errors.Is(err, strconv.ErrSyntax) && v.Type()[0] == 'u':
			return errors.New("write an integer from 0, such as 17")
		case errors.Is(err, strconv.ErrSyntax):
			return errors.New("write an integer, such as 17")
		}
		return err
	case "float64":
		if strings.EqualFold(Unquote(text), "nan") { // it would pass every threshold
			return errors.New("it is not a number")
		}
	}
	err := v.Set(text)
	if err == nil {
		return nil
	}
	if usual := normalize(v.Type(), text); usual != text && v.Set(usual) == nil {
		return nil
	}
	if v.Type() == "duration" {
		return errors.New("write a time with its unit, such as 500ms, 30s or 24h, below 292 years")
	}
	return err // which quotes what was typed
}

// WordVar adds a flag that takes one of a few words, all in lower case.
func WordVar(flags *pflag.FlagSet, to *string, name, standard, usage string) {
	flags.StringVar(to, name, standard, usage)
	f := flags.Lookup(name)
	f.Value = wordValue{f.Value}
}

type wordValue struct{ pflag.Value }

func (w wordValue) Set(text string) error { return w.Value.Set(strings.ToLower(Unquote(text))) }

// normalize writes a text as pflag reads that type.
func normalize(kind, text string) string {
	switch kind {
	case "bool":
		if on, err := Bool(text); err == nil {
			return strconv.FormatBool(on)
		}
	case "duration":
		if d, err := Duration(text); err == nil {
			return d.String()
		}
	case "uintSlice":
		return strings.Join(splitList(text), ",")
	case "stringSlice":
		var line strings.Builder
		w := csv.NewWriter(&line)
		if w.Write(splitList(text)) == nil {
			w.Flush()
			return strings.TrimSuffix(line.String(), "\n")
		}
	}
	return Unquote(text)
}

// splitList are those of a list. Empty ones are dropped, since nothing can be meant by them.
func splitList(text string) (all []string) {
	if whole := Unquote(text); !strings.ContainsAny(whole, `"'`) { // else each has its own quotes
		text = whole
	}
	for part := range strings.SplitSeq(text, ",") {
		if part = Unquote(part); part != "" {
			all = append(all, part)
		}
	}
	return all
}
