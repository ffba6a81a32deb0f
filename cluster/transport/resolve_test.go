package transport

import (
	"context"
	"errors"
	"net"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/internal/lib/lookup"
)

// slowNames makes each lookup of e wait for an answer on the channel. nil means no such name.
func slowNames(e *endpoint) chan<- []string {
	answers := make(chan []string, 1)
	e.resolve = func(ctx context.Context, host string) ([]string, error) {
		select {
		case ips := <-answers:
			if ips == nil {
				return nil, &net.DNSError{Name: host, Err: "no such host", IsNotFound: true}
			}
			return ips, nil
		case <-ctx.Done():
			return nil, &net.DNSError{Name: host, Err: "i/o timeout", IsTimeout: true}
		}
	}
	return answers
}

// Only one lookup is ever answered. The test ends during another.
func TestLinksConnectDespiteSlowLookups(t *testing.T) {
	t.Parallel()
	a, b := newEndpoint(t, 1), newEndpoint(t, 2)
	answers := slowNames(a)
	ip, port, _ := net.SplitHostPort(b.address)
	address := "b.test:" + port
	a.SetPeers(map[uint64]string{2: address})
	_, err := a.Meet(t.Context(), 2, address)
	require.EqualError(t, err, "lookup b.test: "+lookup.Unanswered)

	answers <- []string{ip}
	for connects := range uint64(2) {
		for _, k := range []LinkKind{Control, Bulk, Forward} {
			eventually(t, "the link connects", func() bool { return a.stats(2, k).Connects > connects })
		}
		a.peer(2).reset()
	}
	_, err = a.Meet(t.Context(), 2, address)
	require.NoError(t, err)
}

func TestTheLastAddressOfAName(t *testing.T) {
	t.Parallel()
	const old, moved = "10.0.0.1", "10.0.0.2"
	refusal := &Refusal{Code: RefusedRemoved}
	refuse := func(context.Context) error { return refusal }
	hang := func(ctx context.Context) error { <-ctx.Done(); return ctx.Err() }
	for what, c := range map[string]struct {
		atOld  func(context.Context) error
		answer []string // arrives while the old address is being dialled
		err    string
	}{
		"another node has it":    {refuse, []string{moved}, ""},
		"its machine is gone":    {hang, []string{moved}, ""},
		"a refusal is confirmed": {refuse, []string{old}, refusal.Error()},
		"the name is gone":       {refuse, nil, "lookup b.test: no such host; at the last address: " + refusal.Error()},
	} {
		t.Run(what, func(t *testing.T) {
			t.Parallel()
			a := newEndpoint(t, 1)
			answers := slowNames(a)
			answers <- []string{old}
			require.NoError(t, a.resolveAndDial(t.Context(), "b.test:1", func(_ context.Context, to target) error {
				require.Equal(t, target{"b.test:1", old + ":1"}, to)
				return nil
			}))
			err := a.resolveAndDial(t.Context(), "b.test:1", func(ctx context.Context, to target) error {
				if to.resolved == moved+":1" {
					return nil
				}
				answers <- c.answer
				return c.atOld(ctx)
			})
			if c.err == "" {
				require.NoError(t, err)
				return
			}
			require.EqualError(t, err, c.err)
			require.Equal(t, c.answer != nil, errors.Is(err, refusal))
		})
	}
}

func TestANameWithSeveralAddresses(t *testing.T) {
	t.Parallel()
	a := newEndpoint(t, 1)
	a.resolve = func(context.Context, string) ([]string, error) { return []string{"fd00::1", "10.0.0.1"}, nil }
	var dialled []string
	for range 2 {
		require.NoError(t, a.resolveAndDial(t.Context(), "b.test:1", func(_ context.Context, to target) error {
			if dialled = append(dialled, to.resolved); to.resolved != "10.0.0.1:1" {
				return errHandshakeTimeout
			}
			return nil
		}))
	}
	require.Equal(t, []string{"[fd00::1]:1", "10.0.0.1:1", "10.0.0.1:1"}, dialled)
}
