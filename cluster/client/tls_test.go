package client

import (
	"crypto/tls"
	"os"
	"testing"
	"time"

	"github.com/lockstepdb/lockstep/cluster/certificate/certificatetest"
	"github.com/stretchr/testify/require"
	"google.golang.org/grpc/credentials"
)

func TestTLS(t *testing.T) {
	folder := certificatetest.New(t)
	f := newFakeClusterWith(t, 1, credentials.NewTLS(folder.Keyring("c", 1).ForClients()))
	issued, err := folder.Client("alice", time.Hour)
	folder.Write("alice", issued, err)
	once := func(c *Config) { c.AttemptsMax, c.ConnectTimeout, c.AttemptTimeout = 1, patience, patience }
	put := func(files TLSFiles) error {
		secured, err := files.Config()
		require.NoError(t, err)
		c := connect(t, f, sessionless, once, func(c *Config) { c.TLS = secured })
		_, err = c.Put(within(t, patience), []byte("k"), nil)
		return err
	}
	good := TLSFiles{
		CA: folder.File("ca.pem"), Certificate: folder.File("alice.pem"), Key: folder.File("alice-key.pem"),
	}
	require.NoError(t, put(good))
	named := good
	named.ServerName = "localhost"
	require.NoError(t, put(named))
	named.ServerName = "db.example.org"
	require.ErrorContains(t, put(named), "not db.example.org")
	require.ErrorContains(t, put(TLSFiles{}), "unknown authority")

	plain := connect(t, f, sessionless, once)
	_, err = plain.Put(within(t, patience), []byte("k"), nil)
	require.ErrorIs(t, err, ErrRefused, "a server that wants TLS gets no operation in plain text")
	require.ErrorContains(t, err, "TLS")
}

func TestTLSFilesThatCanNotBeUsed(t *testing.T) {
	folder := certificatetest.New(t)
	require.NoError(t, os.WriteFile(folder.File("text"), []byte("hello"), 0o600))
	for text, files := range map[string]TLSFiles{
		"no such file":                          {CA: folder.File("absent")},
		"text holds no certificate in PEM form": {CA: folder.File("text")},
		"given together":                        {Certificate: folder.File("ca.pem")},
		"text with key":                         {Certificate: folder.File("text"), Key: folder.File("ca-key.pem")},
	} {
		_, err := files.Config()
		require.ErrorContains(t, err, text)
	}
}

// A client shows the certificate that its files hold when it connects.
func TestAClientTakesUpANewCertificate(t *testing.T) {
	folder := certificatetest.New(t)
	write := func(lasts time.Duration) {
		issued, err := folder.Client("alice", lasts)
		folder.Write("alice", issued, err)
	}
	write(time.Hour)
	c, err := TLSFiles{Certificate: folder.File("alice.pem"), Key: folder.File("alice-key.pem")}.Config()
	require.NoError(t, err)
	shown := func() time.Time {
		pair, err := c.GetClientCertificate(&tls.CertificateRequestInfo{})
		require.NoError(t, err)
		return pair.Leaf.NotAfter
	}
	first := shown()
	write(2 * time.Hour)
	require.True(t, shown().After(first))
}

// Such a token would fail each attempt, and the deadline would hide why.
func TestATokenThatNoHeaderHolds(t *testing.T) {
	_, err := New(Config{Addresses: []string{"127.0.0.1:9081"}, Token: "secret\n"})
	require.ErrorContains(t, err, "Config.Token has characters that no header can hold")
	require.NotContains(t, err.Error(), "secret")
}
