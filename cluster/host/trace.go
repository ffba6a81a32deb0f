package host

import (
	"context"
	"errors"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/lockstepdb/lockstep/cluster/tracing"
)

// trace turns tracing on, if it is to be on.
func (h *Host) trace(version string) error {
	c := &h.config
	if !c.Tracing.Enabled {
		return nil
	}
	t, err := tracing.New(tracing.Options{Endpoint: c.Tracing.Endpoint, SampleRatio: c.Tracing.SampleRatio,
		Cluster: c.Cluster, Node: c.Node, Version: version, Logger: h.log})
	if err != nil {
		return &ConfigError{Field: "tracing.enabled", Value: true, Text: err.Error()}
	}
	if t != nil {
		h.tracer, h.stages = t, &stages{clock: h.clock}
	}
	return nil
}

// flushTraces sends what is left, within traceFlushMax; after Abort nothing.
func (h *Host) flushTraces() {
	ctx, cancel := context.WithTimeout(context.Background(), traceFlushMax)
	defer cancel()
	if errors.Is(context.Cause(h.life), ErrAborted) {
		cancel()
	}
	if err := h.tracer.Close(ctx); err != nil {
		h.log.Warn("the last traces were not sent", "error", err.Error())
	}
}

func traceGauge() gauge {
	return gauge{name: "trace_spans_total", help: "Spans of traced requests (exported, failed, dropped).", kind: prometheus.CounterValue,
		labels: []string{"result"}, read: func(r *reading) []sample {
			exported, failed, dropped := r.host.tracer.Spans()
			return []sample{{float64(exported), []string{"exported"}}, {float64(failed), []string{"failed"}}, {float64(dropped), []string{"dropped"}}}
		}}
}
