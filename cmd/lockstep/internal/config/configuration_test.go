package config

import (
	_ "embed"
	"flag"
	"fmt"
	"os"
	"reflect"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

var update = flag.Bool("update", false, "write docs/configuration.md")

const configurationPage = "../../../../docs/configuration.md"

//go:embed testdata/configuration_head.txt
var configurationHead string

// configuration is the page, a table for each section of the file.
func configuration() string {
	var b strings.Builder
	b.WriteString(configurationHead)
	section := "-"
	for _, s := range Settings() {
		head, _, nested := strings.Cut(s.Key, ".")
		if !nested {
			head = ""
		}
		if head != section {
			section = head
			title := "The node"
			if head != "" {
				title = "`" + head + "`"
			}
			fmt.Fprintf(&b, "\n## %s\n\n| key | default | meaning | values |\n|---|---|---|---|\n", title)
		}
		fmt.Fprintf(&b, "| `%s` | %s | %s | %s |\n", s.Key, s.standard(), cell(s.Usage), cell(s.Range))
	}
	return b.String()
}

func (s Setting) standard() string {
	v := fieldByKey(defaults(), s.Key)
	switch {
	case s.Key == "node" || s.Key == "data-dir":
		return "required"
	case v.Kind() == reflect.String && v.String() == "" || v.Kind() == reflect.Slice && v.Len() == 0:
		return "none"
	}
	return "`" + formatValue(printableValue(v)) + "`"
}

func cell(text string) string { return strings.ReplaceAll(text, "|", `\|`) }

func TestConfigurationPage(t *testing.T) {
	want := configuration()
	if *update {
		require.NoError(t, os.WriteFile(configurationPage, []byte(want), 0o644))
	}
	got, err := os.ReadFile(configurationPage)
	require.NoError(t, err)
	require.Equal(t, want, string(got), "docs/configuration.md is not up to date: "+
		"go test ./cmd/lockstep/internal/config -run TestConfigurationPage -update")
}
