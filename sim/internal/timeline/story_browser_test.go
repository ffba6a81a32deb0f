package timeline

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/internal/lib/page/pagetest"
	_ "github.com/lockstepdb/lockstep/internal/testutil/assertions"
)

func pageStory(t *testing.T, b tab) {
	in := staleRead()
	for _, screen := range []pagetest.Screen{pagetest.Laptop, {Width: 390, Height: 844}} {
		b.open(t, in, screen, "")
		b.FitsAcross()
		b.IsOnFirstScreen("#story")
		require.NotContains(t, b.Text(`document.body.innerText`), "attempt 1", "the trace is folded")
		opening := b.length()
		for n, s := range Story(in) {
			require.Contains(t, b.Text(`document.body.innerText`), s.Text)
			b.Click(fmt.Sprintf("#story li:nth-child(%d) button", n+1))
			require.Equal(t, n+1, b.attribute("sentence"))
			require.Equal(t, s.Events[0], b.attribute("current"))
			require.Less(t, b.attribute("from"), int(s.At))
			require.Greater(t, b.attribute("to"), int(s.At))
		}
		require.Less(t, b.length(), opening)
		b.Click("#story li:last-child button")
		require.Equal(t, opening, b.length())
		b.Click("#unfold")
		require.Contains(t, b.Text(`document.body.innerText`), "attempt 1")
	}
}

// recordCovered makes the page list in window.covered each text of the lanes over which it draws a
// rectangle, a circle or another text. The lanes are drawn on a hidden canvas and on #canvas.
const recordCovered = `
	window.covered = []; window.texts = [];
	const context = CanvasRenderingContext2D.prototype, lanes = document.querySelector("#canvas");
	const hook = (name, act) => {
		const draw = context[name];
		context[name] = function (...a) { if (this.canvas.height === lanes.height) act(this, ...a); draw.apply(this, a); };
	};
	const cover = (x0, y0, x1, y1) => covered.push(...texts.filter(t => t.x0 < x1 && x0 < t.x1 && t.y0 < y1 && y0 < t.y1).map(t => t.text));
	hook("clearRect", () => { texts = []; });
	hook("fillRect", (g, x, y, wide, high) => x > 0 && cover(x, y, x + wide, y + high));
	hook("arc", (g, x, y, r) => cover(x - r, y - r, x + r, y + r));
	hook("fillText", (g, text, x, y) => {
		if (x < 84) return; // the name of a lane; marks are clipped there
		const wide = g.measureText(text).width, x0 = g.textAlign === "center" ? x - wide / 2 : x;
		cover(x0, y - 6, x0 + wide, y - 1);
		texts.push({text, x0, x1: x0 + wide, y0: y - 6, y1: y - 1});
	})`

func pageLabels(t *testing.T, b tab, run *Input) {
	busy := *run
	for _, in := range []*Input{staleRead(), failingAt(&busy, 15_000)} {
		b.open(t, in, pagetest.Laptop, "")
		b.Frame(recordCovered)
		for _, button := range []string{"#zoom-out", "#story li:nth-child(3) button", "#unfold", "#zoom-out"} {
			b.Click(button)
			require.Positive(t, b.Number(`texts.length`))
			require.Empty(t, b.Text(`covered.join(" | ")`), "after %s", button)
		}
	}
}
