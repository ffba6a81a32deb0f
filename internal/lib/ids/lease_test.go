package ids

import (
	"fmt"
	"math"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestLeaseReadings(t *testing.T) {
	for text, want := range map[string][]uint64{
		"7587848943239472601":     {7587848943239472601},
		`"7587848943239472601"`:   {7587848943239472601},
		" 7587848943239472601\r":  {7587848943239472601},
		"694d5765fc71500b":        {0x694d5765fc71500b},
		"694D5765FC71500B":        {0x694d5765fc71500b},
		"94d5765fc71500b":         {0x94d5765fc71500b},
		"0xff":                    {255},
		"010":                     {10},
		"0000000000000007":        {7},
		"0000000000000010":        {16, 10},
		"1234567890123456":        {1234567890123456, 0x1234567890123456},
		"9234567890123456":        {9234567890123456},
		"0x1234567890123456":      {0x1234567890123456},
		fmt.Sprint(math.MaxInt64): {math.MaxInt64},
	} {
		got, err := LeaseReadings(text)
		require.NoError(t, err, text)
		require.Equal(t, want, got, text)
	}
	for _, text := range []string{
		"", " ", `""`, "0", "0x", "0x0", "-5", "+5", "10d", "1e3", "ff", "1_000", "null", `"5`,
		"9223372036854775808", "ffffffffffffffff", "0000000000000000", "7.587848943239473e+18",
	} {
		_, err := ParseLease(text)
		require.ErrorContains(t, err, "is no lease", text)
	}
}

func FuzzEveryPrintedLeaseIsRead(f *testing.F) {
	for _, id := range []uint64{1, 16, 1234567890123456, 0x1234567890123456, math.MaxInt64} {
		f.Add(id)
	}
	f.Fuzz(func(t *testing.T, id uint64) {
		id = max(1, id&math.MaxInt64)
		for _, format := range []string{"%d", `"%d"`, "%#x"} {
			got, err := ParseLease(fmt.Sprintf(format, id))
			require.NoError(t, err)
			require.Equal(t, id, got)
		}
		readings, err := LeaseReadings(fmt.Sprintf("%016x", id))
		require.NoError(t, err)
		require.Contains(t, readings, id)
	})
}
