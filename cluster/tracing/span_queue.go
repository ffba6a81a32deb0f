package tracing

import (
	"context"
	"log/slog"
	"os"
	"strconv"
	"sync/atomic"
	"time"

	sdktrace "go.opentelemetry.io/otel/sdk/trace"
)

// failureLogEvery is how often a collector that takes nothing is logged.
const failureLogEvery = 30 * time.Second

// outbox is the SDK's batching processor with accounts: that one drops what exceeds its queue without telling anybody, so nothing is
// given to it that would.
type outbox struct {
	sdktrace.SpanProcessor
	log *slog.Logger
	max int64

	waiting                   atomic.Int64 // ended and not sent, <= max
	exported, failed, dropped atomic.Uint64

	life context.Context // of exports
	cut  context.CancelFunc
}

func newOutbox(exporter sdktrace.SpanExporter, log *slog.Logger) *outbox {
	o := &outbox{log: log, max: sdktrace.DefaultMaxQueueSize}
	if n, err := strconv.Atoi(os.Getenv("OTEL_BSP_MAX_QUEUE_SIZE")); err == nil && n > 0 {
		o.max = int64(n)
	}
	o.life, o.cut = context.WithCancel(context.Background())
	o.SpanProcessor = sdktrace.NewBatchSpanProcessor(&sender{SpanExporter: exporter, outbox: o}, sdktrace.WithMaxQueueSize(int(o.max)))
	return o
}

// OnEnd queues a span or drops it.
func (o *outbox) OnEnd(s sdktrace.ReadOnlySpan) {
	if o.waiting.Add(1) > o.max {
		o.waiting.Add(-1)
		o.dropped.Add(1)
		return
	}
	o.SpanProcessor.OnEnd(s)
}

// sender counts what the exporter sends.
type sender struct {
	sdktrace.SpanExporter
	outbox *outbox
	logged time.Time // when a failure was; exports are never concurrent
}

// ExportSpans returns no error: the SDK would write it to stderr, past the node's log.
func (s *sender) ExportSpans(ctx context.Context, spans []sdktrace.ReadOnlySpan) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	defer context.AfterFunc(s.outbox.life, cancel)()
	err := s.SpanExporter.ExportSpans(ctx, spans)
	s.outbox.waiting.Add(-int64(len(spans)))
	if err == nil {
		s.outbox.exported.Add(uint64(len(spans)))
		return nil
	}
	s.outbox.failed.Add(uint64(len(spans)))
	if time.Since(s.logged) > failureLogEvery {
		s.logged = time.Now()
		s.outbox.log.Warn("traces can't be sent: check tracing.endpoint and the collector", "error", err.Error())
	}
	return nil
}
