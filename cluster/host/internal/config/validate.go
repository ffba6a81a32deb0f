package config

import (
	"cmp"
	"fmt"
	"net"
	"net/url"
	"strconv"
	"strings"

	"github.com/lockstepdb/lockstep/cluster/engine"
	"github.com/lockstepdb/lockstep/cluster/server"
	"github.com/lockstepdb/lockstep/cluster/transport"
	"github.com/lockstepdb/lockstep/kv"
)

// ConfigError reports an invalid setting: its key in the YAML file, its value, and how to correct
// it.
type ConfigError struct {
	Field string
	Value any
	Text  string
}

func (e *ConfigError) Error() string {
	return fmt.Sprintf("%s is %q: %s", e.Field, fmt.Sprint(e.Value), e.Text)
}

// Validate checks the entire configuration and returns the first *ConfigError. It checks everything
// that can be checked without accessing files or sockets.
func (c *Config) Validate() error {
	return cmp.Or(c.validateIdentity(), c.validateTLS(), c.validateAddresses(), c.validatePeers(), c.validateLog(),
		c.validateNumbers(), c.validateServer(), c.validateTracing(), c.validateEngine(), c.validateAuthentication())
}

// ValidateStorage is the part of Validate that the creation of a data directory needs. It requires
// no setting for serving, since the operator's shell may lack the variables of the service.
func (c *Config) ValidateStorage() error {
	return cmp.Or(c.validateIdentity(), c.validatePeers(), c.validateNumbers(), c.validateEngine())
}

func (c *Config) validateIdentity() error {
	switch {
	case c.Cluster == "" || len(c.Cluster) > 128:
		return &ConfigError{"cluster", c.Cluster, "give the cluster a name of 1 to 128 bytes, the same on every node"}
	case c.Node == 0:
		return &ConfigError{"node", c.Node, "give this node an id from 1 on, its own"}
	case c.DataDir == "":
		return &ConfigError{"data-dir", c.DataDir, "name the directory for this node's data"}
	}
	return nil
}

func (c *Config) validateAddresses() error {
	for _, a := range []struct {
		field, address string
		optional       bool
	}{
		{"http-address", c.HTTPAddress, false}, {"grpc-address", c.GRPCAddress, false},
		{"peer-address", c.PeerAddress, false}, {"admin-address", c.AdminAddress, true},
		{"etcd-address", c.EtcdAddress, true},
	} {
		if a.address == "" && a.optional {
			continue
		}
		if err := checkAddress(a.field, a.address); err != nil {
			return err
		}
		if c.Insecure || isLoopback(a.address) {
			continue
		}
		if a.field == "admin-address" {
			return &ConfigError{a.field, a.address, "this is not a loopback address, " +
				"and traffic is plain text there, with TLS too: bind to 127.0.0.1, or set insecure if the network is trusted"}
		}
		if !c.TLS.enabled() {
			return &ConfigError{a.field, a.address, "this is not a loopback address and traffic is plain text: " +
				"bind to 127.0.0.1, set tls.certificate, or set insecure if the network is trusted"}
		}
	}
	return nil
}

func checkAddress(field, address string) error {
	_, port, err := net.SplitHostPort(address)
	if err != nil {
		return &ConfigError{field, address, "write it like host:port"}
	}
	if n, err := strconv.Atoi(port); err != nil || n < 0 || n > 65535 {
		return &ConfigError{field, address, "the port must be a number from 0 to 65535"}
	}
	return nil
}

// isLoopback reports whether a listen address is reachable only from this machine.
func isLoopback(address string) bool {
	host, _, err := net.SplitHostPort(address)
	if err != nil {
		return false
	}
	ip := net.ParseIP(host)
	return host == "localhost" || ip != nil && ip.IsLoopback()
}

// peersMax bounds the number of founding nodes. More voters would make every write slower, and
// nothing safer.
const peersMax = 64

func (c *Config) validatePeers() error {
	switch transport.Protocol(c.PeerTransport) {
	case transport.GRPC, transport.Direct, "":
		// An empty peer-transport is accepted, because programs that were written before this
		// setting existed leave it empty.
	default:
		return &ConfigError{"peer-transport", c.PeerTransport, "one of grpc, direct"}
	}
	if len(c.Peers) > peersMax {
		return &ConfigError{"peers", len(c.Peers), fmt.Sprintf("at most %d nodes", peersMax)}
	}
	seen, self := map[uint64]bool{}, false
	for i, p := range c.Peers {
		field := fmt.Sprintf("peers[%d]", i)
		if p.Node == 0 || seen[p.Node] {
			return &ConfigError{field + ".node", p.Node, "give each node an id from 1 on, its own"}
		}
		seen[p.Node], self = true, self || p.Node == c.Node
		if err := checkAddress(field+".peer", p.Peer); err != nil {
			return err
		}
		for _, a := range [][2]string{{".http", p.HTTP}, {".grpc", p.GRPC}, {".admin", p.Admin}, {".etcd", p.Etcd}} {
			if a[1] == "" {
				continue
			}
			if err := checkAddress(field+a[0], a[1]); err != nil {
				return err
			}
		}
	}
	switch {
	case c.Join && len(c.Peers) == 0:
		return &ConfigError{"peers", "", "a node that joins needs at least one node of the cluster"}
	case !c.Join && len(c.Peers) > 0 && !self:
		return &ConfigError{
			"peers", c.Node, "this node is not among the founding nodes: add it to the list, or set join",
		}
	}
	return nil
}

func (c *Config) validateLog() error {
	switch c.Log.Level {
	case "debug", "info", "warn", "error":
	default:
		return &ConfigError{"log.level", c.Log.Level, "one of debug, info, warn, error"}
	}
	if c.Log.Format != "text" && c.Log.Format != "json" {
		return &ConfigError{"log.format", c.Log.Format, "one of text, json"}
	}
	return nil
}

// validateNumbers checks each number against its range, and then the constraints between settings.
func (c *Config) validateNumbers() error {
	for _, s := range Bounds(c) {
		if s.violated {
			return &ConfigError{s.Field, s.value, fmt.Sprintf("it must be from %v to %v", s.Lowest, s.Highest)}
		}
	}
	lease := c.Raft.Tick * Duration(c.Raft.ElectionTicks-2)
	switch ratio := c.KV.RebuildSparseRatio; {
	case c.Raft.LeaseReads && lease <= c.Raft.LeaseDrift:
		return &ConfigError{
			"raft.lease-drift", c.Raft.LeaseDrift, "nothing is left of the lease: lower it, or raise election-ticks",
		}
	case c.MemoryLimit != 0 && c.MemoryLimit < memoryLimitMin:
		return &ConfigError{"memory-limit", c.MemoryLimit, "a node needs at least 32MiB; is the unit missing?"}
	case c.KV.Shards&(c.KV.Shards-1) != 0:
		return &ConfigError{"kv.shards", c.KV.Shards, "it must be a power of two"}
	case !(ratio >= 0 && ratio <= kv.RebuildSparseRatioLimit): // also rejects NaN
		return &ConfigError{
			"kv.rebuild-sparse-ratio", ratio, fmt.Sprintf("it must be from 0 (the default) to %v",
				kv.RebuildSparseRatioLimit),
		}
	}
	return nil
}

func (c *Config) validateServer() error {
	switch c.Server.Writes {
	case server.WritesAuto, server.WritesForward, server.WritesRedirect:
	default:
		return &ConfigError{"server.writes", c.Server.Writes, "one of auto, forward, redirect"}
	}
	for _, origin := range c.Server.CORSOrigins {
		if _, err := server.ParseOrigin(origin); err != nil {
			return &ConfigError{"server.cors-origins", origin, err.Error()}
		}
	}
	for _, name := range c.Server.AllowedHosts {
		if name != "*" && strings.ContainsAny(name, "*/ ") {
			return &ConfigError{"server.allowed-hosts", name, "write complete names like db.example.org, or *"}
		}
	}
	return nil
}

// validateEngine refuses the settings that this binary's engine can't run with.
func (c *Config) validateEngine() error {
	e := engine.Linked()
	for _, s := range []struct {
		field string
		on    bool
		needs engine.Feature
	}{
		{"join", c.Join, engine.MemberChanges}, {"auto-replace", c.AutoReplace, engine.MemberChanges},
		{"raft.lease-reads", c.Raft.LeaseReads, engine.LeaseReads},
	} {
		if err := e.Require(s.needs); s.on && err != nil {
			return &ConfigError{s.field, true, err.Error() + ": turn this setting off"}
		}
	}
	if err := e.CheckSize(max(1, len(c.Peers))); err != nil {
		return &ConfigError{"peers", len(c.Peers), err.Error() + ": list that many, including this node"}
	}
	if least := Duration(e.ElectionNanosMin); c.Raft.Tick*Duration(c.Raft.ElectionTicks) < least {
		return &ConfigError{"raft.tick", c.Raft.Tick, fmt.Sprintf(
			"the engine %s needs an election timeout of at least %v: raise this or raft.election-ticks", e.Name, least)}
	}
	return nil
}

func (c *Config) validateTracing() error {
	t := &c.Tracing
	if !(t.SampleRatio >= 0 && t.SampleRatio <= 1) { // also rejects NaN
		return &ConfigError{"tracing.sample-ratio", t.SampleRatio, "it must be from 0 to 1"}
	}
	if t.Endpoint == "" {
		return nil
	}
	if u, err := url.Parse(t.Endpoint); err != nil || u.Scheme != "http" && u.Scheme != "https" || u.Host == "" {
		return &ConfigError{"tracing.endpoint", t.Endpoint, "write it like http://127.0.0.1:4317"}
	}
	return nil
}
