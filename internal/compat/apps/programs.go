package main

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// resetEnvironment leaves only PATH, with the directories of Vault and of Debian's PostgreSQL
// added. Variables such as ETCD_ADDR or PATRONI_ETCD3_HOSTS would override the configuration files,
// and direct a program to the user's own servers.
func resetEnvironment(bin string) error {
	postgres, _ := filepath.Glob("/usr/lib/postgresql/*/bin") // the pattern is valid
	slices.Reverse(postgres)                                  // the newest first
	path := slices.Concat([]string{filepath.Join(bin, "vault", "bin"), os.Getenv("PATH")}, postgres)
	os.Clearenv()
	return os.Setenv("PATH", strings.Join(path, string(os.PathListSeparator)))
}

var versionNumber = regexp.MustCompile(`\d+(\.\d+)+`)

// findVersion returns the version of a scenario's program, or an error that says how to install it.
func findVersion(ctx context.Context, s scenario) (string, error) {
	text, err := output(ctx, s.version...)
	if err != nil {
		return "", fmt.Errorf("%s does not run (%w). To install it: %s", s.name, err, s.install)
	}
	return versionNumber.FindString(text), nil
}

// output runs a command and returns its stdout. After a failure the error has the last line of its
// stderr.
func output(ctx context.Context, command ...string) (string, error) {
	var stderr strings.Builder
	c := exec.CommandContext(ctx, command[0], command[1:]...)
	c.Stderr = &stderr
	stdout, err := c.Output()
	if text := strings.TrimSpace(stderr.String()); err != nil && text != "" {
		err = fmt.Errorf("%w: %s", err, text[strings.LastIndex(text, "\n")+1:])
	}
	return strings.TrimSpace(string(stdout)), err
}
