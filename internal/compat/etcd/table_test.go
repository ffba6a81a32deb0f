package main

import (
	"fmt"
	"slices"
	"strings"
)

// table is the compatibility table. Checks with the same client and result share a row.
type table struct {
	rows     []row
	failures int
}

type row struct {
	client, result string
	names          []string
}

// add records the result of the check with the given name, for a client such as etcdctl. If err is
// not nil, it prints err and records the check as failed instead.
func (t *table) add(client, name, result string, err error) {
	if err != nil {
		fmt.Printf("%s, %s: %v\n", client, name, err)
		t.failures++
		result = "FAILED"
	}
	at := slices.IndexFunc(t.rows, func(r row) bool { return r.client == client && r.result == result })
	if at < 0 {
		at, t.rows = len(t.rows), append(t.rows, row{client: client, result: result})
	}
	if r := &t.rows[at]; !slices.Contains(r.names, name) {
		r.names = append(r.names, name)
	}
}

// String formats the table as Markdown.
func (t *table) String() string {
	var b strings.Builder
	b.WriteString("| client | what | result |\n|---|---|---|\n")
	for _, r := range t.rows {
		fmt.Fprintf(&b, "| %s | %s | %s |\n", r.client, strings.Join(r.names, ", "), r.result)
	}
	return b.String()
}
