package e2e

import (
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/lockstepdb/lockstep/test/testcluster"
	"github.com/stretchr/testify/require"
	"google.golang.org/grpc"
)

// startOldStore imitates a leader and a follower of kv-store, and returns their addresses.
func startOldStore(t *testing.T, values map[string]string) (leader, follower string) {
	t.Helper()
	l := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		key := strings.TrimPrefix(r.URL.Path, "/v1/")
		value, found := values[key]
		switch {
		case key == "busy":
			w.WriteHeader(http.StatusServiceUnavailable)
		case key == "torn":
			w.Header().Set("Content-Length", "100")
			value = "part"
		case key == "deposed":
			http.Redirect(w, r, "/v1/a", http.StatusTemporaryRedirect)
		case !found:
			http.NotFound(w, r)
		}
		_, _ = io.WriteString(w, value)
	}))
	t.Cleanup(l.Close)
	f := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		// As in kv-store, the path is not escaped again, so the key "a?b" leads to the key "a".
		w.Header().Set("Location", l.URL+r.URL.Path)
		w.WriteHeader(http.StatusTemporaryRedirect)
	}))
	t.Cleanup(f.Close)
	return l.Listener.Addr().String(), f.Listener.Addr().String()
}

func TestTheCommandsForMovingWork(t *testing.T) {
	t.Parallel()
	needs(t, "bash", "curl", "base64")
	values := map[string]string{
		"a": "plain", "empty": "", "a b": "line\n\n", "100%": strings.Repeat("\x00\xff\r\n", 200), "a?b": "query",
		"a#b": "fragment", "%61": "escape", `a\n"`: "backslash", "..": "dots", "[1-2]": "range", "é": "@last",
	}
	const keys = "a\r\nempty\n\na b\n100%25\na%3Fb\na#b\n%2561\na\\n%22\n..\n[1-2]\n%C3%A9"
	leader, follower := startOldStore(t, values)
	c := start(t, testcluster.Options{Nodes: 1})
	r, page := newReader(t, c), document(t, "docs/migrating.md")
	r.numbers["localhost:16701"] = endpoints(c)
	find := func(pattern string) string {
		match := regexp.MustCompile(pattern).FindStringSubmatch(page)
		require.NotNil(t, match, pattern)
		return match[1]
	}
	// The reader's wrapper of curl would override the script's -w.
	output(t, r.shell(within(t), "rm curl"))
	writeFile(t, r.path, "save.sh", find("(?s)```bash\n(.*?)```"))
	run := func(program string, wantCode int) string {
		shell := r.shell(within(t), r.mine(find(`\n\n    (`+program+` .*)`)))
		out, _ := shell.CombinedOutput()
		require.Equal(t, wantCode, shell.ProcessState.ExitCode(), "%s", out)
		return string(out)
	}
	takeValue := func(key string) string {
		value := mustRun(t, binary, "kv", "get", key, "--endpoint", endpoints(c))
		mustRun(t, binary, "kv", "del", key, "--endpoint", endpoints(c))
		return value
	}

	for _, old := range []string{leader, follower, follower + "/"} {
		r.numbers["OLD"] = old
		writeFile(t, r.path, "keys.txt", keys)
		require.Empty(t, run("bash", 0))
		run("lockstep", 0)
		for key, want := range values {
			require.Equal(t, want, takeValue(key), key)
		}
		r.numbers["OLD"] = strings.TrimSuffix(old, "/")
		for _, key := range []string{"a", "empty"} {
			r.numbers["KEY"] = key
			run("curl", 0)
			require.Equal(t, values[key], takeValue(key))
		}
	}

	for _, key := range []string{"absent", "busy", "torn", "deposed", "100%"} {
		writeFile(t, r.path, "keys.txt", key+"\na\n")
		require.Contains(t, run("bash", 1), "not saved: "+key)
		run("lockstep", 0)
		require.Equal(t, "plain", takeValue("a"))
	}
	r.numbers["KEY"] = "absent"
	run("curl", 22)
	require.Empty(t, mustRun(t, binary, "kv", "list", "--endpoint", endpoints(c)))
}

// A node of Lockstep is the old leader here, since it has the same service.
func TestTheScriptForKeysOfGRPCWorks(t *testing.T) {
	t.Parallel()
	needs(t, "bash", "curl", "grpcurl", "jq")
	c := start(t, testcluster.Options{Nodes: 1})
	kv := func(args ...string) string {
		return mustRun(t, binary, append([]string{"kv", "--endpoint", endpoints(c)}, args...)...)
	}
	values := map[string]string{"users/1": "line\n", ` ü"\ `: "é", "empty": ""}
	keys := "absent\r\n\n"
	for key, value := range values {
		kv("put", key, value)
		keys += key + "\n"
	}
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	refusing := grpc.NewServer()
	go refusing.Serve(listener)
	defer refusing.Stop()

	r := newReader(t, c)
	scripts := regexp.MustCompile("(?s)```bash\n(.*?)```").FindAllStringSubmatch(document(t, "docs/migrating.md"), -1)
	require.Len(t, scripts, 2)
	writeFile(t, r.path, "save.sh", scripts[1][1])
	writeFile(t, r.path, "keys.txt", keys)
	command := "bash save.sh " + listener.Addr().String() + " " + endpoints(c) + " < keys.txt > keys.jsonl"
	out, err := r.shell(within(t), command).CombinedOutput()
	require.EqualError(t, err, "exit status 1")
	require.Regexp(t, "^not saved: absent: ", string(out))
	for key := range values {
		kv("del", key)
	}
	kv("import", "--base64", filepath.Join(r.path, "keys.jsonl"))
	for key, want := range values {
		require.Equal(t, want, kv("get", key))
	}
}
