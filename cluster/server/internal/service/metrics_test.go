package service

import (
	"testing"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/stretchr/testify/require"
)

func TestMetricsAreRegisteredOnce(t *testing.T) {
	r := prometheus.NewRegistry()
	_, err := NewMetrics(r)
	require.NoError(t, err)
	_, err = NewMetrics(r)
	require.Error(t, err)
}
