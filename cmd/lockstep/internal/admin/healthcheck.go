package admin

import (
	"context"
	"crypto/tls"
	"errors"
	"io"
	"net"
	"net/http"
	"net/netip"
	"strings"
	"time"

	"github.com/lockstepdb/lockstep/cluster/host"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/cli"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/config"
	"github.com/lockstepdb/lockstep/internal/lib/exit"
	"github.com/lockstepdb/lockstep/internal/lib/lookup"
	"github.com/spf13/cobra"
)

// healthPath is the path of an HTTP health check. A healthy node responds with status 200.
type healthPath string

const (
	// A node is ready if it knows a leader and keeps up with that leader.
	readinessPath healthPath = "/readyz"
	// A node is live if its process responds.
	livenessPath healthPath = "/livez"
)

// reasonBytesMax bounds how much of a health check's response body is read. The body has the reason
// why the node is unhealthy.
const reasonBytesMax = 1 << 10

// checkHealth queries the node that c configures, and returns nil if the node is healthy. It uses
// the node's HTTP address for clients, with TLS if the node has TLS. Liveness is queried at the
// admin address instead, if there is one: a supervisor kills a node that fails this check, and must
// not do so because of an expired certificate or too many clients.
func checkHealth(timeout cli.DialTimeout, c *host.Config, q healthPath) error {
	scheme, address := "http://", c.AdminAddress
	var secured *tls.Config
	if q != livenessPath || address == "" {
		var err error
		secured, err = c.ToSelf()
		if expired := (*host.ExpiredError)(nil); errors.As(err, &expired) {
			return exit.Wrap(exit.Unavailable, "replace the certificate, or set the clock", err)
		}
		if err != nil {
			return exit.Wrap(exit.Usage, "ask with the settings that the node has", err)
		}
		if address = c.HTTPAddress; secured != nil {
			scheme = "https://"
		}
	}
	ctx, cancel, err := timeout(address)
	defer cancel()
	if err != nil {
		return exit.New(exit.Unavailable, "check the name and the name servers", "no answer: %w", err)
	}
	dial := func(_ context.Context, _, to string) (net.Conn, error) { return lookup.Command.Dial(ctx, to, 0) }
	r, err := http.NewRequestWithContext(ctx, http.MethodGet, scheme+localDialAddress(address)+string(q), nil)
	if err != nil {
		return exit.Wrap(exit.Usage, "http-address is host:port", err)
	}
	// The HTTP transport ignores the proxy settings, because the node is on this machine.
	transport := &http.Transport{DialContext: dial, TLSClientConfig: secured, DisableKeepAlives: true}
	answer, err := (&http.Client{Transport: transport}).Do(r)
	if err != nil {
		return exit.New(exit.Unavailable, "the node's log has the reason", "no answer from %s: %w",
			r.URL.Host, unwrapURLError(err))
	}
	defer answer.Body.Close()
	reason, err := io.ReadAll(io.LimitReader(answer.Body, reasonBytesMax))
	if err != nil || answer.StatusCode != http.StatusOK {
		return exit.New(exit.Failure, "", "%s answers %s: %s",
			r.URL.Host, answer.Status, strings.TrimSpace(string(reason)))
	}
	return nil
}

// unwrapURLError strips the URL that net/http adds to an error, since the caller prints the address
// itself.
func unwrapURLError(err error) error {
	if inner := errors.Unwrap(err); inner != nil {
		return inner
	}
	return err
}

// localDialAddress returns the address at which a listener is reached from this machine. It
// replaces a wildcard host with loopback.
func localDialAddress(listen string) string {
	host, port, err := net.SplitHostPort(listen)
	if err != nil {
		return listen
	}
	ip, err := netip.ParseAddr(host)
	switch {
	case host == "" || err == nil && ip == netip.IPv4Unspecified():
		host = "127.0.0.1"
	case err == nil && ip.IsUnspecified():
		host = "::1"
	}
	return net.JoinHostPort(host, port)
}

// NewHealthcheckCommand returns `lockstep healthcheck`. It exists for places that have no HTTP
// client, such as a container image without a shell, or a systemd unit.
func NewHealthcheckCommand() *cobra.Command {
	var live bool
	c := &cobra.Command{
		Use:   "healthcheck",
		Short: "Check whether the node on this machine is ready",
		Args:  cli.Args(0, 0),
		Long: `Check whether the node on this machine is ready: it knows a leader and has applied what was
committed.

The command finds the node by the flags, environment and configuration file of 'lockstep serve'.
With TLS it presents the node's own certificate, so it also works where clients need one.

It prints nothing and exits with code 0 if the node is ready. It exits with code 1 if the node is
not ready, and with code 69 if the node does not respond.`,
		Example: `  lockstep healthcheck --config lockstep.yaml
  lockstep healthcheck --live --http-address 127.0.0.1:8082`,
		RunE: func(c *cobra.Command, _ []string) error {
			e, err := config.FromCommand(c)
			if err != nil {
				return err
			}
			question := readinessPath
			if live {
				question = livenessPath
			}
			timeout, err := cli.Timeout(c)
			if err != nil {
				return err
			}
			return checkHealth(cli.NewDialTimeout(c, timeout), &e.Config, question)
		},
	}
	config.AddFlags(c.Flags())
	c.Flags().BoolVar(&live, "live", false, "check only whether the process responds")
	c.Flags().Duration("timeout", 3*time.Second, "how long the command may take; slow name lookups add to the default")
	return c
}
