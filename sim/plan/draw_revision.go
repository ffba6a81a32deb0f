package plan

import "slices"

// drawPastReadsAndRequestKeys changes half of the plans: some reads become reads of past revisions
// or compactions, and some writes get a request key and are repeated by other clients.
func (d *generator) drawPastReadsAndRequestKeys() {
	s := d.fork("revisions")
	if s.Below(2) == 0 {
		return
	}
	n := &d.p.Node
	n.HistoryBytes, n.HistoryTime, n.RequestKeys =
		pick(s, 0, 0, 0, 500, 5000), pick(s, 0, 0, 0, second, 5*second), pick(s, 0, 0, 0, 3)
	reads := swarmBag(s, []weight[Action]{{Pages, 4}, {Past, 4}, {Compact, 1}})
	read, keyed, again := pick(s, 2, 4, 8), pick(s, 0, 2, 4), pick(s, 1, 1, 4)
	var more []Operation
	for i := range d.p.Operations {
		o := &d.p.Operations[i]
		switch {
		case o.Target != "":
		case (o.Do == Get || o.Do == GetStale || o.Do == List) && s.Below(read) == 0:
			o.Do, o.Key, o.Node = pick(s, reads...), "", 0
			if o.Do == Pages && s.Below(2) == 0 {
				o.Node = 1 + s.Below(d.p.Nodes)
			}
		case o.Do.isWrite() && keyed > 0 && s.Below(keyed) == 0:
			o.Keyed = true
			if s.Below(again) == 0 {
				more = append(more, Operation{
					At:     o.At + s.duration(0, pick(s, 10*milli, second)),
					Client: 1 + s.Below(d.p.Clients.Count), Do: Again,
				})
			}
		}
	}
	number := len(d.p.Operations)
	for i := range more {
		more[i].At, more[i].Number = min(more[i].At, d.p.Safety), number+1+i
	}
	d.p.Operations = append(d.p.Operations, more...)
	slices.SortStableFunc(d.p.Operations, func(a, b Operation) int { return int(a.At - b.At) })
}
