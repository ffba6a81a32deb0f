package admin

import (
	"context"
	"encoding/hex"
	"fmt"
	"text/tabwriter"
	"time"

	"github.com/lockstepdb/lockstep/cluster/client"
	"github.com/lockstepdb/lockstep/cluster/client/endpoint"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/cli"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/input"
	"github.com/lockstepdb/lockstep/internal/lib/ids"
	"github.com/lockstepdb/lockstep/kv/kvpb"
	"github.com/spf13/cobra"
)

func parseNodeID(c *cobra.Command, text string) (uint64, error) {
	id, err := ids.ParseNode(text)
	return id, cli.Usage(c, err)
}

// NewMemberCommand returns `lockstep member` with its subcommands.
func NewMemberCommand() *cobra.Command {
	c := &cobra.Command{
		Use:   "member",
		Short: "List, add, promote and remove members",
		Args:  cli.NoUnknownCommand,
		RunE:  cli.ShowHelp,
	}
	c.AddCommand(newMemberList(), newMemberAdd(),
		newMemberChange("promote NODE", "Make a learner a voter", "  lockstep member promote 4",
			kvpb.MemberChange_MEMBER_CHANGE_PROMOTE),
		newMemberChange("remove NODE", "Remove a member permanently", "  lockstep member remove 3",
			kvpb.MemberChange_MEMBER_CHANGE_REMOVE))
	return c
}

func newMemberList() *cobra.Command {
	c := &cobra.Command{
		Use:     "list",
		Short:   "List the members",
		Args:    cli.Args(0, 0),
		Example: "  lockstep member list",
		RunE: func(c *cobra.Command, _ []string) error {
			return cli.WithClient(c, func(ctx context.Context, cluster *client.Client) error {
				answer, err := cluster.Members(ctx)
				if err != nil {
					return err
				}
				return printMembers(c, answer.GetMembers(), answer.GetLeader())
			})
		},
	}
	cli.AddClientFlags(c, 3*time.Second)
	return c
}

func newMemberAdd() *cobra.Command {
	m := &kvpb.Member{}
	var instance string
	c := &cobra.Command{
		Use:   "add NODE",
		Short: "Add a learner",
		Args:  cli.Args(1, 1),
		Long: `Add a node as a learner, which receives the log but has no vote. Its id must never have been used before.

Start the node first, with --join: its log has the instance id of its directory.`,
		Example: "  lockstep member add 4 --instance 6f1e… --peer 10.0.0.4:16801 --http 10.0.0.4:8081 --grpc 10.0.0.4:9081",
		RunE: func(c *cobra.Command, args []string) error {
			bytes, err := hex.DecodeString(input.Unquote(instance))
			if err != nil || len(bytes) != 16 {
				return cli.Usagef(c, "--instance %q is not 32 hexadecimal digits", instance)
			}
			m.Instance, m.Learner = bytes, true
			if err := normalizeAddresses(m); err != nil {
				return cli.Usage(c, err)
			}
			return changeMember(c, kvpb.MemberChange_MEMBER_CHANGE_ADD_LEARNER, args[0], m)
		},
	}
	c.Flags().StringVar(&instance, "instance", "", "the directory's instance id, 32 hexadecimal digits")
	c.Flags().StringVar(&m.PeerAddress, "peer", "", "where other nodes connect, host:port")
	c.Flags().StringVar(&m.HttpAddress, "http", "", "where HTTP clients connect, host:port")
	c.Flags().StringVar(&m.GrpcAddress, "grpc", "", "where gRPC clients connect, host:port")
	cli.AddClientFlags(c, 10*time.Second)
	return c
}

// normalizeAddresses rewrites the addresses of a new member as host:port, with the default port
// where the user gave none.
func normalizeAddresses(m *kvpb.Member) error {
	for _, a := range []struct {
		flag, port string
		address    *string
	}{{"peer", "16801", &m.PeerAddress}, {"http", "8081", &m.HttpAddress}, {"grpc", "9081", &m.GrpcAddress}} {
		if *a.address == "" {
			continue
		}
		e, err := endpoint.Parse(*a.address, a.port)
		if err != nil {
			return fmt.Errorf("--%s %q: %w", a.flag, *a.address, err)
		}
		*a.address = e.Address
	}
	return nil
}

// newMemberChange returns a subcommand that requests the given membership change for the node whose
// id is the subcommand's only argument. use, short and example are its help texts.
func newMemberChange(use, short, example string, change kvpb.MemberChange) *cobra.Command {
	c := &cobra.Command{
		Use: use, Short: short, Example: example, Args: cli.Args(1, 1),
		RunE: func(c *cobra.Command, args []string) error {
			return changeMember(c, change, args[0], &kvpb.Member{})
		},
	}
	cli.AddClientFlags(c, 10*time.Second)
	return c
}

// changeMember requests a membership change for the node whose id is the text `node`, and prints
// the resulting members. m describes a node that is added, and is otherwise empty.
func changeMember(c *cobra.Command, change kvpb.MemberChange, node string, m *kvpb.Member) error {
	id, err := parseNodeID(c, node)
	if err != nil {
		return err
	}
	m.Node = id
	return cli.WithClient(c, func(ctx context.Context, cluster *client.Client) error {
		answer, err := cluster.ChangeMember(ctx, change, m)
		if err != nil {
			return err
		}
		return printMembers(c, answer.GetMembers(), 0)
	}, cli.NewOutageLog(c).Attach)
}

// memberJSON is a member as `member list --json` prints it.
type memberJSON struct {
	Node     uint64 `json:"node"`
	Instance string `json:"instance"`
	Peer     string `json:"peer"`
	HTTP     string `json:"http"`
	GRPC     string `json:"grpc"`
	Learner  bool   `json:"learner"`
}

func printMembers(c *cobra.Command, all []*kvpb.Member, leader uint64) error {
	members := make([]memberJSON, len(all))
	for i, m := range all {
		members[i] = memberJSON{
			m.GetNode(), hex.EncodeToString(m.GetInstance()), m.GetPeerAddress(), m.GetHttpAddress(),
			m.GetGrpcAddress(), m.GetLearner(),
		}
	}
	if cli.WantsJSON(c) {
		return cli.PrintJSON(c, struct {
			Members []memberJSON `json:"members"`
			Leader  uint64       `json:"leader,omitempty"`
		}{members, leader})
	}
	t := tabwriter.NewWriter(c.OutOrStdout(), 0, 0, 2, ' ', 0)
	fmt.Fprintln(t, "NODE\tPART\tPEER\tHTTP\tGRPC\tINSTANCE")
	for _, m := range members {
		part := "voter"
		switch {
		case m.Learner:
			part = "learner"
		case m.Node == leader:
			part = "leader"
		}
		fmt.Fprintf(t, "%d\t%s\t%s\t%s\t%s\t%s\n", m.Node, part, m.Peer, m.HTTP, m.GRPC, m.Instance)
	}
	return t.Flush()
}
