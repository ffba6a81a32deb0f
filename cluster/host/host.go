package host

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"sync"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/host/internal/config"
	"github.com/lockstepdb/lockstep/cluster/loglimit"
	"github.com/lockstepdb/lockstep/cluster/replica"
	"github.com/lockstepdb/lockstep/cluster/server"
	"github.com/lockstepdb/lockstep/cluster/server/statuspage"
	"github.com/lockstepdb/lockstep/cluster/storage"
	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
	"github.com/lockstepdb/lockstep/cluster/tracing"
	"github.com/lockstepdb/lockstep/cluster/transport"
	"github.com/lockstepdb/lockstep/internal/lib/boottime"
	"github.com/lockstepdb/lockstep/kv"
)

// Dependencies are what a Host takes from outside. Zero values are fine.
type Dependencies struct {
	Logger   *slog.Logger   // nil: nothing is logged
	LogLevel *slog.LevelVar // what the admin address changes; nil: it can't
	// Registry takes all metrics and is shown at the admin address; nil: a new one.
	Registry *prometheus.Registry
	FS       vfs.FS // nil: the operating system's
	// Listeners replace those that the configured addresses would give. The Host owns them.
	Listeners Listeners
	Recorder  Recorder
	Version   string // of the binary
	// Settings are what the status page shows of the configuration; without secrets.
	Settings []statuspage.Setting
}

// Listeners are a node's sockets.
type Listeners struct{ HTTP, GRPC, Peer, Admin, Etcd net.Listener }

// Host is one running node.
type Host struct {
	config      Config
	log         *slog.Logger
	clock       *clock
	clockErr    error // why the clock does not count suspend
	fs          vfs.FS
	listeners   Listeners
	recorder    Recorder
	security    security
	descriptors descriptors
	memoryBytes uint64 // the budget for data plus history

	store     *storage.Store
	identity  *identity
	formation *formation
	transport *transport.Transport
	server    *server.Server
	queue     *queue
	writer    *writer
	disk      *disk
	metrics   *metrics
	tracer    *tracing.Tracer // nil: off
	stages    *stages         // nil: off
	watches   *watches

	machine atomic.Pointer[kv.Machine]
	status  atomic.Pointer[cluster.Status]
	running atomic.Bool // the loop turns

	refusals *refusalLog

	acquaintances acquaintances

	connecting sync.Mutex // orders connect's calls
	save       *save      // the last one; the loop's
	installs   sync.Mutex // held while a received snapshot is installed
	incoming   incoming

	life     context.Context // ends when everything is to stop at once
	end      context.CancelCauseFunc
	stopOnce sync.Once
	stopping chan struct{} // closed when a graceful stop begins
	done     chan struct{} // closed when Run has returned
	started  atomic.Bool
	work     sync.WaitGroup
}

// errStopped ends life without an error.
var errStopped = errors.New("stopped")

// ErrAborted is what Run returns after Abort.
var ErrAborted = errors.New("host: aborted")

// Open binds the sockets and opens the directory. When it fails nothing was changed, but for a directory that may have been made.
func Open(c Config, d Dependencies) (*Host, error) {
	if err := c.Validate(); err != nil {
		return nil, err
	}
	completePeers(&c)
	limit, err := raiseDescriptorLimit()
	if err != nil {
		return nil, err
	}
	files, err := divideDescriptors(limit, len(c.Peers), c.Server.ConnectionsMax)
	if err != nil {
		return nil, err
	}
	if c.EtcdAddress != "" || d.Listeners.Etcd != nil {
		files = files.withEtcd()
	}
	if c, _, err = c.WithinMemory(); err != nil {
		return nil, err
	}
	secured, err := openSecurity(&c)
	if err != nil {
		return nil, err
	}
	listeners, err := listen(&c, d.Listeners)
	if err != nil {
		return nil, err
	}
	h, err := open(c, d, secured, files, listeners)
	if err != nil {
		listeners.close()
		return nil, err
	}
	return h, nil
}

func open(c Config, d Dependencies, secured security, files descriptors, listeners Listeners) (*Host, error) {
	h := newHost(c, d, listeners)
	if h.clockErr != nil && c.Raft.LeaseReads {
		return nil, fmt.Errorf("raft.lease-reads needs a clock that counts suspend: %w", h.clockErr)
	}
	h.security, h.descriptors = secured, files
	store, created, err := openStore(timedFS{h.fs, h.metrics.observeSync}, &h.config)
	if err != nil {
		return nil, err
	}
	h.store, h.memoryBytes = store, memoryBudget(&h.config, store.Capacity())
	if err := h.assemble(d, created); err != nil {
		h.flushTraces()
		return nil, errors.Join(err, store.Close())
	}
	return h, nil
}

// newHost makes what needs no directory.
func newHost(c Config, d Dependencies, listeners Listeners) *Host {
	h := &Host{
		config: c, log: d.Logger, fs: d.FS, listeners: listeners, recorder: d.Recorder,
		stopping: make(chan struct{}), done: make(chan struct{}),
	}
	if h.log == nil {
		h.log = slog.New(slog.DiscardHandler)
	}
	h.log = h.log.With("node", c.Node)
	if h.fs == nil {
		h.fs = vfs.OS()
	}
	h.clock, h.clockErr = newClock(boottime.Nanos)
	h.life, h.end = context.WithCancelCause(context.Background())
	h.queue = newQueue(c.Server.PendingMax)
	h.watches = newWatches(c.Server.WatchersMax)
	h.metrics = newMetrics(h)
	h.refusals = &refusalLog{host: h, peers: map[uint64]*loglimit.Limiter{}}
	return h
}

// assemble connects the parts.
func (h *Host) assemble(d Dependencies, created bool) error {
	machine, err := kv.New(machineOptions(&h.config))
	if err != nil {
		return err
	}
	machine.Release() // until there is a state, nobody may take it for an empty one
	h.machine.Store(machine)
	id := h.store.Identity()
	h.status.Store(&cluster.Status{Cluster: id.Cluster, ID: id.Node, DataBytesMax: int64(h.config.KV.DataBytesMax)})
	h.identity = newIdentity(h.store, h.config.Peers)
	h.identity.leases = leaderLeaseTiming(&h.config)
	h.formation = newFormation(h)
	h.transport = transport.New(transport.Options{Node: id.Node, Handler: peers{h}, Logger: h.log, Keyring: h.security.keyring,
		Protocol: transport.Protocol(h.config.PeerTransport)})
	h.writer, h.disk = newWriter(h, h.store), newDisk(h, h.store)
	if err := h.trace(d.Version); err != nil {
		return err
	}
	registry := d.Registry
	if registry == nil {
		registry = prometheus.NewRegistry()
	}
	if err := h.metrics.register(registry, d.Version); err != nil {
		return err
	}
	if created {
		h.log.Info("data directory made", "dir", h.config.DataDir, "cluster", id.Cluster, "instance", fmt.Sprintf("%x", id.Instance))
	}
	h.server, err = server.New(h.serverOptions(d, registry))
	return err
}

// listen binds what is not given.
func listen(c *Config, given Listeners) (Listeners, error) {
	l := given
	for _, s := range []struct {
		name, address string
		at            *net.Listener
	}{
		{"http-address", c.HTTPAddress, &l.HTTP}, {"grpc-address", c.GRPCAddress, &l.GRPC},
		{"peer-address", c.PeerAddress, &l.Peer}, {"admin-address", c.AdminAddress, &l.Admin},
		{"etcd-address", c.EtcdAddress, &l.Etcd},
	} {
		if *s.at != nil || s.address == "" {
			continue
		}
		bound, err := net.Listen("tcp", s.address)
		if err != nil {
			l.close()
			return Listeners{}, fmt.Errorf("%s: %w", s.name, err)
		}
		*s.at = bound
	}
	return l, nil
}

func (l Listeners) close() {
	for _, s := range []net.Listener{l.HTTP, l.GRPC, l.Peer, l.Admin, l.Etcd} {
		if s != nil {
			s.Close()
		}
	}
}

// Addresses are where the node listens, as host:port; Admin is empty when there is none.
func (h *Host) Addresses() (http, grpc, peer, admin string) {
	if h.listeners.Admin != nil {
		admin = h.listeners.Admin.Addr().String()
	}
	return h.listeners.HTTP.Addr().String(), h.listeners.GRPC.Addr().String(), h.listeners.Peer.Addr().String(), admin
}

// Identity is the directory's; its instance is what a membership change that adds this node must name.
func (h *Host) Identity() storage.Identity { return h.store.Identity() }

// Now is the host's monotonic clock in nanoseconds, from Open on. It counts the time in which the machine is suspended.
func (h *Host) Now() int64 { return h.clock.now() }

// Run serves until ctx ends or Stop is called, and then stops gracefully, within the configured bound; or until something fails, and then returns the
// reason. It is called once. When it returns nothing of the host runs any more, except what waits for a disk that hangs.
func (h *Host) Run(ctx context.Context) error {
	if h.started.Swap(true) {
		return errors.New("host: Run was called before")
	}
	defer close(h.done)
	defer context.AfterFunc(ctx, h.beginStop)()
	err := h.serve()
	return errors.Join(err, h.close())
}

// serve brings the node up and waits for its end.
func (h *Host) serve() error {
	h.work.Go(func() { h.follow(h.life) })
	h.work.Go(func() {
		if err := h.transport.Serve(server.LimitConnections(h.listeners.Peer, h.descriptors.peers, h.metrics.peerConnections, h.metrics.peersTurnedAway)); err != nil {
			h.fail(fmt.Errorf("peer-address: %w", err))
		}
	})
	if err := h.server.Start(server.Listeners{HTTP: h.listeners.HTTP, GRPC: h.listeners.GRPC, Admin: h.listeners.Admin, Etcd: h.listeners.Etcd}); err != nil {
		return err
	}
	h.log.Info("listening", "http", h.listeners.HTTP.Addr().String(), "grpc", h.listeners.GRPC.Addr().String(), "peer", h.listeners.Peer.Addr().String())
	for _, warning := range config.SecurityWarnings(&h.config) {
		h.log.Warn(warning)
	}
	h.log.Info("open files are limited", "limit", h.descriptors.limit, "http-connections-max", h.descriptors.clients,
		"grpc-connections-max", h.descriptors.clients, "peer-connections-max", h.descriptors.peers, "admin-connections-max", h.descriptors.admin)
	if err := h.bringUp(); err != nil {
		if (stopped(h.stopping) || h.life.Err() != nil) && errors.Is(err, context.Canceled) {
			return nil // close tells the cause
		}
		return err
	}
	select {
	case <-h.stopping:
		h.drain()
		return nil
	case err := <-h.server.Failed():
		return err
	case <-h.life.Done():
		return nil // close tells the cause
	}
}

func stopped(c <-chan struct{}) bool {
	select {
	case <-c:
		return true
	default:
		return false
	}
}

// bringUp forms the cluster, recovers and starts the loop.
func (h *Host) bringUp() error {
	forming, cancel := context.WithCancel(h.life)
	defer cancel()
	h.work.Go(func() {
		select {
		case <-h.stopping:
			cancel()
		case <-forming.Done():
		}
	})
	if err := h.formation.run(forming); err != nil {
		return err
	}
	// A stop does not wait for a long recovery, or for a disk that hangs.
	var node *cluster.Node
	recovered := make(chan error, 1)
	h.work.Go(func() {
		var err error
		node, err = h.recover()
		recovered <- err
	})
	select {
	case err := <-recovered:
		if err != nil {
			return err
		}
	case <-forming.Done():
		return forming.Err()
	}
	election := 2 * int64(h.config.Raft.Tick) * int64(h.config.Raft.ElectionTicks)
	l := &loop{host: h, replica: replica.New(replica.Config{Node: h.config.Node, ElectionNanos: election}, node), recorder: h.recorder}
	l.patience.ElectionNanos = election
	l.publish(h.Now(), true)
	h.watches.serve(h.Machine())
	h.queue.open(l.tryTurn)
	h.running.Store(true)
	h.work.Go(func() { h.writer.run(h.life) })
	h.work.Go(func() { l.run(h.life) })
	h.work.Go(func() { h.watches.run(h.life, h.stopping) })
	h.work.Go(func() { h.disk.run(h.life) })
	h.work.Go(h.tick)
	h.connect()
	return nil
}

// tick marks time as due until life ends.
func (h *Host) tick() {
	ticker := time.NewTicker(time.Duration(h.config.Raft.Tick))
	defer ticker.Stop()
	for {
		select {
		case <-h.life.Done():
			return
		case <-ticker.C:
			h.queue.tick()
		}
	}
}

// drain is the graceful part of a stop: nothing new is accepted, leadership is handed over, what is in flight gets its answer.
func (h *Host) drain() {
	ctx, cancel := context.WithTimeout(h.life, time.Duration(h.config.Server.StopTimeout))
	defer cancel()
	h.log.Info("stopping")
	handedOver := h.handedOver
	var serving sync.WaitGroup
	serving.Go(func() {
		if err := h.server.Stop(ctx); err != nil {
			h.log.Warn("connections were cut", "error", err.Error())
		}
	})
	h.queue.put(func(i *replica.Inbox) { i.Stop(h.Now(), &handedOver) })
	serving.Wait()
	for h.queue.waiting() > 0 && ctx.Err() == nil {
		select {
		case <-ctx.Done():
		case <-time.After(drainInterval):
		}
	}
}

// handedOver logs what became of this node's leadership.
func (h *Host) handedOver(r cluster.Reply) {
	switch {
	case r.Outcome == cluster.Done:
		h.log.Info("leadership transferred", "leader", r.Leader)
	case r.Reason == cluster.ReasonNotLeader, r.Reason == cluster.ReasonNoLeader, r.Reason == cluster.ReasonMembership: // it did not lead, or is alone
	default:
		h.log.Warn("leadership was not transferred", "error", (&cluster.Rejection{Outcome: r.Outcome, Reason: r.Reason}).Error())
	}
}

// close ends everything and returns the reason of the end; nil for a stop. It does not wait for a disk that hangs: the process can only be
// replaced once it has ended. What the disk still owes was not acknowledged.
func (h *Host) close() error {
	h.end(errStopped)
	closed := make(chan error, 1)
	go func() { closed <- h.release() }()
	var err error
	select {
	case err = <-closed:
	case <-time.After(closeTimeout):
		err = fmt.Errorf("the disk of %s has not answered for %v; the node ends without waiting for it", h.config.DataDir, closeTimeout)
	}
	if cause := context.Cause(h.life); !errors.Is(cause, errStopped) {
		return errors.Join(cause, err)
	}
	h.log.Info("stopped")
	return err
}

// release waits for everything that runs and closes what is open.
func (h *Host) release() error {
	stop, cancel := context.WithCancel(context.Background())
	cancel()
	_ = h.server.Stop(stop) // cuts what is left; it was told already if that was not expected
	h.transport.Close()
	h.work.Wait()
	h.flushTraces()
	h.listeners.close()
	return h.store.Close()
}

// fail ends the host with the reason; the first one counts.
func (h *Host) fail(err error) {
	h.log.Error("node failed", "error", err.Error())
	h.end(err)
}

func (h *Host) beginStop() { h.stopOnce.Do(func() { close(h.stopping) }) }

// Stop begins a graceful stop and waits until Run has returned. When ctx ends first, the host is aborted and ctx's error returned.
func (h *Host) Stop(ctx context.Context) error {
	h.beginStop()
	if !h.started.Swap(true) {
		defer close(h.done)
		return h.close()
	}
	select {
	case <-h.done:
		return nil
	case <-ctx.Done():
		h.Abort()
		return ctx.Err()
	}
}

// Abort ends Run at once, as a crash would but for what the operating system holds: no leadership is handed over and nobody
// gets more than an unknown outcome. It waits until Run has returned.
func (h *Host) Abort() {
	h.end(ErrAborted)
	if !h.started.Swap(true) {
		defer close(h.done)
		_ = h.close()
		return
	}
	<-h.done
}
