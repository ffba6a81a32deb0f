package workloads

import (
	"errors"
	"sync"

	"github.com/lockstepdb/lockstep/sim/nodes/internal/simrt"
)

const programs = 3

// program is a process with a client of each API. The workloads of watches, leases and locks share
// these, so their requests are mixed on the same connections.
type program struct {
	process       simrt.Process
	caller        string
	native        goClient
	http          *httpClient
	etcd, gateway *etcdClient
}

// openPrograms returns new programs. The first may use all keys.
func (c *Clients) openPrograms() (all []*program) {
	for i := range programs {
		p := &program{process: c.newProcess(true), caller: pick(Admin, Admin, tenant)}
		if i == 0 {
			p.caller = Admin
		}
		leave := enter(p.process)
		c.connect(p)
		leave()
		all = append(all, p)
	}
	return all
}

// connect gives a program its clients, each of which connects when it is first used.
func (c *Clients) connect(p *program) *program {
	a := c.addresses(p.caller)
	p.native, p.http = c.openGo(p.caller), newHTTPClient(a)
	p.etcd, p.gateway = newEtcdClient(a, false), newEtcdClient(a, true)
	return p
}

func (p *program) Close() error {
	return errors.Join(p.native.Close(), p.http.Close(), p.etcd.Close(), p.gateway.Close())
}

// inPrograms runs f in each program concurrently, and waits for them.
func (c *Clients) inPrograms(f func(i int, p *program)) {
	var running sync.WaitGroup
	for i, p := range c.programs {
		running.Go(func() {
			simrt.Enter(p.process)
			f(i, p)
		})
	}
	running.Wait()
}
