package plan

// controllers draws clients of etcd's API. It has a stream of its own: the rest of a seed's plan stays as it was.
func (d *draw) controllers() {
	s := &draw{Stream: NewStream(d.p.Seed, "controllers", 0), p: d.p}
	if s.Below(6) > 0 && d.p.Profile != "etcd" {
		return
	}
	d.p.Clients.Controllers, d.p.Clients.EtcdWatchers = one(s, 1, 2, 4), one(s, 1, 3)
}
