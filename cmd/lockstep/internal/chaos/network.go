package chaos

import (
	"fmt"

	"github.com/lockstepdb/lockstep/chaos/cluster"
	"github.com/lockstepdb/lockstep/chaos/faults"
	"github.com/lockstepdb/lockstep/chaos/netns"
	"github.com/lockstepdb/lockstep/internal/lib/exit"
	"github.com/lockstepdb/lockstep/sim/plan"
)

// networkKind is the value of --network. It selects how network faults between the nodes are
// injected.
type networkKind string

const (
	// networkProxies routes traffic through TCP proxies, which need no privileges.
	networkProxies networkKind = "proxies"
	// networkNamespaces puts the nodes in Linux network namespaces, where the kernel injects the
	// faults.
	networkNamespaces networkKind = "namespaces"
)

// faultKinds returns the kinds of faults that this network can inject.
func (n networkKind) faultKinds() []plan.Kind {
	if n == networkNamespaces {
		return faults.Kinds()
	}
	return faults.Streams()
}

// Set implements pflag.Value.
func (n *networkKind) Set(text string) error {
	if *n = networkKind(text); *n != networkProxies && *n != networkNamespaces {
		return fmt.Errorf("use %s or %s", networkProxies, networkNamespaces)
	}
	return nil
}

// String implements pflag.Value.
func (n *networkKind) String() string { return string(*n) }

// Type implements pflag.Value.
func (n *networkKind) Type() string { return "network" }

// enterNamespace re-executes this process in Linux namespaces in which it may build the network
// between the nodes. It does nothing if network faults are injected by proxies.
func (n networkKind) enterNamespace() error {
	if n != networkNamespaces {
		return nil
	}
	return exit.Wrap(exit.Usage, fmt.Sprintf("take --network %s without them", networkProxies), netns.Enter())
}

// newLinks creates the network of Linux namespaces between the nodes. If faults are injected by
// proxies, it returns nil, because package cluster creates those by default.
func (n networkKind) newLinks() (cluster.Links, error) {
	if n != networkNamespaces {
		return nil, nil
	}
	return netns.New()
}
