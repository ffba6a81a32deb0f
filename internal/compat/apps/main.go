// Command etcdapps runs unmodified programs that were written for etcd on three Lockstep nodes, and
// kills nodes and programs meanwhile. `make etcd-apps` runs it.
package main

import (
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"
)

const help = `Usage: etcdapps [flags]

Runs programs that were written for etcd, each on its own cluster of three nodes:

  etcd3gw        the tests of this Python client of the JSON gateway; a skipped test is a failure
  vault          two Vaults; the store's leader is killed, then the active Vault
  patroni        two Patronis with PostgreSQL; the store's leader is killed, then also the primary
  patroni-login  the same with Patroni's use_proxies and, except on etcd, an access list

Exit codes: 0 passed, 1 a scenario failed, 2 bad flags, a missing program or an interrupt.

`

// scenario tests one program.
type scenario struct {
	name    string
	version []string // the command that prints the program's version; it fails if that is missing
	install string   // the command that installs the program
	run     func(context.Context, *testbed) (figures string, err error)
}

var scenarios = []scenario{
	etcd3gwScenario, vaultScenario, patroniScenario("patroni", false), patroniScenario("patroni-login", true),
}

type result struct {
	Name    string `json:"name"`
	Version string `json:"version"`
	Store   string `json:"store"`
	Passed  bool   `json:"passed"`
	Detail  string `json:"detail"`         // the figures, or the error
	Logs    string `json:"logs,omitempty"` // the directory that is kept after a failure
}

type options struct {
	bin, dir, store string
	json            bool
	selected        []scenario
}

func main() {
	passed, err := run(os.Args[1:])
	if err != nil {
		fmt.Fprintln(os.Stderr, "etcdapps:", err)
		os.Exit(2)
	}
	if !passed {
		os.Exit(1)
	}
}

func parseFlags(args []string) (o options, err error) {
	flags := flag.NewFlagSet("etcdapps", flag.ExitOnError)
	flags.Usage = func() { fmt.Fprint(flags.Output(), help); flags.PrintDefaults() }
	only := flags.String("only", "etcd3gw,vault,patroni,patroni-login", "the scenarios to run, separated by commas")
	flags.StringVar(&o.store, "store", "lockstep", "lockstep, or etcd as a control (make peers builds it)")
	flags.StringVar(&o.bin, "bin", "bin", "directory with lockstep and peers/etcd; its vault/bin is searched like PATH")
	flags.StringVar(&o.dir, "dir", os.TempDir(), "where directories for data and logs are made; kept after a failure")
	flags.BoolVar(&o.json, "json", false, "print each result as a line of JSON")
	if err := flags.Parse(args); err != nil {
		return o, err
	}
	if flags.NArg() > 0 {
		return o, fmt.Errorf("unexpected argument %q; select scenarios with --only", flags.Arg(0))
	}
	if o.store != "lockstep" && o.store != "etcd" {
		return o, errors.New("--store must be lockstep or etcd")
	}
	for name := range strings.SplitSeq(*only, ",") {
		name = strings.TrimSpace(name)
		i := slices.IndexFunc(scenarios, func(s scenario) bool { return strings.EqualFold(s.name, name) })
		if i < 0 {
			return o, fmt.Errorf("--only: there is no scenario %q; choose from %s", name, flags.Lookup("only").DefValue)
		}
		o.selected = append(o.selected, scenarios[i])
	}
	if o.bin, err = filepath.Abs(o.bin); err == nil {
		o.dir, err = filepath.Abs(o.dir)
	}
	return o, err
}

func run(args []string) (passed bool, err error) {
	o, err := parseFlags(args)
	if err != nil {
		return false, err
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
	defer stop()
	// A closed stdout or stderr must not end this process before its cleanup.
	signal.Notify(make(chan os.Signal, 1), syscall.SIGPIPE)
	if err := resetEnvironment(o.bin); err != nil {
		return false, err
	}

	// Report all missing programs before the first scenario.
	store := []string{filepath.Join(o.bin, "lockstep"), "version"}
	if o.store == "etcd" {
		store = []string{filepath.Join(o.bin, "peers", "etcd"), "--version"}
	}
	_, err = findVersion(ctx, scenario{name: o.store, version: store, install: "make build peers"})
	var results []result
	for _, s := range o.selected {
		version, missing := findVersion(ctx, s)
		results = append(results, result{Name: s.name, Version: version, Store: o.store})
		err = errors.Join(err, missing)
	}
	if err != nil {
		return false, err
	}

	passed = true
	for i, r := range results {
		b := &testbed{name: r.Name}
		b.store.Binary, b.store.Etcd = store[0], o.store == "etcd"
		if b.dir, err = os.MkdirTemp(o.dir, "lockstep-"+r.Name+"-"); err != nil {
			return false, fmt.Errorf("--dir: %w", err)
		}
		r.Detail, err = b.run(ctx, o.selected[i])
		if ctx.Err() != nil {
			return false, fmt.Errorf("interrupted; logs and data are in %s", b.dir)
		}
		if r.Passed = err == nil; !r.Passed {
			passed, r.Detail, r.Logs = false, err.Error(), b.dir
		} else if err := os.RemoveAll(b.dir); err != nil {
			return false, err
		}
		switch {
		case o.json:
			err = json.NewEncoder(os.Stdout).Encode(r)
		case r.Passed:
			_, err = fmt.Printf("ok    %s %s on %s: %s\n", r.Name, r.Version, r.Store, r.Detail)
		default:
			_, err = fmt.Printf("FAIL  %s %s on %s: %s; logs are in %s\n", r.Name, r.Version, r.Store, r.Detail, r.Logs)
		}
		if err != nil {
			return false, err
		}
	}
	return passed, nil
}

var startTime = time.Now()

func (b *testbed) progress(format string, args ...any) {
	fmt.Fprintf(os.Stderr, "%4.0f s  %s: %s\n", time.Since(startTime).Seconds(), b.name, fmt.Sprintf(format, args...))
}
