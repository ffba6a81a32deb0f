package config

import (
	"fmt"
	"io"
	"reflect"
	"strings"

	"github.com/lockstepdb/lockstep/cluster/host"
)

const exampleHeader = `# Lockstep: every setting of a node.
#
#   lockstep serve --config FILE
#
# A flag overrides an environment variable, which overrides this file, which overrides the default. The key raft.tick is
# the flag --raft-tick and the variable LOCKSTEP_RAFT_TICK. Unknown keys are errors. Durations are written like 50ms or 10s,
# sizes like 64MiB (powers of 1,024) or as a plain number of bytes. ` + "`lockstep config print`" + ` prints the values in effect and their sources.
#
# The values below are the defaults, except cluster, node, data-dir and peers, which are examples for the first
# of three nodes on one machine.
`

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
		fmt.Fprintf(&b, "\n%s# %s.\n%s%s:%s\n",
			indent, s.exampleComment(), indent, name, yamlValue(fieldByKey(example, s.Key)))
	}
	_, err := io.WriteString(w, b.String())
	return err
}

func (s Setting) exampleComment() string {
	c := strings.ToUpper(s.Usage[:1]) + s.Usage[1:]
	if s.Range != "" && s.kind != peersKind {
		c += " (" + s.Range + ")"
	}
	c += ". Default: "
	v := fieldByKey(defaults(), s.Key)
	switch {
	case s.Key == "node" || s.Key == "data-dir":
		return c + "none, it is required"
	case v.Kind() == reflect.String && v.String() == "" || v.Kind() == reflect.Slice && v.Len() == 0:
		return c + "none"
	}
	return c + formatValue(printableValue(v))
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
