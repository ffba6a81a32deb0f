package main

import (
	"fmt"
	"os"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/lockstepdb/lockstep/chaos/cluster"
	"github.com/rogpeppe/go-internal/testscript"
)

// configureNodes is the script command `nodes FOUNDERS TOTAL`. It writes N.yaml for each node, with
// the data directory dataN, and sets PEERN, HTTPN and GRPCN to its addresses. A node after the
// founders joins, and has only node 1 and itself as peers.
func configureNodes(ts *testscript.TestScript, negated bool, given []string) {
	if negated || len(given) != 2 {
		ts.Fatalf("usage: nodes FOUNDERS TOTAL")
	}
	founders, err := strconv.Atoi(given[0])
	ts.Check(err)
	total, err := strconv.Atoi(given[1])
	ts.Check(err)
	entries, settings := make([]string, total), make([]string, total)
	for i := range total {
		entries[i] = fmt.Sprintf("- node: %d\n", i+1)
		settings[i] = fmt.Sprintf("node: %d\ndata-dir: data%[1]d\nadmin-address: ''\njoin: %v\n", i+1, i >= founders)
		for _, name := range []string{"peer", "http", "grpc"} {
			address, err := cluster.FreeAddress()
			ts.Check(err)
			ts.Setenv(fmt.Sprint(strings.ToUpper(name), i+1), address)
			entries[i] += fmt.Sprintf("  %s: %s\n", name, address)
			settings[i] += fmt.Sprintf("%s-address: %s\n", name, address)
		}
	}
	for i := range total {
		peers := entries[:founders]
		if i >= founders {
			peers = []string{entries[0], entries[i]}
		}
		text := settings[i] + "peers:\n" + strings.Join(peers, "")
		ts.Check(os.WriteFile(ts.MkAbs(fmt.Sprint(i+1, ".yaml")), []byte(text), 0o600))
	}
}

// repeatUntil is the script command `until REGEXP ARGS...`. It runs `lockstep ARGS...` until its
// output matches, whatever the exit code.
func repeatUntil(ts *testscript.TestScript, negated bool, given []string) {
	if negated || len(given) < 2 {
		ts.Fatalf("usage: until REGEXP ARGS...")
	}
	wanted := regexp.MustCompile("(?m)" + given[0])
	for deadline := time.Now().Add(2 * time.Minute); ; time.Sleep(100 * time.Millisecond) {
		_ = ts.Exec("lockstep", given[1:]...)
		switch out := ts.ReadFile("stdout") + ts.ReadFile("stderr"); {
		case wanted.MatchString(out):
			return
		case time.Now().After(deadline):
			ts.Fatalf("it never says %q: %s", given[0], out)
		}
	}
}
