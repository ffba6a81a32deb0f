package main

import (
	"cmp"
	"context"
	_ "embed"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
)

const (
	testsModule     = "go.etcd.io/etcd/tests/v3"
	certificatesDir = "certificates"
	testBinary      = "test.bin"
)

//go:embed framework/launch.go
var launchSource string

// copyTests copies etcd's module of tests to dir, and changes its framework to start Lockstep. A
// copy is needed because go build -overlay does not apply to the module cache. No test is changed.
func copyTests(ctx context.Context, binary, dir string) error {
	if _, err := output(ctx, "go", "mod", "download", testsModule); err != nil {
		return err
	}
	source, err := output(ctx, "go", "list", "-m", "-f", "{{.Dir}}", testsModule)
	if err != nil {
		return err
	}
	in := func(name string) string { return filepath.Join(dir, name) }
	if err := os.CopyFS(dir, os.DirFS(source)); err != nil {
		return err
	}
	return errors.Join(
		replaceCertificates(ctx, binary, dir),
		os.WriteFile(in("framework/integration/launch.go"), []byte(strings.TrimPrefix(launchSource, "//go:build ignore")), 0o600),
		editFile(in("framework/integration/cluster.go"), removeUnusedImports,
			`(?ms)^func \((c \*Cluster|m \*Member)\) (Launch|WaitMembersMatch)\(.*?^}`, "",
			`\*etcdserver\.EtcdServer`, "*node.Node\n\tnodes *node.Cluster",
			`import \(`, "$0\n\t\"github.com/lockstepdb/lockstep/internal/compat/etcd/suite/node\""),
		// The tests derive their waits from the tick, so it has to be Lockstep's default.
		editFile(in("framework/config/cluster.go"), strings.Clone, `TickDuration = 10 `, "TickDuration = 50 "),
	)
}

// replaceCertificates replaces the tests' authority and their servers' certificates, because a
// node's certificate must name the node, and the key of that authority is not published.
func replaceCertificates(ctx context.Context, binary, dir string) error {
	certs := func(args ...string) error {
		_, err := output(ctx, binary, append([]string{"certs", "--dir", filepath.Join(dir, certificatesDir)}, args...)...)
		return err
	}
	move := func(from, to string) error {
		return os.Rename(filepath.Join(dir, certificatesDir, from), filepath.Join(dir, "fixtures", to))
	}
	if err := certs(); err != nil {
		return err
	}
	return errors.Join(
		move("node-1.pem", "server.crt"), move("node-1-key.pem", "server.key.insecure"),
		certs("--node=1", "--host=127.0.0.1"),
		move("node-1.pem", "server-ip.crt"), move("node-1-key.pem", "server-ip.key.insecure"),
		move("ca.pem", "ca.crt"),
	)
}

// editFile applies pairs of a pattern and its replacement to a file, and then the function finish.
func editFile(name string, finish func(string) string, edits ...string) error {
	content, err := os.ReadFile(name)
	if err != nil {
		return err
	}
	for i := 0; i < len(edits); i += 2 {
		pattern := regexp.MustCompile(edits[i])
		if !pattern.Match(content) {
			return fmt.Errorf("%s has no %s; adapt build.go to this version of etcd", name, pattern)
		}
		content = pattern.ReplaceAll(content, []byte(edits[i+1]))
	}
	return os.WriteFile(name, []byte(finish(string(content))), 0o600)
}

// importLine matches an import, with its alias and the last element of its path before a version.
var importLine = regexp.MustCompile(`(?m)^\t(?:(\w+) )?"(?:\S+?/)??(\w+)(?:/v\d)?"\n`)

func removeUnusedImports(source string) string {
	return importLine.ReplaceAllStringFunc(source, func(line string) string {
		m := importLine.FindStringSubmatch(line)
		if regexp.MustCompile(`\b` + cmp.Or(m[1], m[2]) + `\.[A-Z]`).MatchString(source) {
			return line
		}
		return ""
	})
}

// compileTests builds testBinary in each package of the copy in dir that has one of the tests.
func compileTests(ctx context.Context, dir string, tests []*test) error {
	modfile := filepath.Join(dir, "suite.mod")
	mod, errMod := os.ReadFile("go.mod")
	sum, errSum := os.ReadFile("go.sum")
	if err := errors.Join(errMod, errSum,
		os.WriteFile(modfile, fmt.Appendf(mod, "\nreplace %s => %q\n", testsModule, dir), 0o600),
		os.WriteFile(filepath.Join(dir, "suite.sum"), sum, 0o600),
		// These tests are left out, and would need one more module.
		os.Remove(filepath.Join(dir, "integration/cache_test.go")),
	); err != nil {
		return err
	}
	logProgress("the first build compiles etcd's server, which the tests import, and takes some minutes")
	for _, t := range tests {
		binary := filepath.Join(dir, t.pkg(), testBinary)
		if _, err := os.Stat(binary); err == nil {
			continue
		}
		logProgress("compiling %s", t.pkg())
		if _, err := output(ctx, "go", "test", "-c", "-trimpath", "-vet=off", "-ldflags=-w", "-modfile", modfile,
			"-o", binary, testsModule+"/"+t.pkg()); err != nil {
			return err
		}
	}
	return nil
}

// output runs a program to its end and returns what it printed to stdout.
func output(ctx context.Context, program string, args ...string) (string, error) {
	command := exec.CommandContext(ctx, program, args...)
	command.Stderr = os.Stderr
	// Unlike a kill, an interrupt lets the go command stop its compilers and remove its files.
	command.Cancel = func() error { return command.Process.Signal(os.Interrupt) }
	out, err := command.Output()
	if err != nil {
		return "", fmt.Errorf("%s: %w", command, err)
	}
	return strings.TrimSpace(string(out)), nil
}
