package config

import (
	"math"
	"testing"
	"testing/fstest"
	"time"

	_ "github.com/lockstepdb/lockstep/internal/testutil/assertions"
	"github.com/stretchr/testify/require"
)

func valid() Config {
	c := Default()
	c.Node, c.DataDir = 1, "d"
	return c
}

// secured names files that need not exist, since only Open reads them.
var secured = TLSConfig{
	Certificate: "node.pem", Key: "node-key.pem", CA: "ca.pem", ClientCertificates: "required", VersionMin: "1.3",
}

func TestTheDefaultIsValid(t *testing.T) {
	c := valid()
	require.NoError(t, c.Validate())
}

func TestValidateNamesTheFieldItsValueAndWhatToDo(t *testing.T) {
	tests := []struct {
		change func(*Config)
		want   string
	}{
		{func(c *Config) { c.Cluster = "" }, `cluster is "": give the cluster a name`},
		{func(c *Config) { c.Node = 0 }, `node is "0": give this node an id`},
		{func(c *Config) { c.DataDir = "" }, `data-dir is "": name the directory`},
		{func(c *Config) { c.HTTPAddress = "0.0.0.0:8081" },
			`http-address is "0.0.0.0:8081": this is not a loopback address and traffic is plain text`},
		{func(c *Config) { c.PeerAddress = ":16801" }, `peer-address is ":16801": this is not a loopback address`},
		{func(c *Config) { c.AdminAddress = "example.org:1" },
			`admin-address is "example.org:1": this is not a loopback`},
		{func(c *Config) { c.TLS, c.HTTPAddress, c.AdminAddress = secured, ":1", ":2" },
			`admin-address is ":2": this is not a loopback address, and traffic is plain text there`},
		{func(c *Config) { c.TLS.Certificate = "a.pem" },
			`tls.key is "": tls.certificate, tls.key and tls.ca are set together`},
		{func(c *Config) { c.TLS = secured; c.TLS.CA = "" }, `tls.ca is "": tls.certificate`},
		{func(c *Config) { c.TLS.CA = "ca.pem" }, `tls.certificate is "": tls.certificate`},
		{func(c *Config) { c.TLS.ClientCertificates = "sometimes" },
			`tls.client-certificates is "sometimes": one of none, optional, required`},
		{func(c *Config) { c.Server.AllowedHosts = []string{"*", "db:8081", "*.example.org"} },
			`server.allowed-hosts is "*.example.org": write complete names`},
		{func(c *Config) { c.Server.AllowedHosts = []string{"https://db"} }, `server.allowed-hosts is "https://db"`},
		{func(c *Config) { c.TLS.CRL = "ca.crl" }, `tls.crl is "ca.crl": it needs TLS`},
		{func(c *Config) { c.TLS.ClientCertificates, c.Insecure = "required", true },
			`tls.client-certificates is "required": it needs TLS`},
		{func(c *Config) { c.TLS.VersionMin = "1.1" }, `tls.version-min is "1.1": one of 1.2, 1.3`},
		{func(c *Config) { c.GRPCAddress = "" }, `grpc-address is "": write it like host:port`},
		{func(c *Config) { c.GRPCAddress = "127.0.0.1:70000" },
			`grpc-address is "127.0.0.1:70000": the port must be a number`},
		{func(c *Config) { c.Peers = []Peer{{Node: 2, Peer: "h:1"}} },
			`peers is "1": this node is not among the founding nodes`},
		{func(c *Config) {
			c.Peers = []Peer{{Node: 1, Peer: "h:1"}, {Node: 1, Peer: "h:2"}}
		}, `peers[1].node is "1": give each node an id`},
		{func(c *Config) { c.Peers = []Peer{{Node: 1, Peer: "h"}} }, `peers[0].peer is "h": write it like host:port`},
		{func(c *Config) { c.Peers = []Peer{{Node: 1, Peer: "h:1", HTTP: "x"}} },
			`peers[0].http is "x": write it like host:port`},
		{func(c *Config) { c.Join = true }, `peers is "": a node that joins needs at least one node`},
		{func(c *Config) { c.Log.Level = "loud" }, `log.level is "loud": one of debug, info, warn, error`},
		{func(c *Config) { c.Raft.Tick = 0 }, `raft.tick is "0s": it must be from 1ms to 10s`},
		{func(c *Config) { c.Raft.HeartbeatTicks = 10 }, `raft.heartbeat-ticks is "10": it must be from 1 to 9`},
		{func(c *Config) { c.Raft.SnapshotEntries = math.MaxUint64 },
			`raft.snapshot-entries is "18446744073709551615": it must be from`},
		{func(c *Config) {
			c.Raft.LeaseReads, c.Raft.ElectionTicks, c.Raft.LeaseDrift = true, 3, Duration(60*time.Millisecond)
		}, `raft.lease-drift is "60ms": nothing is left`},
		{func(c *Config) { c.Storage.SegmentBytes = 1000 },
			`storage.segment-bytes is "1000": it must be from 1MiB to 2GiB`},
		{func(c *Config) { c.Storage.SegmentBytes = 3 << 30 },
			`storage.segment-bytes is "3GiB": it must be from 1MiB to 2GiB`},
		{func(c *Config) { c.KV.Shards = 100 }, `kv.shards is "100": it must be a power of two`},
		{func(c *Config) { c.KV.ValueBytesMax = 64 << 20 },
			`kv.value-bytes-max is "64MiB": it must be from 1 to 16MiB`},
		{func(c *Config) { c.KV.ValueBytesMax = 0 }, `kv.value-bytes-max is "0": it must be from 1 to 16MiB`},
		{func(c *Config) { c.KV.RebuildSparseRatio = math.NaN() },
			`kv.rebuild-sparse-ratio is "NaN": it must be from 0 (the default) to 0.9`},
		{func(c *Config) { c.KV.RebuildSparseRatio = 2 }, `kv.rebuild-sparse-ratio is "2"`},
		{func(c *Config) { c.Server.PendingMax = -1 }, `server.pending-max is "-1": it must be from 0`},
		{func(c *Config) {
			c.Server.CORSOrigins = []string{"https://a.example/", "c.example"}
		}, `server.cors-origins is "c.example": an origin begins with its scheme: write it like https://example.org`},
		{func(c *Config) { c.Server.Writes = "drop" }, `server.writes is "drop": one of auto, forward, redirect`},
		{func(c *Config) { c.Tracing.Endpoint = "collector:4317" },
			`tracing.endpoint is "collector:4317": write it like http://`},
		{func(c *Config) { c.Tracing.SampleRatio = math.NaN() },
			`tracing.sample-ratio is "NaN": it must be from 0 to 1`},
	}
	for _, test := range tests {
		c := valid()
		test.change(&c)
		err := c.Validate()
		require.ErrorContains(t, err, test.want)
		var named *ConfigError
		require.ErrorAs(t, err, &named)
	}
}

func TestInsecureAllowsOtherAddresses(t *testing.T) {
	c := valid()
	c.Insecure, c.HTTPAddress, c.PeerAddress = true, "0.0.0.0:8081", "node-1.example.org:16801"
	require.NoError(t, c.Validate())
}

func TestTLSAllowsOtherAddresses(t *testing.T) {
	c := valid()
	c.TLS, c.HTTPAddress, c.GRPCAddress, c.PeerAddress = secured, ":8081", ":9081", "node-1.example.org:16801"
	require.NoError(t, c.Validate())
}

func TestUnits(t *testing.T) {
	for text, want := range map[string]Size{
		"0": 0, "17": 17, "64MiB": 64 << 20, "1 KiB": 1024, "3B": 3, "2TiB": 2 << 40, "8GiB": 8 << 30, "1gib": 1 << 30,
		"5 KIB": 5 << 10,
	} {
		var s Size
		require.NoError(t, s.UnmarshalText([]byte(text)))
		require.Equal(t, want, s)
		again, err := s.MarshalText()
		require.NoError(t, err)
		var twice Size
		require.NoError(t, twice.UnmarshalText(again))
		require.Equal(t, want, twice)
	}
	for _, text := range []string{"", "MiB", "-1", "1.5", "9999999TiB", "MB"} {
		var s Size
		require.ErrorContains(t, s.UnmarshalText([]byte(text)), "write it like 64MiB", text)
	}
	var d Duration
	for _, text := range []string{"1M 30 S", " 90 s", "1m30s"} {
		d = 0
		require.NoError(t, d.UnmarshalText([]byte(text)))
		require.Equal(t, Duration(90*time.Second), d, text)
	}
	require.ErrorContains(t, d.UnmarshalText([]byte("1 30s")), `"1 30s" is not a duration`, "these are two numbers")
	text, err := d.MarshalText()
	require.NoError(t, err)
	require.Equal(t, "1m30s", string(text))
	require.ErrorContains(t, d.UnmarshalText([]byte("90")), "write it like 50ms")
}

func FuzzSize(f *testing.F) {
	f.Add("64MiB")
	f.Add("-0 B")
	f.Fuzz(func(t *testing.T, text string) {
		var s, again Size
		if s.UnmarshalText([]byte(text)) != nil {
			return
		}
		require.NoError(t, again.UnmarshalText([]byte(s.String())))
		require.Equal(t, s, again)
	})
}

func TestMemoryLimit(t *testing.T) {
	file := func(s string) *fstest.MapFile { return &fstest.MapFile{Data: []byte(s)} }
	const meminfo = "MemTotal:       16384 kB\nMemFree: 1 kB\n"
	tests := map[string]struct {
		files fstest.MapFS
		want  int64
		from  string
	}{
		"no control group": {fstest.MapFS{}, 16 << 20, "the machine's memory"},
		"version 2": {fstest.MapFS{
			"proc/self/cgroup": file("0::/a/b\n"), "sys/fs/cgroup/a/b/memory.max": file("max\n"),
			"sys/fs/cgroup/a/memory.max": file("1048576\n"),
		},
			1 << 20, "/sys/fs/cgroup/a/memory.max"},
		"version 2 in a container": {fstest.MapFS{
			"proc/self/cgroup": file("0::/docker/x\n"), "sys/fs/cgroup/memory.max": file("2097152\n"),
		},
			2 << 20, "/sys/fs/cgroup/memory.max"},
		"throttled": {fstest.MapFS{
			"proc/self/cgroup": file("0::/a\n"), "sys/fs/cgroup/a/memory.max": file("2097152\n"),
			"sys/fs/cgroup/a/memory.high": file("1048576\n"),
		},
			1 << 20, "/sys/fs/cgroup/a/memory.high"},
		"version 1": {fstest.MapFS{
			"proc/self/cgroup": file("5:cpu,memory:/x\n2:pids:/x\n"),
			"sys/fs/cgroup/memory/x/memory.limit_in_bytes": file("3145728\n"),
		},
			3 << 20, "/sys/fs/cgroup/memory/x/memory.limit_in_bytes"},
		"version 1 without a limit": {fstest.MapFS{
			"proc/self/cgroup":                           file("5:memory:/\n"),
			"sys/fs/cgroup/memory/memory.limit_in_bytes": file("9223372036854771712\n"),
		},
			16 << 20, "the machine's memory"},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			total, err := procMemory(fstest.MapFS{"proc/meminfo": file(meminfo)})
			require.NoError(t, err)
			got, from := smallestLimit(test.files, total)
			require.Equal(t, test.want, got)
			require.Equal(t, test.from, from)
		})
	}
	bytes, _, err := memoryLimit()
	require.NoError(t, err)
	require.Positive(t, bytes)
}

func TestDefaultsForCallersFollowTheMemoryLimit(t *testing.T) {
	derived := func(memory Size, connections int) [2]int {
		c := Default()
		c.MemoryLimit, c.Server.ConnectionsMax = memory, connections
		c, _, err := c.WithinMemory()
		require.NoError(t, err)
		return [2]int{c.Server.ConnectionsMax, c.Server.PendingMax}
	}
	require.Equal(t, [2]int{256, 16384}, derived(256<<20, 0))
	require.Equal(t, [2]int{8192, 65536}, derived(64<<30, 0))
	require.Equal(t, [2]int{8192, 16384}, derived(256<<20, 8192), "the operator's choice stays")
}
