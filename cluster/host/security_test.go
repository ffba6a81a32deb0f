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
		q, err := http.NewRequest(http.MethodGet, "http://"+m.config.HTTPAddress+"/v1/k", nil)
		require.NoError(t, err)
		q.Header.Set("Authorization", "Bearer some-token")
		r, err := http.DefaultClient.Do(q)
		require.NoError(t, err)
		defer r.Body.Close()
		return r.StatusCode
	}
	require.Equal(t, http.StatusUnauthorized, status())
	require.NoError(t, os.WriteFile(file,
		[]byte(`[{name: a, role: read, token: "`+access.Hash("some-token")+`"}]`), 0o600))
	eventually(t, "the caller is let in", func() bool { return status() == http.StatusNotFound })
}
