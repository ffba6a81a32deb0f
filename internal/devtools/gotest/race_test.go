package main

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestARaceIsShortenedToItsAccesses(t *testing.T) {
	const report = `WARNING: DATA RACE
Write at 0x00c00045f890 by goroutine 168:
  library.finish()
      library/stream.go:12 +0x2cd

Previous read at 0x00c00045f890 by goroutine 30:
  client.conclude()
      ` + module + `/client/unary.go:24 +0xa8
  client.begin()
      ` + module + `/client/watch.go:244 +0x4c4

Goroutine 168 (running) created at:
  library.open()
      library/stream.go:5 +0x1dde
`
	require.Equal(t, []string{
		"data race: write at library/stream.go:12",
		"data race: previous read at client/unary.go:24 < client/watch.go:244",
	},
		racingAccesses(slices.Collect(strings.Lines(report+report))))
	require.Empty(t, racingAccesses([]string{"    a_test.go:3: Read at 0x10 failed\n"}))
}
