package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"time"

	"github.com/lockstepdb/lockstep/internal/harness/launch"
	"github.com/lockstepdb/lockstep/internal/lib/process"
	"github.com/lockstepdb/lockstep/internal/lib/wait"
)

var vaultScenario = scenario{
	name:    "vault",
	version: []string{"vault", "version"},
	install: "micromamba create -y -p bin/vault -c conda-forge vault",
	run:     runVault,
}

const (
	// vaultOutage is how long secrets are written after the kill of the store's leader. It exceeds
	// the 15 s of the lease on the active Vault's lock.
	vaultOutage = 20 * time.Second
	// segmentsMax is the depth of the longest path. Vault encrypts each segment, so that 14 of them
	// already result in a key of more than 1,024 bytes.
	segmentsMax = 50
)

const vaultConfiguration = `disable_mlock = true
api_addr = "http://%[1]s"
cluster_addr = "https://%[2]s"
listener "tcp" {
  address = "%[1]s"
  cluster_address = "%[2]s"
  tls_disable = true
}
storage "etcd" {
  address = "%[3]s"
  ha_enabled = "true"
}
`

// vault is one Vault server.
type vault struct {
	*launch.Server
	url string // ends with /v1/
}

// runVault writes secrets before and after the kill of the store's leader. Then it kills the active
// Vault, and reads all secrets from the standby.
func runVault(ctx context.Context, b *testbed) (string, error) {
	if err := b.store.Start(ctx, nodes); err != nil {
		return "", err
	}
	active, standby, token, err := startVaults(ctx, b)
	if err != nil {
		return "", err
	}
	path := func(n int) string { return fmt.Sprint("kv/data/", strings.Repeat("segment/", n%segmentsMax), "s", n) }
	secrets, failed := 0, 0
	write := func(ctx context.Context) error {
		_, err := request(ctx, http.MethodPost, active.url+path(secrets), token,
			fmt.Sprintf(`{"data":{"n":%d}}`, secrets))
		if err != nil {
			failed++
		} else {
			secrets++
		}
		return err
	}

	b.progress("writing secrets with paths of up to %d segments", segmentsMax)
	err = active.AwaitReady(ctx, write) // a new mount refuses writes for a moment
	for failed = 0; err == nil && secrets < segmentsMax; {
		err = write(ctx)
	}
	if err == nil {
		_, err = b.killLeader(ctx)
	}
	for end := time.Now().Add(vaultOutage); err == nil && time.Now().Before(end); wait.For(ctx, 20*time.Millisecond) {
		err = active.AwaitReady(ctx, write)
	}
	if err != nil {
		return "", err
	}
	if _, err := request(ctx, http.MethodGet, active.url+"sys/health", "", ""); err != nil {
		return "", fmt.Errorf("the active Vault lost its lock with the store's leader: %w", err)
	}

	b.progress("killing the active Vault")
	killed := time.Now()
	if err := errors.Join(active.Kill(), awaitOK(ctx, standby.Server, standby.url+"sys/health")); err != nil {
		return "", fmt.Errorf("the standby did not take over: %w", err)
	}
	takeover := time.Since(killed)
	for n := range secrets {
		var secret struct {
			Data struct{ Data struct{ N *int } }
		}
		text, err := request(ctx, http.MethodGet, standby.url+path(n), token, "")
		if err != nil {
			return "", err
		}
		if json.Unmarshal(text, &secret) != nil || secret.Data.Data.N == nil || *secret.Data.Data.N != n {
			return "", fmt.Errorf("secret %d is wrong: %s", n, text)
		}
	}
	return fmt.Sprintf("the leader's kill failed %d writes and caused no takeover; the standby took over %.0f s "+
		"after the active Vault's kill and read all %d secrets, with paths of up to %d segments",
		failed, takeover.Seconds(), secrets, segmentsMax), nil
}

// startVaults starts and unseals two Vaults, and mounts a key-value engine at kv/. It returns the
// root token.
func startVaults(ctx context.Context, b *testbed) (active, standby vault, token string, err error) {
	var keys struct {
		Keys  []string
		Token string `json:"root_token"`
	}
	start := func(name string) (v vault, err error) {
		port, err := process.FreePorts(2)
		if err != nil {
			return v, err
		}
		v.url = "http://" + process.Loopback(port) + "/v1/"
		if v.Server, err = b.start(name+".hcl", fmt.Sprintf(vaultConfiguration, process.Loopback(port),
			process.Loopback(port+1), strings.Join(b.store.Addresses("http://"), ",")),
			"vault", "server", "-config"); err != nil {
			return v, err
		}
		if err := awaitOK(ctx, v.Server, v.url+"sys/init"); err != nil {
			return v, err
		}
		if keys.Token == "" {
			text, err := request(ctx, http.MethodPut, v.url+"sys/init", "", `{"secret_shares":1,"secret_threshold":1}`)
			if err != nil {
				return v, err
			}
			if json.Unmarshal(text, &keys) != nil || len(keys.Keys) != 1 {
				return v, fmt.Errorf("sys/init returned no key: %s", text)
			}
		}
		_, err = request(ctx, http.MethodPut, v.url+"sys/unseal", "", `{"key":"`+keys.Keys[0]+`"}`)
		return v, err
	}
	if active, err = start("vault-1"); err == nil {
		err = awaitOK(ctx, active.Server, active.url+"sys/health")
	}
	if err == nil {
		standby, err = start("vault-2")
	}
	if err == nil {
		err = awaitOK(ctx, standby.Server, standby.url+"sys/health?standbyok=true")
	}
	if err == nil {
		_, err = request(ctx, http.MethodPost, active.url+"sys/mounts/kv", keys.Token, `{"type":"kv-v2"}`)
	}
	return active, standby, keys.Token, err
}
