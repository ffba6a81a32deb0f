package main

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

const summary = `{"metrics":{"http_reqs":{"count":2990,"rate":581.3},
"http_req_duration{operation:put}":{"med":12.5,"p(90)":55.6,"p(99)":160,"thresholds":{"p(99)<50":true}},
"http_req_duration{operation:get}":{"med":10.8,"p(90)":40.1,"p(99)":134},
"http_req_duration{operation:delete}":{"med":10.1,"p(90)":36.7,"p(99)":138}}}`

func TestTheDistanceOfTheTools(t *testing.T) {
	k6, err := parseK6([]byte(summary))
	require.NoError(t, err)
	require.InEpsilon(t, 581.3, k6.rate, .001)
	require.Equal(t, 12500*time.Microsecond, k6.latencies["put"][0])
	require.Zero(t, maxDeviation([]measurement{k6}, []measurement{k6}))

	slower, err := parseK6([]byte(summary))
	require.NoError(t, err)
	slower.latencies["get"][2] = 201 * time.Millisecond
	require.InEpsilon(t, .5, maxDeviation([]measurement{k6}, []measurement{slower}), .001)
	require.InEpsilon(t, .25, maxDeviation([]measurement{k6}, []measurement{k6, slower}), .001,
		"the median of two runs")

	_, err = parseK6([]byte(`{"metrics":{}}`))
	require.ErrorContains(t, err, "has no rate of http_reqs")
}
