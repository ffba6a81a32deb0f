// Package yamlfile reads the YAML files that users write: settings, the access list and plans.
//
// Parse turns a text into a tree without aliases, merge keys, repeated keys and unknown tags, and
// Decode fills a struct from the tree. Explain adds advice to any error about the text.
package yamlfile

import (
	"bytes"
	"fmt"
	"slices"

	"go.yaml.in/yaml/v4"
	"go.yaml.in/yaml/v4/plugin/loaderlimits"
)

// The limits of a file. Its reader limits the size of the text.
const (
	marksMax        = 2 << 20 // commas, dashes, brackets and lines; a plan needs fewer
	depthMax        = 32
	keysMax         = 1000     // of one mapping; the library compares each pair of them
	aliasedBytesMax = 16 << 20 // what all aliases together stand for
	nodeBytes       = 16       // what a node counts for, in addition to its text
)

// knownTags are YAML's own tags, and the empty one of a document. Any other tag is most likely the
// start of an unquoted value, which the library would drop.
var knownTags = []string{"", "!!str", "!!int", "!!float", "!!bool", "!!null", "!!binary", "!!timestamp",
	"!!map", "!!seq", "!!merge", "!!set", "!!omap", "!!pairs"}

// Parse returns the root of the text's only document, which is null if the text has none. An alias
// and its anchor share one node.
func Parse(text []byte) (*yaml.Node, error) {
	marks := 0 // each may begin a node, which takes a hundred times its bytes in memory
	for _, mark := range []byte(",-?[{\n") {
		marks += bytes.Count(text, []byte{mark})
	}
	if marks > marksMax {
		return nil, fmt.Errorf("it has more than %d values and lines", marksMax)
	}
	var documents []yaml.Node
	limits := loaderlimits.New(loaderlimits.DepthValue(depthMax))
	switch err := yaml.Load(text, &documents, yaml.WithAllDocuments(), yaml.WithPlugin(limits)); {
	case err != nil:
		return nil, reword(err)
	case len(documents) == 0:
		return &yaml.Node{Kind: yaml.ScalarNode, Tag: "!!null"}, nil
	case len(documents) > 1:
		return nil, fmt.Errorf("line %d: it holds more than one YAML document", documents[1].Line)
	}
	r := resolver{anchorBytes: map[*yaml.Node]int{}}
	if _, err := r.resolve(&documents[0]); err != nil {
		return nil, err
	}
	return documents[0].Content[0], nil
}

// IsNull reports whether n has no value.
func IsNull(n *yaml.Node) bool { return n.Kind == yaml.ScalarNode && n.Tag == "!!null" }

// resolver replaces aliases by their anchors' nodes.
type resolver struct {
	anchorBytes  map[*yaml.Node]int // the size of each anchored node that is resolved
	aliasedBytes int
}

// resolve resolves all that is below n, and returns the size that n has then.
func (r *resolver) resolve(n *yaml.Node) (int, error) {
	if !slices.Contains(knownTags, n.Tag) {
		return 0, &Error{n.Line, fmt.Sprintf("%.40q is an unknown YAML tag: quote a value that begins with !", n.Tag)}
	}
	size := nodeBytes + len(n.Value)
	for i, child := range n.Content {
		childSize, isResolved := r.anchorBytes[child.Alias]
		r.aliasedBytes += childSize
		var err error
		switch {
		case child.Kind != yaml.AliasNode:
			childSize, err = r.resolve(child)
		case !isResolved:
			err = &Error{child.Line, "the anchor &" + child.Value + " contains itself"}
		case r.aliasedBytes > aliasedBytesMax:
			err = &Error{child.Line, fmt.Sprintf("aliases repeat more than %d MiB", aliasedBytesMax>>20)}
		default:
			n.Content[i] = child.Alias
		}
		if err != nil {
			return 0, err
		}
		size += childSize
	}
	if n.Anchor != "" {
		r.anchorBytes[n] = size
	}
	if n.Kind == yaml.MappingNode {
		return size, resolveKeys(n)
	}
	return size, nil
}

// resolveKeys checks the keys of a mapping, and replaces its merge key, <<, by the keys it adds.
func resolveKeys(n *yaml.Node) error {
	var own, sources []*yaml.Node
	seen := map[string]bool{}
	for pair := range slices.Chunk(n.Content, 2) {
		switch key, value := pair[0], pair[1]; {
		case key.Kind != yaml.ScalarNode || IsNull(key):
			return &Error{key.Line, "a key must be a name"}
		case seen[key.Value]:
			return &Error{key.Line, key.Value + ": it is set twice"}
		case key.Tag != "!!merge":
			own = append(own, pair...)
		case value.Kind == yaml.SequenceNode:
			sources = value.Content
		default:
			sources = pair[1:]
		}
		seen[pair[0].Value] = true
	}
	for _, source := range sources {
		if source.Kind != yaml.MappingNode {
			return &Error{source.Line, "<< needs keys with values"}
		}
		for pair := range slices.Chunk(source.Content, 2) {
			if !seen[pair[0].Value] {
				own, seen[pair[0].Value] = append(own, pair...), true
			}
		}
	}
	if n.Content = own; len(seen) > keysMax {
		return &Error{n.Line, fmt.Sprintf("a section has more than %d keys", keysMax)}
	}
	return nil
}
