package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"

	"go.etcd.io/etcd/api/v3/version"
)

// skippedExamples lists patterns for the examples that are not run, each with the reason.
var skippedExamples = [][2]string{
	{"Auth", "there are no users and roles"},
	{"Cluster_member(Add|Update)", "a node runs before it is added, and reports a new address itself"},
	{"Config_withTLS", "it needs certificates at fixed paths"},
	{"Client_metrics", "it listens on all interfaces"},
	{"Watcher_watchWithProgressNotify", "it expects a notification within a second"},
}

// examplesSetup replaces the file with which the examples would start their own etcd cluster.
const examplesSetup = `package %s

import "time"

const dialTimeout, requestTimeout = time.Minute, time.Minute

func exampleEndpoints() []string { return %#v }

func forUnitTestsRunInMockedContext(_, run func()) { run() }
`

// runExamples runs the examples of clientv3's documentation against Lockstep, from their published
// module. They declare their expected output, so no etcd is needed for comparison.
func runExamples(ctx context.Context, o *options, p clusterPair, t *table) error {
	download := exec.CommandContext(ctx, "go", "mod", "download", "-json", "go.etcd.io/etcd/tests/v3@v"+version.Version)
	download.Dir = p.lockstep.Dir // outside any module, so that no go.sum changes
	out, err := download.Output()
	var module struct{ Dir string }
	if err := errors.Join(err, json.Unmarshal(out, &module)); err != nil {
		return fmt.Errorf("downloading the examples: %w\n%s", err, out)
	}
	skip := "^$"
	for _, e := range skippedExamples {
		fmt.Printf("  not run: %s: %s\n", e[0], e[1])
		skip += "|^Example" + e[0]
	}
	for _, set := range []struct{ dir, pkg string }{
		{"examples", "clientv3_test"}, {"concurrency", "concurrency_test"},
	} {
		fmt.Printf("  building and running %s\n", set.dir)
		files, err := linkExamples(filepath.Join(module.Dir, "integration", "clientv3", set.dir),
			filepath.Join(p.lockstep.Dir, set.dir), fmt.Appendf(nil, examplesSetup, set.pkg, p.lockstep.Addresses("")))
		if err != nil {
			return err
		}
		test := exec.CommandContext(ctx, "go",
			append([]string{"test", "-C", o.module, "-trimpath", "-vet=off", "-count=1", "-v", "-skip", skip},
				files...)...)
		out, err := test.CombinedOutput()
		passed := regexp.MustCompile(`--- PASS: Example(\w+)`).FindAllSubmatch(out, -1)
		if err != nil || len(passed) == 0 {
			return errors.Join(fmt.Errorf("the examples did not pass:\n%s", out), err)
		}
		for _, name := range passed {
			t.add("clientv3's examples", string(name[1]), "the documented output", nil)
		}
	}
	return nil
}

// linkExamples creates a Go package in the new directory `to`, and returns its files: symbolic
// links to the example files in the directory `from`, and a test file with the content setup.
func linkExamples(from, to string, setup []byte) (files []string, err error) {
	files = []string{filepath.Join(to, "setup_test.go")}
	examples, err := filepath.Glob(filepath.Join(from, "example*_test.go"))
	err = errors.Join(err, os.Mkdir(to, 0o700), os.WriteFile(files[0], setup, 0o600))
	for _, example := range examples {
		link := filepath.Join(to, filepath.Base(example))
		files, err = append(files, link), errors.Join(err, os.Symlink(example, link))
	}
	return files, err
}
