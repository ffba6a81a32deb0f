package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"time"

	"google.golang.org/grpc/metadata"

	"github.com/lockstepdb/lockstep/internal/harness/launch"
	"github.com/lockstepdb/lockstep/internal/lib/process"
	"github.com/lockstepdb/lockstep/internal/lib/wait"
)

func patroniScenario(name string, login bool) scenario {
	return scenario{
		name:    name,
		version: []string{"sh", "-c", "patroni --version && postgres --version && psql --version"},
		install: "sudo apt-get install patroni python3-etcd postgresql",
		run:     func(ctx context.Context, b *testbed) (string, error) { return runPatroni(ctx, b, login) },
	}
}

const (
	// patroniOutage is how long rows are written after the kill of the store's leader. It is the
	// sum of Patroni's default ttl and loop_wait, within which a failover would have begun.
	patroniOutage = 40 * time.Second
	// unprivilegedID is the user and group that run PostgreSQL if this program runs as root.
	unprivilegedID = 65534
)

const patroniConfiguration = `scope: demo
name: %[1]s
restapi: {listen: %[2]q, connect_address: %[2]q}
etcd3: {hosts: %[3]q%[4]s}
watchdog: {mode: "off"}
bootstrap:
  dcs: {}
  initdb: [no-sync, {auth: trust}, {locale: C}]
postgresql:
  listen: %[5]q
  connect_address: %[5]q
  data_dir: %[6]q
  pgpass: %[7]q
  basebackup: {checkpoint: fast}
  parameters: {unix_socket_directories: ""}
  authentication: {superuser: {username: postgres}, replication: {username: replicator, password: unused}}
`

// patroni is one Patroni with its PostgreSQL.
type patroni struct {
	*launch.Server
	api, postgres string // addresses
	data          string // PostgreSQL's directory
}

// runPatroni kills the store's leader, which must not disturb the primary. Then it kills the
// primary together with the next leader, and the replica must take over with all rows.
func runPatroni(ctx context.Context, b *testbed, login bool) (_ string, err error) {
	var settings string
	if login {
		if ctx, settings, err = requireLogin(ctx, b); err != nil {
			return "", err
		}
	}
	if err := b.store.Start(ctx, nodes); err != nil {
		return "", err
	}
	primary, err := startPatroni(ctx, b, "primary", settings)
	if err != nil {
		return "", err
	}
	replica, err := startPatroni(ctx, b, "replica", settings)
	if err != nil {
		return "", err
	}
	version, err := primary.query(ctx, "create table t (n int); show server_version")
	if err != nil {
		return "", err
	}

	node, err := b.killLeader(ctx)
	if err != nil {
		return "", err
	}
	b.progress("writing rows for %v; each write must succeed", patroniOutage)
	rows := 0
	for end := time.Now().Add(patroniOutage); time.Now().Before(end); wait.For(ctx, 200*time.Millisecond) {
		if _, err := primary.query(ctx, "insert into t values (1)"); err != nil {
			return "", fmt.Errorf("the primary refused a write after the kill of the store's leader: %w", err)
		}
		rows++
	}
	// Replication is asynchronous, so only the rows that have arrived can survive the primary.
	if err := replica.await(ctx, "select count(*), pg_is_in_recovery() from t", fmt.Sprint(rows, "|t")); err != nil {
		return "", fmt.Errorf("the replica no longer follows: %w", err)
	}

	if err := node.Start(); err != nil {
		return "", err
	}
	if _, err := b.killLeader(ctx); err != nil {
		return "", err
	}
	b.progress("killing the primary")
	killed := time.Now()
	if err := primary.kill(); err != nil {
		return "", err
	}
	if err := replica.await(ctx, "select pg_is_in_recovery()", "f"); err != nil {
		return "", fmt.Errorf("the replica was not promoted: %w", err)
	}
	failover := time.Since(killed)
	if err := replica.expect(ctx, "insert into t values (2); select count(*) from t", fmt.Sprint(rows+1)); err != nil {
		return "", err
	}
	return fmt.Sprintf("the leader's kill failed no write to PostgreSQL %s and caused no failover; the replica was "+
		"promoted %.0f s after the kill of primary and leader, has all %d rows and accepts writes",
		versionNumber.FindString(version), failover.Seconds(), rows), nil
}

// requireLogin gives Lockstep an access list that limits Patroni to its own keys. It returns a
// context with which the testbed may call the nodes, and Patroni's settings for the login. etcd
// stays without authentication.
func requireLogin(ctx context.Context, b *testbed) (_ context.Context, settings string, err error) {
	// Patroni 3.0 asks for the member list before it logs in, which etcd 3.7 refuses as well. With
	// use_proxies it keeps to the configured hosts.
	settings = ", use_proxies: true"
	if b.store.Etcd {
		return ctx, settings, nil
	}
	file := filepath.Join(b.dir, "access.yaml")
	b.store.Flags = []string{"--server-access-file", file}
	own, err := output(ctx, b.store.Binary, "token", "testbed", "--role", "read", "--file", file)
	if err != nil {
		return nil, "", err
	}
	password, err := output(ctx, b.store.Binary, "token", "patroni", "--role", "write", "--prefix", "/service/",
		"--file", file)
	settings += fmt.Sprintf(", username: patroni, password: %q", password)
	return metadata.AppendToOutgoingContext(ctx, "token", own), settings, err
}

// startPatroni starts a member and waits until it has the role "primary" or "replica". The settings
// are added to its section etcd3.
func startPatroni(ctx context.Context, b *testbed, role, settings string) (*patroni, error) {
	b.progress("starting the %s", role)
	port, err := process.FreePorts(2)
	if err != nil {
		return nil, err
	}
	home, command := filepath.Join(b.dir, role), []string{"patroni"}
	err = os.Mkdir(home, 0o700)
	if os.Geteuid() == 0 { // PostgreSQL refuses to run as root
		id := strconv.Itoa(unprivilegedID)
		command = []string{"setpriv", "--reuid", id, "--regid", id, "--clear-groups", "--pdeathsig", "keep", "patroni"}
		err = errors.Join(err, os.Chown(home, unprivilegedID, unprivilegedID), os.Chmod(b.dir, 0o711))
	}
	if err != nil {
		return nil, err
	}
	p := &patroni{api: process.Loopback(port), postgres: process.Loopback(port + 1), data: filepath.Join(home, "data")}
	if p.Server, err = b.start(role+".yaml", fmt.Sprintf(patroniConfiguration, role, p.api,
		strings.Join(b.store.Addresses(""), ","), settings, p.postgres, p.data, filepath.Join(home, "pgpass")),
		command...); err != nil {
		return nil, err
	}
	b.cleanups = append(b.cleanups, p.kill)
	if err := awaitOK(ctx, p.Server, "http://"+p.api+"/"+role); err != nil {
		return nil, fmt.Errorf("the %s did not start: %w", role, err)
	}
	return p, nil
}

// query runs SQL and returns the rows of the result, with "|" between columns.
func (p *patroni) query(ctx context.Context, sql string) (string, error) {
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	return output(ctx, "psql", "--no-psqlrc", "--quiet", "--no-align", "--tuples-only", "--command", sql,
		"postgresql://postgres@"+p.postgres)
}

func (p *patroni) expect(ctx context.Context, sql, want string) error {
	got, err := p.query(ctx, sql)
	if err == nil && got != want {
		err = fmt.Errorf("%q returned %q instead of %q", sql, got, want)
	}
	return err
}

func (p *patroni) await(ctx context.Context, sql, want string) error {
	return p.AwaitReady(ctx, func(ctx context.Context) error { return p.expect(ctx, sql, want) })
}

// kill kills Patroni, so that it cannot release its lock, and then stops PostgreSQL at once and
// without a checkpoint. PostgreSQL runs in its own session and would outlive Patroni.
func (p *patroni) kill() error {
	if p.Process == nil {
		return nil
	}
	err := p.Kill()
	// PostgreSQL removes the file when it exits. One that is starting writes it during the sleep.
	for range 60 {
		time.Sleep(500 * time.Millisecond)
		text, _ := os.ReadFile(filepath.Join(p.data, "postmaster.pid"))
		line, _, _ := strings.Cut(string(text), "\n")
		if pid, _ := strconv.Atoi(line); pid <= 0 || syscall.Kill(pid, syscall.SIGQUIT) != nil {
			return err
		}
	}
	return errors.Join(err, fmt.Errorf("the PostgreSQL of %s does not stop", p.data))
}
