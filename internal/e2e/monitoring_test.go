package e2e

import (
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/lockstepdb/lockstep/chaos/driver"
	"github.com/lockstepdb/lockstep/chaos/driver/native"
	"github.com/lockstepdb/lockstep/internal/harness/testcluster"
	"github.com/lockstepdb/lockstep/internal/lib/wait"
	"github.com/lockstepdb/lockstep/linearizability/history"
	"github.com/stretchr/testify/require"
)

// A query that parses may still find nothing, for want of a label or of the metric itself. So a
// real Prometheus is asked everything that the dashboard and the alerts ask, about a real cluster
// that has something to do.
func TestDashboardAndAlertsFindTheirData(t *testing.T) {
	t.Parallel()
	needs(t, "prometheus")
	c := start(t, testcluster.Options{Nodes: 5, Env: []string{"LOCKSTEP_RAFT_SNAPSHOT_ENTRIES=50"}})
	keepBusy(t, c)
	mustRun(t, binary, "lease", "grant", "10m", "--endpoint", endpoints(c), "--timeout", "1m")
	p := startPrometheus(t, c)
	queries := dashboardQueries(t)
	maps.Copy(queries, p.alertQueries(t))
	require.Greater(t, len(queries), 40)
	queries["all nodes are scraped"] = `sum(up{job="lockstep"}) == 5`
	for deadline := time.Now().Add(waitTimeout); ; time.Sleep(time.Second) {
		missing := p.missing(queries)
		if len(missing) == 0 {
			return
		}
		require.True(t, time.Now().Before(deadline), strings.Join(missing, "\n"))
	}
}

// keepBusy writes and reads a little, on every node, until the test ends.
func keepBusy(t *testing.T, c *testcluster.Cluster) {
	var nodes []driver.Addresses
	for _, n := range c.Nodes() {
		nodes = append(nodes, driver.Addresses{HTTP: n.HTTP, GRPC: n.GRPC})
	}
	var working sync.WaitGroup
	t.Cleanup(working.Wait)
	for _, way := range []string{native.HTTP, native.Unary} {
		client, err := new(native.Native).Open(way, nodes)
		require.NoError(t, err)
		working.Go(func() {
			defer client.Close()
			for i := 0; wait.For(t.Context(), 40*time.Millisecond); i++ {
				key, node := fmt.Sprint("key-", i%100), 1+i%len(nodes)
				// The outcomes are for other tests.
				_, _ = client.Do(t.Context(), history.Operation{Kind: history.Put, Key: key, Value: history.Of("v")}, node)
				_, _ = client.Do(t.Context(), history.Operation{Kind: history.Get, Key: key}, node)
			}
		})
	}
}

// prometheus is a server on loopback, by its address.
type prometheus string

// startPrometheus runs Prometheus by the script that `lockstep up` has written, with shorter
// intervals. The configuration is that of compose.yaml, except for the targets.
func startPrometheus(t *testing.T, c *testcluster.Cluster) prometheus {
	file := filepath.Join(c.Dir, "prometheus", "prometheus.yml")
	text, err := os.ReadFile(file)
	require.NoError(t, err)
	config := string(text)
	for from, to := range map[string]string{
		"scrape_interval: 5s": "scrape_interval: 500ms", "evaluation_interval: 15s": "evaluation_interval: 1s",
	} {
		require.Contains(t, config, from)
		config = strings.Replace(config, from, to, 1)
	}
	require.NoError(t, os.WriteFile(file, []byte(config), 0o600))
	ports, err := testcluster.FreePorts(1)
	require.NoError(t, err)
	p := prometheus(fmt.Sprintf("127.0.0.1:%d", ports.HTTP))
	server := exec.Command(filepath.Join(c.Dir, "prometheus", "run"), "--log.level=warn")
	server.Env = append(os.Environ(), fmt.Sprint("PROMETHEUS_PORT=", ports.HTTP))
	server.Stderr = os.Stderr
	require.NoError(t, server.Start())
	t.Cleanup(func() {
		_ = server.Process.Signal(syscall.SIGTERM)
		_ = server.Wait()
	})
	return p
}

// ask fills in an answer of the API.
func (p prometheus) ask(path string, answer any) error {
	r, err := http.Get("http://" + string(p) + "/api/v1/" + path)
	if err != nil {
		return err
	}
	defer r.Body.Close()
	return json.NewDecoder(r.Body).Decode(answer)
}

// missing are the queries that give no number, and why.
func (p prometheus) missing(queries map[string]string) (out []string) {
	for name, query := range queries {
		if problem := p.problem(query); problem != "" {
			out = append(out, name+": "+problem+": "+query)
		}
	}
	return out
}

// problem says why a query gives no number; empty if it gives one.
func (p prometheus) problem(query string) string {
	var answer struct {
		Error string
		Data  struct {
			Result []struct{ Value [2]any }
		}
	}
	if err := p.ask("query?query="+url.QueryEscape(query), &answer); err != nil {
		return err.Error()
	}
	for _, r := range answer.Data.Result {
		if r.Value[1] != "NaN" {
			return ""
		}
	}
	return "no data " + answer.Error
}

// comparison is the form of every alert's expression.
var comparison = regexp.MustCompile(`(?s)^(.+) (?:==|>|<) [0-9.]+$`)

// rule is an alert as the API tells it.
type rule struct{ Name, Query, Health string }

// alertQueries waits until all rules are evaluated, and returns the left side of each: of a healthy
// cluster the whole finds nothing.
func (p prometheus) alertQueries(t *testing.T) map[string]string {
	var answer struct {
		Data struct{ Groups []struct{ Rules []rule } }
	}
	eventually(t, "all rules are evaluated", func() bool {
		return p.ask("rules", &answer) == nil && len(answer.Data.Groups) == 1 &&
			!slices.ContainsFunc(answer.Data.Groups[0].Rules, func(r rule) bool { return r.Health != "ok" })
	})
	queries := map[string]string{}
	for _, r := range answer.Data.Groups[0].Rules {
		sides := comparison.FindStringSubmatch(r.Query)
		require.NotNil(t, sides, "%s is not a comparison with a number: %s", r.Name, r.Query)
		queries[r.Name] = sides[1]
	}
	return queries
}

// dashboardQueries are those of all panels, as Grafana would send them.
func dashboardQueries(t *testing.T) map[string]string {
	text, err := os.ReadFile("../../deploy/grafana/provisioning/dashboards/lockstep.json")
	require.NoError(t, err)
	var dashboard struct {
		Panels []struct {
			Title   string
			Targets []struct{ RefID, Expr string }
		}
	}
	require.NoError(t, json.Unmarshal(text, &dashboard))
	chosen := strings.NewReplacer("$job", "lockstep", "$instance", ".*", "$__rate_interval", "10s")
	queries := map[string]string{}
	for _, p := range dashboard.Panels {
		for _, q := range p.Targets {
			queries[p.Title+" "+q.RefID] = chosen.Replace(q.Expr)
		}
	}
	return queries
}
