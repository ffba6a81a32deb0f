package oracle

import (
	"encoding/json"
	"fmt"
	"slices"
)

// encode writes the history as a file, and adds guesses.
func (g *generator) encode() []byte {
	type line struct {
		at   int
		text string
	}
	var lines []line
	add := func(at int, format string, args ...any) {
		lines = append(lines, line{at, fmt.Sprintf(format, args...)})
	}
	for id, o := range g.ops {
		add(o.invoked, `{"event":"invoke","id":%d,"at":%d,"client":%d%s}`, id, o.invoked, g.IntN(4), fields(o.request))
		if o.outcome != "unknown" || !g.omit("return") {
			const format = `{"event":"return","id":%d,"at":%d,"outcome":%q%s}`
			add(o.returned, format, id, o.returned, o.outcome, fields(o.result))
		}
		if o.outcome == "unknown" && o.request.mayWrite() && g.use("guess", 80) {
			add(o.returned, `{"event":"guess","id":%d,"revision":%d}`, id, g.guess(o))
		}
	}
	if !g.use("unsorted-lines", 50) {
		slices.SortStableFunc(lines, func(a, b line) int { return a.at - b.at })
	}
	text := fmt.Appendf(nil, "{%s}\n", fields(g.header)[1:])
	for _, l := range lines {
		text = fmt.Appendln(text, l.text)
	}
	return text
}

// guess returns the revision that the write has if it took effect, or a wrong one.
func (g *generator) guess(o *operation) int {
	if g.use("guess:wrong", 60) {
		return g.otherNumber(g.truth[o].revision, 1)
	}
	return g.truth[o].revision
}

// fields returns the JSON fields of a struct, each after a comma.
func fields(v any) string {
	object, err := json.Marshal(v)
	if err != nil {
		panic(err)
	}
	if string(object) == "{}" {
		return ""
	}
	return "," + string(object[1:len(object)-1])
}
