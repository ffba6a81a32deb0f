package lookup

import (
	"context"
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
	for _, address := range []string{"10.0.0.1:1", "[::1]:1", "[fe80::1%eth0]:1", ":1", "no port"} {
		require.Nil(t, NameOf(address, nil), address)
		require.NoError(t, NameOf(address, nil).Slow())
	}
}

func TestASlowLookupOutlastsItsCallers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, s := t.Context(), &server{delay: 25 * time.Second, ips: []string{"10.0.0.1"}}
		name := NameOf("a.test:1", s.resolve)
		require.Nil(t, name.Start(ctx).Fallback(ctx))
		for range 12 {
			_, err := name.Start(ctx).Wait(ctx, 2*time.Second)
			require.EqualError(t, err, "lookup a.test: "+Unanswered)
			require.Equal(t, err, name.Slow())
		}
		ips, err := name.Start(ctx).Wait(ctx, 2*time.Second)
		require.NoError(t, err)
		require.Equal(t, s.ips, ips)
		require.Equal(t, 1, s.asked)
		require.NoError(t, name.Slow())
	})
}

func TestWhenTheLastAddressIsUsed(t *testing.T) {
	old, moved := []string{"10.0.0.1"}, []string{"10.0.0.2"}
	missing := &net.DNSError{Name: "a.test", Err: "no such host", IsNotFound: true}
	for what, c := range map[string]struct {
		next           server
		fallback, then []string // of the next lookup, and of a slow one after it
	}{
		"quick answer":   {server{ips: moved}, nil, moved},
		"slow answer":    {server{ips: moved, delay: 5 * time.Second}, old, moved},
		"no answer":      {server{delay: time.Hour}, old, old},
		"server failure": {server{err: &net.DNSError{Err: "server misbehaving"}}, old, old},
		"no such name":   {server{err: missing}, nil, nil},
	} {
		synctest.Test(t, func(t *testing.T) {
			ctx, s := t.Context(), &server{ips: old}
			name := NameOf("a.test:1", s.resolve)
			require.Nil(t, name.Start(ctx).Fallback(ctx), what)
			*s = c.next
			l, began := name.Start(ctx), time.Now()
			require.Equal(t, c.fallback, l.Fallback(ctx), what)
			_, failure := l.Wait(ctx, time.Hour)
			require.Equal(t, min(s.delay, Timeout), time.Since(began), what)
			s.delay = time.Hour
			require.Equal(t, c.then, name.Start(ctx).Fallback(ctx), what)
			if failure != nil {
				require.Equal(t, failure, name.Slow(), what)
			}
		})
	}
}
