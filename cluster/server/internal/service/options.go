package service

import (
	"cmp"
	"crypto/tls"
	"fmt"
	"log/slog"
	"math"
	"time"

	"github.com/lockstepdb/lockstep/cluster/server/access"
	"github.com/lockstepdb/lockstep/cluster/server/statuspage"
	"github.com/lockstepdb/lockstep/cluster/tracing"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/prometheus/client_golang/prometheus"
)

// What a follower does with a write: the values of Options.Writes.
const (
	WritesForward  = "forward"  // it forwards them to the leader; the default
	WritesAuto     = "auto"     // gRPC forwards, HTTP redirects with 307
	WritesRedirect = "redirect" // HTTP redirects, gRPC refuses with a leader hint
)

// Options of a Server. Zero values become the defaults, except Backend, which is required.
type Options struct {
	Backend Backend
	// Logger gets a line for each request at debug, and errors with the request id at warn. Default: discards.
	Logger *slog.Logger
	// LogLevel is what PUT /log-level of the admin address sets. nil: that path is not served.
	LogLevel *slog.LevelVar
	// Registerer takes this package's metrics, nil: none are exported. Gatherer is what /metrics of the admin address
	// shows; nil: the Registerer if it is one too, otherwise /metrics is not served.
	Registerer prometheus.Registerer
	Gatherer   prometheus.Gatherer

	// TLS secures the addresses for HTTP and gRPC; nil: plain text. The admin address is always plain text.
	TLS *tls.Config

	// Access is who may do what; nil: everybody may do everything.
	Access *access.List

	// Tracer tells what became of requests; nil: it is off.
	Tracer *tracing.Tracer

	Cluster string // the cluster's name, as Status tells it
	Version string // of the binary, as Status tells it

	// AdminAddresses are those of nodes, as host:port, to which the status page links. Default none.
	AdminAddresses map[uint64]string
	// EtcdAddresses are those of nodes, as host:port, that etcd's clients are told. Default none.
	EtcdAddresses map[uint64]string
	// Acquaintances knows those of the other nodes. Default none.
	Acquaintances PeerDirectory
	// AdminNames are host names under which the admin address answers while it is on loopback, besides localhost. Default none.
	AdminNames []string
	// Settings are shown on the status page. Whoever fills them in leaves secrets out. Default none.
	Settings []statuspage.Setting
	// Warnings about the configuration appear in Status and on the status page. Default none.
	Warnings []string

	// RequestTimeout bounds how long an operation waits for its outcome; a gRPC client's earlier deadline wins.
	// Default 10 s. Too short: slow writes are told as unknown though they take effect.
	RequestTimeout time.Duration
	// Writes says what a follower does with a write. Default WritesForward, since many HTTP clients drop the token or the body when they follow a redirect.
	Writes string
	// FollowerReads lets a follower serve linearizable reads itself. false: it refuses them, HTTP with 307 to the leader.
	FollowerReads bool
	// CORSOrigins are the origins that browsers may call from, "*" for any, see ParseOrigin. Default none.
	CORSOrigins []string

	KeyBytesMax   int // default 1,024; must be the machine's
	ValueBytesMax int // default 1 MiB; must be the machine's
	SessionWindow int // default 1,024; must be the machine's; told to who opens a session
	// Limits are those with which the state begins to have any. Default kv.DefaultLimits.
	Limits kv.Limits
	// PendingMax and DiskReserveBytes are the backend's limits, which refusals name.
	PendingMax       int
	DiskReserveBytes int64

	// HeaderBytesMax bounds a request's line and headers, on HTTP and gRPC. Default 32 KiB and at least what a key
	// of KeyBytesMax takes with every byte escaped. Above it: 431.
	HeaderBytesMax int
	// HeadersMax bounds the number of a request's headers, on HTTP and gRPC. Default 128. Above it: 431, RESOURCE_EXHAUSTED.
	HeadersMax int
	// ConnectionsMax bounds connections, on HTTP and gRPC each. Default 8,192. Above it a new one takes the place of one on which nothing is being
	// answered, or is closed at once; either is counted.
	ConnectionsMax int
	// AdminConnectionsMax is the same for the admin address. Default 64.
	AdminConnectionsMax int
	// StreamsMax bounds the concurrent calls and streams of one gRPC connection. Default 1,024; 16 times that on etcd's port. Clients know it and wait; those that don't are refused.
	StreamsMax int
	// RateMax bounds the operations a second of one client: a caller by its name on the access list, others by address. Default 0: no bound.
	// Above it: 429, RESOURCE_EXHAUSTED. RateBurst is how many may come at once after a pause; default RateMax.
	RateMax, RateBurst int
	// ReadHeaderTimeout bounds the reading of a request's headers, and on gRPC the opening of a connection. Default 5 s.
	ReadHeaderTimeout time.Duration
	// BodyTimeout is how long a client may move no byte of a request that it has begun, or of a
	// response. Then it loses its stream. Default 30 s.
	BodyTimeout time.Duration
	// IdleTimeout closes connections without requests. Default 2 min.
	IdleTimeout time.Duration
	// SilenceMax closes a gRPC connection from which no whole frame comes for as long, though it is asked for one. Default 40 s, at least 1,400 ms.
	SilenceMax time.Duration
	// MemoryLimit is what the node's process may use; 0: not known. The defaults of the next three
	// are at most a twelfth, a sixteenth and an eighth of it, but not below 16 MiB.
	MemoryLimit int64
	// InflightBytesMax bounds the keys and values of requests that have arrived and have no outcome yet, over all
	// clients. Default 256 MiB, at least ten requests of the largest size. Above it: overloaded.
	InflightBytesMax int64
	// ReceivingBytesMax is the budget for requests that have not arrived completely, counted after
	// decompression. Default 64 MiB, at least ten requests of the largest size. Large requests wait
	// for it. While some wait, those that arrive too slowly are refused as overloaded.
	ReceivingBytesMax int64
	// SendingBytesMax is the budget for responses and events that clients have not received yet.
	// Default 512 MiB. Large responses wait for it. While some wait, clients that read too slowly
	// lose their streams.
	SendingBytesMax int64
	// MessageBytesMax bounds a gRPC message that a client sends. Default 4 MiB, at least a request of the largest size.
	MessageBytesMax int
	// MessageOperationsMax bounds the operations of one pipelined message. Default 4,096. The others of such a message
	// are refused as invalid, each for itself; a message with more than four times as many ends its stream.
	MessageOperationsMax int
	// PipelineOperationsMax and PipelineBytesMax bound what one stream has in flight; at them the server stops reading
	// from the stream. Defaults 8,192 and 16 MiB (at least MessageOperationsMax, and MessageBytesMax).
	PipelineOperationsMax int
	PipelineBytesMax      int
	// ResponseBytes is the size at which a pipeline's response message is full. One that holds a single larger value
	// is larger. Default 1 MiB, at most 3 MiB, since gRPC clients take 4 MiB unless told otherwise.
	ResponseBytes int
}

// HeaderBytesSlack is room for what a request has beside its key: method, query and usual headers.
const HeaderBytesSlack = 8 << 10

// MessageBytesSlack is room for what a message has beside its key and value.
const MessageBytesSlack = 64 << 10

// SilenceMin follows from gRPC, which asks no more often than once a second.
const SilenceMin = 1400 * time.Millisecond

// WithDefaults returns o with zero fields replaced by their defaults; those of the store are the store's.
func (o Options) WithDefaults() Options {
	o.Logger = cmp.Or(o.Logger, slog.New(slog.DiscardHandler))
	if g, ok := o.Registerer.(prometheus.Gatherer); ok && o.Gatherer == nil {
		o.Gatherer = g
	}
	o.RequestTimeout = cmp.Or(o.RequestTimeout, 10*time.Second)
	o.Writes = cmp.Or(o.Writes, WritesForward)
	o.Limits = cmp.Or(o.Limits, kv.DefaultLimits())
	store := kv.Options{}.WithDefaults()
	o.KeyBytesMax = cmp.Or(o.KeyBytesMax, store.KeyBytesMax)
	o.ValueBytesMax = cmp.Or(o.ValueBytesMax, store.ValueBytesMax)
	o.SessionWindow = cmp.Or(o.SessionWindow, store.SessionWindow)
	o.HeaderBytesMax = cmp.Or(o.HeaderBytesMax, max(32<<10, 3*o.KeyBytesMax+HeaderBytesSlack))
	o.HeadersMax = cmp.Or(o.HeadersMax, 128)
	o.ConnectionsMax = cmp.Or(o.ConnectionsMax, 8192)
	o.AdminConnectionsMax = cmp.Or(o.AdminConnectionsMax, 64)
	o.StreamsMax = cmp.Or(o.StreamsMax, 1024)
	o.ReadHeaderTimeout = cmp.Or(o.ReadHeaderTimeout, 5*time.Second)
	o.BodyTimeout = cmp.Or(o.BodyTimeout, 30*time.Second)
	o.IdleTimeout = cmp.Or(o.IdleTimeout, 2*time.Minute)
	o.SilenceMax = cmp.Or(o.SilenceMax, 40*time.Second)
	memory, least := cmp.Or(o.MemoryLimit, math.MaxInt64), max(16<<20, 10*int64(o.requestBytesMax()))
	o.InflightBytesMax = cmp.Or(o.InflightBytesMax, max(min(256<<20, memory/12), least))
	o.ReceivingBytesMax = cmp.Or(o.ReceivingBytesMax, max(min(64<<20, memory/16), least))
	o.SendingBytesMax = cmp.Or(o.SendingBytesMax, max(min(512<<20, memory/8), least))
	o.MessageBytesMax = cmp.Or(o.MessageBytesMax, max(4<<20, o.requestBytesMax()+MessageBytesSlack))
	o.MessageOperationsMax = cmp.Or(o.MessageOperationsMax, 4096)
	o.PipelineOperationsMax = cmp.Or(o.PipelineOperationsMax, max(8192, o.MessageOperationsMax))
	o.PipelineBytesMax = cmp.Or(o.PipelineBytesMax, max(16<<20, o.MessageBytesMax))
	o.ResponseBytes = cmp.Or(o.ResponseBytes, 1<<20)
	return o
}

func (o *Options) requestBytesMax() int { return o.KeyBytesMax + o.ValueBytesMax }

// ValidateOptions names the first option that is out of bounds. Defaults are applied already.
func ValidateOptions(o *Options) error {
	request := o.requestBytesMax()
	bounds := []struct {
		name          string
		value, lowest int64
	}{
		{"KeyBytesMax", int64(o.KeyBytesMax), 1},
		{"ValueBytesMax", int64(o.ValueBytesMax), 0},
		{"SessionWindow", int64(o.SessionWindow), 1},
		{"HeaderBytesMax", int64(o.HeaderBytesMax), int64(3*o.KeyBytesMax + HeaderBytesSlack)},
		{"HeadersMax", int64(o.HeadersMax), 16},
		{"ConnectionsMax", int64(o.ConnectionsMax), 1},
		{"AdminConnectionsMax", int64(o.AdminConnectionsMax), 1},
		{"StreamsMax", int64(o.StreamsMax), 1},
		{"RequestTimeout", int64(o.RequestTimeout), int64(time.Millisecond)},
		{"ReadHeaderTimeout", int64(o.ReadHeaderTimeout), int64(time.Millisecond)},
		{"BodyTimeout", int64(o.BodyTimeout), int64(time.Millisecond)},
		{"IdleTimeout", int64(o.IdleTimeout), int64(time.Millisecond)},
		{"SilenceMax", int64(o.SilenceMax), int64(SilenceMin)},
		{"RateMax", int64(o.RateMax), 0},
		{"RateBurst", int64(o.RateBurst), 0},
		{"InflightBytesMax", o.InflightBytesMax, int64(request)},
		{"ReceivingBytesMax", o.ReceivingBytesMax, 2 * int64(request)},
		{"SendingBytesMax", o.SendingBytesMax, 2 * int64(request)},
		{"MessageBytesMax", int64(o.MessageBytesMax), int64(request + MessageBytesSlack)},
		{"MessageOperationsMax", int64(o.MessageOperationsMax), 1},
		{"PipelineOperationsMax", int64(o.PipelineOperationsMax), int64(o.MessageOperationsMax)},
		{"PipelineBytesMax", int64(o.PipelineBytesMax), int64(o.MessageBytesMax)},
		{"ResponseBytes", int64(o.ResponseBytes), 1 << 10},
		{"3 MiB - ResponseBytes", 3<<20 - int64(o.ResponseBytes), 0},
	}
	for _, b := range bounds {
		if b.value < b.lowest {
			return fmt.Errorf("server: %s is %d, must be at least %d", b.name, b.value, b.lowest)
		}
	}
	switch o.Writes {
	case WritesAuto, WritesForward, WritesRedirect:
	default:
		return fmt.Errorf("server: Writes is %q, must be %s, %s or %s", o.Writes, WritesAuto, WritesForward, WritesRedirect)
	}
	if o.Backend == nil {
		return fmt.Errorf("server: Backend is required")
	}
	return nil
}
