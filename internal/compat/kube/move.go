package main

import (
	"context"
	_ "embed"
	"errors"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/lockstepdb/lockstep/internal/harness/launch"
	"github.com/lockstepdb/lockstep/internal/lib/wait"
)

const (
	movingPage   = "docs/moving-from-etcd.md"
	condaVersion = "1.34.3" // of Kubernetes
	// podsPerStep is how many replicas the Deployment gains on each store.
	podsPerStep = 10
	// scheduleTimeout covers two backoffs of the controllers' informers, of up to a minute each:
	// one before they watch again, and one before they list. The rest is for a busy machine.
	scheduleTimeout = 4 * time.Minute
)

//go:embed workload.yaml
var workload string

// moveResult is the output of the command "move".
type moveResult struct {
	Kubernetes string `json:"kubernetes"`
	Preflight  bool   `json:"preflight_passed"`
	Denied     int    `json:"denied_requests"` // as logged by the nodes
	Moves      []move `json:"moves"`
}

// move describes one change of the store. Its times count from when the API server was stopped.
type move struct {
	To               string   `json:"to"`
	Objects          int      `json:"objects"`
	LeasedKeys       int      `json:"leased_keys"`
	Differences      []string `json:"differences"`
	StoreSeconds     float64  `json:"store_seconds"`
	APIServerSeconds float64  `json:"api_server_seconds"`
	ScheduledSeconds float64  `json:"scheduled_seconds"`
}

// controlPlane is an API server, a controller manager and a scheduler on a runbook's store.
type controlPlane struct {
	options
	store       *runbook
	api         *apiServer
	controllers []*launch.Server
	replicas    int
}

// runMove implements the command "move".
func runMove(ctx context.Context, o options) (_ result, err error) {
	if o.bin, err = filepath.Abs(o.bin); err != nil {
		return nil, err
	}
	if o.kubernetes, err = findKubernetes(ctx, o); err != nil {
		return nil, err
	}
	o.store = etcd
	p := &controlPlane{options: o}
	if p.store, err = newRunbook(movingPage, o.dir, o.bin, filepath.Join(o.bin, "peers")); err != nil {
		return nil, fmt.Errorf("%w; run this in the root of the repository", err)
	}
	defer func() { err = errors.Join(err, p.stop()) }()
	out := &moveResult{}
	if out.Kubernetes, err = output(p.command(ctx, "kubeadm", "version", "-o", "short")); err != nil {
		return nil, err
	}
	out.Kubernetes = strings.TrimSpace(out.Kubernetes)
	logProgress("starting etcd with mutual TLS")
	if err := inOrder(
		func() error { return p.store.prepare(ctx) },
		func() error { return p.start(ctx) },
		func() error { return p.move(ctx, out, lockstep, p.store.moveIn) },
		func() (err error) { out.Preflight, err = p.preflight(ctx, out.Kubernetes); return err },
		func() error { return p.move(ctx, out, etcd, p.store.moveBack) },
	); err != nil {
		return nil, err
	}
	for id := 1; id <= machines; id++ {
		log, err := os.ReadFile(p.store.file(id, "store.log"))
		if err != nil {
			return nil, err
		}
		out.Denied += strings.Count(string(log), "request denied")
	}
	return out, nil
}

// findKubernetes returns the directory of Kubernetes' programs: that of the flag, that on PATH, or
// one below bin, into which it installs them if necessary.
func findKubernetes(ctx context.Context, o options) (string, error) {
	lacks := func(dir string) bool {
		return slices.ContainsFunc(
			[]string{"kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubeadm", "kubectl"},
			func(name string) bool { _, err := os.Stat(filepath.Join(dir, name)); return err != nil })
	}
	if o.kubernetes != "" {
		if lacks(o.kubernetes) {
			return "", fmt.Errorf("%s lacks programs; --help lists those that --kubernetes needs", o.kubernetes)
		}
		return filepath.Abs(o.kubernetes)
	}
	if path, err := exec.LookPath("kube-apiserver"); err == nil && !lacks(filepath.Dir(path)) {
		return filepath.Dir(path), nil
	}
	prefix := filepath.Join(o.bin, "kube", "conda")
	if lacks(filepath.Join(prefix, "bin")) {
		logProgress("installing conda-forge's Kubernetes %s into %s, 600 MB", condaVersion, prefix)
		install := exec.CommandContext(ctx, "micromamba", "create", "-y", "-p", prefix, "-c", "conda-forge",
			"kubernetes-server="+condaVersion, "kubernetes-client="+condaVersion)
		if _, err := output(install); err != nil {
			return "", fmt.Errorf("%w\ninstall micromamba, or pass --kubernetes DIR with the server programs of "+
				"a Kubernetes release", err)
		}
	}
	return filepath.Join(prefix, "bin"), nil
}

func (p *controlPlane) command(ctx context.Context, program string, args ...string) *exec.Cmd {
	return exec.CommandContext(ctx, filepath.Join(p.kubernetes, program), args...)
}

// clientFiles returns the files with which the API server connects to either store.
func (p *controlPlane) clientFiles() (ca, certificate, key string) {
	pki := p.store.file(1, "etc/kubernetes/pki")
	return pki + "/etcd/ca.crt", pki + "/apiserver-etcd-client.crt", pki + "/apiserver-etcd-client.key"
}

// kubectl runs kubectl, with the workload as its input, and returns the lines that it printed.
func (p *controlPlane) kubectl(ctx context.Context, args ...string) ([]string, error) {
	c := p.command(ctx, "kubectl", append(args, "--kubeconfig", filepath.Join(p.dir, "kubeconfig"),
		"--cache-dir", filepath.Join(p.dir, "cache"), "--request-timeout", "1m")...)
	c.Stdin = strings.NewReader(workload)
	out, err := output(c)
	return strings.FieldsFunc(out, func(r rune) bool { return r == '\n' }), err
}

// start starts the control plane and creates the workload.
func (p *controlPlane) start(ctx context.Context) (err error) {
	ca, certificate, key := p.clientFiles()
	if p.api, err = startAPIServer(ctx, p.options, p.store.endpoints(),
		"--etcd-cafile", ca, "--etcd-certfile", certificate, "--etcd-keyfile", key,
		"--etcd-compaction-interval", "5s"); err != nil {
		return err
	}
	config := filepath.Join(p.dir, "kubeconfig")
	if err := os.WriteFile(config, fmt.Appendf(nil, `{apiVersion: v1, kind: Config, current-context: c,
  clusters: [{name: c, cluster: {server: %q, certificate-authority: %q}}], users: [{name: c, user: {token: %q}}],
  contexts: [{name: c, context: {cluster: c, user: c}}]}`, p.api.url, p.api.certificate, p.api.token),
		0o600); err != nil {
		return err
	}
	logProgress("starting the controllers, and creating the workload")
	for program, flags := range map[string][]string{
		"kube-scheduler": nil,
		"kube-controller-manager": {"--flex-volume-plugin-dir", filepath.Join(p.dir, "flex"),
			"--root-ca-file", p.api.certificate, "--node-monitor-grace-period", "24h"},
	} {
		// With leader election they would exit during the outage. Without it they must notice the
		// move by themselves, as kubelets must.
		s := &launch.Server{Path: filepath.Join(p.kubernetes, program), Log: filepath.Join(p.dir, program+".log"),
			Args: append(flags, "--kubeconfig", config, "--leader-elect=false", "--secure-port", "0")}
		if err := s.Start(); err != nil {
			return err
		}
		p.controllers = append(p.controllers, s)
	}
	// The custom resource is refused until its definition is established.
	if err := p.api.AwaitReady(ctx, func(ctx context.Context) error {
		_, err := p.kubectl(ctx, "apply", "--validate=false", "-f", "-")
		return err
	}); err != nil {
		return err
	}
	return p.scale(ctx)
}

// stop kills all processes. It returns an error if one had exited before.
func (p *controlPlane) stop() (err error) {
	for _, s := range p.controllers {
		err = errors.Join(err, s.Kill())
	}
	if p.api != nil {
		err = errors.Join(err, p.api.Kill())
	}
	return errors.Join(err, p.store.stopStore())
}

// scale adds replicas to the Deployment, and waits until their pods exist and have nodes.
func (p *controlPlane) scale(ctx context.Context) error {
	p.replicas += podsPerStep
	logProgress("scaling a Deployment to %d pods, and waiting until they are scheduled", p.replicas)
	if _, err := p.kubectl(ctx, "scale", "deployment", "web", "--replicas", strconv.Itoa(p.replicas)); err != nil {
		return err
	}
	for deadline := time.Now().Add(scheduleTimeout); wait.For(ctx, retryPause); {
		var pods struct{ Items []struct{} }
		err := p.api.call(ctx, http.MethodGet, namespacePath+"/pods?fieldSelector=spec.nodeName!=", nil, &pods)
		if err != nil || len(pods.Items) == p.replicas {
			return err
		}
		if time.Now().After(deadline) {
			return fmt.Errorf("%d of %d pods are scheduled after %v", len(pods.Items), p.replicas, scheduleTimeout)
		}
	}
	return ctx.Err()
}

// objects returns a line with the name, uid and resourceVersion of each object. It leaves out the
// Lease that the API server renews.
func (p *controlPlane) objects(ctx context.Context) ([]string, error) {
	resources, err := p.kubectl(ctx, "api-resources", "--verbs", "list,watch", "-o", "name")
	if err != nil {
		return nil, err
	}
	return p.kubectl(ctx, "get", strings.Join(resources, ","), "--all-namespaces",
		"--selector", "!apiserver.kubernetes.io/identity", "-o", `jsonpath={range .items[*]}{.kind} `+
			`{.metadata.namespace}/{.metadata.name} {.metadata.uid} {.metadata.resourceVersion}{"\n"}{end}`)
}

// leasedKeys returns a line with the name and the lease of each key that has one.
func (p *controlPlane) leasedKeys(ctx context.Context) ([]string, error) {
	out, err := p.store.run(ctx, 1, `etcdctl get "" --prefix -w fields |
		awk '$1 == "\"Key\"" {key = $3} $1 == "\"Lease\"" && $3 != 0 {print key ",lease=" $3}'`)
	return strings.Fields(out), err
}

// state returns the lines of objects and leasedKeys.
func (p *controlPlane) state(ctx context.Context) (lines []string, leased int, err error) {
	objects, err := p.objects(ctx)
	keys, err2 := p.leasedKeys(ctx)
	slices.Sort(objects) // Events are listed twice, in two API groups
	return append(slices.Compact(objects), keys...), len(keys), errors.Join(err, err2)
}

// move changes the store by the given procedure, and adds the outcome to out.
func (p *controlPlane) move(ctx context.Context, out *moveResult, to string,
	procedure func(context.Context) error) error {
	m := move{To: to, Differences: []string{}}
	logProgress("waiting until the controllers change nothing more")
	var before []string
	if err := p.api.AwaitReady(ctx, func(ctx context.Context) (err error) {
		previous := before
		wait.For(ctx, listPause)
		if before, m.LeasedKeys, err = p.state(ctx); err == nil && !slices.Equal(previous, before) {
			err = errors.New("objects keep changing")
		}
		return err
	}); err != nil {
		return err
	}
	m.Objects = len(before) - m.LeasedKeys

	logProgress("stopping kube-apiserver, and moving %d objects to %s", m.Objects, to)
	start := time.Now()
	if err := inOrder(p.api.Kill, func() error { return procedure(ctx) }); err != nil {
		return err
	}
	m.StoreSeconds = time.Since(start).Seconds()
	logProgress("%s serves; starting kube-apiserver", to)
	if err := p.api.restart(ctx); err != nil {
		return err
	}
	m.APIServerSeconds = time.Since(start).Seconds()
	after, _, err := p.state(ctx)
	if err != nil {
		return err
	}
	for _, line := range before {
		if !slices.Contains(after, line) {
			m.Differences = append(m.Differences, "changed or missing: "+line)
		}
	}
	if err := p.scale(ctx); err != nil {
		return err
	}
	m.ScheduledSeconds = time.Since(start).Seconds()
	out.Moves = append(out.Moves, m)
	return nil
}

func (r *moveResult) passed() bool {
	return r.Preflight && r.Denied == 0 && !slices.ContainsFunc(r.Moves, func(m move) bool {
		return len(m.Differences) > 0 || m.LeasedKeys == 0
	})
}

func (r *moveResult) String() string {
	var b strings.Builder
	fmt.Fprintln(&b, "moved to   objects  with leases  store serves  API server ready  new pods scheduled")
	for _, m := range r.Moves {
		fmt.Fprintf(&b, "%-9s %8d %12d %11.1f s %15.1f s %17.1f s\n",
			m.To, m.Objects, m.LeasedKeys, m.StoreSeconds, m.APIServerSeconds, m.ScheduledSeconds)
		for _, text := range m.Differences {
			fmt.Fprintln(&b, " ", text)
		}
	}
	if r.passed() {
		fmt.Fprintf(&b, "Kubernetes %s passed: every object kept its uid, resourceVersion and lease, "+
			"no controller was restarted, and kubeadm's preflight accepts Lockstep\n", r.Kubernetes)
	} else {
		fmt.Fprintf(&b, "Kubernetes %s FAILED; kubeadm's preflight passed: %t; denied requests: %d\n",
			r.Kubernetes, r.Preflight, r.Denied)
	}
	return b.String()
}
