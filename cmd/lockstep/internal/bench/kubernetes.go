package bench

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"sync"
	"time"

	"github.com/lockstepdb/lockstep/bench"
	"github.com/lockstepdb/lockstep/bench/driver"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/cli"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/input"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/kubeload"
	"github.com/lockstepdb/lockstep/internal/lib/exit"
	"github.com/lockstepdb/lockstep/internal/lib/human"
	"github.com/lockstepdb/lockstep/internal/lib/progress"
	"github.com/spf13/cobra"
)

// kubernetesSearch holds the flags that only `bench kubernetes` has.
type kubernetesSearch struct {
	fixed, from int // numbers of Kubernetes nodes; fixed is 0 for a search
	precision   float64
}

// kubernetesResult is the result of `bench kubernetes` for one store.
type kubernetesResult struct {
	Store string `json:"store"`
	// Nodes is the largest number of Kubernetes nodes that passed, or 0.
	Nodes int `json:"kubernetes_nodes"`
	// Limit is the last trial of the smallest number above Nodes, if one was tried.
	Limit *kubeload.Result `json:"limit,omitempty"`
	// AtLeast means that only the generator's lateness made Limit fail.
	AtLeast bool              `json:"at_least"`
	Trials  []kubeload.Result `json:"trials"`
}

func newKubernetesCommand() *cobra.Command {
	s := overwriteSettings()
	// This command has its own keys and connections, but the validation of the flags needs these.
	s.Workload.Keys, s.Workload.KeyBytes, s.Workload.ValueBytes, s.Connections, s.Repeat = 1, 32, 256, 1, 1
	var search kubernetesSearch
	c := &cobra.Command{
		Use:   "kubernetes [SUBJECT...]",
		Short: "Find how many Kubernetes nodes a store carries",
		Args:  cli.Args(0, -1),
		Long: `Send the calls of three Kubernetes API servers to each store: etcd and lockstep-etcd if no SUBJECT is given. The load grows with the
number of Kubernetes nodes. A number passes if the p99 of writes and that of watch events are below --p99, no watch is lost, and lists and
compactions succeed. The number doubles until it fails; then the limit is narrowed down. A number that fails is tried twice.

The benchmark compacts the store's history, so it refuses a running store that has keys of its own.

It exits with code 3 if a store passes no trial. A search takes several minutes for each store.`,
		Example: `  lockstep bench kubernetes
  lockstep bench kubernetes --for 5s --from 10000 --precision 0.1
  lockstep bench kubernetes lockstep-etcd --kubernetes-nodes 5000 --for 1m`,
		RunE: func(c *cobra.Command, words []string) error {
			if len(words) == 0 {
				words = []string{"etcd", "lockstep-etcd"}
			}
			if err := search.validate(c, &s, words); err != nil {
				return cli.Usage(c, err)
			}
			return runBench(c, &s, words, search.run)
		},
	}
	f := c.Flags()
	f.IntVar(&search.fixed, "kubernetes-nodes", 0, "try only this number of Kubernetes nodes (default: search)")
	f.IntVar(&search.from, "from", 5000, "the number of Kubernetes nodes to begin the search with")
	f.Float64Var(&search.precision, "precision", .05,
		"end the search when a number fails that is at most this share above one that passed")
	f.DurationVar(&s.Level.P99, "p99", 100*time.Millisecond,
		"99 of 100 writes and events must arrive within this time after the write was due")
	f.DurationVar(&s.Model.For, "for", 30*time.Second,
		"how long each trial is measured; a short one may pass only because it contains no snapshot")
	f.DurationVar(&s.Model.Warmup, "warmup", time.Second, "how long each trial lasts before that")
	f.DurationVar(&s.Timeout, "timeout", 5*time.Second, "how long a call may take")
	f.IntVar(&s.Nodes, "nodes", 3, "nodes of a store that is started")
	cli.AddPeerTransportFlag(c, &s.PeerTransport)
	f.Uint64Var(&s.Model.Seed, "seed", 0, "draw the writes and their times from this seed (default: a random one)")
	input.PathVar(f, &s.Dir, "out", filepath.Join("reports", "bench"), "directory for the results")
	return c
}

func (k *kubernetesSearch) validate(c *cobra.Command, s *settings, words []string) error {
	switch changed := c.Flags().Changed; {
	case changed("kubernetes-nodes") && (changed("from") || changed("precision")):
		return errors.New("--kubernetes-nodes replaces the search: omit --from and --precision")
	case changed("kubernetes-nodes") && (k.fixed < 1 || k.fixed > kubeload.NodesMax):
		return fmt.Errorf("--kubernetes-nodes %d is not from 1 to %d", k.fixed, kubeload.NodesMax)
	case k.from < bench.SweepLeast || k.from > kubeload.NodesMax:
		return fmt.Errorf("--from %d is not from %d to %d", k.from, bench.SweepLeast, kubeload.NodesMax)
	case !(k.precision >= .01 && k.precision <= 1):
		return fmt.Errorf("--precision %g is not from 0.01 to 1", k.precision)
	case s.Level.P99 <= 0 || s.Level.P99 >= kubeload.Unbounded:
		return fmt.Errorf("--p99 %v is not above 0 and below %v", s.Level.P99, kubeload.Unbounded)
	case s.Nodes > nodesMax:
		return fmt.Errorf("--nodes %d is not from 1 to %d: it counts the store's nodes, "+
			"and --kubernetes-nodes those of Kubernetes", s.Nodes, nodesMax)
	}
	subjects, err := parseSubjects(words)
	for _, spec := range subjects {
		if name := spec.Driver.Name; name != "etcd" && name != "lockstep-etcd" {
			return fmt.Errorf("the driver %s does not call a store as Kubernetes does: use etcd or lockstep-etcd", name)
		}
	}
	return err
}

// run measures one store after the other. Each runs only while it is measured.
func (k *kubernetesSearch) run(ctx context.Context, s settings) error {
	subjects := s.Subjects
	for _, spec := range subjects { // a missing binary must not end the run after minutes
		if spec.Driver.Server == driver.Etcd && len(spec.addresses()) == 0 {
			if _, err := s.findEtcd(spec.Where); err != nil {
				return err
			}
		}
	}
	s.Subjects = nil // the testbed would start all at once, and fill them
	return s.withTestbed(ctx, func(ctx context.Context, n *testbed) error {
		var all []kubernetesResult
		var aborted error
		for i := 0; i < len(subjects) && aborted == nil; i++ {
			r, err := k.measure(ctx, n, &subjects[i], filepath.Join(n.dir, fmt.Sprintf("store-%d", i+1)))
			if len(r.Trials) > 0 {
				all = append(all, r)
			}
			if errors.Is(err, kubeload.ErrNotEmpty) {
				err = exit.Wrap(exit.Usage, "use an empty store", err)
			}
			aborted = n.abortError(ctx, err)
		}
		if len(all) == 0 {
			return aborted
		}
		err := n.reportResults(jsonResults{Kubernetes: all}, aborted, func() { n.printKubernetesResults(all) })
		if err = errors.Join(aborted, err); err != nil {
			return err
		}
		for _, r := range all {
			if r.Nodes == 0 {
				return n.thresholdError(fmt.Sprintf("%s does not carry %s Kubernetes nodes: %s",
					r.Store, human.Thousands(r.Limit.Nodes), r.Limit.Why))
			}
		}
		return nil
	})
}

// measure starts a store in dir, runs its trials, and stops it.
func (k *kubernetesSearch) measure(
	ctx context.Context, n *testbed, spec *subjectSpec, dir string,
) (r kubernetesResult, err error) {
	r.Store = spec.Name
	n.line.Show(spec.Name, progress.Bar(0, 1)+" starting "+spec.Name)
	st, err := n.startStore(ctx, spec, dir, n.stores.abort)
	if err != nil {
		return r, fmt.Errorf("%s: %w", spec.Name, err)
	}
	defer func() { err = errors.Join(err, st.close()) }()
	o := kubeload.Options{
		Processes: st.Processes(), Seed: n.Model.Seed, Warmup: n.Model.Warmup, For: n.Model.For, Timeout: n.Timeout,
		P99: n.Level.P99, StopEarly: k.fixed == 0,
	}
	for _, a := range st.Addresses() {
		o.Addresses = append(o.Addresses, a.GRPC)
	}
	var showing sync.Mutex
	o.Progress = func(step string, share float64) {
		showing.Lock()
		defer showing.Unlock()
		what := fmt.Sprintf("%s with %s nodes", spec.Name, human.Thousands(o.Nodes))
		n.line.Show(what, fmt.Sprintf("%s %s: %s", progress.Bar(min(share, 1), 1), what, step))
	}
	try := func(nodes float64) (passed bool, _ error) {
		if o.Nodes = int(nodes); o.Nodes > kubeload.NodesMax {
			return false, nil
		}
		trial, err := kubeload.Run(ctx, o)
		if err != nil {
			return false, fmt.Errorf("%s: %w", spec.Name, err)
		}
		n.printKubernetesTrial(&r, &trial)
		r.add(trial)
		return trial.Verdict == bench.Held, nil
	}
	if k.fixed > 0 {
		_, err = try(float64(k.fixed))
	} else {
		_, err = bench.Search(float64(k.from), 1+k.precision, try)
	}
	return r, err
}

// add records a trial. A search tries only numbers between the largest that has passed and the
// smallest that has failed twice.
func (r *kubernetesResult) add(trial kubeload.Result) {
	r.Trials = append(r.Trials, trial)
	r.Limit, r.AtLeast = nil, false
	if trial.Verdict == bench.Held {
		r.Nodes = trial.Nodes
	}
	for _, t := range r.Trials {
		if t.Nodes > r.Nodes && (r.Limit == nil || t.Nodes <= r.Limit.Nodes) {
			r.Limit, r.AtLeast = &t, t.Verdict == bench.Undecided
		}
	}
}

// isLowerBound reports whether no trial has shown the store's limit.
func (r *kubernetesResult) isLowerBound() bool { return r.AtLeast || r.Limit == nil }

// ratioTo formats the ratio to the result of another store. It returns "" unless the limit of that
// store is known, since the ratio to a lower bound would flatter r.
func (r *kubernetesResult) ratioTo(first *kubernetesResult) string {
	if r.Nodes == 0 || first.Nodes == 0 || first.isLowerBound() {
		return ""
	}
	ratio := fmt.Sprintf("%.2f×", float64(r.Nodes)/float64(first.Nodes))
	if r.isLowerBound() {
		return "at least " + ratio
	}
	return ratio
}

// printKubernetesTrial prints a trial as soon as it has ended, after a heading if r has no earlier
// one.
func (n *testbed) printKubernetesTrial(r *kubernetesResult, t *kubeload.Result) {
	if n.JSON {
		return
	}
	n.line.Clear()
	const row = "%9s  %8s  %10s  %10s  %12s  %11s  %s\n"
	if len(r.Trials) == 0 {
		fmt.Fprintf(n.Out, "%s; CPU time is per write\n"+row, r.Store,
			"nodes", "writes/s", "p99 writes", "p99 events", "servers' CPU", "generator's", "")
	}
	verdict, serverCPU := "passes", "unknown"
	if t.Verdict != bench.Held {
		verdict = "fails: " + human.Clean(t.Why)
	} else if t.Failed > 0 {
		verdict += fmt.Sprintf(", although %s failed: %s", human.Count(t.Failed, "write"), human.Clean(t.Error))
	}
	if t.ServerCPU > 0 {
		serverCPU = human.Span(t.ServerCPU)
	}
	fmt.Fprintf(n.Out, row, human.Thousands(t.Nodes), human.Thousands(int(t.Rate)),
		kubeload.FormatLatency(t.Writes.P99), kubeload.FormatLatency(t.Events.P99), serverCPU,
		human.Span(t.GeneratorCPU), verdict)
}

func (n *testbed) printKubernetesResults(all []kubernetesResult) {
	fmt.Fprintf(n.Out, "\nKubernetes nodes with a p99 below %v for writes and events, and no lost watch\n\n",
		n.Level.P99)
	t := n.newTable(0)
	for _, r := range all {
		nodes, ratio, limit := human.Thousands(r.Nodes), "", ""
		if r.Nodes == 0 {
			nodes = "none"
		} else if r.isLowerBound() {
			nodes = "at least " + nodes
		}
		if len(all) > 1 {
			ratio = r.ratioTo(&all[0])
		}
		if r.Limit != nil {
			limit = fmt.Sprintf("with %s, %s", human.Thousands(r.Limit.Nodes), human.Clean(r.Limit.Why))
		}
		fmt.Fprintf(t, "%s\t%s\t%s\t%s\n", r.Store, nodes, ratio, limit)
	}
	t.Flush()
}
