package config

import (
	"maps"
	"net"
	"testing"

	"github.com/stretchr/testify/require"
)

// With deploy/compose/etcd.yaml, each node is published on loopback under its client URL, which has
// the host of its gRPC address and the port of its etcd-address.
func TestComposePublishesClientURLs(t *testing.T) {
	var base, etcd struct {
		Services map[string]struct {
			Environment map[string]string
			Ports       []string
		}
	}
	readYAML(t, "compose.yaml", &base)
	readYAML(t, "deploy/compose/etcd.yaml", &etcd)
	ports := map[string]bool{}
	for name, service := range etcd.Services {
		env := base.Services[name].Environment
		require.Empty(t, loadNodeConfig(t, env).Config.EtcdAddress, "it is off by default")
		maps.Copy(env, service.Environment)
		c := loadNodeConfig(t, env).Config
		host, _, err := net.SplitHostPort(c.Peers[c.Node-1].GRPC)
		require.NoError(t, err)
		require.Equal(t, "127.0.0.1", host)
		listens, port, err := net.SplitHostPort(c.EtcdAddress)
		require.NoError(t, err)
		require.Equal(t, "0.0.0.0", listens)
		require.Equal(t, []string{host + ":" + port + ":" + port}, service.Ports)
		ports[port] = true
	}
	require.Len(t, ports, 3)
}
