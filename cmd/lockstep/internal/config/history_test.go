package config

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestASettingThatChangesAnotherGetsAWarning(t *testing.T) {
	const fixed, lowered = "turns on kv.history-fixed", "lowers kv.history-bytes from 64MiB to 16MiB"
	file := "CONFIG=" + writeFile(t, "kv: {history-bytes: 64MiB, history-fixed: false}")
	for variables, want := range map[string]string{
		"KV_HISTORY_BYTES=1GiB":                        fixed,
		"KV_HISTORY_BYTES=64MiB":                       fixed,
		"KV_HISTORY_TIME=14m":                          fixed,
		"KV_HISTORY_BYTES=1GiB KV_HISTORY_FIXED=false": fixed,
		"MEMORY_LIMIT=256MiB " + file:                  lowered,
		"MEMORY_LIMIT=2GiB " + file:                    "",
		"NODE=1":                                       "",
		"MEMORY_LIMIT=256MiB":                          "",
		"KV_HISTORY_TIME=1h":                           "",
		"KV_HISTORY_BYTES=1GiB KV_HISTORY_FIXED=true":  "",
	} {
		var environ []string
		for variable := range strings.FieldsSeq(variables) {
			environ = append(environ, environmentPrefix+variable)
		}
		e, err := Load(nil, environ)
		require.NoError(t, err)
		if want == "" {
			require.Empty(t, e.HistoryWarnings(), variables)
			continue
		}
		require.Len(t, e.HistoryWarnings(), 1, variables)
		require.Contains(t, e.HistoryWarnings()[0], want, variables)
	}
}
