package cli

import (
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/input"
	"github.com/spf13/cobra"
)

// AddPeerTransportFlag adds --peer-transport to a command that starts nodes.
func AddPeerTransportFlag(c *cobra.Command, to *string) {
	input.ChoiceVar(c.Flags(), to, "peer-transport", []string{"grpc", "direct"},
		"what carries messages between the nodes: grpc or direct (default: grpc)")
}
