package host

import (
	"os"
	"os/exec"
	"runtime"
	"testing"

	"github.com/lockstepdb/lockstep/internal/lib/scancredit"
	"github.com/prometheus/client_golang/prometheus"
	"github.com/stretchr/testify/require"
)

func TestScanCreditCountsNeitherInMetricsNorAgainstTheMemoryLimit(t *testing.T) {
	const childVariable = "TEST_SCAN_CREDIT"
	if os.Getenv(childVariable) == "" { // the credit would stay in the heap of the other tests
		child := exec.Command(os.Args[0], "-test.run=^"+t.Name()+"$")
		child.Env = append(os.Environ(), childVariable+"=1")
		out, err := child.CombinedOutput()
		require.NoError(t, err, "%s", out)
		return
	}
	registry := prometheus.NewPedanticRegistry()
	registry.MustRegister(newGoCollector())
	measure := func() map[string]float64 {
		runtime.GC()
		e, _ := new(heapSampler).sample()
		all := map[string]float64{"retained": float64(e.Index)}
		families, err := registry.Gather()
		require.NoError(t, err)
		for _, f := range families {
			all[f.GetName()] = f.Metric[0].GetGauge().GetValue()
		}
		return all
	}
	before := measure()
	scancredit.Reserve(8 << 30)
	after := measure()
	for _, name := range []string{
		"retained", "go_memstats_alloc_bytes", "go_memstats_heap_alloc_bytes", "go_memstats_heap_inuse_bytes",
		"go_memstats_heap_sys_bytes", "go_memstats_sys_bytes",
	} {
		require.Positive(t, after[name], name)
		require.InDelta(t, before[name], after[name], scancredit.BytesMax/2, name)
	}
}
