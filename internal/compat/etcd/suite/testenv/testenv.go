// Package testenv names the environment variables that the runner sets for package node. It keeps
// etcd's server, which takes minutes to compile, out of the runner's imports.
package testenv

const (
	Binary       = "ETCD_SUITE_BINARY"       // the path of lockstep
	Certificates = "ETCD_SUITE_CERTIFICATES" // the directory that `lockstep certs` wrote
	Logs         = "ETCD_SUITE_LOGS"         // the directory for the nodes' logs
)
