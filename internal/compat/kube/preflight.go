package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
)

// kubeadmConfig describes a control plane with an external etcd. The version keeps kubeadm from
// asking the network for one, and the socket, which does not exist, from using a container runtime.
// Nothing connects to the advertised address, which must not be on loopback.
const kubeadmConfig = `apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
localAPIEndpoint: {advertiseAddress: 192.0.2.1}
nodeRegistration: {name: localhost, criSocket: %q, imagePullPolicy: Never}
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: %s
etcd:
  external: {endpoints: ["%s"], caFile: %q, certFile: %q, keyFile: %q}
`

var failedCheckPattern = regexp.MustCompile(`\[ERROR ([^\]]+)\]`)

// preflight reports whether kubeadm's preflight accepts the store as an external etcd.
func (p *controlPlane) preflight(ctx context.Context, version string) (bool, error) {
	ca, certificate, key := p.clientFiles()
	run := func(endpoints []string, ca string, ignored ...string) error {
		config := filepath.Join(p.dir, "kubeadm.yaml")
		if err := os.WriteFile(config, fmt.Appendf(nil, kubeadmConfig, "unix://"+filepath.Join(p.dir, "none.sock"),
			version, strings.Join(endpoints, `", "`), ca, certificate, key), 0o600); err != nil {
			return err
		}
		c := p.command(ctx, "kubeadm", "init", "phase", "preflight", "--dry-run", "--config", config,
			"--ignore-preflight-errors", strings.Join(ignored, ","))
		c.Env = append(os.Environ(), "KUBEADM_INIT_DRYRUN_DIR="+filepath.Join(p.dir, "kubeadm"))
		_, err := output(c)
		return err
	}

	// The first run trusts the wrong authority. It proves that kubeadm checks the store, and shows
	// which checks fail because this machine is no Kubernetes node.
	logProgress("running kubeadm's preflight with a wrong authority, which must fail")
	ignored := []string{"IsPrivilegedUser"}
	control := run(p.store.endpoints()[:1], p.api.certificate, ignored...)
	if !strings.Contains(fmt.Sprint(control), "[ERROR ExternalEtcdVersion]") {
		return false, errors.Join(errors.New("kubeadm did not check the external etcd"), control)
	}
	for _, m := range failedCheckPattern.FindAllStringSubmatch(control.Error(), -1) {
		if !strings.Contains(m[1], "Etcd") {
			ignored = append(ignored, m[1])
		}
	}
	logProgress("running it with the right one, ignoring %s", strings.Join(ignored, ", "))
	err := run(p.store.endpoints(), ca, ignored...)
	if err != nil {
		logProgress("%v", err)
	}
	return err == nil, ctx.Err()
}
