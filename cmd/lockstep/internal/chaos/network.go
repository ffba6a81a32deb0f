package chaos

import (
	"fmt"

	"github.com/lockstepdb/lockstep/chaos/cluster"
	"github.com/lockstepdb/lockstep/chaos/faults"
	"github.com/lockstepdb/lockstep/chaos/netns"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/exit"
	"github.com/lockstepdb/lockstep/sim/plan"
)

// networkKind says what lies between the nodes.
type networkKind string

const (
	// networkProxies need no privileges.
	networkProxies networkKind = "proxies"
	// networkNamespaces are the kernel's own network.
	networkNamespaces networkKind = "namespaces"
)

// faultKinds are the faults that such a network is made for.
func (n networkKind) faultKinds() []plan.Kind {
	if n == networkNamespaces {
		return faults.Kinds()
	}
	return faults.Streams()
}

// Set takes a flag's value.
func (n *networkKind) Set(text string) error {
	if *n = networkKind(text); *n != networkProxies && *n != networkNamespaces {
		return fmt.Errorf("use %s or %s", networkProxies, networkNamespaces)
	}
	return nil
}

// String and Type are for the flag, too.
func (n *networkKind) String() string { return string(*n) }

// Type names what the flag takes.
func (n *networkKind) Type() string { return "network" }

// enterNamespace has the process begin again where the network can be made.
func (n networkKind) enterNamespace() error {
	if n != networkNamespaces {
		return nil
	}
	return exit.Wrap(exit.Usage, fmt.Sprintf("take --network %s without them", networkProxies), netns.Enter())
}

// newLinks makes the network; nil stands for proxies, which the cluster makes itself.
func (n networkKind) newLinks() (cluster.Links, error) {
	if n != networkNamespaces {
		return nil, nil
	}
	return netns.New()
}
