package simrt

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestSummarizeKeepsOnlyWhatRepeats(t *testing.T) {
	assert.Empty(t, summarize(""))
	assert.Equal(t, `2 x goroutine [select (durable)]:
main.(*loop).run
	loop.go:12
created by main.start
	main.go:7

`, summarize(`
goroutine 9 [select (durable), 2 minutes, synctest bubble 1]:
main.(*loop).run(0xc000012340, {0x1, 0x2})
	loop.go:12 +0x1a
created by main.start in goroutine 7
	main.go:7 +0x25

goroutine 31 [select (durable), synctest bubble 1]:
main.(*loop).run(0xc000099990, {0x3, 0x4?})
	loop.go:12 +0x1a
created by main.start in goroutine 8
	main.go:7 +0x25
`))
}
