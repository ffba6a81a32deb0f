package kv

import (
	"encoding/hex"
	"fmt"
	"strconv"
	"unicode/utf8"

	"github.com/lockstepdb/lockstep/internal/lib/quote"
	"github.com/spf13/cobra"
)

// truncateValue formats a value for a table, with the function `text`. A long value is cut, and
// followed by its length.
func truncateValue(value []byte, text func([]byte) string) string {
	end := 0
	for range tableValueRunes {
		_, size := utf8.DecodeRune(value[end:])
		end += size
	}
	if end == len(value) {
		return text(value)
	}
	return fmt.Sprintf("%s… (%d bytes)", text(value[:end]), len(value))
}

// formatLeaseID formats a lease id as a string, because JSON numbers lose precision above 2^53. It
// returns "" for 0, which means no lease.
func formatLeaseID(lease uint64) string {
	if lease == 0 {
		return ""
	}
	return strconv.FormatUint(lease, 10)
}

func formatKeyCount(n uint64) string {
	if n == 1 {
		return "1 key"
	}
	return fmt.Sprintf("%d keys", n)
}

// bytesFormatter returns the function that turns keys and values into text: hexadecimal with --hex,
// and otherwise quoted where necessary.
func bytesFormatter(c *cobra.Command) func([]byte) string {
	if wantsHex(c) {
		return hex.EncodeToString
	}
	return quote.Text
}
