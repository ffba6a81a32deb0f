package kv

import (
	"fmt"
	"strings"
	"unicode"
)

// VersionError says that something was written by a newer version, or by one so old that it is not known any more. Going on would make this
// node differ from the others, so the caller stops until another release runs it.
type VersionError struct {
	What       string // what is not known: "batch version", "command kind", ...
	Got, Known uint64 // its number, and the highest that this version knows, or the lowest if that is above
}

func (e *VersionError) Error() string {
	if e.Got < e.Known {
		return fmt.Sprintf("kv: %s %d is older than this version knows, which is from %d on: run an earlier release", e.What, e.Got, e.Known)
	}
	return fmt.Sprintf("kv: %s %d is newer than this version, which knows up to %d", e.What, e.Got, e.Known)
}

// DecodeError says that a batch is not one: damaged, or written by something else.
type DecodeError struct {
	Offset int // in bytes from the start of the batch
	Reason string
}

func (e *DecodeError) Error() string {
	return fmt.Sprintf("kv: malformed batch at byte %d: %s", e.Offset, e.Reason)
}

// InvalidError says why a command cannot be proposed.
type InvalidError struct {
	Field  string // of Command
	Reason string
}

// Error names the field as the APIs do, since clients read it.
func (e *InvalidError) Error() string { return "invalid " + apiName(e.Field) + ": " + e.Reason }

// apiNames replaces the fields that the APIs name otherwise.
var apiNames = strings.NewReplacer("Limits.", "", "TxnOperations", "txn_operations",
	"Txn", "transaction", "Then", "success", "Else", "failure", "End", "range_end", "TTL", "ttl")

// apiName spells a path of fields as the APIs do: Then[0].KeepValue is success[0].keep_value.
func apiName(field string) string {
	var name []rune
	for _, r := range apiNames.Replace(field) {
		if unicode.IsUpper(r) && len(name) > 0 && name[len(name)-1] != '.' {
			name = append(name, '_')
		}
		name = append(name, unicode.ToLower(r))
	}
	return string(name)
}

// KeyTooLong describes a key beyond a limit, with the limit's value and its setting.
func KeyTooLong(limit int) string {
	if limit >= KeyBytesLimit {
		return fmt.Sprintf("longer than %d bytes (no setting raises this limit)", limit)
	}
	return fmt.Sprintf("longer than %d bytes (kv.key-bytes-max)", limit)
}

// ValueTooLong describes a value beyond a limit, with the limit's value and its setting.
func ValueTooLong(limit int) string {
	return fmt.Sprintf("longer than %d bytes (kv.value-bytes-max)", limit)
}

// OptionError names an option that is out of bounds.
type OptionError struct {
	Option string // of Options
	Value  any
	Bounds string
}

func (e *OptionError) Error() string {
	return fmt.Sprintf("kv: option %s is %v, want %s", e.Option, e.Value, e.Bounds)
}

// SnapshotError says why a snapshot is refused.
type SnapshotError struct {
	Chunk  uint64 // number of the chunk, from 0
	Offset int64  // in bytes from the start of the snapshot, where the damage was noticed
	Reason string
	Err    error // a *VersionError when the snapshot is of a newer version, otherwise nil
}

func (e *SnapshotError) Error() string {
	return fmt.Sprintf("kv: snapshot refused at chunk %d, byte %d: %s", e.Chunk, e.Offset, e.Reason)
}

func (e *SnapshotError) Unwrap() error { return e.Err }
