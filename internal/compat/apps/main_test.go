//go:build compat

// Package apps runs unmodified programs that were written for etcd on three Lockstep nodes, and
// kills nodes and programs meanwhile. "Programs" in docs/etcd.md describes the scenarios.
package apps

import (
	"context"
	"flag"
	"maps"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/internal/harness/launch"
	"github.com/lockstepdb/lockstep/internal/harness/testbed"
)

func TestMain(m *testing.M) { testbed.Main(m) }

const (
	scenarioTimeout = 15 * time.Minute
	requestTimeout  = 30 * time.Second
)

// scenarios has a function for each value of --only. It returns the figures of a run that passed.
var scenarios = map[string]func(*scenario) string{
	"etcd3gw":       runEtcd3gw,
	"vault":         runVault,
	"patroni":       func(s *scenario) string { return runPatroni(s, false) },
	"patroni-login": func(s *scenario) string { return runPatroni(s, true) },
}

// scenario is the test of one program, on its own cluster of three nodes.
type scenario struct {
	*testbed.Testbed
	store   string
	cluster *launch.Cluster // the scenario starts it
}

// TestPrograms is `make etcd-apps`.
func TestPrograms(t *testing.T) {
	flags := flag.NewFlagSet("make etcd-apps", flag.ContinueOnError)
	only := flags.String("only", "etcd3gw,vault,patroni,patroni-login", "the scenarios to run, separated by commas")
	store := flags.String("store", testbed.Lockstep, "lockstep, or etcd as a control (make peers builds it)")
	options := testbed.Parse(t, flags)
	names := strings.Split(strings.ToLower(strings.ReplaceAll(*only, " ", "")), ",")
	require.Subset(t, slices.Sorted(maps.Keys(scenarios)), names, "--only")

	// Only PATH is left, with the directories of Vault and of Debian's PostgreSQL added. Variables
	// such as ETCD_ADDR or PATRONI_ETCD3_HOSTS would override the configuration files, and direct a
	// program to the user's own servers.
	postgres, _ := filepath.Glob("/usr/lib/postgresql/*/bin") // the pattern is valid
	slices.Reverse(postgres)                                  // the newest first
	path := append([]string{filepath.Join(options.Bin, "vault", "bin"), os.Getenv("PATH")}, postgres...)
	os.Clearenv()
	t.Setenv("PATH", strings.Join(path, ":"))

	for _, name := range names {
		t.Run(name, func(t *testing.T) {
			s := &scenario{Testbed: testbed.Open(t, options), store: *store}
			var cancel func()
			s.Ctx, cancel = context.WithTimeout(s.Ctx, scenarioTimeout)
			defer cancel()
			t.Chdir(s.Dir)
			t.Setenv("HOME", s.Dir)
			s.Report("name", name)
			s.Report("store", *store)
			detail := "failed; stderr has the reason"
			defer func() { s.Report("detail", detail) }()
			detail = scenarios[name](s)
		})
	}
}

var versionNumber = regexp.MustCompile(`\d+(\.\d+)+`)

// reportVersion runs a command that prints the program's version, and so shows that it is there.
func (s *scenario) reportVersion(install, command string) {
	text, err := testbed.Output(exec.Command("sh", "-c", command))
	if err != nil {
		s.Fatalf("to install the program: %s\n%v", install, err)
	}
	s.Report("version", versionNumber.FindString(text))
}

// killLeader kills the store's leader with SIGKILL.
func (s *scenario) killLeader() *launch.Node {
	node := s.cluster.Nodes[s.Leader(s.cluster)]
	s.Log("killing the store's leader at", node.Address)
	require.NoError(s, node.Kill())
	return node
}

// webServer is a process with an HTTP API.
type webServer struct {
	*launch.Server
	testbed.Client
}

// start starts a command that serves HTTP at the address. Its client follows no redirects, so that
// each response is from the server that was asked.
func (s *scenario) start(name, address string, command ...string) *webServer {
	return &webServer{s.Start(name, command[0], command[1:]...), testbed.Client{URL: "http://" + address,
		HTTP: http.Client{Timeout: requestTimeout,
			CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}}}
}

// awaitOK waits until a server answers a GET with 2xx.
func (s *scenario) awaitOK(w *webServer, path string) {
	s.Helper()
	s.Await(w.Server, func(ctx context.Context) error { return w.Call(ctx, http.MethodGet, path, nil, nil) })
}
