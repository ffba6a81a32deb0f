package workloads

import (
	"bytes"
	"context"
	"crypto/tls"
	"errors"
	"time"
)

// runCertificates replaces the certificates of running nodes. After the faults, each of a node's
// ports must present the newest one.
func (c *Clients) runCertificates(ctx context.Context) {
	s := c.Security
	for range 3 {
		pause(ctx, 6*time.Second)
		node := c.anyNode()
		s.mu.Lock()
		err := s.issue(node)
		s.mu.Unlock()
		if err != nil {
			panic(err)
		}
		c.Logf("node %d has a new certificate", node)
	}
	<-ctx.Done()
	for i, a := range c.addresses(anonymous) {
		address := pick(a.HTTP, a.GRPC, a.Etcd)
		a.TLS.NextProtos = []string{"h2"}
		c.eventually("reload", address+" lacks its newest certificate", func(ctx context.Context) error {
			conn, err := (&tls.Dialer{Config: a.TLS}).DialContext(ctx, "tcp", address)
			if err != nil {
				return err
			}
			defer conn.Close()
			s.mu.Lock()
			defer s.mu.Unlock()
			if !bytes.Equal(conn.(*tls.Conn).ConnectionState().PeerCertificates[0].Raw, s.newest[i+1]) {
				return errors.New("it presents an older one")
			}
			return nil
		})
	}
}
