// Command kube runs Kubernetes' API server and storage tests on Lockstep and on etcd.
// docs/etcd.md describes its commands.
//
// It imports no Kubernetes package, because those take a quarter of an hour to compile. The module
// in ./kubernetes pins the versions of the programs that it starts.
package main

import (
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"syscall"
	"time"
)

const help = `Usage: kube COMMAND [flags]

  faults   write, list and watch through a kube-apiserver while nodes are killed, and verify every version (make kube)
  move     move a running control plane from etcd to Lockstep and back, and run kubeadm's preflight (make etcd-apps)
  rate     measure objects created per second on Lockstep and on etcd, in turns (make kube-bench)
  storage  run Kubernetes' storage tests against Lockstep and against etcd (make kube-storage)
  serve    run a cluster until stdin is closed; each storage test does this

Pass --help to a command for its flags. Exit codes: 0 passed, 1 a check failed, 2 the run could not be completed.
`

// options holds the flags of all commands.
type options struct {
	bin, dir, store, run       string
	kubernetes                 string // the directory of Kubernetes' programs
	json                       bool
	objects, workers, rounds   int
	nodes                      int
	duration, progressInterval time.Duration
}

// result is what a command prints, as text or as JSON.
type result interface {
	fmt.Stringer
	passed() bool
}

type command func(context.Context, options) (result, error)

func main() {
	if len(os.Args) < 2 {
		fmt.Fprint(os.Stderr, help)
		os.Exit(2)
	}
	passed, err := run(os.Args[1], os.Args[2:])
	if err != nil {
		fmt.Fprintln(os.Stderr, "kube:", err)
		os.Exit(2)
	}
	if !passed {
		os.Exit(1)
	}
}

func parseFlags(name string, args []string) (c command, o options, err error) {
	o = options{store: lockstep, nodes: 3, objects: 2000, workers: 32, rounds: 5, duration: time.Minute}
	flags := flag.NewFlagSet("kube "+name, flag.ExitOnError)
	flags.StringVar(&o.bin, "bin", "bin", "directory with lockstep, peers/etcd and kube/")
	flags.StringVar(&o.dir, "dir", os.TempDir(),
		"where a directory for data and logs is made; it is kept if the run fails")
	flags.BoolVar(&o.json, "json", false, "print JSON")
	switch name {
	case "faults":
		c = runFaults
		flags.StringVar(&o.store, "store", o.store, "lockstep or etcd")
		flags.IntVar(&o.objects, "objects", o.objects, "objects that each round creates")
		flags.IntVar(&o.workers, "workers", o.workers, "concurrent writers")
		flags.DurationVar(&o.duration, "for", o.duration,
			"time after which no round begins, once each kind of kill has happened")
	case "move":
		c = runMove
		flags.StringVar(&o.kubernetes, "kubernetes", "", "directory with kube-apiserver, kube-controller-manager, "+
			"kube-scheduler, kubeadm and kubectl; by default they are found on PATH, or installed with micromamba")
	case "rate":
		c = runRate
		flags.IntVar(&o.workers, "workers", o.workers, "concurrent writers")
		flags.IntVar(&o.rounds, "turns", o.rounds, "turns of each store, after one to warm up")
		flags.DurationVar(&o.duration, "for", 5*time.Second, "length of a turn")
	case "storage":
		c = runStorage
		flags.StringVar(&o.run, "run", "", "only these tests, as in go test -run")
		flags.IntVar(&o.nodes, "nodes", o.nodes, "nodes of Lockstep; etcd has one, as the tests expect")
	case "serve":
		c = runServe
		flags.StringVar(&o.store, "store", o.store, "lockstep or etcd")
		flags.IntVar(&o.nodes, "nodes", o.nodes, "nodes of the cluster")
		flags.DurationVar(&o.progressInterval, "progress-interval", 0,
			"time between etcd's progress notifications; 0 is its default")
	default:
		return nil, o, fmt.Errorf("there is no command %q\n\n%s", name, help)
	}
	switch err = flags.Parse(args); {
	case flags.NArg() > 0:
		err = fmt.Errorf("unexpected argument %q; --help lists the flags", flags.Arg(0))
	case o.store != lockstep && o.store != etcd:
		err = errors.New("--store must be lockstep or etcd")
	case min(o.objects, o.workers, o.rounds, o.nodes) < 1 || o.duration <= 0:
		err = errors.New("counts and --for must be above 0")
	}
	return c, o, err
}

func run(name string, args []string) (passed bool, err error) {
	c, o, err := parseFlags(name, args)
	if err != nil {
		return false, err
	}
	if o.dir, err = os.MkdirTemp(o.dir, "lockstep-kube-"); err != nil {
		return false, err
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	r, err := c(ctx, o)
	switch {
	case r == nil:
	case o.json:
		err = errors.Join(err, json.NewEncoder(os.Stdout).Encode(r))
	default:
		fmt.Print(r)
	}
	if err != nil || r != nil && !r.passed() {
		logProgress("logs and data are in %s", o.dir)
		return false, err
	}
	return true, os.RemoveAll(o.dir)
}

var startTime = time.Now()

func logProgress(format string, args ...any) {
	fmt.Fprintf(os.Stderr, "%4.0f s  %s\n", time.Since(startTime).Seconds(), fmt.Sprintf(format, args...))
}
