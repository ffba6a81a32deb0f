package access

import (
	"crypto/subtle"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	"github.com/lockstepdb/lockstep/internal/lib/textfile"
	"github.com/lockstepdb/lockstep/internal/lib/yamlfile"
	"go.yaml.in/yaml/v4"
)

// Limits on the size and contents of the access list's file.
const (
	fileBytesMax = 4 << 20
	entriesMax   = 10_000
	prefixesMax  = 64 // of one field of an entry
)

// List is an access list that can be reloaded. Its methods are safe for concurrent use, except that
// calls of Load must not overlap.
type List struct {
	file    string
	current atomic.Pointer[table]

	mu     sync.Mutex
	onLoad []func() // the callbacks of OnLoad
}

// table is one parsed version of the file. It is immutable.
type table struct {
	tokens       map[digestPrefix][]tokenGrant
	certificates map[string]*Grant
	logins       map[loginID]loginGrant
	warnings     []string // at most one for each entry
}

// digestPrefix is the map key for a token's digest. The complete digest is then compared in
// constant time. The timing of the map lookup depends on the digest of what the caller sent, which
// reveals nothing about valid tokens.
type digestPrefix [8]byte

// tokenGrant pairs the digest of a token with the permissions that the token gives.
type tokenGrant struct {
	digest digest
	grant  *Grant
}

// entry is one item of the access list's YAML file. It describes one caller and its permissions.
type entry struct {
	Name        string  `yaml:"name"`
	Token       *digest `yaml:"token"`
	Certificate string  `yaml:"certificate"`
	Role        Role    `yaml:"role"`
	// Prefix is one prefix or a list of them. It is a yaml.Node also because a string could not
	// distinguish an absent field from one without a value.
	Prefix     yaml.Node `yaml:"prefix"`
	ReadPrefix yaml.Node `yaml:"read-prefix"` // like Prefix, for keys that the caller may only read
	Compact    bool      `yaml:"compact"`
}

// grant returns the permissions that the entry gives.
func (e *entry) grant() (*Grant, error) {
	prefixes, err := parsePrefixes(&e.Prefix)
	g := &Grant{Name: e.Name, role: e.Role, prefixes: prefixes, compact: e.Compact}
	if err != nil || e.ReadPrefix.IsZero() {
		return g, err
	}
	if g.Prefixes() == nil { // its author expects a restriction, and there would be none
		return nil, errors.New("it has a read-prefix, but may use all keys: give it a prefix as well")
	}
	if prefixes, err = parsePrefixes(&e.ReadPrefix); err != nil {
		return nil, fmt.Errorf("read-prefix: %w", err)
	}
	g.readable = slices.Concat(g.prefixes, prefixes)
	return g, nil
}

// parsePrefixes parses a field with one prefix or a list of them. For an absent field it returns
// the empty prefix, which allows all keys.
func parsePrefixes(field *yaml.Node) ([][]byte, error) {
	var all []string
	switch {
	case field.IsZero():
		all = []string{""}
	case field.ShortTag() == "!!seq":
		for i, item := range field.Content { // YAML reads the items of [user:, order:] as keys
			if item.Kind == yaml.MappingNode && len(item.Content) == 2 && item.Content[1].Value == "" &&
				yamlfile.IsNull(item.Content[1]) {
				field.Content[i] = &yaml.Node{Kind: yaml.ScalarNode, Tag: "!!str", Value: item.Content[0].Value + ":"}
			}
		}
		var items []*string // the decoder would drop an item without a value from a []string
		if err := yamlfile.Decode(field, &items); err != nil {
			return nil, err
		}
		if len(items) == 0 || len(items) > prefixesMax {
			return nil, fmt.Errorf("it has %d prefixes: list from 1 to %d", len(items), prefixesMax)
		}
		for _, p := range items {
			if p == nil || *p == "" {
				return nil, errors.New("one of its prefixes is empty: remove that, or the field to allow all keys")
			}
			all = append(all, *p)
		}
	default:
		all = make([]string, 1)
		if err := yamlfile.Decode(field, &all[0]); err != nil {
			return nil, err
		}
		// YAML also reads an unquoted >, | or &app/ as empty.
		isQuoted := field.Style&(yaml.SingleQuotedStyle|yaml.DoubleQuotedStyle) != 0
		if all[0] == "" && (!isQuoted || field.Value != "" || yamlfile.IsNull(field)) {
			return nil, errors.New(`its prefix has no value: quote the prefix, or write "" to allow all keys`)
		}
	}
	prefixes := make([][]byte, len(all))
	for i, p := range all {
		prefixes[i] = []byte(p)
	}
	return prefixes, nil
}

// Open loads the access list in a file.
func Open(file string) (*List, error) {
	l := &List{file: file}
	return l, l.Load()
}

// Load reads the file again. If that fails, the current list stays in effect.
func (l *List) Load() error {
	t, err := readTable(l.file)
	if err != nil {
		return fmt.Errorf("%s: %w", l.file, err)
	}
	l.current.Store(t)
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, callback := range l.onLoad {
		callback()
	}
	return nil
}

// OnLoad registers a callback that runs after each later successful Load, so that long-lived calls
// can end when their callers lose permission.
func (l *List) OnLoad(callback func()) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.onLoad = append(l.onLoad, callback)
}

// Warnings returns the likely mistakes in the most recently loaded list, in the order of the file.
func (l *List) Warnings() []string { return slices.Clone(l.current.Load().warnings) }

// PrefixWarning returns a warning if a prefix looks like a pattern, and otherwise "". Such a prefix
// is valid, since a key may contain any byte.
func PrefixWarning(prefix string) string {
	if before, _, found := strings.Cut(prefix, "*"); found {
		return fmt.Sprintf("the * in the prefix %q is no wildcard, and matches only itself; did you mean %q?",
			prefix, before)
	}
	return ""
}

func readTable(file string) (*table, error) {
	text, err := textfile.ReadLimited(file, nil, fileBytesMax)
	if err != nil {
		return nil, errors.Unwrap(err) // Load adds the file's name
	}
	return parseTable(text)
}

// Check returns an error if text is not a valid access list.
func Check(text []byte) error {
	text, err := textfile.Decode(text)
	if err == nil {
		_, err = parseTable(text)
	}
	return err
}

// parseTable parses the file. It refuses unknown fields, because a misspelled prefix field would
// otherwise allow all keys.
func parseTable(text []byte) (*table, error) {
	var entries []entry
	root, err := yamlfile.Parse(text)
	if err == nil {
		err = yamlfile.Decode(root, &entries)
	}
	if err != nil {
		return nil, yamlfile.Explain(text, err)
	}
	if len(entries) > entriesMax {
		return nil, fmt.Errorf("it has %d entries, and %d is the most", len(entries), entriesMax)
	}
	t := &table{tokens: map[digestPrefix][]tokenGrant{}, certificates: map[string]*Grant{},
		logins: map[loginID]loginGrant{}}
	for i := range entries {
		if err := t.add(&entries[i]); err != nil {
			return nil, fmt.Errorf("entry %d (%q): %w", i+1, entries[i].Name, err)
		}
	}
	return t, nil
}

func (t *table) add(e *entry) error {
	grant, err := e.grant()
	switch {
	case err != nil:
		return err
	case e.Name == "":
		return errors.New("it has no name")
	case e.Role == 0:
		return errors.New("it has no role: one of read, write, admin")
	case (e.Token == nil) == (e.Certificate == ""):
		return errors.New("it has either a token or a certificate")
	case e.Token != nil && t.lookUpToken(*e.Token) != nil, e.Certificate != "" && t.certificates[e.Certificate] != nil:
		return errors.New("an earlier entry has the same token or certificate")
	case e.Token != nil:
		s := digestPrefix(e.Token[:])
		t.tokens[s] = append(t.tokens[s], tokenGrant{*e.Token, grant})
		id, key := loginKey(*e.Token)
		t.logins[id] = loginGrant{key, tokenGrant{*e.Token, grant}}
	default:
		t.certificates[e.Certificate] = grant
	}
	for _, p := range grant.prefixesFor(Read) {
		if warning := PrefixWarning(string(p)); warning != "" {
			t.warnings = append(t.warnings, fmt.Sprintf("entry %q: %s", e.Name, warning))
			break
		}
	}
	return nil
}

func (t *table) lookUpToken(d digest) *Grant {
	for _, known := range t.tokens[digestPrefix(d[:])] {
		if subtle.ConstantTimeCompare(known.digest[:], d[:]) == 1 {
			return known.grant
		}
	}
	return nil
}

// Bearer returns the grant of a token, or nil if it is not on the list.
func (l *List) Bearer(token string) *Grant {
	if len(token) > tokenBytesMax {
		return nil
	}
	return l.current.Load().lookUpToken(digestOf(token))
}

// Certified returns the grant for the common name of a verified client certificate, or nil if it is
// not on the list.
func (l *List) Certified(name string) *Grant { return l.current.Load().certificates[name] }
