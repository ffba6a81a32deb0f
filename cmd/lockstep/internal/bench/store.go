package bench

import (
	"cmp"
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
	"github.com/lockstepdb/lockstep/internal/lib/exit"
	"github.com/lockstepdb/lockstep/internal/lib/quote"
)

const (
	// startupTimeout bounds the wait until a new cluster serves requests.
	startupTimeout = time.Minute
)

// fsyncMetrics names, for each kind of server, the metric that counts the fsyncs of a node's log.
var fsyncMetrics = map[benchdriver.Server]string{
	benchdriver.Lockstep:     "lockstep_log_sync_duration_seconds_count",
	benchdriver.LockstepEtcd: "lockstep_log_sync_duration_seconds_count",
	benchdriver.Etcd:         "etcd_disk_wal_fsync_duration_seconds_count",
}

// store is a cluster under test. Either this command has started it, or it is external and only its
// addresses are known.
type store struct {
	addresses []benchdriver.Address
	cluster   *cluster.Cluster // nil if this command did not start the store
	server    benchdriver.Server
	metrics   *native.Native // scrapes the nodes' metrics
	driver    driver.Driver  // starts and queries the nodes
	history   *historyFile   // nil if the history is not recorded
}

var _ bench.Cluster = (*store)(nil)

// startStore starts the store that spec names in dir, and waits until it is ready. A store that
// spec gives by its addresses is already running, and is not started. abort is called if a node
// exits unexpectedly, and must cancel ctx.
func (s *settings) startStore(
	ctx context.Context, spec *subjectSpec, dir string, abort context.CancelCauseFunc,
) (*store, error) {
	if all := spec.addresses(); len(all) > 0 {
		return &store{addresses: all}, nil
	}
	st := &store{server: spec.Driver.Server}
	d, nodes, err := s.nodeDriver(spec)
	if err != nil {
		return nil, err
	}
	st.driver = d
	isNative := false
	if st.metrics, isNative = d.(*native.Native); !isNative {
		st.metrics = native.New("", "bench", nil)
	}
	c, err := cluster.Start(cluster.Options{Driver: d, Nodes: nodes, Dir: dir, Links: cluster.Direct(),
		Ended: func(c *cluster.Cluster, slot int, e cluster.Ending) {
			abort(&nodeExitError{spec.Name, slot, e, c.Log(slot)})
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
		} else if !isNative {
			// The start command of a store other than Lockstep is given only one client address,
			// which must serve both HTTP and gRPC.
			own.GRPC = a.HTTP
		}
		st.addresses = append(st.addresses, own)
	}
	return st, nil
}

// nodeDriver returns the driver that starts the nodes of the store that spec names, and the number
// of nodes.
func (s *settings) nodeDriver(spec *subjectSpec) (driver.Driver, int, error) {
	switch spec.Driver.Server {
	case benchdriver.Lockstep, benchdriver.LockstepEtcd:
		binary := s.Binary
		if spec.Where != "" {
			binary = spec.Where
		}
		d := native.New(binary, "bench", s.NodeFlags)
		d.PeerTransport = s.PeerTransport
		d.DataBytesShared, _ = host.DataLimit() // 0 if the memory size is unknown
		if spec.Driver.Server == benchdriver.LockstepEtcd {
			// native.Etcd requires a value in its field Clients. The benchmark never uses that
			// field, because it has its own clients.
			return native.Etcd{Native: d, Clients: d}, s.Nodes, nil
		}
		return d, s.Nodes, nil
	case benchdriver.GRPCEcho:
		return &opaqueDriver{name: spec.Name, command: s.echoCommand("grpc")}, 1, nil
	case benchdriver.HTTPEcho:
		return &opaqueDriver{name: spec.Name, command: s.echoCommand("http")}, 1, nil
	case benchdriver.TCPEcho:
		return &opaqueDriver{name: spec.Name, command: s.echoCommand("tcp")}, 1, nil
	case benchdriver.Etcd:
		d, err := s.etcdDriver(spec.Where)
		return d, s.Nodes, err
	}
	return &opaqueDriver{name: spec.Name, command: shell.Command(spec.Where).Line}, s.Nodes, nil
}

// echoCommand returns the start command of `lockstep bench echo`, a server that does no work.
func (s *settings) echoCommand(protocol string) func(driver.Place) (line, environ []string) {
	return func(p driver.Place) (line, environ []string) {
		return []string{
			s.Binary, "bench", "echo", protocol, "--address", p.Listen.HTTP,
			"--value-bytes", strconv.Itoa(s.Workload.ValueBytes),
		}, os.Environ()
	}
}

// etcdCommand is the shell command that runs an etcd node, with etcd's default timing and disk
// settings.
const etcdCommand = `exec %s --name "$NODE" --data-dir "$DIR" --log-level warn \
	--listen-client-urls "http://$LISTEN" --advertise-client-urls "http://$ADDRESS" \
	--listen-peer-urls "http://$PEER_LISTEN" --initial-advertise-peer-urls "http://$PEER_ADDRESS" \
	--initial-cluster "$(echo "$PEERS" | sed 's|=|=http://|g')"`

// etcdDriver returns a driver for an etcd binary, by default the binary that `make peers` builds in
// the directory "peers" next to this executable. If that directory has the program driver-etcd,
// etcdDriver uses it, because it can identify the leader and the generic fallback driver cannot.
func (s *settings) etcdDriver(binary string) (driver.Driver, error) {
	binary, err := s.findEtcd(binary)
	if err != nil {
		return nil, err
	}
	command := fmt.Sprintf(etcdCommand, quote.Word(binary))
	if program := s.peerProgram("driver-etcd"); fileExists(program) {
		return speaker.New(program, command)
	}
	return &opaqueDriver{name: "etcd", command: shell.Command(command).Line}, nil
}

// findEtcd returns binary, or the default etcd binary if that is empty. The file must exist.
func (s *settings) findEtcd(binary string) (string, error) {
	if binary = cmp.Or(binary, s.peerProgram("etcd")); !fileExists(binary) {
		return "", exit.New(exit.Usage, "run `make peers`, or use etcd@PATH", "there is no etcd at %s", binary)
	}
	return binary, nil
}

// peerProgram returns the path of a program that `make peers` builds.
func (s *settings) peerProgram(name string) string {
	return filepath.Join(filepath.Dir(s.Binary), "peers", name)
}

func fileExists(name string) bool {
	_, err := os.Stat(name)
	return err == nil
}

// Addresses returns the client addresses of the nodes.
func (s *store) Addresses() []benchdriver.Address { return s.addresses }

// Processes returns the process ids of the nodes, or nil if this command did not start the store.
func (s *store) Processes() (pids []int) {
	if s.cluster == nil {
		return nil
	}
	for slot := 1; slot <= s.cluster.Nodes(); slot++ {
		pids = append(pids, s.cluster.PID(slot))
	}
	return pids
}

// Leader returns the leader's node number, from 1, or 0 if the leader is unknown. It is always
// unknown for a store that this command did not start, and for one that only a start command
// describes.
func (s *store) Leader(ctx context.Context) int {
	if _, silent := s.driver.(*opaqueDriver); silent || s.cluster == nil {
		return 0
	}
	return cluster.LeaderOf(s.cluster.States(ctx))
}

// Nodes returns the number of nodes, or 0 if this command did not start the store.
func (s *store) Nodes() int {
	if s.cluster == nil {
		return 0
	}
	return s.cluster.Nodes()
}

// Kill kills a node with SIGKILL.
func (s *store) Kill(node int) error {
	s.cluster.Kill(node)
	return nil
}

// Stop stops a node gracefully.
func (s *store) Stop(node int) error {
	_, err := s.cluster.Stop(node)
	return err
}

// Start restarts a node that was stopped or killed.
func (s *store) Start(node int) error { return s.cluster.StartNode(node) }

// Await waits until all nodes are ready and there is a leader.
func (s *store) Await(ctx context.Context) error {
	return s.cluster.Await(ctx, "all nodes", s.cluster.AllReady)
}

// Syncs returns the total number of log fsyncs of all nodes. ok is false if the metric is
// unavailable.
func (s *store) Syncs(ctx context.Context) (sum float64, ok bool) {
	series, counted := fsyncMetrics[s.server]
	if !counted || s.cluster == nil {
		return 0, false
	}
	for slot := 1; slot <= s.cluster.Nodes(); slot++ {
		at := s.cluster.Place(slot)
		if s.server == benchdriver.Etcd { // etcd serves metrics at its client address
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

// storeSet holds the stores of a benchmark run. Command-line arguments that name the same kind of
// server and the same binary or addresses share one store, even if their client protocols differ.
type storeSet struct {
	settings *settings
	dir      string
	all      map[string]*store
	abort    context.CancelCauseFunc // called if a node exits unexpectedly
}

// getOrStart returns the store that the command-line argument spec names, and starts it if
// necessary. The result `fresh` is true if no earlier call has returned that store.
func (s *storeSet) getOrStart(ctx context.Context, spec *subjectSpec) (st *store, fresh bool, err error) {
	key := string(spec.Driver.Server) + "@" + spec.Where
	if st := s.all[key]; st != nil {
		if st.history != nil {
			st.history.name += ", " + spec.Name
		}
		return st, false, nil
	}
	dir := filepath.Join(s.dir, fmt.Sprintf("store-%d", len(s.all)+1))
	if st, err = s.settings.startStore(ctx, spec, dir, s.abort); err != nil {
		return nil, true, err
	}
	s.all[key] = st
	if s.settings.Check && spec.Driver.Server.Stores() {
		if len(s.settings.Subjects) == 1 {
			dir = s.dir
		}
		st.history, err = s.settings.createHistoryFile(spec, dir)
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
