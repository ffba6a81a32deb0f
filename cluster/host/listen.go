package host

import (
	"fmt"
	"net"
	"time"

	"github.com/lockstepdb/lockstep/internal/lib/lookup"
)

// listenSetting is the setting of a listen address, and the place of its listener.
type listenSetting struct {
	name, address string
	at            *net.Listener
}

func (l *Listeners) settings(c *Config) []listenSetting {
	return []listenSetting{
		{"http-address", c.HTTPAddress, &l.HTTP}, {"grpc-address", c.GRPCAddress, &l.GRPC},
		{"peer-address", c.PeerAddress, &l.Peer}, {"admin-address", c.AdminAddress, &l.Admin},
		{"etcd-address", c.EtcdAddress, &l.Etcd},
	}
}

// listen binds each configured address for which no listener is given. bind is net.Listen. Each
// name is looked up only once, because that takes 5 s if a name server is down.
func listen(c *Config, d Dependencies, bind func(network, address string) (net.Listener, error)) (Listeners, error) {
	l := d.Listeners
	resolved := map[string]string{} // the IP address of each name
	for _, s := range l.settings(c) {
		if *s.at != nil || s.address == "" {
			continue
		}
		address := s.address
		name, port, _ := net.SplitHostPort(address)
		if ip, ok := resolved[name]; ok {
			address = net.JoinHostPort(ip, port)
		}
		slow := time.AfterFunc(lookup.QuietTime, func() {
			if d.Logger != nil && lookup.HasName(address) {
				d.Logger.Warn("lookup "+name+": "+lookup.Unanswered, "node", c.Node, "setting", s.name)
			}
		})
		bound, err := bind("tcp", address)
		slow.Stop()
		if err != nil {
			l.close()
			return Listeners{}, fmt.Errorf("%s: %w", s.name, err)
		}
		*s.at = bound
		if lookup.HasName(address) {
			resolved[name], _, _ = net.SplitHostPort(bound.Addr().String())
		}
	}
	return l, nil
}

func (l Listeners) close() {
	for _, s := range []net.Listener{l.HTTP, l.GRPC, l.Peer, l.Admin, l.Etcd} {
		if s != nil {
			s.Close()
		}
	}
}
