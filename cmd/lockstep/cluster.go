package main

import (
	"context"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"text/tabwriter"
	"time"

	"github.com/lockstepdb/lockstep/cluster/client"
	"github.com/lockstepdb/lockstep/cluster/client/endpoint"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/status"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/typed"
	"github.com/lockstepdb/lockstep/internal/lib/ids"
	"github.com/lockstepdb/lockstep/kv/kvpb"
	"github.com/spf13/cobra"
)

func newStatus() *cobra.Command {
	c := &cobra.Command{
		Use:     "status",
		Short:   "Show the status of every node",
		GroupID: groupCluster,
		Args:    args(0, 0),
		Long: `Ask every node in --endpoint, and every member that they know.

HISTORY is for how many minutes back older revisions are readable: "all" if none has ended, "?" for a node of an earlier build.

It exits with code 69 if no node responds, and with code 1 if no leader is known.`,
		Example: "  lockstep status\n  lockstep status --json --endpoint 10.0.0.1:9081",
		RunE: func(c *cobra.Command, _ []string) error {
			o, err := connection(c)
			if err != nil {
				return err
			}
			ctx, cancel := context.WithTimeout(c.Context(), o.Timeout)
			defer cancel()
			s, verdict := status.Ask(ctx, o.Addresses, client.SecurityOptions(o.TLS, o.Token))
			write := s.WriteTable
			if wantsJSON(c) {
				write = s.WriteJSON
			}
			if err := write(c.OutOrStdout()); err != nil {
				return err
			}
			if !wantsJSON(c) {
				s.WriteWarnings(c.ErrOrStderr())
			}
			return verdict
		},
	}
	addClientFlags(c, 3*time.Second)
	return c
}

func newTransferLeader() *cobra.Command {
	var (
		ifLeader bool
		linger   time.Duration
	)
	c := &cobra.Command{
		Use:     "transfer-leader [NODE]",
		Short:   "Transfer leadership to another node",
		GroupID: groupCluster,
		Args:    args(0, 1),
		Long: `Transfer leadership to the node with this id, or to the most up-to-date voter.

With --if-leader nothing happens unless the node at the first --endpoint leads. Use it in hooks that run before a node stops; --linger
delays the end of the hook, and so the stop, until load balancers have noticed.`,
		Example: `  lockstep transfer-leader 2
  lockstep transfer-leader --if-leader --linger 5s --endpoint 127.0.0.1:9081`,
		RunE: func(c *cobra.Command, given []string) error {
			if linger < 0 {
				return usage(c, fmt.Errorf("--linger %v is negative", linger))
			}
			to := uint64(0)
			if len(given) == 1 {
				id, err := nodeID(c, given[0])
				if err != nil {
					return err
				}
				to = id
			}
			only := ""
			if ifLeader {
				addresses, err := endpoints(c)
				if err != nil || len(addresses) == 0 {
					return usage(c, errors.Join(errors.New("--if-leader needs an --endpoint"), err))
				}
				only = addresses[0]
			}
			err := withClient(c, func(ctx context.Context, cluster *client.Client) error {
				answer, err := transfer(ctx, cluster, to, only)
				if err != nil {
					return err
				}
				return printTransfer(c, answer)
			}, newOutageLog(c).attach)
			time.Sleep(linger) // whatever came of it: the node stops all the same
			return err
		},
	}
	c.Flags().BoolVar(&ifLeader, "if-leader", false, "only if the node at the first --endpoint leads")
	c.Flags().DurationVar(&linger, "linger", 0, "wait this long afterwards")
	addClientFlags(c, 10*time.Second)
	return c
}

// transfer hands leadership over; with only, the address of a node, it tells who leads if that is not the one.
func transfer(ctx context.Context, cluster *client.Client, to uint64, only string) (*kvpb.TransferLeaderResponse, error) {
	if only != "" {
		s, err := cluster.Status(ctx, client.Node(only))
		if err != nil {
			return nil, err
		}
		if s.GetLeader() != s.GetNode() {
			return &kvpb.TransferLeaderResponse{Leader: s.GetLeader(), Term: s.GetTerm()}, nil
		}
	}
	return cluster.TransferLeader(ctx, to)
}

func printTransfer(c *cobra.Command, answer *kvpb.TransferLeaderResponse) error {
	if wantsJSON(c) {
		return json.NewEncoder(c.OutOrStdout()).Encode(struct {
			Leader uint64 `json:"leader"`
			Term   uint64 `json:"term"`
		}{answer.GetLeader(), answer.GetTerm()})
	}
	_, err := fmt.Fprintf(c.OutOrStdout(), "node %d leads (term %d)\n", answer.GetLeader(), answer.GetTerm())
	return err
}

func nodeID(c *cobra.Command, text string) (uint64, error) {
	id, err := ids.ParseNode(text)
	return id, usage(c, err)
}

func newMember() *cobra.Command {
	c := &cobra.Command{
		Use:     "member",
		Short:   "List, add, promote and remove members",
		GroupID: groupCluster,
		Args:    group,
		RunE:    showHelp,
	}
	c.AddCommand(newMemberList(), newMemberAdd(), newMemberPromote(), newMemberRemove())
	return c
}

func newMemberList() *cobra.Command {
	c := &cobra.Command{
		Use:     "list",
		Short:   "List the members",
		Args:    args(0, 0),
		Example: "  lockstep member list",
		RunE: func(c *cobra.Command, _ []string) error {
			return withClient(c, func(ctx context.Context, cluster *client.Client) error {
				answer, err := cluster.Members(ctx)
				if err != nil {
					return err
				}
				return printMembers(c, answer.GetMembers(), answer.GetLeader())
			})
		},
	}
	addClientFlags(c, 3*time.Second)
	return c
}

func newMemberAdd() *cobra.Command {
	m := &kvpb.Member{}
	var instance string
	c := &cobra.Command{
		Use:   "add NODE",
		Short: "Add a learner",
		Args:  args(1, 1),
		Long: `Add a node as a learner, which receives the log but has no vote. Its id must never have been used before.

Start the node first, with --join: its log has the instance id of its directory.`,
		Example: "  lockstep member add 4 --instance 6f1e… --peer 10.0.0.4:16801 --http 10.0.0.4:8081 --grpc 10.0.0.4:9081",
		RunE: func(c *cobra.Command, given []string) error {
			bytes, err := hex.DecodeString(typed.Text(instance))
			if err != nil || len(bytes) != 16 {
				return usage(c, fmt.Errorf("--instance %q is not 32 hexadecimal digits", instance))
			}
			m.Instance, m.Learner = bytes, true
			if err := readMember(m); err != nil {
				return usage(c, err)
			}
			return changeMember(c, kvpb.MemberChange_MEMBER_CHANGE_ADD_LEARNER, given[0], m)
		},
	}
	c.Flags().StringVar(&instance, "instance", "", "the directory's instance id, 32 hexadecimal digits")
	c.Flags().StringVar(&m.PeerAddress, "peer", "", "where other nodes connect, host:port")
	c.Flags().StringVar(&m.HttpAddress, "http", "", "where HTTP clients connect, host:port")
	c.Flags().StringVar(&m.GrpcAddress, "grpc", "", "where gRPC clients connect, host:port")
	addClientFlags(c, 10*time.Second)
	return c
}

// readMember reads the addresses of a new member as people type them.
func readMember(m *kvpb.Member) error {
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

func newMemberPromote() *cobra.Command {
	return memberChange("promote NODE", "Make a learner a voter", "  lockstep member promote 4", kvpb.MemberChange_MEMBER_CHANGE_PROMOTE)
}

func newMemberRemove() *cobra.Command {
	return memberChange("remove NODE", "Remove a member permanently", "  lockstep member remove 3", kvpb.MemberChange_MEMBER_CHANGE_REMOVE)
}

func memberChange(use, short, example string, change kvpb.MemberChange) *cobra.Command {
	c := &cobra.Command{
		Use: use, Short: short, Example: example, Args: args(1, 1),
		RunE: func(c *cobra.Command, given []string) error {
			return changeMember(c, change, given[0], &kvpb.Member{})
		},
	}
	addClientFlags(c, 10*time.Second)
	return c
}

func changeMember(c *cobra.Command, change kvpb.MemberChange, node string, m *kvpb.Member) error {
	id, err := nodeID(c, node)
	if err != nil {
		return err
	}
	m.Node = id
	return withClient(c, func(ctx context.Context, cluster *client.Client) error {
		answer, err := cluster.ChangeMember(ctx, change, m)
		if err != nil {
			return err
		}
		return printMembers(c, answer.GetMembers(), 0)
	}, newOutageLog(c).attach)
}

// member is one line of `member list --json`.
type member struct {
	Node     uint64 `json:"node"`
	Instance string `json:"instance"`
	Peer     string `json:"peer"`
	HTTP     string `json:"http"`
	GRPC     string `json:"grpc"`
	Learner  bool   `json:"learner"`
}

func printMembers(c *cobra.Command, all []*kvpb.Member, leader uint64) error {
	members := make([]member, len(all))
	for i, m := range all {
		members[i] = member{m.GetNode(), hex.EncodeToString(m.GetInstance()), m.GetPeerAddress(), m.GetHttpAddress(), m.GetGrpcAddress(), m.GetLearner()}
	}
	if wantsJSON(c) {
		return json.NewEncoder(c.OutOrStdout()).Encode(struct {
			Members []member `json:"members"`
			Leader  uint64   `json:"leader,omitempty"`
		}{members, leader})
	}
	return writeMembers(c.OutOrStdout(), members, leader)
}

func writeMembers(w io.Writer, members []member, leader uint64) error {
	t := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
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
