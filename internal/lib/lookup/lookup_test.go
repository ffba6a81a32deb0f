package lookup

import (
	"context"
	"errors"
	"net"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
)

// server is a name server that answers after a delay.
type server struct {
	delay time.Duration
	ips   []string
	err   error
	asked int
}

func (s *server) resolve(ctx context.Context, host string) ([]string, error) {
	s.asked++
	select {
	case <-time.After(s.delay):
		return s.ips, s.err
	case <-ctx.Done():
		return nil, &net.DNSError{Name: host, Err: "i/o timeout", IsTimeout: true}
	}
}

func TestAnAddressWithoutAName(t *testing.T) {
	for _, address := range []string{"10.0.0.1:1", "[::1]:1", "[fe80::1%eth0]:1", ":1", "no port", "unix:/run/a"} {
		require.False(t, HasName(address), address)
	}
}

func TestASlowLookupOutlastsItsCallers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, s := t.Context(), &server{delay: 25 * time.Second, ips: []string{"10.0.0.1"}}
		names := &Names{Resolve: s.resolve, Lifetime: ctx}
		for range 12 {
			_, err := names.Start("a.test:1").Wait(ctx, 2*time.Second)
			require.EqualError(t, err, "lookup a.test: "+Unanswered)
			require.Equal(t, err, names.Err("a.test:1"))
		}
		for range 2 { // the second call reuses the result
			ips, err := names.Start("a.test:1").Wait(ctx, 2*time.Second)
			require.NoError(t, err)
			require.Equal(t, s.ips, ips)
		}
		require.Equal(t, 1, s.asked)
		require.NoError(t, names.Err("a.test:1"))
	})
}

func TestWhenTheLastAddressIsUsed(t *testing.T) {
	old, moved := []string{"10.0.0.1"}, []string{"10.0.0.2"}
	missing := &net.DNSError{Name: "a.test", Err: "no such host", IsNotFound: true}
	for what, c := range map[string]struct {
		next        server
		first, then []string // from the next lookup, and from a slow one after it
		confirmed   string   // what becomes of a refusal at the first addresses
	}{
		"quick answer":   {server{ips: moved}, moved, moved, "refused"},
		"slow answer":    {server{ips: old, delay: 5 * time.Second}, old, old, "refused"},
		"slow move":      {server{ips: moved, delay: 5 * time.Second}, old, moved, "has moved; at the last address"},
		"no answer":      {server{delay: time.Hour}, old, old, "i/o timeout; at the last address"},
		"server failure": {server{err: &net.DNSError{Err: "misbehaving"}}, old, old, "misbehaving; at the last"},
		"no such name":   {server{err: missing}, nil, nil, "no such host"},
	} {
		synctest.Test(t, func(t *testing.T) {
			ctx, s := t.Context(), &server{ips: old}
			names := &Names{Resolve: s.resolve, Lifetime: ctx}
			addresses := func() []string {
				time.Sleep(slowAfter)
				ips, _ := names.Start("a.test:1").Addresses(ctx)
				return ips
			}
			require.Equal(t, old, addresses(), what)
			*s = c.next
			require.Equal(t, c.first, addresses(), what)
			l, refusal := names.Start("a.test:1"), errors.New("refused")
			err := l.Confirm(ctx, time.Hour, refusal)
			require.ErrorContains(t, err, c.confirmed, what)
			require.Equal(t, c.confirmed == "refused", errors.Is(err, refusal), what)
			s.delay = time.Hour
			require.Equal(t, c.then, addresses(), what)
		})
	}
}

func TestANameWithoutAddressesIsAnError(t *testing.T) {
	names := Names{Resolve: new(server).resolve}
	_, err := names.Dial(t.Context(), "a.test:1", 0)
	require.EqualError(t, err, "lookup a.test: the name has no address")
	require.Empty(t, Advice(err), "the name servers have answered")
}
