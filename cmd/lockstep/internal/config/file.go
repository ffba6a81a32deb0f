package config

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"github.com/lockstepdb/lockstep/cluster/host"
	"github.com/lockstepdb/lockstep/internal/lib/manual"
	"github.com/lockstepdb/lockstep/internal/lib/textfile"
	"go.yaml.in/yaml/v3"
)

// fileBytesMax limits the size of a configuration file, so that a wrong path cannot exhaust the
// memory.
const fileBytesMax = 1 << 20

// loadFile reads a YAML configuration file. It walks the YAML syntax tree itself, because only the
// tree has the line numbers for error messages.
func loadFile(settings []Setting, path string) (layer, error) {
	root, err := readDocument(path)
	if err != nil {
		return layer{}, err
	}
	f := fileLoader{path: path, settings: settings, layer: newLayer()}
	return f.layer, f.loadMapping("", root)
}

// readDocument returns the root of a file's only document.
func readDocument(path string) (*yaml.Node, error) {
	text, err := readBounded(path)
	if err != nil {
		return nil, &Error{Place: path, Reason: errorWithoutPath(err)}
	}
	var doc yaml.Node
	decoder := yaml.NewDecoder(bytes.NewReader(text))
	err = decoder.Decode(&doc)
	if errors.Is(err, io.EOF) { // the file is empty or has only comments
		return &yaml.Node{Kind: yaml.MappingNode}, nil
	}
	if err == nil {
		err = cmp.Or(decoder.Decode(&yaml.Node{}), errors.New("it holds more than one YAML document"))
	}
	if !errors.Is(err, io.EOF) {
		return nil, &Error{
			Place: path, Reason: strings.TrimPrefix(textfile.ExplainYAML(text, err).Error(), "yaml: "),
		}
	}
	return doc.Content[0], nil
}

func readBounded(path string) ([]byte, error) {
	r := os.Stdin
	if path != "-" {
		var err error
		if r, err = os.Open(path); err != nil {
			return nil, err
		}
		defer r.Close()
	}
	text, err := io.ReadAll(io.LimitReader(r, fileBytesMax+1))
	if err != nil {
		return nil, err
	}
	if len(text) > fileBytesMax {
		return nil, fmt.Errorf("it is larger than %d bytes", fileBytesMax)
	}
	return textfile.Decode(text)
}

// errorWithoutPath returns the text of err without the file's path, which the caller prints.
func errorWithoutPath(err error) string {
	if e := (*os.PathError)(nil); errors.As(err, &e) {
		return e.Err.Error()
	}
	return err.Error()
}

// fileLoader collects the settings of a YAML file, each with its line for error messages.
type fileLoader struct {
	path     string
	settings []Setting
	layer    layer
}

func (f *fileLoader) position(n *yaml.Node) string { return fmt.Sprintf("%s:%d", f.path, n.Line) }

// loadMapping loads the YAML mapping n. prefix is the name of its section with a final dot, or
// empty at the top level.
func (f *fileLoader) loadMapping(prefix string, n *yaml.Node) error {
	n = resolveAlias(n)
	if isNull(n) {
		return nil
	}
	if n.Kind != yaml.MappingNode {
		return &Error{
			Place: f.position(n), Key: strings.TrimSuffix(prefix, "."), Reason: "keys with values are expected here",
		}
	}
	seen := map[string]bool{}
	for i := 0; i+1 < len(n.Content); i += 2 {
		name, value := n.Content[i], resolveAlias(n.Content[i+1])
		key := prefix + name.Value
		// A key is also a duplicate if it appears both as raft.tick and as tick in the section
		// raft.
		if _, set := f.layer.origins[key]; set || seen[key] {
			return &Error{Place: f.position(name), Key: key, Reason: "it is set twice"}
		}
		seen[key] = true
		if err := f.loadKey(key, name, value); err != nil {
			return err
		}
	}
	return nil
}

func (f *fileLoader) loadKey(key string, name, value *yaml.Node) error {
	if s, ok := findSetting(f.settings, key, byKey); ok {
		return f.loadSetting(s, name, value)
	}
	if f.isSection(key) {
		return f.loadMapping(key+".", value)
	}
	names := make([]string, 0, len(f.settings))
	for _, s := range f.settings {
		names = append(names, s.Key)
	}
	err := unknownNameError("key", key, f.position(name), names)
	if _, ok := kvStoreKeys[key]; ok || slices.Contains(kvStoreSections, key) {
		return fmt.Errorf("%w; if this file is kv-store's, pass it with -cfg_path instead of --config (%smigrating.md)",
			err, manual.Dir)
	}
	return err
}

func (f *fileLoader) isSection(key string) bool {
	for _, s := range f.settings {
		if strings.HasPrefix(s.Key, key+".") {
			return true
		}
	}
	return false
}

// loadSetting loads one setting, whose YAML key is the node `name` and whose value is the node n. A
// key without a value counts as unset.
func (f *fileLoader) loadSetting(s Setting, name, n *yaml.Node) error {
	if isNull(n) {
		return nil
	}
	origin := Origin{File, f.position(name)}
	switch {
	case s.kind == scalarKind && n.Kind == yaml.ScalarNode:
		return f.layer.set(s, origin, []string{n.Value})
	case s.kind == scalarKind:
		return &Error{Place: f.position(n), Key: s.Key, Reason: "one value is expected, not a list or a section"}
	case n.Kind == yaml.ScalarNode: // a list may be one string, as in a flag or variable
		texts := s.splitList(n.Value)
		if _, err := s.parseTexts(texts); err == nil {
			return f.layer.set(s, origin, texts)
		}
		return &Error{Place: f.position(n), Key: s.Key, Reason: "a list is expected"}
	case n.Kind != yaml.SequenceNode:
		return &Error{Place: f.position(n), Key: s.Key, Reason: "a list is expected"}
	}
	texts := make([]string, len(n.Content))
	for i, item := range n.Content {
		text, err := f.listItemText(s, resolveAlias(item))
		if err != nil {
			return err
		}
		texts[i] = text
	}
	return f.layer.set(s, origin, texts)
}

// listItemText converts an element of a YAML list to the syntax of the corresponding flag.
func (f *fileLoader) listItemText(s Setting, n *yaml.Node) (string, error) {
	if s.kind != peersKind || n.Kind == yaml.ScalarNode {
		if n.Kind != yaml.ScalarNode {
			return "", &Error{Place: f.position(n), Key: s.Key, Reason: "a string is expected"}
		}
		return n.Value, nil
	}
	var (
		id string
		p  host.Peer
	)
	fields := map[string]*string{
		"node": &id, "peer": &p.Peer, "http": &p.HTTP, "grpc": &p.GRPC, "admin": &p.Admin, "etcd": &p.Etcd,
	}
	for i := 0; i+1 < len(n.Content); i += 2 {
		field, ok := fields[n.Content[i].Value]
		if !ok {
			return "", unknownNameError("key", s.Key+"."+n.Content[i].Value, f.position(n.Content[i]),
				[]string{
					s.Key + ".node", s.Key + ".peer", s.Key + ".http", s.Key + ".grpc", s.Key + ".admin",
					s.Key + ".etcd",
				})
		}
		*field = n.Content[i+1].Value
	}
	return formatPeer(id, p), nil
}

func resolveAlias(n *yaml.Node) *yaml.Node {
	for n.Kind == yaml.AliasNode {
		n = n.Alias
	}
	return n
}

func isNull(n *yaml.Node) bool { return n.Kind == yaml.ScalarNode && n.Tag == "!!null" }
