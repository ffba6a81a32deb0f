// Package embed replaces etcd's package of the same name. Kubernetes' storage tests use that
// package to start an etcd within their process; this one starts a cluster of real processes
// instead. The tests can thus be compiled unchanged from their published module. Patching their
// setup would need a copy of that module, because go build -overlay does not apply to the module
// cache.
package embed

import (
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/url"
	"os"
	"os/exec"
	"time"
)

// Config has the fields of etcd's embed.Config that the tests set.
type Config struct {
	Dir                         string
	WatchProgressNotifyInterval time.Duration

	// The remaining fields are ignored: the cluster picks its own ports, logs to files and always
	// calls fsync.
	Name, InitialCluster                  string
	ListenPeerUrls, AdvertisePeerUrls     []url.URL
	ListenClientUrls, AdvertiseClientUrls []url.URL
	UnsafeNoFsync                         bool
	ZapLoggerBuilder                      any
	ClientTLSInfo                         plainText
}

func NewConfig() *Config                             { return &Config{} }
func NewZapLoggerBuilder(any) any                    { return nil }
func (*Config) InitialClusterFromName(string) string { return "" }

// plainText stands in for etcd's TLSInfo, with TLS disabled.
type plainText struct{}

func (plainText) ClientConfig() (*tls.Config, error) { return nil, nil }

// Etcd is a running cluster.
type Etcd struct {
	Server *Etcd // points to this Etcd, whose methods replace the server's

	command *exec.Cmd
	stdin   io.Closer
	urls    []string
	errs    chan error
}

// StartEtcd runs the command in KUBE_STORE_COMMAND, a JSON array, and waits until the command
// prints the URLs of its nodes.
func StartEtcd(c *Config) (*Etcd, error) {
	var args []string
	if json.Unmarshal([]byte(os.Getenv("KUBE_STORE_COMMAND")), &args) != nil || len(args) == 0 {
		return nil, errors.New("KUBE_STORE_COMMAND names no command; run these tests with make kube-storage")
	}
	args = append(args, "--dir", c.Dir, "--progress-interval", c.WatchProgressNotifyInterval.String())
	e := &Etcd{command: exec.Command(args[0], args[1:]...), errs: make(chan error)}
	e.Server, e.command.Stderr = e, os.Stderr
	stdout, err := e.command.StdoutPipe()
	if err != nil {
		return nil, err
	}
	if e.stdin, err = e.command.StdinPipe(); err != nil {
		return nil, err
	}
	if err := e.command.Start(); err != nil {
		return nil, err
	}
	if err := json.NewDecoder(stdout).Decode(&e.urls); err != nil {
		return nil, fmt.Errorf("the cluster did not start: %w", errors.Join(err, e.stdin.Close(), e.command.Wait()))
	}
	return e, nil
}

// Close stops the cluster. It panics if a node crashed, because the test may finish without reading
// the channel that the method Err returns.
func (e *Etcd) Close() {
	defer close(e.errs)
	e.Stop()
	if err := e.command.Wait(); err != nil {
		panic("the cluster failed: " + err.Error())
	}
}

func (e *Etcd) Stop()                { e.stdin.Close() }
func (e *Etcd) Err() <-chan error    { return e.errs }
func (e *Etcd) Cluster() *Etcd       { return e }
func (e *Etcd) ClientURLs() []string { return e.urls }

// ReadyNotify returns a closed channel, because StartEtcd has already waited for the cluster.
func (*Etcd) ReadyNotify() <-chan struct{} {
	ready := make(chan struct{})
	close(ready)
	return ready
}
