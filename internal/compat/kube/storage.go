package main

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"
)

// outcomes maps the name of a test or subtest to PASS, FAIL or SKIP.
type outcomes map[string]string

// storageResult is the output of the command "storage".
type storageResult struct {
	Tests        passCount `json:"tests"`
	WithSubtests passCount `json:"with_subtests"`
	Failed       []string  `json:"failed"`        // pass with etcd, but not with Lockstep
	NotWithEtcd  []string  `json:"not_with_etcd"` // fail or are skipped with etcd
	Seconds      float64   `json:"seconds"`
}

// passCount counts the tests that pass with etcd, and how many of those also pass with Lockstep.
type passCount struct {
	Etcd     int `json:"etcd"`
	Lockstep int `json:"lockstep"`
}

// runStorage implements the command "storage".
func runStorage(ctx context.Context, o options) (result, error) {
	var ours, theirs outcomes
	var errOurs, errTheirs error
	var both sync.WaitGroup // in parallel, since the tests mostly sleep
	both.Go(func() { ours, errOurs = runTests(ctx, o, lockstep, o.nodes) })
	both.Go(func() { theirs, errTheirs = runTests(ctx, o, etcd, 1) })
	both.Wait()
	if err := errors.Join(errOurs, errTheirs); err != nil {
		return nil, err
	}
	out := compareOutcomes(ours, theirs)
	if out.WithSubtests.Etcd == 0 {
		return nil, errors.New("no test passed with etcd; check --run and etcd.log")
	}
	out.Seconds = time.Since(startTime).Seconds()
	return out, nil
}

// runTests runs Kubernetes' test binary. For each cluster that a test needs, ./etcdshim runs this
// program's command "serve".
func runTests(ctx context.Context, o options, store string, nodes int) (outcomes, error) {
	self, err := os.Executable()
	if err != nil {
		return nil, err
	}
	serve, err := json.Marshal([]string{
		self, "serve", "--bin", o.bin, "--store", store, "--nodes", strconv.Itoa(nodes),
	})
	if err != nil {
		return nil, err
	}
	log, err := os.Create(filepath.Join(o.dir, store+".log"))
	if err != nil {
		return nil, err
	}
	defer log.Close()
	c := exec.CommandContext(ctx, filepath.Join(o.bin, "kube", "storage.test"),
		"-test.v", "-test.timeout=30m", "-test.run="+o.run)
	c.Env, c.Stderr = append(os.Environ(), "KUBE_STORE_COMMAND="+string(serve), "TMPDIR="+o.dir), log
	stdout, err := c.StdoutPipe()
	if err != nil {
		return nil, err
	}
	if err := c.Start(); err != nil {
		return nil, fmt.Errorf("%w; make kube-storage builds the tests", err)
	}
	found, complete := readOutcomes(io.TeeReader(stdout, log), func(name, outcome string) {
		logProgress("%-8s %s %s", store, outcome, name)
	})
	if err := c.Wait(); !complete {
		return nil, fmt.Errorf("the tests with %s stopped early (%v), see %s", store, err, log.Name())
	}
	return found, nil
}

var outcomeLine = regexp.MustCompile(`^ *--- (PASS|FAIL|SKIP): (\S+) \(`)

// readOutcomes parses the output of -test.v, and calls report for each top-level test as it
// finishes. complete is false if a panic or a timeout cut the output short.
func readOutcomes(r io.Reader, report func(name, outcome string)) (found outcomes, complete bool) {
	found = outcomes{}
	for lines := bufio.NewReader(r); ; {
		line, err := lines.ReadString('\n')
		if err != nil {
			return found, complete
		}
		complete = complete || line == "PASS\n" || line == "FAIL\n"
		if m := outcomeLine.FindStringSubmatch(line); m != nil {
			found[m[2]] = m[1]
			if !strings.Contains(m[2], "/") {
				report(m[2], m[1])
			}
		}
	}
}

func compareOutcomes(ours, theirs outcomes) *storageResult {
	r := &storageResult{Failed: []string{}, NotWithEtcd: []string{}}
	for _, name := range slices.Sorted(maps.Keys(theirs)) {
		if theirs[name] != "PASS" {
			r.NotWithEtcd = append(r.NotWithEtcd, name)
			continue
		}
		passes := 1
		if ours[name] != "PASS" {
			passes, r.Failed = 0, append(r.Failed, name)
		}
		r.WithSubtests.Etcd++
		r.WithSubtests.Lockstep += passes
		if !strings.Contains(name, "/") {
			r.Tests.Etcd++
			r.Tests.Lockstep += passes
		}
	}
	return r
}

func (r *storageResult) passed() bool { return len(r.Failed) == 0 }

func (r *storageResult) String() string {
	var b strings.Builder
	for _, name := range r.NotWithEtcd {
		fmt.Fprintln(&b, "not counted, since it does not pass with etcd:", name)
	}
	for _, name := range r.Failed {
		fmt.Fprintln(&b, "FAILED with Lockstep:", name)
	}
	fmt.Fprintf(&b, "%d of the %d tests that pass with etcd pass with Lockstep; with subtests, %d of %d; took %.0f s\n",
		r.Tests.Lockstep, r.Tests.Etcd, r.WithSubtests.Lockstep, r.WithSubtests.Etcd, r.Seconds)
	return b.String()
}

// runServe starts the cluster of one test, prints its URLs, and kills it when stdin is closed.
func runServe(ctx context.Context, o options) (result, error) {
	// Use small log segments, because the tests start hundreds of nodes, and each preallocates a
	// segment.
	flags := []string{"--storage-segment-bytes", "4MiB"}
	if o.store == etcd {
		flags = []string{"--watch-progress-notify-interval", o.progressInterval.String()}
	}
	c, err := startCluster(ctx, o, flags...)
	if err != nil {
		return nil, err
	}
	ctx, stop := context.WithCancel(ctx)
	go func() {
		defer stop()
		_, _ = io.Copy(io.Discard, os.Stdin) // an error is treated like EOF
	}()
	if err = json.NewEncoder(os.Stdout).Encode(c.Addresses("http://")); err == nil {
		<-ctx.Done()
	}
	return nil, errors.Join(err, c.Kill())
}
