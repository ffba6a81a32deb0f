// Package embed has the names by which Kubernetes' storage tests start an etcd in their own process, and starts a cluster of real
// processes instead. So the tests compile from their module as published. Patching their setup would need a copy of that module:
// go build -overlay does not reach into the module cache.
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

// Config is what the tests set.
type Config struct {
	Dir                         string
	WatchProgressNotifyInterval time.Duration

	// The rest is ignored: the cluster finds its own ports, logs to files and always syncs.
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

type plainText struct{}

func (plainText) ClientConfig() (*tls.Config, error) { return nil, nil }

// Etcd is a running cluster.
type Etcd struct {
	Server *Etcd // itself

	command *exec.Cmd
	stdin   io.Closer
	urls    []string
	errs    chan error
}

// StartEtcd runs the command in KUBE_STORE_COMMAND, a JSON list, and waits until it prints the URLs of its nodes.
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

// Close stops the cluster. It panics if a node crashed: the test may be over before it reads Err.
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

// ReadyNotify is closed already, since StartEtcd has waited.
func (*Etcd) ReadyNotify() <-chan struct{} {
	ready := make(chan struct{})
	close(ready)
	return ready
}
