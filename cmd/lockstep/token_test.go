package main

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/lockstepdb/lockstep/cluster/server/access"
	"github.com/lockstepdb/lockstep/internal/lib/exit"
	"github.com/lockstepdb/lockstep/internal/lib/textfile"
	"github.com/stretchr/testify/require"
)

// utf16LE encodes a text as PowerShell's > does.
func utf16LE(text string) string {
	return string(textfile.EncodeLike([]byte("\xff\xfe"), "\ufeff"+text))
}

func TestATokenIsAddedToAListAsItWasSaved(t *testing.T) {
	const list = "- name: ops\n  certificate: ops\n  role: admin\n"
	crlf := strings.ReplaceAll(list, "\n", "\r\n")
	for name, text := range map[string]string{
		"byte order mark": "\ufeff" + list,
		"CRLF":            crlf,
		"UTF-16":          utf16LE(crlf),
		"no last newline": utf16LE(strings.TrimSpace(list)),
		"indented":        "# clients\n  - {name: ops, certificate: ops, role: admin}\n",
	} {
		file := filepath.Join(t.TempDir(), "access.yaml")
		require.NoError(t, os.WriteFile(file, []byte(text), 0o600))
		var out, errs bytes.Buffer
		code := run([]string{"token", "job", "--prefix", "café/", "--file", file}, nil, &out, &errs)
		require.Zero(t, code, "%s: %s", name, &errs)
		l, err := access.Open(file)
		require.NoError(t, err, name)
		require.NotNil(t, l.Certified("ops"), name)
		require.True(t, l.Bearer(strings.TrimSpace(out.String())).AllowsKey(access.Read, []byte("café/1")), name)
	}
}

func TestARunningCommandTakesUpANewToken(t *testing.T) {
	t.Parallel()
	n, file := startOutageNode(t), filepath.Join(t.TempDir(), "token")
	require.NoError(t, os.WriteFile(file, []byte("old"), 0o600))
	watching := n.background(nil, "kv", "watch", "--limit", "1", "--json", "--token-file", file)
	watching.errs.await(t, "watching from")
	require.NoError(t, os.WriteFile(file, []byte("new"), 0o600))
	watching.errs.await(t, `{"event":"token-changed"}`)
	n.run("kv", "put", "k", "v")
	watching.exits(t, exit.OK)
}
