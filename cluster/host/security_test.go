package host

import (
	"net/http"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/cluster/server/access"
)

// Who is added to the access file is let in without a restart.
func TestTheAccessFileIsFollowed(t *testing.T) {
	file := filepath.Join(t.TempDir(), "access.yaml")
	require.NoError(t, os.WriteFile(file, nil, 0o600))
	m := newGroup(t, 1, func(c *Config) { c.Server.AccessFile = file }).start().members[0]
	m.awaitReady()
	status := func() int {
		return statusOf(t, "GET", m.config.HTTPAddress+"/v1/k", "", "Authorization", "Bearer some-token")
	}
	require.Equal(t, http.StatusUnauthorized, status())
	require.NoError(t, os.WriteFile(file,
		[]byte(`[{name: a, role: read, token: "`+access.Hash("some-token")+`"}]`), 0o600))
	eventually(t, "the caller is let in", func() bool { return status() == http.StatusNotFound })
}
