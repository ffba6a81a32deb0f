package kv

import (
	"fmt"
	"strings"
	"unicode"
)

// VersionError reports data that was written in a format newer, or older, than this release
// supports. Skipping the data would make the node diverge from the others, so the caller must stop
// until it runs another release.
type VersionError struct {
	What string // what is unsupported: "batch version", "command kind", ...
	// Got is the number that was found. Known is the highest supported number, or the lowest one if
	// Got is too old.
	Got, Known uint64
}

// Error implements the error interface.
func (e *VersionError) Error() string {
	if e.Got < e.Known {
		return fmt.Sprintf("kv: %s %d is older than this version knows, which is from %d on: run an earlier release",
			e.What, e.Got, e.Known)
	}
	return fmt.Sprintf("kv: %s %d is newer than this version, which knows up to %d", e.What, e.Got, e.Known)
}

// DecodeError reports a batch that is malformed: it is damaged, or another program wrote it.
type DecodeError struct {
	Offset int // in bytes from the start of the batch
	Reason string
}

// Error implements the error interface.
func (e *DecodeError) Error() string {
	return fmt.Sprintf("kv: malformed batch at byte %d: %s", e.Offset, e.Reason)
}

// InvalidError reports why a command must not be proposed.
type InvalidError struct {
	Field  string // the field's name in Command
	Reason string
}

// Error spells the field as the APIs do, because clients read the message.
func (e *InvalidError) Error() string { return "invalid " + apiName(e.Field) + ": " + e.Reason }

// apiNames maps Go field names to API names where the two differ in more than case.
var apiNames = strings.NewReplacer("Limits.", "", "TxnOperations", "txn_operations",
	"Txn", "transaction", "Then", "success", "Else", "failure", "End", "range_end", "TTL", "ttl")

// apiName converts a path of Go fields to the APIs' spelling: Then[0].KeepValue becomes
// success[0].keep_value.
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

// KeyTooLong returns the message for a key that exceeds limit. It names the limit and its setting.
func KeyTooLong(limit int) string {
	if limit >= KeyBytesLimit {
		return fmt.Sprintf("longer than %d bytes (no setting raises this limit)", limit)
	}
	return fmt.Sprintf("longer than %d bytes (kv.key-bytes-max)", limit)
}

// ValueTooLong returns the message for a value that exceeds limit. It names the limit and its
// setting.
func ValueTooLong(limit int) string {
	return fmt.Sprintf("longer than %d bytes (kv.value-bytes-max)", limit)
}

// OptionError names an option that is out of bounds.
type OptionError struct {
	Option string // the field's name in Options
	Value  any
	Bounds string
}

// Error implements the error interface.
func (e *OptionError) Error() string {
	return fmt.Sprintf("kv: option %s is %v, want %s", e.Option, e.Value, e.Bounds)
}

// SnapshotError reports why a snapshot was rejected.
type SnapshotError struct {
	Chunk  uint64 // number of the chunk, from 0
	Offset int64  // in bytes from the start of the snapshot, where the damage was noticed
	Reason string
	Err    error // a *VersionError when the snapshot is of a newer version, otherwise nil
}

// Error implements the error interface.
func (e *SnapshotError) Error() string {
	return fmt.Sprintf("kv: snapshot refused at chunk %d, byte %d: %s", e.Chunk, e.Offset, e.Reason)
}

// Unwrap returns the *VersionError for a snapshot of a newer version, and otherwise nil.
func (e *SnapshotError) Unwrap() error { return e.Err }
