package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/lockstepdb/lockstep/internal/harness/launch"
)

const (
	nodes           = 3
	scenarioTimeout = 15 * time.Minute
	requestTimeout  = 30 * time.Second
)

// testbed holds the store, the processes and the directory of one scenario.
type testbed struct {
	name, dir string
	store     launch.Cluster // the scenario starts it
	cleanups  []func() error
}

// run runs a scenario in the testbed's directory, and then kills all of its processes.
func (b *testbed) run(ctx context.Context, s scenario) (figures string, err error) {
	ctx, cancel := context.WithTimeout(ctx, scenarioTimeout)
	defer cancel()
	if err := errors.Join(os.Chdir(b.dir), os.Setenv("HOME", b.dir)); err != nil {
		return "", err
	}
	b.store.Dir = filepath.Join(b.dir, "store")
	b.cleanups = append(b.cleanups, b.store.Kill)
	defer func() {
		for _, cleanup := range slices.Backward(b.cleanups) {
			err = errors.Join(err, cleanup())
		}
	}()
	b.progress("starting")
	return s.run(ctx, b)
}

// start writes a configuration file and starts a command with that file as its last argument.
func (b *testbed) start(file, configuration string, command ...string) (*launch.Server, error) {
	file = filepath.Join(b.dir, file)
	// The mode is set separately because of the umask: the command may run as another user.
	if err := errors.Join(os.WriteFile(file, []byte(configuration), 0o600), os.Chmod(file, 0o644)); err != nil {
		return nil, err
	}
	s := &launch.Server{Path: command[0], Args: slices.Concat(command[1:], []string{file}),
		Log: strings.TrimSuffix(file, filepath.Ext(file)) + ".log"}
	b.cleanups = append(b.cleanups, s.Kill)
	return s, s.Start()
}

// killLeader kills the store's leader with SIGKILL. All nodes must be running.
func (b *testbed) killLeader(ctx context.Context) (*launch.Node, error) {
	leader, err := b.store.AwaitLeader(ctx)
	if err != nil {
		return nil, err
	}
	b.progress("killing the store's leader, node %d", leader+1)
	return b.store.Nodes[leader], b.store.Nodes[leader].Kill()
}

// httpClient follows no redirects, so that each response is from the server that was asked.
var httpClient = http.Client{Timeout: requestTimeout,
	CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}

// request sends an HTTP request and returns the response's body. A status outside of 2xx is an
// error.
func request(ctx context.Context, method, url, token, body string) ([]byte, error) {
	r, err := http.NewRequestWithContext(ctx, method, url, strings.NewReader(body))
	if err != nil {
		return nil, err
	}
	if token != "" {
		r.Header.Set("Authorization", "Bearer "+token)
	}
	response, err := httpClient.Do(r)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	if err == nil && response.StatusCode/100 != 2 {
		err = fmt.Errorf("%s %.80s: %s: %.300s", method, url, response.Status, strings.TrimSpace(string(text)))
	}
	return text, err
}

// awaitOK waits until a server answers a GET with 2xx.
func awaitOK(ctx context.Context, s *launch.Server, url string) error {
	return s.AwaitReady(ctx, func(ctx context.Context) error {
		_, err := request(ctx, http.MethodGet, url, "", "")
		return err
	})
}
