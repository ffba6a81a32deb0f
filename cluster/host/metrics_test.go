package host

import (
	"flag"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/testutil"
	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/cluster/server"
	"github.com/lockstepdb/lockstep/kv"
)

//go:generate go test -run TestMetricsDoc -update

var update = flag.Bool("update", false, "write the tables of docs/metrics.md")

const metricsDoc = "../../docs/metrics.md"

// family is the type, labels and help text of a metric, as the documentation lists them.
type family struct{ kind, labels, help string }

var descPattern = regexp.MustCompile(
	`fqName: "([^"]*)", help: "((?:[^"\\]|\\.)*)", (?:unit: "[^"]*", )?constLabels: \{([^}]*)\}, variableLabels: \{([^}]*)\}`)

// families returns the metrics in the registries, including those without a value, except Go's and
// the process's.
func families(t *testing.T, registries ...*prometheus.Registry) map[string]family {
	kinds := map[string]string{}
	out := map[string]family{}
	for _, r := range registries {
		gathered, err := r.Gather()
		require.NoError(t, err)
		for _, f := range gathered {
			kinds[f.GetName()] = strings.ToLower(f.GetType().String())
		}
		descs := make(chan *prometheus.Desc)
		go func() {
			r.Describe(descs)
			close(descs)
		}()
		for d := range descs {
			m := descPattern.FindStringSubmatch(d.String())
			require.NotNil(t, m, d.String())
			if !strings.HasPrefix(m[1], "go_") && !strings.HasPrefix(m[1], "process_") {
				out[m[1]] = family{labels: labelsOf(m[3], m[4]), help: m[2]}
			}
		}
	}
	for name, f := range out {
		f.kind = kinds[name]
		require.NotEmpty(t, f.kind, "%s has no value, so that its kind is not known: make the test cause one", name)
		out[name] = f
	}
	return out
}

var constLabel = regexp.MustCompile(`([a-z_]+)="`)

func labelsOf(constant, variable string) string {
	var labels []string
	for _, m := range constLabel.FindAllStringSubmatch(constant, -1) {
		labels = append(labels, m[1])
	}
	for l := range strings.SplitSeq(variable, ",") {
		if l != "" {
			labels = append(labels, l)
		}
	}
	return strings.Join(labels, ", ")
}

func renderMetrics(all map[string]family) string {
	var b strings.Builder
	b.WriteString("| metric | kind | labels | meaning |\n|---|---|---|---|\n")
	var names []string
	for name := range all {
		names = append(names, name)
	}
	slices.Sort(names)
	for _, name := range names {
		f := all[name]
		fmt.Fprintf(&b, "| `%s` | %s | %s | %s |\n", name, f.kind, f.labels, strings.ReplaceAll(f.help, "|", "\\|"))
	}
	return b.String()
}

// busyGroup is a group in which every metric has a value.
func busyGroup(t *testing.T) *group {
	g := newGroup(t, 3, func(c *Config) { c.Raft.SnapshotEntries = 100 }).withEtcd().startStable()
	lead, other := g.leader(), g.follower()
	other.mustPut("k", "v")
	other.get("k")
	done := make(chan struct{})
	lead.host.Submit(&server.Request{Kind: server.Write, DeadlineNanos: 1,
		Command: kv.Command{Kind: kv.Put, Key: []byte("k")}, Done: func(r *server.Request) { close(done) }})
	<-done
	for _, path := range []string{"/v1/k", "/v1/absent", "/readyz"} {
		statusOf(t, "GET", lead.config.HTTPAddress+path, "")
	}
	eventually(t, "the leader knows its peers", func() bool { return len(lead.host.Status().Peers) == 2 })
	return g
}

const generatedMark = "<!-- Generated from the metrics of cluster/host by `make generate`; do not edit. -->\n"

func TestMetricsDoc(t *testing.T) {
	g := busyGroup(t)
	var admin, etcd []*prometheus.Registry
	for _, m := range g.members {
		admin, etcd = append(admin, m.registry), append(etcd, m.host.metrics.etcd.registry)
	}
	eventually(t, "a ping is answered", func() bool {
		return testutil.CollectAndCount(g.members[0].host.metrics.etcd.roundTrips) > 0
	})
	got, err := os.ReadFile(metricsDoc)
	require.NoError(t, err)
	head, _, found := strings.Cut(string(got), generatedMark)
	require.True(t, found, "docs/metrics.md lacks the line %s", generatedMark)
	want := head + generatedMark + "\n## The admin address\n\n" + renderMetrics(families(t, admin...)) +
		"\n## etcd's port\n\n" + renderMetrics(families(t, etcd...))
	if *update {
		require.NoError(t, os.WriteFile(metricsDoc, []byte(want), 0o644))
		return
	}
	require.Equal(t, want, string(got),
		"docs/metrics.md is not up to date: go test ./cluster/host -run TestMetricsDoc -update")
}

func TestMetricsFollowTheConventions(t *testing.T) {
	g := busyGroup(t)
	for _, m := range g.members {
		problems, err := testutil.GatherAndLint(m.registry)
		require.NoError(t, err)
		for _, p := range problems {
			if strings.HasPrefix(p.Metric, "lockstep_") {
				t.Errorf("%s: %s", p.Metric, p.Text)
			}
		}
	}
	lead := g.leader()
	require.Equal(t, 200, statusOf(t, "GET", lead.config.AdminAddress+"/metrics", ""))
	gathered, err := lead.registry.Gather()
	require.NoError(t, err)
	values := map[string]float64{}
	for _, f := range gathered {
		values[f.GetName()] = f.GetMetric()[0].GetGauge().GetValue() + f.GetMetric()[0].GetCounter().GetValue()
	}
	require.Equal(t, 1.0, values["lockstep_raft_is_leader"])
	require.Equal(t, float64(lead.id), values["lockstep_raft_leader"])
	require.Equal(t, 1.0, values["lockstep_kv_keys"])
	require.Equal(t, float64(1<<30), values["lockstep_kv_data_limit_bytes"])
	require.Positive(t, values["lockstep_proposals_total"])
	require.Contains(t, values, "go_goroutines")
}
