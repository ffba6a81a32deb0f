package statuspage

import (
	"maps"
	"math"
	"slices"
	"time"

	dto "github.com/prometheus/client_model/go"
)

// Distribution is a latency histogram: it maps the upper bound of each bucket, in seconds, to a
// count. It is read from the Prometheus native histograms that the server keeps anyway, so a
// request is not measured twice. Their buckets grow by about 10%.
type Distribution map[float64]uint64

// Include adds the counts of a native histogram.
func (d Distribution) Include(h *dto.Histogram) {
	d.add(0, h.GetZeroCount())
	bucket, n, at := int32(0), int64(0), 0
	for _, span := range h.GetPositiveSpan() {
		bucket += span.GetOffset()
		for range span.GetLength() {
			n += h.GetPositiveDelta()[at] // counts are encoded as deltas to the previous bucket
			d.add(math.Exp2(math.Ldexp(float64(bucket), -int(h.GetSchema()))), uint64(n))
			bucket++
			at++
		}
	}
}

func (d Distribution) add(upperBound float64, n uint64) {
	if n > 0 {
		d[upperBound] += n
	}
}

// Since returns the counts that were added after an earlier state. ok is false if they cannot be
// computed, because a histogram was reset or its buckets were widened. Prometheus does both when a
// histogram would grow too large.
func (d Distribution) Since(before Distribution) (added Distribution, ok bool) {
	added = Distribution{}
	for upperBound := range before {
		if d[upperBound] < before[upperBound] {
			return nil, false
		}
	}
	for upperBound, n := range d {
		added.add(upperBound, n-before[upperBound])
	}
	return added, true
}

// Count returns the total number of operations.
func (d Distribution) Count() (n uint64) {
	for _, one := range d {
		n += one
	}
	return n
}

// Latency returns the median and the 99th percentile.
func (d Distribution) Latency() Latency { return Latency{Half: d.quantile(.5), Most: d.quantile(.99)} }

func (d Distribution) quantile(share float64) time.Duration {
	left := int64(math.Ceil(share * float64(d.Count())))
	for _, upperBound := range slices.Sorted(maps.Keys(d)) {
		if left -= int64(d[upperBound]); left <= 0 {
			return time.Duration(upperBound * float64(time.Second))
		}
	}
	return 0
}
