package kv

import (
	"bufio"
	"encoding/gob"
	"fmt"
	"io"
	"iter"
	"maps"
	"os"
	"slices"

	"github.com/lockstepdb/lockstep/internal/lib/exit"
)

// importEntry is a key and its value from the input of `kv import`.
type importEntry struct {
	// Number is the entry's position in the input, from 1. For the output of `kv list` it is the
	// line number.
	Number     int
	Key, Value []byte
	// EtcdList is the position of the entry's list in the input, from 1, if etcd has written it.
	EtcdList int
	// IfAbsent is set in a list of etcd that has no value at all. That may come from --keys-only,
	// so it must not overwrite keys.
	IfAbsent bool
}

// importInput is the validated input of `kv import`. Its entries are stored in a temporary file,
// because a pipe can be read only once and the input may not fit in memory.
type importInput struct {
	Keys     int      // the number of entries to import
	Leased   int      // the number of entries skipped for having a lease
	Warnings []string // about input that is valid, but perhaps not what the user meant

	file      *os.File
	hasValues map[int]bool // by importEntry.EtcdList

	longestKey, longestValue importEntry
	storedBytes              int64 // what the entries would add to an empty store
}

// readOptions configures how `kv import` reads its input.
type readOptions struct {
	Text, Base64 bool // the encoding of the entries whose fields don't show it
	// DropLeases keeps the keys that had a lease, without it. Otherwise they are skipped, because a
	// lock or a liveness key must not become permanent by accident.
	DropLeases bool
	Progress   func(entries int)
}

// readImportEntries reads and validates all key-value pairs in r.
func readImportEntries(r io.Reader, o readOptions) (_ *importInput, err error) {
	file, err := os.CreateTemp("", "lockstep-import-")
	if err != nil {
		return nil, temporaryFileError(err)
	}
	defer func() {
		if err != nil {
			file.Close()
		}
	}()
	if err := os.Remove(file.Name()); err != nil {
		return nil, temporaryFileError(err)
	}
	in := &importInput{file: file, hasValues: map[int]bool{}}
	buffered := bufio.NewWriterSize(file, spoolBufferBytes)
	encoder, entries, number := gob.NewEncoder(buffered), entryDecoder{text: o.Text, base64: o.Base64}, 1
	var spoolErr error
	parser := entryParser{visit: func(raw *rawEntry) error {
		e, err := entries.decode(raw, number)
		if e.EtcdList != 0 {
			in.hasValues[e.EtcdList] = in.hasValues[e.EtcdList] || len(e.Value) > 0
		}
		switch {
		case err != nil:
			return err
		case raw.hasLease() && !o.DropLeases:
			in.Leased++
		default:
			in.count(e)
			spoolErr = encoder.Encode(&e)
		}
		o.Progress(number)
		number++
		return spoolErr
	}}
	switch line, err := parser.parse(r); {
	case spoolErr != nil:
		return nil, temporaryFileError(spoolErr)
	case err != nil:
		return nil, exit.New(exit.BadData, "nothing was imported", "line %d, entry %d: %v", line, number, err)
	}
	if parser.isCut {
		in.Warnings = append(in.Warnings, "the input is only a part of a list: it says that there are more keys")
	}
	if slices.Contains(slices.Collect(maps.Values(in.hasValues)), false) {
		in.Warnings = append(in.Warnings,
			"no key has a value in a list of etcd, as after --keys-only, so those of its keys that exist are kept")
	}
	return in, temporaryFileError(buffered.Flush())
}

// count records an entry that will be imported.
func (in *importInput) count(e importEntry) {
	if len(e.Key) > len(in.longestKey.Key) {
		in.longestKey = importEntry{Number: e.Number, Key: e.Key}
	}
	if in.Keys == 0 || len(e.Value) > len(in.longestValue.Value) {
		in.longestValue = e
	}
	in.Keys++
	in.storedBytes += storedBytes(e.Key, e.Value)
}

// Close frees the temporary file.
func (in *importInput) Close() error { return in.file.Close() }

func badEntryError(number int, err error) error {
	return exit.New(exit.BadData, "nothing was imported", "entry %d: %v", number, err)
}

func temporaryFileError(err error) error {
	return exit.Wrap(exit.Failure, "set TMPDIR to a directory with space for a copy of the input", err)
}

// spoolBufferBytes is how much of the temporary file is written or read at a time.
const spoolBufferBytes = 64 << 10

// These constants limit the size of a batch. A compare and a put for each key fit into a
// transaction with the default of kv.txn-operations-max.
const (
	batchKeysMax  = 512
	batchBytesMax = 4 << 20
)

// batches yields the key-value pairs in input order, in groups that can be written concurrently. No
// group contains a key twice, so the last pair for a key determines its value.
func (in *importInput) batches() iter.Seq2[[]importEntry, error] {
	return func(yield func([]importEntry, error) bool) {
		decoder := gob.NewDecoder(bufio.NewReaderSize(io.NewSectionReader(in.file, 0, 1<<62), spoolBufferBytes))
		var batch []importEntry
		keys, size := map[string]bool{}, 0
		for range in.Keys {
			var e importEntry
			if err := decoder.Decode(&e); err != nil {
				yield(nil, fmt.Errorf("reading the temporary copy of the input: %w", err))
				return
			}
			e.IfAbsent = e.EtcdList != 0 && !in.hasValues[e.EtcdList]
			if len(batch) == batchKeysMax || size >= batchBytesMax || keys[string(e.Key)] {
				if !yield(batch, nil) {
					return
				}
				batch, size = nil, 0
				clear(keys)
			}
			batch, size = append(batch, e), size+len(e.Key)+len(e.Value)
			keys[string(e.Key)] = true
		}
		if len(batch) > 0 {
			yield(batch, nil)
		}
	}
}
