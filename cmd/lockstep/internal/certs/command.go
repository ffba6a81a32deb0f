package certs

import (
	"cmp"
	"fmt"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/lockstepdb/lockstep/cluster/host"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/cli"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/input"
	"github.com/lockstepdb/lockstep/internal/lib/quote"
	"github.com/spf13/cobra"
)

// The default and the maximum of --days.
const (
	defaultDays = 365
	daysMax     = 36500
)

// NewCommand returns `lockstep certs`.
func NewCommand() *cobra.Command {
	o := Options{Cluster: host.Default().Cluster}
	var nodes []uint
	var days int
	c := &cobra.Command{
		Use:   "certs",
		Short: "Create certificates for nodes and clients",
		Args:  cli.Args(0, 0),
		Long: `Create a certificate authority (CA), and certificates for three nodes and one client, as PEM files in
a directory. With --node or --client, the command creates only the certificates that you name. It
reuses a CA that is already in the directory, and never overwrites a file. A node's certificate
needs --host if you pass --ca, or if the directory has one for other hosts than loopback.

The CA's key, ca-key.pem, is in the same directory. Anyone who can read it can act as any node, so
don't copy it to the nodes. To sign with an existing CA instead, pass --ca and --ca-key. If your CA
issues the certificates itself, each node's certificate needs the URI name lockstep:CLUSTER/node/ID.`,
		Example: `  lockstep certs
  lockstep certs --cluster prod --host db.example.org,10.0.0.1
  lockstep certs --cluster prod --node 4 --host db.example.org,10.0.0.4
  lockstep certs --client backup
  lockstep certs --ca etcd/ca.crt --ca-key etcd/ca.key --cluster prod --node 1 --host 10.0.0.1`,
		RunE: func(c *cobra.Command, _ []string) error {
			if err := completeOptions(c, &o, nodes, days); err != nil {
				return err
			}
			made, err := Generate(o)
			if err != nil {
				return err
			}
			if err := warnIfCAExpiresFirst(c, o, made); err != nil {
				return err
			}
			return cli.PrintResult(c, map[string]any{"dir": o.Dir, "made": made}, "%s", formatNextSteps(o, made))
		},
	}
	f := c.Flags()
	input.PathVar(f, &o.Dir, "dir", "./certs", "directory of the certificates")
	input.PathVar(f, &o.CA, "ca", "", "certificate of an existing CA to sign with, instead of the CA in --dir")
	input.PathVar(f, &o.CAKey, "ca-key", "", "private key of that CA; it is not copied")
	f.StringVar(&o.Cluster, "cluster", o.Cluster, "name of the cluster that the nodes belong to")
	f.UintSliceVar(&nodes, "node", []uint{1, 2, 3}, "ids of nodes; separate them with commas, or repeat the flag")
	f.StringSliceVar(&o.Clients, "client", []string{"client"},
		"names of clients; separate them with commas, or repeat the flag")
	f.StringSliceVar(&o.Hosts, "host", []string{"localhost", "127.0.0.1", "::1"},
		"host names and IP addresses that clients use for the nodes")
	input.AllowEmpty(f, "client", "host") // empty means none
	f.IntVar(&days, "days", defaultDays, "days until the certificates expire")
	return c
}

// completeOptions validates the flags and fills in o. If only one of --node and --client is given,
// the default of the other flag is dropped.
func completeOptions(c *cobra.Command, o *Options, nodes []uint, days int) error {
	if days < 1 || days > daysMax {
		return cli.Usagef(c, "--days %d is not from 1 to %d", days, daysMax)
	}
	if (o.CA == "") != (o.CAKey == "") {
		return cli.Usagef(c, "--ca and --ca-key belong together: pass both")
	}
	o.Validity = time.Duration(days) * 24 * time.Hour
	for i, text := range o.Hosts {
		host, err := parseHost(text)
		if err != nil {
			return cli.Usagef(c, "--host %w", err)
		}
		o.Hosts[i] = host
	}
	node, client := c.Flags().Changed("node"), c.Flags().Changed("client")
	if node && !client {
		o.Clients = nil
	}
	if client && !node {
		return nil
	}
	for _, id := range nodes {
		if id == 0 {
			return cli.Usagef(c, "--node 0 is no node: ids begin at 1")
		}
		o.Nodes = append(o.Nodes, uint64(id))
	}
	// A node would load a certificate for loopback, and its clients could no longer connect.
	hasHosts := c.Flags().Changed("host") && len(o.Hosts) > 0
	if !hasHosts && (o.CA != "" || hasNetworkCertificate(o.Dir)) {
		return cli.Usagef(c, "--host is missing: pass all names and addresses that clients use for the nodes")
	}
	return nil
}

// warnIfCAExpiresFirst warns if the new certificates stop working with a CA before their own end.
// A CA that was created with them expires at the same time.
func warnIfCAExpiresFirst(c *cobra.Command, o Options, made []string) error {
	if o.CA == "" && slices.Contains(made, caName) {
		return nil
	}
	signer, _, err := o.openOrCreateCA()
	if err != nil {
		return err
	}
	// The message has dates, so a CA that expires on the same day is not worth it.
	ca, own := signer.FirstToExpire(), time.Now().Add(o.Validity).UTC().Format(time.DateOnly)
	if ends := ca.NotAfter.UTC().Format(time.DateOnly); ends < own {
		fmt.Fprintf(c.ErrOrStderr(), "warning: the CA %q expires on %s, so the new certificates stop working then, "+
			"not on %s; replace the CA before that date\n",
			cmp.Or(ca.Subject.CommonName, ca.Subject.String()), ends, own)
	}
	return nil
}

// formatNextSteps lists the created certificates, whose base names are in `made`, and the commands
// that use them.
func formatNextSteps(o Options, made []string) string {
	var b strings.Builder
	fmt.Fprintf(&b, "made in %s: %s\n", o.Dir, strings.Join(made, ", "))
	ca := quote.Word(cmp.Or(o.CA, CAFile(o.Dir)))
	if len(o.Nodes) > 0 {
		id := o.Nodes[0]
		fmt.Fprintf(&b,
			"\nStart node %d with\n  --cluster %s --node %d %s --tls-ca %s --tls-client-certificates required\n",
			id, quote.Word(o.Cluster), id, keyPairFlags(o.Dir, NodeName(id)), ca)
	}
	client := "client"
	if len(o.Clients) > 0 {
		client = o.Clients[0]
	}
	certificate, _ := Files(o.Dir, client)
	if _, err := os.Stat(certificate); err != nil {
		flags := "--dir " + quote.Word(o.Dir)
		if o.CA != "" {
			flags += " --ca " + ca + " --ca-key " + quote.Word(o.CAKey)
		}
		fmt.Fprintf(&b, "\nMake a client's certificate with\n  %s certs %s --client %s\n",
			cli.ProgramName(), flags, quote.Word(client))
	}
	fmt.Fprintf(&b, "\nConnect to the nodes with\n  %s status --tls-ca %s %s\n",
		cli.ProgramName(), ca, keyPairFlags(o.Dir, client))
	return b.String()
}

// keyPairFlags returns the flags --tls-certificate and --tls-key for a key pair.
func keyPairFlags(dir, name string) string {
	certificate, key := Files(dir, name)
	return "--tls-certificate " + quote.Word(certificate) + " --tls-key " + quote.Word(key)
}
