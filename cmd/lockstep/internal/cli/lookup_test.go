package cli

import (
	"context"
	"net"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstepdb/lockstep/cluster/client"
	"github.com/lockstepdb/lockstep/internal/lib/lookup"
	"github.com/spf13/cobra"
	"github.com/stretchr/testify/require"
)

// withSlowNames runs f with a command whose default timeout is 3 s. Looking up slow.test takes 5 s,
// and no other name exists. It returns what the command has written to stderr.
func withSlowNames(t *testing.T, flags string, f func(*testing.T, *cobra.Command)) string {
	var errs strings.Builder
	defer func() { lookup.Command = lookup.Names{} }()
	synctest.Test(t, func(t *testing.T) {
		lookup.Command = lookup.Names{Resolve: func(_ context.Context, host string) ([]string, error) {
			if host != "slow.test" {
				return nil, &net.DNSError{Name: host, Err: "no such host", IsNotFound: true}
			}
			time.Sleep(5 * time.Second)
			return []string{"127.0.0.1"}, nil
		}}
		c := new(cobra.Command)
		c.SetContext(t.Context())
		c.SetErr(&errs)
		AddClientFlags(c, 3*time.Second)
		c.Flags().Duration("wait", 0, "")
		require.NoError(t, c.ParseFlags(strings.Fields(flags)))
		f(t, c)
		time.Sleep(time.Minute)
	})
	return errs.String()
}

func TestOnlyAGivenTimeoutIncludesTheLookup(t *testing.T) {
	for flags, want := range map[string]struct {
		seconds time.Duration
		reports bool
	}{
		"--endpoint slow.test":              {8, true},
		"--endpoint none.test,slow.test":    {8, true},
		"--endpoint slow.test,127.0.0.1":    {3, false},
		"--endpoint none.test":              {3, false},
		"--endpoint slow.test --timeout 4s": {4, true},
		"--endpoint slow.test --timeout 1s": {1, false},
		"--endpoint slow.test --wait 4s":    {3, true},
	} {
		errs := withSlowNames(t, flags, func(t *testing.T, c *cobra.Command) {
			began := time.Now()
			require.NoError(t, WithClient(c, func(ctx context.Context, _ *client.Client) error {
				<-ctx.Done()
				return nil
			}))
			require.Equal(t, want.seconds*time.Second, time.Since(began), flags)
		})
		require.Equal(t, want.reports, strings.Contains(errs, "waiting for the name servers"), flags)
	}
}

func TestDialTimeout(t *testing.T) {
	for flags, seconds := range map[string]time.Duration{"": 8, "--timeout 3s": 3} {
		withSlowNames(t, flags, func(t *testing.T, c *cobra.Command) {
			began, timeout := time.Now(), NewDialTimeout(c, 3*time.Second)
			_, cancel, err := timeout("none.test:1")
			cancel()
			require.EqualError(t, err, "lookup none.test: no such host")
			ctx, cancel, err := timeout("slow.test:1")
			defer cancel()
			if flags == "" {
				require.NoError(t, err)
			} else {
				require.EqualError(t, err, "lookup slow.test: "+lookup.Unanswered)
			}
			<-ctx.Done()
			require.Equal(t, seconds*time.Second, time.Since(began), flags)
		})
	}
}
