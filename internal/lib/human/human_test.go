package human

import (
	"math"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestTexts(t *testing.T) {
	for n, want := range map[int64]string{
		0: "0", 999: "999", 1000: "1,000", -1000: "-1,000", -999: "-999", 1234567: "1,234,567",
		math.MinInt64: "-9,223,372,036,854,775,808",
	} {
		require.Equal(t, want, Thousands(n))
	}
	require.Equal(t, "18,446,744,073,709,551,615", Thousands(uint64(math.MaxUint64)))
	for d, want := range map[time.Duration]string{
		1234567: "1.23ms", 123456: "123µs", 1234: "1.2µs", 12345678900: "12.3s", 0: "0s",
	} {
		require.Equal(t, want, Span(d))
	}
	require.Equal(t, "a\ufffdb\ufffd\ufffd", Clean("a\nb\u202e\xff"))
}
