package plan

// drawEtcdClients adds clients of etcd's API to one plan in six, and to every plan of the etcd
// profile. Each part of the grammar is in about half of those plans, so that it is dense there.
func (d *generator) drawEtcdClients() {
	s, c, e := d.fork("controllers"), &d.p.Clients, &d.p.Etcd
	if s.Below(6) > 0 && d.p.Profile != "etcd" {
		return
	}
	c.Controllers, c.EtcdWatchers = pick(s, 1, 2, 4), pick(s, 1, 2)
	for _, part := range []*bool{&e.Reads, &e.Writes, &e.Txns, &e.Leases, &e.Locks, &e.Admin} {
		*part = s.Below(2) == 0
	}
	if e.Locks {
		c.Controllers = 4
	}
	// Together the controllers send up to 4, 8 or 16 requests a second.
	e.Pause = Duration(c.Controllers) * pick(s, second, 500*milli, 250*milli)
	if k := &d.p.Node.Knobs; d.p.Profile != "production" && s.Below(2) == 0 {
		// These limits matter only here, so drawKnobs alone would lower them too rarely.
		k.EtcdStreamKeys, k.EtcdUnreservedKeys, k.EtcdFragmentBytes = 2, 2, 200
		if e.Txns {
			k.TxnReadBytes = 256
		}
	}
	if d.p.Profile != "quiet" {
		e.StallPPM, e.RefusalPPM = pick(s, 0, 20_000, 100_000), pick(s, 0, 0, 100_000)
	}
}
