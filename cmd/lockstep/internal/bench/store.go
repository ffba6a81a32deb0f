package bench

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strconv"
	"time"

	"github.com/lockstepdb/lockstep/bench"
	benchdriver "github.com/lockstepdb/lockstep/bench/driver"
	"github.com/lockstepdb/lockstep/chaos/cluster"
	"github.com/lockstepdb/lockstep/chaos/driver"
	"github.com/lockstepdb/lockstep/chaos/driver/native"
	speaker "github.com/lockstepdb/lockstep/chaos/driver/program"
	"github.com/lockstepdb/lockstep/chaos/driver/shell"
	"github.com/lockstepdb/lockstep/cluster/host"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/exit"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/quote"
)

const (
	// startupTimeout bounds how long a cluster takes to serve.
	startupTimeout = time.Minute
)

// fsyncMetrics count the syncs of a node's log, by what the node runs.
var fsyncMetrics = map[benchdriver.Server]string{
	benchdriver.Lockstep:     "lockstep_log_sync_duration_seconds_count",
	benchdriver.LockstepEtcd: "lockstep_log_sync_duration_seconds_count",
	benchdriver.Etcd:         "etcd_disk_wal_fsync_duration_seconds_count",
}

// store is one that was started, or one that runs elsewhere.
type store struct {
	addresses []benchdriver.Address
	cluster   *cluster.Cluster // nil: it runs elsewhere
	server    benchdriver.Server
	metrics   *native.Native // reads those of the nodes
	driver    driver.Driver  // of the cluster
	history   *historyFile   // nil: it is not checked
}

var _ bench.Cluster = (*store)(nil)

// startStore starts what a subject needs, in a folder of its own. cut is told when a node ends by itself, which is to end ctx.
func (s *settings) startStore(ctx context.Context, one *subjectSpec, dir string, cut context.CancelCauseFunc) (*store, error) {
	if all := one.addresses(); len(all) > 0 {
		return &store{addresses: all}, nil
	}
	st := &store{server: one.Driver.Server}
	d, nodes, err := s.nodeDriver(one)
	if err != nil {
		return nil, err
	}
	st.driver = d
	isNative := false
	if st.metrics, isNative = d.(*native.Native); !isNative {
		st.metrics = native.New("", "bench", nil)
	}
	c, err := cluster.Start(cluster.Options{Driver: d, Nodes: nodes, Dir: dir, Links: cluster.Direct(), Ended: func(c *cluster.Cluster, slot int, e cluster.Ending) {
		cut(&nodeExitError{one.Name, slot, e, c.Log(slot)})
	}})
	if err != nil {
		return nil, err
	}
	st.cluster = c
	form, cancel := context.WithTimeout(ctx, startupTimeout)
	defer cancel()
	if err := c.Await(form, "the new cluster", c.AllReady); err != nil {
		return nil, errors.Join(fmt.Errorf("%w; see the nodes' logs in %s", err, dir), c.Close())
	}
	for _, a := range c.Addresses() {
		own := benchdriver.Address{HTTP: a.HTTP, GRPC: a.GRPC}
		if st.server == benchdriver.LockstepEtcd {
			own.GRPC = a.Etcd
		} else if !isNative { // its command was told of one address for clients
			own.GRPC = a.HTTP
		}
		st.addresses = append(st.addresses, own)
	}
	return st, nil
}

// nodeDriver says how the nodes of a subject's store are started, and how many.
func (s *settings) nodeDriver(one *subjectSpec) (driver.Driver, int, error) {
	switch one.Driver.Server {
	case benchdriver.Lockstep, benchdriver.LockstepEtcd:
		binary := s.Binary
		if one.Where != "" {
			binary = one.Where
		}
		d := native.New(binary, "bench", nil)
		d.PeerTransport = s.PeerTransport
		d.DataBytesShared, _ = host.DataLimit() // 0 if the memory is not known
		if one.Driver.Server == benchdriver.LockstepEtcd {
			return native.Etcd{Native: d, Clients: d}, s.Nodes, nil // the clients are the benchmark's own
		}
		return d, s.Nodes, nil
	case benchdriver.GRPCEcho:
		return &opaqueDriver{name: one.Name, command: s.echoCommand("grpc")}, 1, nil
	case benchdriver.HTTPEcho:
		return &opaqueDriver{name: one.Name, command: s.echoCommand("http")}, 1, nil
	case benchdriver.TCPEcho:
		return &opaqueDriver{name: one.Name, command: s.echoCommand("tcp")}, 1, nil
	case benchdriver.Etcd:
		d, err := s.etcdDriver(one.Where)
		return d, s.Nodes, err
	}
	return &opaqueDriver{name: one.Name, command: shell.Command(one.Where).Line}, s.Nodes, nil
}

// echoCommand runs a server that does nothing.
func (s *settings) echoCommand(protocol string) func(driver.Place) (line, environ []string) {
	return func(p driver.Place) (line, environ []string) {
		return []string{s.Binary, "bench", "echo", protocol, "--address", p.Listen.HTTP, "--value-bytes", strconv.Itoa(s.Workload.ValueBytes)}, os.Environ()
	}
}

// etcdCommand runs a node of etcd. All that has to do with time and disks is as by default.
const etcdCommand = `exec %s --name "$NODE" --data-dir "$DIR" --log-level warn \
	--listen-client-urls "http://$LISTEN" --advertise-client-urls "http://$ADDRESS" \
	--listen-peer-urls "http://$PEER_LISTEN" --initial-advertise-peer-urls "http://$PEER_ADDRESS" \
	--initial-cluster "$(echo "$PEERS" | sed 's|=|=http://|g')"`

// etcdDriver starts a binary; by default the one that `make peers` puts next to this one. The driver program that is built with it knows which node leads.
func (s *settings) etcdDriver(binary string) (driver.Driver, error) {
	peers := filepath.Join(filepath.Dir(s.Binary), "peers")
	if binary == "" {
		binary = filepath.Join(peers, "etcd")
	}
	if _, err := os.Stat(binary); err != nil {
		return nil, exit.New(exit.Usage, "run `make peers`, or use etcd@PATH", "there is no etcd at %s", binary)
	}
	command := fmt.Sprintf(etcdCommand, quote.Word(binary))
	if program := filepath.Join(peers, "driver-etcd"); fileExists(program) {
		return speaker.New(program, command)
	}
	return &opaqueDriver{name: "etcd", command: shell.Command(command).Line}, nil
}

func fileExists(name string) bool {
	_, err := os.Stat(name)
	return err == nil
}

// Addresses of the nodes.
func (s *store) Addresses() []benchdriver.Address { return s.addresses }

// Processes of the nodes that run here.
func (s *store) Processes() (pids []int) {
	if s.cluster == nil {
		return nil
	}
	for slot := 1; slot <= s.cluster.Nodes(); slot++ {
		pids = append(pids, s.cluster.PID(slot))
	}
	return pids
}

// Leader asks the nodes. Those of which only the command is known can't tell.
func (s *store) Leader(ctx context.Context) int {
	if _, silent := s.driver.(*opaqueDriver); silent || s.cluster == nil {
		return 0
	}
	return cluster.LeaderOf(s.cluster.States(ctx))
}

// Nodes that were started here.
func (s *store) Nodes() int {
	if s.cluster == nil {
		return 0
	}
	return s.cluster.Nodes()
}

// Kill ends a node at once.
func (s *store) Kill(node int) error {
	s.cluster.Kill(node)
	return nil
}

// Stop ends a node gracefully.
func (s *store) Stop(node int) error {
	_, err := s.cluster.Stop(node)
	return err
}

// Start starts a node that was ended.
func (s *store) Start(node int) error { return s.cluster.StartNode(node) }

// Await waits until all nodes serve and one leads.
func (s *store) Await(ctx context.Context) error {
	return s.cluster.Await(ctx, "all nodes", s.cluster.AllReady)
}

// Syncs sums up what the nodes count.
func (s *store) Syncs(ctx context.Context) (sum float64, ok bool) {
	series, counted := fsyncMetrics[s.server]
	if !counted || s.cluster == nil {
		return 0, false
	}
	for slot := 1; slot <= s.cluster.Nodes(); slot++ {
		at := s.cluster.Place(slot)
		if s.server == benchdriver.Etcd { // it has one address for all
			at.Admin = at.Listen.HTTP
		}
		values, err := s.metrics.Metrics(ctx, at)
		n, there := values[series]
		if err != nil || !there {
			return 0, false
		}
		sum += n
	}
	return sum, true
}

func (s *store) close() error {
	var all []error
	if s.history != nil {
		all = append(all, s.history.close())
	}
	if s.cluster != nil {
		all = append(all, s.cluster.Close())
	}
	if c, ok := s.driver.(io.Closer); ok {
		all = append(all, c.Close())
	}
	return errors.Join(all...)
}

// storeSet are those of a run, each started once for all subjects that use it.
type storeSet struct {
	settings *settings
	dir      string
	all      map[string]*store
	abort    context.CancelCauseFunc // told when a node ends by itself
}

// getOrStart starts the store of a subject unless it runs; fresh says that it was started now.
func (s *storeSet) getOrStart(ctx context.Context, one *subjectSpec) (st *store, fresh bool, err error) {
	key := string(one.Driver.Server) + "@" + one.Where
	if st := s.all[key]; st != nil {
		if st.history != nil {
			st.history.name += ", " + one.Name
		}
		return st, false, nil
	}
	dir := filepath.Join(s.dir, fmt.Sprintf("store-%d", len(s.all)+1))
	if st, err = s.settings.startStore(ctx, one, dir, s.abort); err != nil {
		return nil, true, err
	}
	s.all[key] = st
	if s.settings.Check && one.Driver.Server.Stores() {
		if len(s.settings.Subjects) == 1 {
			dir = s.dir
		}
		st.history, err = s.settings.createHistoryFile(one, dir)
	}
	return st, true, err
}

func (s *storeSet) close() error {
	var all []error
	for _, st := range s.all {
		all = append(all, st.close())
	}
	return errors.Join(all...)
}
