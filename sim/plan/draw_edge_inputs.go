package plan

import "strings"

// The limits on keys and values in a simulated run.
const (
	KeyBytesMax   = 1 << 10
	ValueBytesMax = PaddingMax
	valueBytes    = 21 // the longest value without padding
)

// drawEdgeInputs gives one plan in five unusual but legal inputs, inputs at the limits, and some
// just beyond the limits.
func (d *generator) drawEdgeInputs() {
	s := d.fork("oddities")
	if s.Below(5) > 0 {
		return
	}
	s.useEdgeKeys()
	c, n := &d.p.Clients, &d.p.Node
	// Pad few values to the maximum size, or the run takes too long.
	if s.Below(2) == 0 {
		c.Padding, c.PaddingEvery = ValueBytesMax, 50
	}
	if s.Below(2) == 0 {
		c.Empty = 1 + s.Below(len(d.p.Operations))
	}
	c.LeaderReads = s.Below(4) == 0
	n.SessionWindow = pick(s, 0, c.Pipeline)
	// Some plans get a limit on request bytes so tight that it admits the largest write only when
	// no other write is pending.
	n.RequestBytes = pick(s, 0, KeyBytesMax+min(ValueBytesMax, c.Padding+valueBytes))
	n.Pending = pick(s, n.Pending, 1)
}

// useEdgeKeys consistently replaces the keys by unusual ones, and gives some operations a key that
// is too long.
func (d *generator) useEdgeKeys() {
	names := []string{
		strings.Repeat("k", KeyBytesMax), strings.Repeat("k", KeyBytesMax-1), " ", ".", "..", "/", "%2F",
		"a/../b", "k=\"1\"&<b>", "\u00e9\U0001F511", "\\0",
	}
	known := map[string]string{}
	for i := range d.p.Operations {
		o := &d.p.Operations[i]
		if o.Key == "" {
			continue
		}
		if known[o.Key] == "" {
			at := d.Below(len(names))
			known[o.Key] = names[at]
			names = append(names[:at:at], names[at+1:]...)
		}
		o.Key = known[o.Key]
		if d.Below(100) == 0 {
			o.Key = strings.Repeat("x", KeyBytesMax+1)
		}
	}
}
