package plan

// drawEtcdClients adds clients of etcd's API to one plan in six, and to every plan of the etcd
// profile.
func (d *generator) drawEtcdClients() {
	s := d.fork("controllers")
	if s.Below(6) > 0 && d.p.Profile != "etcd" {
		return
	}
	d.p.Clients.Controllers, d.p.Clients.EtcdWatchers = pick(s, 1, 2, 4), pick(s, 1, 3)
}
