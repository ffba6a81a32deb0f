package plan

import (
	"os"
	"regexp"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestThePlansOfTheManualAreValid(t *testing.T) {
	page, err := os.ReadFile("../../docs/simulator-plans.md")
	require.NoError(t, err)
	blocks := regexp.MustCompile("(?s)```yaml\n(.*?)```").FindAllSubmatch(page, -1)
	require.NotEmpty(t, blocks)
	for _, block := range blocks {
		_, err := Decode(block[1])
		require.NoError(t, err, "%s", block[1])
	}
}
