package statuspage

import (
	"math"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	dto "github.com/prometheus/client_model/go"
	"github.com/stretchr/testify/require"
)

func read(t *testing.T, h prometheus.Histogram) Distribution {
	var out dto.Metric
	require.NoError(t, h.Write(&out))
	d := Distribution{}
	d.Include(out.GetHistogram())
	return d
}

func TestADistributionIsThatOfTheHistogram(t *testing.T) {
	h := prometheus.NewHistogram(prometheus.HistogramOpts{
		NativeHistogramBucketFactor: 1.1, NativeHistogramMaxBucketNumber: 100,
	})
	require.Empty(t, read(t, h))
	require.Zero(t, read(t, h).Latency())
	h.Observe(0)
	for i := range 999 { // 1 ms to 999 ms, with holes between the classes that are far apart
		h.Observe(float64(i+1) / 1000)
	}
	before := read(t, h)
	require.EqualValues(t, 1000, before.Count())
	l := before.Latency()
	require.InEpsilon(t, .5, l.Half.Seconds(), .1)
	require.InEpsilon(t, .99, l.Most.Seconds(), .1)

	for range 10 {
		h.Observe(4e-6)
	}
	added, ok := read(t, h).Since(before)
	require.True(t, ok)
	require.EqualValues(t, 10, added.Count())
	require.InEpsilon(t, 4e-6, added.Latency().Most.Seconds(), .1)
}

// Prometheus makes the classes wider when there are too many, and may begin anew.
func TestWiderClassesAreNoDifference(t *testing.T) {
	h := prometheus.NewHistogram(prometheus.HistogramOpts{
		NativeHistogramBucketFactor: 1.1, NativeHistogramMaxBucketNumber: 10,
	})
	h.Observe(.001)
	h.Observe(.0012)
	before := read(t, h)
	for i := range 40 {
		h.Observe(math.Exp2(float64(-i) / 2))
	}
	after := read(t, h)
	require.EqualValues(t, 42, after.Count())
	_, ok := after.Since(before)
	require.False(t, ok)
	require.Equal(t, time.Second, after.quantile(1))
}
