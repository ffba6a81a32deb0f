package cli

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"
	"time"

	"github.com/lockstepdb/lockstep/cluster/client"
	"github.com/lockstepdb/lockstep/cluster/client/endpoint"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/input"
	"github.com/spf13/cobra"
)

// The environment variables of client commands.
const (
	EndpointsVariable = "LOCKSTEP_ENDPOINTS" // the nodes' addresses, like --endpoint
	TokenVariable     = "LOCKSTEP_TOKEN"     // the access token, instead of --token-file
)

// defaultEndpoints are the nodes of `lockstep up`: any one of them may be down.
var defaultEndpoints = []string{"127.0.0.1:9081", "127.0.0.1:9082", "127.0.0.1:9083"}

// AddClientFlags gives a command that talks to nodes its --endpoint and --timeout.
func AddClientFlags(c *cobra.Command, timeout time.Duration) {
	c.Flags().StringSlice("endpoint", defaultEndpoints, "gRPC addresses of nodes, by comma or repeated (environment: "+EndpointsVariable+")")
	c.Flags().Duration("timeout", timeout, "how long the command may take")
	input.PathVar(c.Flags(), new(string), "token-file", "", "file with the access token (environment: the token itself in "+TokenVariable+")")
	input.Optional(c.Flags(), "token-file")
	for _, f := range tlsFlags {
		c.Flags().String(f.name, "", f.usage)
		input.AllowEmpty(c.Flags(), f.name) // none, whatever the variable says
	}
}

// tlsFlags are the client's side of TLS. Three of them are called like a node's settings, mean the same, and share their variables.
var tlsFlags = []struct{ name, variable, usage string }{
	{"tls-ca", "LOCKSTEP_TLS_CA", "use TLS, with nodes whose certificates these authorities signed (PEM file; environment: LOCKSTEP_TLS_CA)"},
	{"tls-certificate", "LOCKSTEP_TLS_CERTIFICATE", "client certificate (PEM file; environment: LOCKSTEP_TLS_CERTIFICATE)"},
	{"tls-key", "LOCKSTEP_TLS_KEY", "its private key (PEM file; environment: LOCKSTEP_TLS_KEY)"},
	{"tls-server-name", "", "name in the nodes' certificates, if it is not the host of their addresses"},
}

// clientTLS is what the flags and variables say; nil without any: plain text.
func clientTLS(c *cobra.Command) (*tls.Config, error) {
	given, on := map[string]string{}, false
	for _, f := range tlsFlags {
		value := c.Flag(f.name).Value.String()
		if f.variable != "" {
			if !c.Flags().Changed(f.name) {
				value = os.Getenv(f.variable)
			}
			var err error
			if value, err = input.Path(value, input.InUse); err != nil {
				return nil, Usagef(c, "--%s or %s: %w", f.name, f.variable, err)
			}
		}
		given[f.name], on = value, on || value != ""
	}
	if !on {
		return nil, nil
	}
	secured, err := client.TLSFiles{CA: given["tls-ca"], Certificate: given["tls-certificate"], Key: given["tls-key"], ServerName: given["tls-server-name"]}.Config()
	return secured, Usage(c, err)
}

// loadToken reads the file that --token-file names, else the variable.
func loadToken(c *cobra.Command) (string, error) {
	file, err := c.Flags().GetString("token-file")
	if err != nil {
		return "", err
	}
	text, place := []byte(os.Getenv(TokenVariable)), TokenVariable
	if file != "" {
		place = "--token-file " + file
		if text, err = readTokenFile(file); err != nil {
			return "", Usage(c, err)
		}
	}
	token, err := input.Token(string(text))
	if err == nil && token == "" && file != "" {
		err = errors.New("it holds no token")
	}
	if err != nil {
		return "", Usagef(c, "%s: %w", place, err)
	}
	return token, nil
}

// readTokenFile reads no more than shows that a file is too long.
func readTokenFile(file string) ([]byte, error) {
	f, err := os.Open(file)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	return io.ReadAll(io.LimitReader(f, input.TokenBytesMax+1))
}

// Endpoints are the addresses to ask, and how; TLS may follow from either.
func Endpoints(c *cobra.Command) ([]string, *tls.Config, error) {
	texts, err := c.Flags().GetStringSlice("endpoint")
	if err != nil {
		return nil, nil, err
	}
	name := "--endpoint"
	if value := os.Getenv(EndpointsVariable); !c.Flags().Changed("endpoint") && value != "" {
		name, texts = EndpointsVariable, []string{value}
	} else if !c.Flags().Changed("endpoint") && os.Getenv("LOCKSTEP_ENDPOINT") != "" {
		// The flag's name suggests this variable. Ignoring it would send writes to another cluster.
		return nil, nil, Usagef(c, "LOCKSTEP_ENDPOINT is not read: set "+EndpointsVariable)
	}
	secured, err := clientTLS(c)
	if err != nil {
		return nil, nil, err
	}
	addresses, secured, err := client.ReadAddresses(endpoint.Split(strings.Join(texts, ",")), secured)
	if err == nil && len(addresses) == 0 {
		err = errors.New("names no node: write host:port, such as 127.0.0.1:9081")
	}
	if err != nil {
		return nil, nil, Usagef(c, "%s: %w", name, err)
	}
	return addresses, secured, nil
}

func Timeout(c *cobra.Command) (time.Duration, error) {
	timeout, err := c.Flags().GetDuration("timeout")
	if err == nil && timeout <= 0 {
		err = fmt.Errorf("--timeout %v is not above 0", timeout)
	}
	if err != nil {
		return 0, Usage(c, err)
	}
	return timeout, nil
}

func TimeoutContext(c *cobra.Command) (context.Context, context.CancelFunc, error) {
	timeout, err := Timeout(c)
	if err != nil {
		return nil, nil, err
	}
	ctx, cancel := context.WithTimeout(c.Context(), timeout)
	return ctx, cancel, nil
}

// WithClient calls f with a client and a deadline, and gives its error an exit code.
func WithClient(c *cobra.Command, f func(context.Context, *client.Client) error,
	adjust ...func(*client.Config)) error {
	return WithLongLivedClient(c, func(_ context.Context, cl *client.Client) error {
		ctx, cancel, err := TimeoutContext(c)
		if err != nil {
			return err
		}
		defer cancel()
		return f(ctx, cl)
	}, adjust...)
}

// ClientConfig reads the flags that say which cluster to use, how, and how long a request may take.
func ClientConfig(c *cobra.Command) (o client.Config, err error) {
	if o.Addresses, o.TLS, err = Endpoints(c); err != nil {
		return o, err
	}
	if o.Token, err = loadToken(c); err != nil {
		return o, err
	}
	o.Timeout, err = Timeout(c)
	return o, err
}

// WithLongLivedClient is withClient for commands that go on for as long as the cluster answers: --timeout bounds each of their requests.
func WithLongLivedClient(c *cobra.Command, f func(context.Context, *client.Client) error,
	adjust ...func(*client.Config)) error {
	o, err := ClientConfig(c)
	if err != nil {
		return err
	}
	// A write opens a session, one round trip more, so that an answer that is lost to a failover does not make it unknown.
	o.RequestBytesMax = RequestBytesMax
	for _, change := range adjust {
		change(&o)
	}
	cl, err := client.New(o)
	if err != nil {
		return Usage(c, TrimErrorPrefix(err))
	}
	defer cl.Close()
	return ClientError(f(c.Context(), cl))
}

// RequestBytesMax leaves the judgment to the cluster, whose bounds can be raised to this.
const RequestBytesMax = 16<<20 + 128<<10

const DefaultTimeout = 10 * time.Second
