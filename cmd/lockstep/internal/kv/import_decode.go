package kv

import (
	"bytes"
	"cmp"
	"encoding/base64"
	"errors"
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"
)

// The advice for an entry of unknown encoding. It always names the mixed case, because --text would
// store Consul's values undecoded.
const (
	mixedHint = `if only some fields are base64, like the values of Consul's export, ` +
		`rename those to "value_base64" or "key_base64"`
	encodingHint = "pass --text if all keys and values are plain text; " + mixedHint
)

// entryDecoder decodes the keys and values of the input, which are base64 or plain text.
//
// The fields of an export show its encoding. Other entries are base64 unless --text is set, but a
// word such as "app/port" is valid base64 too. So an entry that decodes to binary data needs a
// flag. Other entries are no evidence, since a file may mix both encodings.
type entryDecoder struct {
	text, base64 bool // the flags
	hasPaddedKey bool // an earlier key ends in "=", so --text would be bad advice
}

func (d *entryDecoder) decode(raw *rawEntry, number int) (importEntry, error) {
	switch {
	case raw.Revision != nil && raw.CreateRevision != nil: // `kv list --json` or `kv get --json`
		return raw.decode(number, false)
	case raw.listName == "kvs" && (raw.CreateRevision != nil || (raw.Value == nil && !d.text)):
		raw.Value = cmp.Or(raw.Value, new("")) // etcd omits an empty value
		e, err := raw.decode(number, false)
		e.EtcdList = raw.list
		return e, err
	case raw.listName == "keys" || raw.KeyBase64 != nil || raw.ValueBase64 != nil:
		return raw.decode(number, true)
	case d.text || d.base64:
		return raw.decode(number, d.text)
	case raw.CreateRevision != nil && raw.Value != nil:
		return importEntry{}, errors.New("outside of its list, it may be text or base64: pass --text if it " +
			"comes from GET /keys, or --base64 if it comes from etcd or `kv list --json`")
	}
	e, err := raw.decode(number, false)
	switch {
	case errors.Is(err, errNotBase64) && d.hasPaddedKey:
		return e, fmt.Errorf("%w: %s", err, mixedHint)
	case errors.Is(err, errNotBase64):
		return e, fmt.Errorf("%w: %s", err, encodingHint)
	case err != nil:
		return e, err
	case !utf8.Valid(e.Key) || bytes.ContainsFunc(e.Key, unicode.IsControl):
		return e, ambiguityError("key", *raw.Key, e.Key)
	case !utf8.Valid(e.Value) || bytes.ContainsFunc(e.Value, isControlButNoSpace):
		return e, ambiguityError("value", *raw.Value, e.Value)
	}
	d.hasPaddedKey = d.hasPaddedKey || strings.HasSuffix(*raw.Key, "=")
	return e, nil
}

func isControlButNoSpace(r rune) bool { return unicode.IsControl(r) && !unicode.IsSpace(r) }

func ambiguityError(name, text string, decoded []byte) error {
	return fmt.Errorf("the %s %.60q may be text, or base64 for %.20q: "+
		"pass --base64 if all keys and values are base64; %s", name, text, decoded, encodingHint)
}

// decode validates the entry. isPlain says how its fields "key" and "value" are written.
func (e *rawEntry) decode(number int, isPlain bool) (importEntry, error) {
	key, err := decodeField("key", e.Key, e.KeyBase64, isPlain)
	switch {
	case err != nil:
		return importEntry{}, err
	case len(key) == 0:
		return importEntry{}, errors.New("it has no key; " + formatHint)
	case e.Value == nil && e.ValueBase64 == nil:
		return importEntry{}, fmt.Errorf("the key %.60q has no value, as after --keys-only or a failed read", key)
	}
	value, err := decodeField("value", e.Value, e.ValueBase64, isPlain)
	return importEntry{Number: number, Key: key, Value: value}, err
}

var errNotBase64 = errors.New("is not base64")

// decodeField decodes a field, or its variant for base64. Either or both may be nil.
func decodeField(name string, field, fieldBase64 *string, isPlain bool) ([]byte, error) {
	text := cmp.Or(field, fieldBase64)
	switch {
	case text == nil:
		return nil, nil
	case field != nil && fieldBase64 != nil:
		return nil, fmt.Errorf("it has both %q and %q", name, name+"_base64")
	case field != nil && isPlain:
		return []byte(*field), nil
	}
	b, err := base64.StdEncoding.DecodeString(*text)
	if err != nil {
		return nil, fmt.Errorf("the %s %.60q %w", name, *text, errNotBase64)
	}
	return b, nil
}
