package kv

import (
	"bufio"
	"encoding/base64"
	"encoding/gob"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"iter"
	"os"
	"strings"

	"github.com/lockstepdb/lockstep/internal/lib/exit"
	"github.com/lockstepdb/lockstep/internal/lib/textfile"
)

// entryBytesMax limits the size of one JSON entry of the input. The longest key and value that a
// cluster can allow fit into it, even in base64.
const entryBytesMax = 24 << 20

// importEntry is a key and its value from the input of `kv import`.
type importEntry struct {
	// Number is the entry's position in the input, from 1. For the output of `kv list` it is the
	// line number.
	Number     int
	Key, Value []byte
}

// importInput is the validated input of `kv import`. Its entries are stored in a temporary file,
// because a pipe can be read only once and the input may not fit in memory.
type importInput struct {
	Keys   int // the number of entries to import
	Leased int // the number of entries skipped for having a lease

	file *os.File
	// These are the key-value pairs of the input with the lowest key, the highest key, the longest
	// key and the longest value. A cluster that accepts these four accepts all pairs, because it
	// limits only lengths, and a client's access is limited to one prefix. checkAccepted tries them
	// before the first write.
	lowest, highest, longestKey, longestValue importEntry
}

// readImportEntries reads and validates all key-value pairs in r. It skips keys that had a lease,
// because a lock or a liveness key must not become permanent by accident; if dropLeases is set, it
// keeps those keys, without their lease. The function `progress` is called with the number of pairs
// read so far.
func readImportEntries(r io.Reader, dropLeases bool, progress func(entries int)) (_ *importInput, err error) {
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
	in, buffered := &importInput{file: file}, bufio.NewWriter(file)
	limited := &io.LimitedReader{R: textfile.NewReader(r)}
	decoder, encoder := json.NewDecoder(limited), gob.NewEncoder(buffered)
	decoder.DisallowUnknownFields()
	for number := 1; ; number++ {
		limited.N = entryBytesMax
		e, leased, err := decodeEntry(decoder)
		switch e.Number = number; {
		case err != nil && limited.N == 0:
			return nil, badEntryError(number, fmt.Errorf("it is longer than %d MiB", entryBytesMax>>20))
		case err == io.EOF:
			return in, temporaryFileError(buffered.Flush())
		case err != nil:
			return nil, badEntryError(number, err)
		case leased && !dropLeases:
			in.Leased++
		default:
			in.recordEntry(e)
			if err := encoder.Encode(&e); err != nil {
				return nil, temporaryFileError(err)
			}
		}
		progress(number)
	}
}

// Close frees the temporary file.
func (in *importInput) Close() error { return in.file.Close() }

func badEntryError(number int, err error) error {
	return exit.New(exit.BadData, "nothing was imported", "entry %d: %v", number, err)
}

func temporaryFileError(err error) error {
	return exit.Wrap(exit.Failure, "set TMPDIR to a directory with space for a copy of the input", err)
}

// listedKeyJSON is what `kv list --json` and `kv get --json` print for a key. Unknown fields are
// refused, because they indicate another format, such as the events of a watch, which must not be
// mistaken for keys to write.
type listedKeyJSON struct {
	Key   string  `json:"key"`
	Value *string `json:"value"`
	Lease string  `json:"lease"`

	// These fields are accepted but ignored, because the cluster assigns new revisions.
	Found          json.RawMessage `json:"found"`
	Revision       json.RawMessage `json:"revision"`
	CreateRevision json.RawMessage `json:"create_revision"`
	ModRevision    json.RawMessage `json:"mod_revision"`
	Version        json.RawMessage `json:"version"`
}

const formatHint = `expected what ` + "`lockstep kv list --json`" + ` writes, such as {"key":"YQ==","value":"Yg=="}`

// decodeEntry decodes the next key-value pair of the input, and reports whether its key had a
// lease. It returns io.EOF after the last pair.
func decodeEntry(d *json.Decoder) (e importEntry, leased bool, err error) {
	var l listedKeyJSON
	var mistyped *json.UnmarshalTypeError
	switch err = d.Decode(&l); {
	case err == io.EOF:
	case errors.Is(err, io.ErrUnexpectedEOF):
		err = errors.New("the input ends in the middle of it")
	case errors.As(err, &mistyped) && mistyped.Field != "":
		err = fmt.Errorf("%q is not a string; %s", mistyped.Field, formatHint)
	case mistyped != nil && mistyped.Value == "array":
		err = errors.New("it is a JSON array; `jq -c '.[]'` writes its entries one by one")
	case mistyped != nil:
		err = errors.New(formatHint)
	case err != nil:
		err = fmt.Errorf("%s; %s", strings.TrimPrefix(err.Error(), "json: "), formatHint)
	default:
		e, err = l.toEntry()
	}
	return e, l.Lease != "" && l.Lease != "0", err
}

func (l *listedKeyJSON) toEntry() (e importEntry, err error) {
	switch e.Key, err = base64.StdEncoding.DecodeString(l.Key); {
	case err != nil:
		return e, fmt.Errorf("the key %.60q is not base64; %s", l.Key, formatHint)
	case len(e.Key) == 0:
		return e, errors.New("it has no key; " + formatHint)
	case l.Value == nil:
		return e, fmt.Errorf("the key %.60q has no value, as after --keys-only or a failed read", e.Key)
	}
	if e.Value, err = base64.StdEncoding.DecodeString(*l.Value); err != nil {
		return e, fmt.Errorf("the value of the key %.60q is not base64; %s", e.Key, formatHint)
	}
	return e, nil
}

// recordEntry counts a key-value pair of the input. It remembers the pair if it has the lowest key,
// the highest key, the longest key or the longest value so far.
func (in *importInput) recordEntry(e importEntry) {
	in.Keys++
	keyOnly := importEntry{Number: e.Number, Key: e.Key}
	if in.Keys == 1 || string(e.Key) < string(in.lowest.Key) {
		in.lowest = keyOnly
	}
	if string(e.Key) > string(in.highest.Key) {
		in.highest = keyOnly
	}
	if len(e.Key) > len(in.longestKey.Key) {
		in.longestKey = keyOnly
	}
	if in.Keys == 1 || len(e.Value) > len(in.longestValue.Value) {
		in.longestValue = e
	}
}

// The keys of a batch are written concurrently. These constants limit the size of a batch.
const (
	batchKeysMax  = 512
	batchBytesMax = 4 << 20
)

// batches yields the key-value pairs in input order, in groups that can be written concurrently. No
// group contains a key twice, so the last pair for a key determines its value.
func (in *importInput) batches() iter.Seq2[[]importEntry, error] {
	return func(yield func([]importEntry, error) bool) {
		decoder := gob.NewDecoder(io.NewSectionReader(in.file, 0, 1<<62))
		var batch []importEntry
		keys, bytes := map[string]bool{}, 0
		for range in.Keys {
			var e importEntry
			if err := decoder.Decode(&e); err != nil {
				yield(nil, fmt.Errorf("reading the temporary copy of the input: %w", err))
				return
			}
			if len(batch) == batchKeysMax || bytes >= batchBytesMax || keys[string(e.Key)] {
				if !yield(batch, nil) {
					return
				}
				batch, bytes = nil, 0
				clear(keys)
			}
			batch, bytes = append(batch, e), bytes+len(e.Key)+len(e.Value)
			keys[string(e.Key)] = true
		}
		if len(batch) > 0 {
			yield(batch, nil)
		}
	}
}
