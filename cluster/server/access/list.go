package access

import (
	"bytes"
	"crypto/subtle"
	"errors"
	"fmt"
	"io"
	"os"
	"sync"
	"sync/atomic"

	"github.com/lockstepdb/lockstep/internal/lib/textfile"
	"go.yaml.in/yaml/v3"
)

// Bounds of a list.
const (
	fileBytesMax = 4 << 20
	entriesMax   = 10_000
)

// List is who may do what. All methods but Load may be called from anywhere.
type List struct {
	file    string
	current atomic.Pointer[table]

	mu sync.Mutex
	// onLoad calls all functions that were given to OnLoad, or is nil. It is a pointer so that
	// List stays comparable.
	onLoad *func()
}

// table is one reading of the file. It never changes.
type table struct {
	tokens       map[selector][]tokenGrant
	certificates map[string]*Grant
}

// selector is the beginning of a digest. The table is searched by it and the rest compared in constant time: what the search gives away is about
// the digest of what the caller sent, and not about the tokens.
type selector [8]byte

type tokenGrant struct {
	digest digest
	grant  *Grant
}

// entry is one caller in the file.
type entry struct {
	Name        string    `yaml:"name"`
	Token       *digest   `yaml:"token"`
	Certificate string    `yaml:"certificate"`
	Role        Role      `yaml:"role"`
	Prefix      yaml.Node `yaml:"prefix"` // a string would be empty both for a field that is not there and for one that was left without a value
}

// prefix is what the caller's keys begin with.
func (e *entry) prefix() (p string, err error) {
	switch {
	case e.Prefix.IsZero():
		return "", nil
	case e.Prefix.ShortTag() == "!!null":
		return "", errors.New(`its prefix has no value: leave the field out, or write "", to allow all keys`)
	}
	err = e.Prefix.Decode(&p)
	return p, err
}

// Open reads a list.
func Open(file string) (*List, error) {
	l := &List{file: file}
	return l, l.Load()
}

// Load reads the file again. When it fails nothing changes.
func (l *List) Load() error {
	t, err := read(l.file)
	if err != nil {
		return fmt.Errorf("%s: %w", l.file, err)
	}
	l.current.Store(t)
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.onLoad != nil {
		(*l.onLoad)()
	}
	return nil
}

// OnLoad has a function called after each later Load, so that what goes on for long can end when its caller may not have it any more.
func (l *List) OnLoad(review func()) {
	l.mu.Lock()
	defer l.mu.Unlock()
	earlier := l.onLoad
	l.onLoad = new(func() {
		if earlier != nil {
			(*earlier)()
		}
		review()
	})
}

func read(file string) (*table, error) {
	f, err := os.Open(file)
	if err != nil {
		return nil, errors.Unwrap(err) // the caller names the file
	}
	defer f.Close()
	text, err := io.ReadAll(io.LimitReader(f, fileBytesMax+1))
	if err == nil && len(text) > fileBytesMax {
		err = fmt.Errorf("it is larger than %d bytes", fileBytesMax)
	}
	if err != nil {
		return nil, err
	}
	return parse(text)
}

// Check says what is wrong with the text of a list.
func Check(text []byte) error {
	_, err := parse(text)
	return err
}

// parse refuses what it does not know: a misspelt prefix would otherwise open all keys.
func parse(text []byte) (*table, error) {
	text, err := textfile.Decode(text)
	if err != nil {
		return nil, err
	}
	var entries []entry
	d := yaml.NewDecoder(bytes.NewReader(text))
	d.KnownFields(true)
	if err := d.Decode(&entries); err != nil && !errors.Is(err, io.EOF) {
		return nil, textfile.ExplainYAML(text, err)
	}
	if err := d.Decode(new(any)); !errors.Is(err, io.EOF) {
		return nil, errors.New("it holds more than one YAML document")
	}
	if len(entries) > entriesMax {
		return nil, fmt.Errorf("it has %d entries, and %d is the most", len(entries), entriesMax)
	}
	t := &table{tokens: map[selector][]tokenGrant{}, certificates: map[string]*Grant{}}
	for i := range entries {
		if err := t.add(&entries[i]); err != nil {
			return nil, fmt.Errorf("entry %d (%q): %w", i+1, entries[i].Name, err)
		}
	}
	return t, nil
}

func (t *table) add(e *entry) error {
	prefix, err := e.prefix()
	grant := &Grant{Name: e.Name, role: e.Role, prefix: []byte(prefix)}
	switch {
	case err != nil:
		return err
	case e.Name == "":
		return errors.New("it has no name")
	case e.Role == 0:
		return errors.New("it has no role: one of read, write, admin")
	case (e.Token == nil) == (e.Certificate == ""):
		return errors.New("it has either a token or a certificate")
	case e.Token != nil && t.bearer(*e.Token) != nil, e.Certificate != "" && t.certificates[e.Certificate] != nil:
		return errors.New("an earlier entry has the same token or certificate")
	case e.Token != nil:
		s := selector(e.Token[:])
		t.tokens[s] = append(t.tokens[s], tokenGrant{*e.Token, grant})
	default:
		t.certificates[e.Certificate] = grant
	}
	return nil
}

func (t *table) bearer(d digest) *Grant {
	for _, known := range t.tokens[selector(d[:])] {
		if subtle.ConstantTimeCompare(known.digest[:], d[:]) == 1 {
			return known.grant
		}
	}
	return nil
}

// Bearer is what the holder of a token may do; nil: nobody knows it.
func (l *List) Bearer(token string) *Grant {
	if len(token) > tokenBytesMax {
		return nil
	}
	return l.current.Load().bearer(digestOf(token))
}

// Certified is what a client with a verified certificate of the common name may do; nil: it is not on the list.
func (l *List) Certified(name string) *Grant { return l.current.Load().certificates[name] }
