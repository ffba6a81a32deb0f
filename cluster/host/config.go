package host

import "github.com/lockstepdb/lockstep/cluster/host/internal/config"

// Config is the configuration of one node. Start with Default, set Node and DataDir, and pass the
// result to Open. Its methods are Validate, ValidateStorage, WithinMemory, AuthenticatesClients and
// ToSelf.
//
// The fields and methods of Config and of the other aliases in this package are documented at the
// types of the same name in package [config]:
//
//	go doc -all github.com/lockstepdb/lockstep/cluster/host/internal/config
type Config = config.Config

// The sections of a Config. Package [config] documents their fields:
//
//	go doc -all github.com/lockstepdb/lockstep/cluster/host/internal/config
type (
	// Peer holds the addresses at which others reach a node; see [config.Peer].
	Peer = config.Peer
	// TLSConfig is the section "tls"; see [config.TLSConfig].
	TLSConfig = config.TLSConfig
	// LogConfig is the section "log"; see [config.LogConfig].
	LogConfig = config.LogConfig
	// RaftConfig is the section "raft"; see [config.RaftConfig].
	RaftConfig = config.RaftConfig
	// StorageConfig is the section "storage"; see [config.StorageConfig].
	StorageConfig = config.StorageConfig
	// KVConfig is the section "kv"; see [config.KVConfig].
	KVConfig = config.KVConfig
	// ServerConfig is the section "server"; see [config.ServerConfig].
	ServerConfig = config.ServerConfig
	// TracingConfig is the section "tracing"; see [config.TracingConfig].
	TracingConfig = config.TracingConfig
)

// Duration is a time.Duration whose text form is like 50ms; see [config.Duration].
type Duration = config.Duration

// Size is a number of bytes whose text form is like 64MiB; see [config.Size].
type Size = config.Size

// ConfigError reports an invalid setting in its fields Field, Value and Text; see
// [config.ConfigError].
type ConfigError = config.ConfigError

// ExpiredError reports a certificate that has expired or is not valid yet. It wraps the
// *ConfigError in its field Setting; see [config.ExpiredError].
type ExpiredError = config.ExpiredError

// Default returns a Config with every default. The caller must set Node and DataDir.
func Default() Config { return config.Default() }

// SecurityWarnings returns the warnings that a node with this configuration logs when it starts.
func SecurityWarnings(c *Config) []string { return config.SecurityWarnings(c) }

// Range returns the allowed values of a numeric setting for documentation, such as "1..100". For
// other keys it returns "".
func Range(key string) string { return config.Range(key) }

// MemoryLimit returns how many bytes this process may use: the smallest of the machine's memory and
// the limits of its cgroups.
func MemoryLimit() (bytes int64, err error) { return config.MemoryLimit() }

// DataLimit returns the default of kv.data-bytes-max, which is half of MemoryLimit. The other half
// is for what a node needs apart from its data.
func DataLimit() (bytes int64, err error) {
	bytes, err = MemoryLimit()
	return bytes / 2, err
}
