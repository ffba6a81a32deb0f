package likelihood

import (
	"bytes"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/internal/lib/page/pagetest"
)

func TestPageInABrowser(t *testing.T) {
	c, err := Estimate(t.Context(), drawPlan(), failsSince(23e9, 10), defaultOptions)
	require.NoError(t, err)
	lines := []string{
		"    23.000001  send      n1 MsgAppResp to n2 index 40 term 3 commit 39 entries 0",
		"    23.000002  receive   n2 MsgAppResp from n1",
	}
	var page bytes.Buffer
	require.NoError(t, (&Page{
		Title: "seed 17", Curve: c, Replay: "bin/lockstep sim --seed 17 --trace --until 23.1s", Lines: lines,
	}).Write(&page))
	b := pagetest.Start(t)
	for _, s := range []pagetest.Screen{
		pagetest.Laptop, {Width: 1280, Height: 800, Dark: true}, {Width: 390, Height: 800},
		{Width: 390, Height: 800, Dark: true},
	} {
		t.Run(s.String(), func(t *testing.T) {
			b.Open(t, page.Bytes(), s, "")
			b.FitsAcross()
			b.IsOnFirstScreen("h1")
			b.IsOnFirstScreen(".jump")
			require.EqualValues(t, len(c.Points), b.Number(`document.querySelectorAll("circle").length`))
		})
	}
}
