package host

import (
	"crypto/tls"
	"fmt"
	"os"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/cluster/certificate/certificatetest"
)

// Only names that the node advertises, or that a client has used, count as lost.
func TestANodeWarnsOfACertificateThatLostItsNames(t *testing.T) {
	f := certificatetest.New(t)
	issue := func(hosts ...string) {
		issued, err := f.Node("test", 1, hosts, time.Hour)
		f.Write("node-1", issued, err)
	}
	m := newGroup(t, 1, func(c *Config) {
		withTLS(f)(c)
		issue("127.0.0.1", "db.example.org", "unused.example.org")
	}).start().leader()
	for _, name := range []string{"db.example.org", "never-valid.example.org"} {
		conn, err := tls.Dial("tcp", m.config.HTTPAddress, &tls.Config{ServerName: name, InsecureSkipVerify: true})
		require.NoError(t, err)
		conn.Close()
	}

	issue("localhost")
	eventually(t, "the log warns", func() bool { return logContains(m, "The new certificate is not valid for") })
	require.ElementsMatch(t, []string{"127.0.0.1", "db.example.org"}, m.host.security.keyring.LostHosts())
	require.Contains(t, m.statusPage(), "db.example.org")

	issue("127.0.0.1", "*.example.org")
	eventually(t, "the warning ends", func() bool { return len(m.host.certificateWarnings()) == 0 })
}

// The warning about the peer ends when that trusts the new CA, although this node reloads nothing
// then. The warning about clients stays. The peer, which gets the CA first, has neither.
func TestANodeWarnsOfACAThatItsPeerDoesNotTrust(t *testing.T) {
	old, next := certificatetest.New(t), certificatetest.New(t)
	g := newGroup(t, 2, func(c *Config) {
		withTLS(old)(c)
		c.TLS.CA = old.File(fmt.Sprintf("ca-%d.pem", c.Node))
		trust(t, c, old)
	}).start()
	g.leader().mustPut("k", "v")
	changed, peer := g.members[0], g.members[1]

	trust(t, &changed.config, old, next)
	issued, err := next.Node("test", 1, certificatetest.Hosts, time.Hour)
	old.Write("node-1", issued, err)
	const warning = "node 2 refuses the certificate of this node"
	eventually(t, "the log warns", func() bool { return logContains(changed, warning) })
	require.Contains(t, changed.statusPage(), warning)

	trust(t, &peer.config, old, next)
	eventually(t, "the warning ends", func() bool { return len(changed.host.certificateWarnings()) == 1 })
	require.Contains(t, changed.host.certificateWarnings()[0], "is from a new CA")

	issued, err = next.Node("test", 2, certificatetest.Hosts, time.Hour)
	old.Write("node-2", issued, err)
	require.NoError(t, peer.host.security.keyring.Load())
	require.Empty(t, peer.host.security.keyringWarnings())
}

// trust writes the CAs to the node's CA file.
func trust(t *testing.T, c *Config, cas ...*certificatetest.Folder) {
	var all []byte
	for _, ca := range cas {
		text, err := os.ReadFile(ca.File("ca.pem"))
		require.NoError(t, err)
		all = append(all, text...)
	}
	require.NoError(t, os.WriteFile(c.TLS.CA, all, 0o600))
}
