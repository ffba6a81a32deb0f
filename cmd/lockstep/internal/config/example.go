package config

import (
	"fmt"
	"io"
	"reflect"
	"strings"

	"github.com/lockstepdb/lockstep/cluster/host"
)

const exampleHeader = `# Every setting of a Lockstep node. Start a node with this file:
#
#   lockstep serve --config FILE
#
# The values below are the defaults, except for cluster, node, data-dir and peers, which describe
# the first of three nodes on one machine. You may delete every setting that you don't change.
#
# Each setting is also a flag and an environment variable: the key raft.tick is --raft-tick and
# LOCKSTEP_RAFT_TICK. A flag overrides a variable, and a variable overrides this file. An unknown
# key is an error. "lockstep config print" shows the values in effect and where they come from.
#
# Write durations like 50ms, 10s or 1d. Write sizes like 64MiB, 1.5GiB or 4Gi, or in bytes.
`

// commentColumnsMax is the width at which the comments of the example file are wrapped.
const commentColumnsMax = 100

// writeExample prints a complete, commented configuration file.
func writeExample(w io.Writer) error {
	example := exampleConfig()
	var b strings.Builder
	b.WriteString(exampleHeader)
	section := ""
	for _, s := range Settings() {
		head, name, nested := strings.Cut(s.Key, ".")
		indent := ""
		if !nested {
			name, head = head, ""
		} else {
			indent = "  "
		}
		if head != section {
			fmt.Fprintf(&b, "\n%s:", head)
			section = head
		}
		meaning := strings.ToUpper(s.Usage[:1]) + s.Usage[1:] + "."
		fmt.Fprintf(&b, "\n%s%s%s%s:%s\n", wrapComment(indent, meaning), wrapComment(indent, s.valuesComment()),
			indent, name, yamlValue(fieldByKey(example, s.Key)))
	}
	_, err := io.WriteString(w, b.String())
	return err
}

// wrapComment formats text as lines of a YAML comment.
func wrapComment(indent, text string) string {
	lines, line := "", indent+"#"
	for word := range strings.FieldsSeq(text) {
		if len(line)+1+len(word) > commentColumnsMax {
			lines, line = lines+line+"\n", indent+"#"
		}
		line += " " + word
	}
	return lines + line + "\n"
}

// valuesComment states a setting's default and its allowed values.
func (s Setting) valuesComment() string {
	v := fieldByKey(defaults(), s.Key)
	c := "Default: " + formatValue(printableValue(v)) + "."
	switch {
	case s.Key == "node" || s.Key == "data-dir":
		c = "Required."
	case v.Kind() == reflect.String && v.String() == "" || v.Kind() == reflect.Slice && v.Len() == 0:
		c = "Default: none."
	}
	if s.Range != "" && s.kind != peersKind {
		c += " Values: " + s.Range + "."
	}
	return c
}

// yamlValue formats a value as the YAML text that follows the colon of its key.
func yamlValue(v reflect.Value) string {
	switch x := v.Interface().(type) {
	case []host.Peer:
		var b strings.Builder
		for _, p := range x {
			fmt.Fprintf(&b, "\n  - {node: %d, peer: %q, http: %q, grpc: %q, admin: %q}",
				p.Node, p.Peer, p.HTTP, p.GRPC, p.Admin)
		}
		return b.String()
	case []string:
		return " [" + strings.Join(x, ", ") + "]"
	}
	s := fmt.Sprint(printableValue(v))
	if s == "" {
		s = `""`
	}
	return " " + s
}

func exampleConfig() host.Config {
	c := defaults()
	c.Cluster, c.Node, c.DataDir = "example", 1, "./data/node-1"
	c.Peers = nil
	for i := range 3 {
		c.Peers = append(c.Peers, host.Peer{
			Node:  uint64(i + 1),
			Peer:  fmt.Sprintf("127.0.0.1:%d", 16801+i),
			HTTP:  fmt.Sprintf("127.0.0.1:%d", 8081+i),
			GRPC:  fmt.Sprintf("127.0.0.1:%d", 9081+i),
			Admin: fmt.Sprintf("127.0.0.1:%d", 16901+i),
		})
	}
	return c
}
