package service

import (
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promhttp"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
)

// EtcdMetrics counts the calls of etcd's API under the names and labels that etcd uses. Lockstep's
// own metrics can't supply these, since one Method may cover several of etcd's methods.
type EtcdMetrics struct {
	started, handled              *prometheus.CounterVec
	durations                     *prometheus.HistogramVec
	receivedBytes, sentBytes      prometheus.Counter
	serverVersion, clusterVersion *prometheus.GaugeVec
	byClientVersion               *prometheus.CounterVec

	methods [methodCount][]*EtcdMethodMetrics
}

// EtcdMethodMetrics holds the series of one method of etcd's API. A nil one counts nothing.
type EtcdMethodMetrics struct {
	all             *EtcdMetrics
	fullName        string
	started         prometheus.Counter
	handled         [codes.Unauthenticated + 1]prometheus.Counter
	byClientVersion [len(clientVersions)]prometheus.Counter
	duration        prometheus.Observer // nil if the client decides how long a call lasts
}

// etcdDurationBuckets has a bound at 0.15 s, above which etcd's alerts call a request slow.
// Without it, interpolation would turn 0.11 s into almost 0.25 s.
var etcdDurationBuckets = []float64{.0005, .001, .0025, .005, .01, .025, .05, .1, .15, .25, .5, 1, 2.5, 5, 10}

// clientVersions are the values of the label client_api_version. In etcd a client can create any.
var clientVersions = [...]string{"unknown", "3.4", "3.5", "3.6", "3.7"}

func newEtcdMetrics() *EtcdMetrics {
	labels := []string{"grpc_type", "grpc_service", "grpc_method"}
	return &EtcdMetrics{
		started: prometheus.NewCounterVec(prometheus.CounterOpts{Name: "grpc_server_started_total",
			Help: "Calls and streams of etcd's API that have begun."}, labels),
		handled: prometheus.NewCounterVec(prometheus.CounterOpts{Name: "grpc_server_handled_total",
			Help: "Calls and streams of etcd's API that have ended."}, append(labels, "grpc_code")),
		durations: prometheus.NewHistogramVec(prometheus.HistogramOpts{Name: "grpc_server_handling_seconds",
			Help:    "Time from a call's arrival to its answer. Streams, hashes and waits for a lock are left out.",
			Buckets: etcdDurationBuckets}, labels),
		receivedBytes: prometheus.NewCounter(prometheus.CounterOpts{
			Name: "etcd_network_client_grpc_received_bytes_total", Help: "Bytes of messages from clients of etcd's API.",
		}),
		sentBytes: prometheus.NewCounter(prometheus.CounterOpts{
			Name: "etcd_network_client_grpc_sent_bytes_total", Help: "Bytes of messages to clients of etcd's API.",
		}),
		serverVersion: prometheus.NewGaugeVec(prometheus.GaugeOpts{Name: "etcd_server_version",
			Help: "Always 1; the label is the release of etcd whose API the node serves."}, []string{"server_version"}),
		clusterVersion: prometheus.NewGaugeVec(prometheus.GaugeOpts{Name: "etcd_cluster_version",
			Help: "Always 1; the label is etcd's major and minor version, such as 3.7."},
			[]string{"cluster_version"}),
		byClientVersion: prometheus.NewCounterVec(prometheus.CounterOpts{Name: "etcd_server_client_requests_total",
			Help: "Calls that have ended (unary, stream), by the client's release: 3.4 to 3.7, or else unknown."},
			[]string{"type", "client_api_version"}),
	}
}

// SetVersion records the release of etcd whose API is served, such as "3.7.4".
func (m *EtcdMetrics) SetVersion(version string) {
	m.serverVersion.WithLabelValues(version).Set(1)
	m.clusterVersion.WithLabelValues(version[:strings.LastIndexByte(version, '.')]).Set(1)
}

// AddMethod creates all series of a method with the value 0, so that rate() sees the first failure.
// It must not be called while the server serves.
func (m *EtcdMetrics) AddMethod(service string, info grpc.MethodInfo) {
	kind, shape := "", "stream"
	switch {
	case info.IsClientStream && info.IsServerStream:
		kind = "bidi_stream"
	case info.IsClientStream:
		kind = "client_stream"
	case info.IsServerStream:
		kind = "server_stream"
	default:
		kind, shape = "unary", "unary"
	}
	one := &EtcdMethodMetrics{
		all: m, fullName: "/" + service + "/" + info.Name, started: m.started.WithLabelValues(kind, service, info.Name),
	}
	for code := range one.handled {
		one.handled[code] = m.handled.WithLabelValues(kind, service, info.Name, codes.Code(code).String())
	}
	for i, version := range clientVersions {
		one.byClientVersion[i] = m.byClientVersion.WithLabelValues(shape, version)
	}
	k := MethodOf(one.fullName)
	if !k.IsLongLived() {
		one.duration = m.durations.WithLabelValues(kind, service, info.Name)
	}
	m.methods[k] = append(m.methods[k], one)
}

// Method returns the series of a method, or nil if AddMethod was not called for it. k is
// MethodOf(fullName), which leaves only a few names to compare.
func (m *EtcdMetrics) Method(k Method, fullName string) *EtcdMethodMetrics {
	for _, one := range m.methods[k] {
		if one.fullName == fullName {
			return one
		}
	}
	return nil
}

// CountStarted counts a call that has begun. CountHandled must follow, since dashboards show the
// difference as open streams.
func (m *EtcdMethodMetrics) CountStarted() {
	if m != nil {
		m.started.Inc()
	}
}

// CountHandled counts a call that has ended.
func (m *EtcdMethodMetrics) CountHandled(code codes.Code, took time.Duration) {
	if m == nil {
		return
	}
	if int(code) >= len(m.handled) {
		code = codes.Unknown
	}
	m.handled[code].Inc()
	if m.duration != nil {
		m.duration.Observe(took.Seconds())
	}
}

// CountClientVersion counts a call by the release that clientv3 names in the call's headers.
func (m *EtcdMethodMetrics) CountClientVersion(headers map[string][]string) {
	if m == nil {
		return
	}
	version := 0
	if named := headers["client-api-version"]; len(named) > 0 {
		version = max(0, slices.Index(clientVersions[:], named[0]))
	}
	m.byClientVersion[version].Inc()
}

// CountReceived counts the bytes of a message from the client.
func (m *EtcdMethodMetrics) CountReceived(bytes int) {
	if m != nil {
		m.all.receivedBytes.Add(float64(bytes))
	}
}

// CountSent counts the bytes of a message to the client.
func (m *EtcdMethodMetrics) CountSent(bytes int) {
	if m != nil {
		m.all.sentBytes.Add(float64(bytes))
	}
}

// EtcdMetricsHandler returns the handler of /metrics on etcd's port. It waits for neither a leader,
// the event loop nor the disk.
func (s *Service) EtcdMetricsHandler() http.Handler {
	return promhttp.HandlerFor(s.EtcdRegistry, promhttp.HandlerOpts{})
}

// registerEtcdMetrics adds the server's series to Options.EtcdRegistry.
func (s *Service) registerEtcdMetrics() error {
	if s.EtcdRegistry == nil {
		s.EtcdRegistry = prometheus.NewRegistry()
	}
	m := s.Metrics.Etcd
	watchers := prometheus.NewGaugeFunc(prometheus.GaugeOpts{
		Name: "etcd_debugging_mvcc_watcher_total", Help: "Open watches of clients, on all ports.",
	}, func() float64 {
		open, _ := s.Watches.Stats()
		return float64(open)
	})
	for _, c := range []prometheus.Collector{
		m.started, m.handled, m.durations, m.receivedBytes, m.sentBytes, m.serverVersion, m.clusterVersion,
		m.byClientVersion, watchers,
	} {
		if err := s.EtcdRegistry.Register(c); err != nil {
			return err
		}
	}
	return nil
}
