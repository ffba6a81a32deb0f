package kv

import (
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode/utf8"
)

// entryBytesMax limits the size of one JSON entry of the input. The longest key and value that a
// cluster can allow fit into it, even in base64.
const entryBytesMax = 24 << 20

// entryForm is the kind of output that an entry comes from. It decides whether the fields "key" and
// "value" are text or base64.
type entryForm int

const (
	formOther    entryForm = iota // no known form: --text decides
	formExport                    // `kv list --json` or `kv get --json`: base64
	formEtcd                      // one of the "kvs" of etcd's JSON: base64, without an empty value
	formHTTP                      // one of the "keys" of GET /keys: text
	formHTTPLine                  // the same, taken out of its list; see lineEncoding
)

// rawEntry is an entry of the input whose key and value are not decoded yet.
type rawEntry struct {
	form   entryForm
	names  []string          // of its fields, in their order
	texts  map[string]string // the key and the value, by the names of their fields
	leased bool
	list   int // how many lists have ended before the entry
}

// The fields of an entry. The cluster assigns new revisions, so those are ignored. Any other field
// is refused, because it indicates another format, such as the events of a watch, which must not be
// mistaken for keys to write.
var (
	textFields    = []string{"key", "value", "key_base64", "value_base64"}
	ignoredFields = []string{"found", "revision", "create_revision", "mod_revision", "version"}
	// httpFields are the first fields of a key in GET /keys. etcd has the value after the version.
	httpFields = []string{"key", "value", "create_revision", "mod_revision", "version"}
	// listFields are the fields of the responses of GET /keys and of etcd that an entry lacks.
	listFields = []string{"keys", "kvs", "header", "count", "more", "next"}
)

const formatHint = "expected what `lockstep kv list --json`, GET /keys or `etcdctl get -w json` write, " +
	`or lines such as {"key":"a","value":"b"} with --text`

// entryParser reads a sequence of JSON objects, each an entry or a list of entries. It holds one
// entry at a time, however long a list is.
type entryParser struct {
	source  io.LimitedReader
	decoder *json.Decoder
	visit   func(*rawEntry) error
	lists   int  // how many lists have ended
	isCut   bool // the last list says that there are more keys
}

// parseEntries calls visit for each entry in r. It reports whether the input ends with a list that
// lacks further keys.
func parseEntries(r io.Reader, visit func(*rawEntry) error) (isCut bool, err error) {
	p := &entryParser{source: io.LimitedReader{R: r, N: entryBytesMax}, visit: visit}
	p.decoder = json.NewDecoder(&p.source)
	for err == nil {
		err = p.parseObject(formOther)
	}
	var syntax *json.SyntaxError
	switch {
	case p.source.N == 0:
		return false, fmt.Errorf("it is longer than %d MiB", entryBytesMax>>20)
	case err == errInputEnds:
		return p.isCut, nil
	case err == io.EOF || err == io.ErrUnexpectedEOF || err.Error() == unexpectedEnd:
		return false, errors.New("the input ends in the middle of it")
	case errors.As(err, &syntax):
		return false, fmt.Errorf("%w; %s", err, formatHint)
	}
	return false, err
}

// unexpectedEnd is the text of the decoder's error after More has met the end of the input. That
// error has the type of any other syntax error.
const unexpectedEnd = "unexpected end of JSON input"

// errInputEnds means that the input ends between two objects.
var errInputEnds = errors.New("the input ends")

// parseObject reads an entry or a list. form is formOther, unless the object is part of a list.
func (p *entryParser) parseObject(form entryForm) error {
	p.source.N = entryBytesMax
	switch first, err := p.decoder.Token(); {
	case err == io.EOF && form == formOther:
		return errInputEnds
	case err != nil:
		return err
	case first == json.Delim('['):
		return errors.New("it is a JSON array; `jq -c '.[]'` writes its entries one by one")
	case first != json.Delim('{'):
		return errors.New(formatHint)
	}
	e := &rawEntry{form: form, list: p.lists, texts: map[string]string{}}
	list := map[string]string{} // the fields that only a list has
	for p.decoder.More() {
		token, err := p.decoder.Token()
		if err != nil {
			return err
		}
		name := strings.ToLower(token.(string))
		if form == formOther && slices.Contains(listFields, name) {
			list[name], err = p.parseListField(name)
		} else {
			err = p.parseEntryField(e, name)
		}
		if err != nil {
			return err
		}
	}
	if _, err := p.decoder.Token(); err != nil {
		return err
	}
	if len(list) == 0 {
		e.detectForm()
		return p.visit(e)
	}
	// etcd omits the list, and the count, if there is no key.
	isEmptyOfEtcd := list["header"] != "" && (list["count"] == "" || list["count"] == "0")
	if len(e.texts) > 0 || list["keys"] == "" && list["kvs"] == "" && !isEmptyOfEtcd {
		return errors.New("it is neither a key nor a list of keys; " + formatHint)
	}
	p.lists, p.isCut = p.lists+1, list["more"] == "true"
	return nil
}

// parseListField reads a field of a list, and returns it as JSON. It visits entries instead of
// returning them.
func (p *entryParser) parseListField(name string) (string, error) {
	form, hasEntries := map[string]entryForm{"keys": formHTTP, "kvs": formEtcd}[name]
	if !hasEntries {
		var raw json.RawMessage
		err := p.decoder.Decode(&raw)
		return string(raw), err
	}
	token, err := p.decoder.Token()
	if err == nil && token != json.Delim('[') {
		err = fmt.Errorf("%q is not a list; %s", name, formatHint)
	}
	for err == nil && p.decoder.More() {
		err = p.parseObject(form)
	}
	if err == nil {
		_, err = p.decoder.Token()
	}
	return "[]", err
}

func (p *entryParser) parseEntryField(e *rawEntry, name string) error {
	isText := slices.Contains(textFields, name)
	switch {
	case !isText && name != "lease" && !slices.Contains(ignoredFields, name):
		return fmt.Errorf("unknown field %.60q; %s", name, formatHint)
	case slices.Contains(e.names, name):
		return fmt.Errorf("the field %q comes twice", name)
	}
	e.names = append(e.names, name)
	var raw json.RawMessage
	if err := p.decoder.Decode(&raw); err != nil || string(raw) == "null" {
		return err
	}
	if name == "lease" { // a string, but a number in etcdctl's output
		id := strings.Trim(string(raw), `"`)
		e.leased = id != "" && id != "0"
	}
	if isText {
		var text string
		if json.Unmarshal(raw, &text) != nil {
			return fmt.Errorf("%q is not a string: put it in quotes", name)
		}
		if !utf8.Valid(raw) { // the decoder has replaced the invalid bytes
			return fmt.Errorf("%q is not UTF-8: save the file as UTF-8, or use base64", name)
		}
		e.texts[name] = text
	}
	return nil
}

// detectForm sets the form of an entry from its list and the names of its fields.
func (e *rawEntry) detectForm() {
	has := func(name string) bool { return slices.Contains(e.names, name) }
	switch {
	case e.form == formEtcd && !has("create_revision") && has("value"): // etcd has not written it
		e.form = formOther
	case e.form != formOther:
	case has("key_base64") || has("value_base64"):
		e.form = formHTTP
	case has("revision") && has("create_revision"):
		e.form = formExport
	case len(e.names) >= len(httpFields) && slices.Equal(e.names[:len(httpFields)], httpFields):
		e.form = formHTTPLine
	}
}

// decode returns the entry's key or value. isText says how the field of that name is written. ok is
// false if the entry has neither that field nor its variant for base64.
func (e *rawEntry) decode(name string, isText bool) (b []byte, ok bool, err error) {
	text, ok := e.texts[name]
	if encoded, isEncoded := e.texts[name+"_base64"]; isEncoded {
		if ok {
			return nil, false, fmt.Errorf("it has both %q and %q", name, name+"_base64")
		}
		text, ok, isText = encoded, true, false
	}
	if isText {
		return []byte(text), ok, nil
	}
	if b, err = base64.StdEncoding.DecodeString(text); err != nil {
		err = fmt.Errorf("the %s %.60q is not base64", name, text)
		if e.form == formOther {
			err = fmt.Errorf("%w: pass --text if keys and values are plain text", err)
		}
	}
	return b, ok, err
}
