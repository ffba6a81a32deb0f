// Command grafana generates the Grafana dashboard. To change the dashboard, edit panels.go and run
// `make generate`; do not edit the JSON file.
package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
)

//go:generate go run . provisioning/dashboards/lockstep.json

func main() {
	if len(os.Args) != 2 {
		fmt.Fprintln(os.Stderr, "usage: grafana FILE")
		os.Exit(64)
	}
	if err := os.WriteFile(os.Args[1], encode(newDashboard(stats, rows)), 0o644); err != nil {
		fmt.Fprintln(os.Stderr, "grafana:", err)
		os.Exit(1)
	}
}

func encode(d dashboard) []byte {
	var text bytes.Buffer
	e := json.NewEncoder(&text)
	e.SetEscapeHTML(false) // queries contain > and <
	e.SetIndent("", " ")
	if err := e.Encode(d); err != nil {
		panic(err) // cannot happen for structs of strings and numbers
	}
	return text.Bytes()
}
