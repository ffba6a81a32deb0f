package human

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestWrap(t *testing.T) {
	require.Empty(t, Wrap(" \n", 10, 2))
	require.Equal(t, []string{"one two", "three"}, Wrap("one two\nthree", 10, 2))
	require.Equal(t, []string{"one two", "three…"}, Wrap("one two three fourteen", 10, 2))
}
