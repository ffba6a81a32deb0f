package up

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestScrapeTargetsFollowThePorts(t *testing.T) {
	dir := t.TempDir()
	for want, w := range map[string]overrides{
		`targets: ["127.0.0.1:16901", "127.0.0.1:16902", "127.0.0.1:16903"]`: {},
		`targets: ["127.0.0.1:7001"]`:                                        {Nodes: 1, Ports: ports{Admin: 7001}},
	} {
		p, err := newPlan(newManifest(w), dir)
		require.NoError(t, err)
		require.NoError(t, p.writeMonitoringFiles())
		text, err := os.ReadFile(filepath.Join(dir, "prometheus", "prometheus.yml"))
		require.NoError(t, err)
		require.Contains(t, string(text), want)
	}
}

// Grafana is not run here. A program that prints its arguments and environment takes its place, so
// this tests only what the script passes to it.
func TestTheScriptForGrafanaSetsWhatItsFilesRead(t *testing.T) {
	p, err := newPlan(newManifest(overrides{}), filepath.Join(t.TempDir(), "my $data"))
	require.NoError(t, err)
	require.NoError(t, p.writeMonitoringFiles())
	home, err := filepath.EvalSymlinks(t.TempDir())
	require.NoError(t, err)
	for name, text := range map[string]string{"bin/grafana": "#!/bin/sh\necho \"$@\"; env\n", "conf/defaults.ini": ""} {
		require.NoError(t, os.Mkdir(filepath.Join(home, filepath.Dir(name)), 0o700))
		require.NoError(t, os.WriteFile(filepath.Join(home, name), []byte(text), 0o700))
	}
	run := exec.Command(filepath.Join(p.Dir, "grafana", startScript))
	run.Env = []string{"PATH=" + filepath.Join(home, "bin") + ":" + os.Getenv("PATH"), "PROMETHEUS_PORT=7090"}
	out, err := run.Output()
	require.NoError(t, err)
	lines := strings.Split(string(out), "\n")
	require.Equal(t, "server --homepath "+home, lines[0])
	env := map[string]string{}
	for _, line := range lines[1:] {
		name, value, _ := strings.Cut(line, "=")
		env[name] = value
	}
	require.Equal(t, "http://127.0.0.1:7090", env["PROMETHEUS_URL"])
	require.Equal(t, "false", env["GF_PLUGINS_PREINSTALL_AUTO_UPDATE"])
	require.FileExists(t, filepath.Join(env["DASHBOARDS_PATH"], "lockstep.json"))
	require.FileExists(t, env["GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH"])

	for _, name := range []string{"dashboards/provider.yml", "datasources/prometheus.yml"} {
		text, err := os.ReadFile(filepath.Join(env["GF_PATHS_PROVISIONING"], name))
		require.NoError(t, err)
		variables := regexp.MustCompile(`\$(\w+)`).FindAllStringSubmatch(string(text), -1)
		require.NotEmpty(t, variables)
		for _, v := range variables {
			require.NotEmpty(t, env[v[1]], v[1])
		}
	}
}
