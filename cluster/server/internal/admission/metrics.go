package admission

import "github.com/prometheus/client_golang/prometheus"

// Collector exports the metrics of budgets and quotas. A budget's key in the map is the label value
// of its metrics.
type Collector map[string]interface{ Usage() Usage }

func budgetMetric(name, help string) *prometheus.Desc {
	return prometheus.NewDesc(name, help, []string{"budget"}, nil)
}

var (
	limitMetric   = budgetMetric("lockstep_budget_limit_bytes", "Size of a memory budget for requests or responses.")
	usedMetric    = budgetMetric("lockstep_budget_used_bytes", "Bytes of a memory budget that clients hold.")
	waitingMetric = budgetMetric("lockstep_budget_waiting", "Requests or responses that wait for a memory budget.")
	evictedMetric = budgetMetric("lockstep_budget_evictions_total",
		"Streams ended because their clients were too slow.")
)

// Describe implements prometheus.Collector.
func (c Collector) Describe(out chan<- *prometheus.Desc) { prometheus.DescribeByCollect(c, out) }

// Collect implements prometheus.Collector.
func (c Collector) Collect(out chan<- prometheus.Metric) {
	for name, b := range c {
		u := b.Usage()
		out <- prometheus.MustNewConstMetric(limitMetric, prometheus.GaugeValue, float64(u.Limit), name)
		out <- prometheus.MustNewConstMetric(usedMetric, prometheus.GaugeValue, float64(u.Bytes), name)
		out <- prometheus.MustNewConstMetric(waitingMetric, prometheus.GaugeValue, float64(u.Waiting), name)
		out <- prometheus.MustNewConstMetric(evictedMetric, prometheus.CounterValue, float64(u.Evictions), name)
	}
}
