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
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/exit"
	"github.com/spf13/cobra"
)

// healthPath is a path that a node answers with 200 for yes.
type healthPath string

const (
	readinessPath healthPath = "/readyz" // it can serve: a leader is known, and the node keeps up with it
	livenessPath  healthPath = "/livez"  // its process serves
)

// reasonBytesMax bounds what is read of an answer.
const reasonBytesMax = 1 << 10

// Ask asks the node of the configuration at its address for HTTP clients, over TLS if it speaks that. It ends with nil for yes. Whether it lives is
// asked at the admin address, if there is one: who kills nodes by the answer must not do so because of an old certificate or too many clients.
func checkHealth(ctx context.Context, c *host.Config, q healthPath) error {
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
	r, err := http.NewRequestWithContext(ctx, http.MethodGet, scheme+localDialAddress(address)+string(q), nil)
	if err != nil {
		return exit.Wrap(exit.Usage, "http-address is host:port", err)
	}
	client := http.Client{Transport: &http.Transport{TLSClientConfig: secured, DisableKeepAlives: true}} // no proxy: it is this machine
	answer, err := client.Do(r)
	if err != nil {
		return exit.New(exit.Unavailable, "the node's log has the reason", "no answer from %s: %w", r.URL.Host, unwrapURLError(err))
	}
	defer answer.Body.Close()
	reason, err := io.ReadAll(io.LimitReader(answer.Body, reasonBytesMax))
	if err != nil || answer.StatusCode != http.StatusOK {
		return exit.New(exit.Failure, "", "%s answers %s: %s", r.URL.Host, answer.Status, strings.TrimSpace(string(reason)))
	}
	return nil
}

// unwrapURLError is an error without the address, which net/http repeats.
func unwrapURLError(err error) error {
	if inner := errors.Unwrap(err); inner != nil {
		return inner
	}
	return err
}

// localDialAddress is where a listening address is reached from this machine: one that stands for all interfaces is so on loopback.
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

func NewHealthcheckCommand() *cobra.Command {
	var live bool
	c := &cobra.Command{
		Use:   "healthcheck",
		Short: "Ask the node on this machine whether it can serve",
		Args:  cli.Args(0, 0),
		Long: `Check whether the node on this machine can serve: whether it knows a leader and has applied what was committed.

It uses the settings of ` + "`lockstep serve`" + `: the same flags, environment and file. With TLS it presents the node's own certificate, so it also
works where clients need one.

It prints nothing and exits with code 0 if the node can serve, with code 1 if it can't, and with code 69 if it does not respond.`,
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
			ctx, cancel, err := cli.TimeoutContext(c)
			if err != nil {
				return err
			}
			defer cancel()
			return checkHealth(ctx, &e.Config, question)
		},
	}
	config.AddFlags(c.Flags())
	c.Flags().BoolVar(&live, "live", false, "ask only whether its process serves")
	c.Flags().Duration("timeout", 3*time.Second, "how long the command may take")
	return c
}
