package client

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"

	"github.com/lockstepdb/lockstep/internal/lib/textfile"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/credentials/insecure"
)

// TLSFiles name the PEM files by which a client and its nodes know each other. Their Config goes into Config.TLS.
type TLSFiles struct {
	CA string // authorities that sign the nodes' certificates; empty: those that this machine trusts
	// Certificate and Key are what the client shows when it is asked; empty: nothing. They are read at each connection, so that new files
	// count without a new client.
	Certificate, Key string
	// ServerName is the name that the nodes' certificates hold; empty: the host of each node's address.
	ServerName string
}

// Config reads the files. An error names the one that can't be used.
func (f TLSFiles) Config() (*tls.Config, error) {
	c := &tls.Config{MinVersion: tls.VersionTLS12, ServerName: f.ServerName}
	if f.CA != "" {
		text, err := textfile.ReadFile(f.CA)
		if err != nil {
			return nil, fmt.Errorf("client: %w", err)
		}
		c.RootCAs = x509.NewCertPool()
		if !c.RootCAs.AppendCertsFromPEM(text) {
			return nil, fmt.Errorf("client: %s holds no certificate in PEM form", f.CA)
		}
	}
	switch {
	case f.Certificate == "" && f.Key == "":
		return c, nil
	case f.Certificate == "" || f.Key == "":
		return nil, errors.New("client: a certificate and its key are given together")
	}
	if _, err := f.pair(); err != nil {
		return nil, err
	}
	c.GetClientCertificate = func(*tls.CertificateRequestInfo) (*tls.Certificate, error) { return f.pair() }
	return c, nil
}

// SecurityOptions connect a gRPC client of another making as Config.TLS and Config.Token do: directly, whatever HTTPS_PROXY says, since
// proxies for the web rarely let gRPC through, and nodes are rarely behind them.
func SecurityOptions(secured *tls.Config, token string) []grpc.DialOption {
	security := insecure.NewCredentials()
	if secured != nil {
		security = credentials.NewTLS(secured)
	}
	options := []grpc.DialOption{grpc.WithTransportCredentials(security), grpc.WithNoProxy()}
	if token != "" {
		options = append(options, grpc.WithPerRPCCredentials(bearer{"authorization": "Bearer " + token}))
	}
	return options
}

// bearer is the metadata of every call.
type bearer map[string]string

func (b bearer) GetRequestMetadata(context.Context, ...string) (map[string]string, error) {
	return b, nil
}

// RequireTransportSecurity leaves it to the nodes where plain text is allowed.
func (bearer) RequireTransportSecurity() bool { return false }

func (f TLSFiles) pair() (*tls.Certificate, error) {
	certificate, err := textfile.ReadFile(f.Certificate)
	var key []byte
	if err == nil {
		key, err = textfile.ReadFile(f.Key)
	}
	var pair tls.Certificate
	if err == nil {
		pair, err = tls.X509KeyPair(certificate, key)
	}
	if err != nil {
		return nil, fmt.Errorf("client: certificate %s with key %s: %w", f.Certificate, f.Key, err)
	}
	return &pair, nil
}
