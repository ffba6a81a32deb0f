package service

import (
	"net/netip"
	"testing"
	"time"

	"github.com/lockstepdb/lockstep/cluster/server/access"
	"github.com/stretchr/testify/require"
)

func TestWarningsAreLimited(t *testing.T) {
	l := newRequestLog(nil, 1, time.Time{})
	second := time.Unix(100, 0)
	for range warningsPerSecond {
		_, ok := l.admit(second)
		require.True(t, ok)
	}
	for range 3 {
		_, ok := l.admit(second)
		require.False(t, ok)
	}
	suppressed, ok := l.admit(second.Add(time.Second))
	require.True(t, ok)
	require.Equal(t, 3, suppressed)
}

func TestRepeatedDenialsHideNoOthers(t *testing.T) {
	l, now := newRequestLog(nil, 1, time.Time{}), time.Unix(100, 0)
	logged := func(o Origin, times int) (lines int) {
		for range times {
			if _, ok := l.admitDenial(o, now); ok {
				lines++
			}
		}
		return lines
	}
	named := func(name string) Origin { return Origin{Grant: &access.Grant{Name: name}} }
	proxy := netip.MustParseAddr("192.0.2.1")
	for range 2 {
		require.Equal(t, 1+warningsPerSecond, logged(named("noisy"), 1000))
		others := []Origin{named("quiet"), {Address: proxy}, {Address: proxy, Certificate: "new"},
			{Address: proxy, Method: MethodAuthenticate}}
		for _, o := range others {
			require.Equal(t, 1, logged(o, 1000), "%+v", o)
		}
		lines := 0
		for i, address := 0, proxy.Next(); i < 10_000; i, address = i+1, address.Next() {
			lines += logged(Origin{Address: address}, 1)
		}
		require.Equal(t, recentClientsMax-3, lines)
		require.Len(t, l.deniedUnknown.clients, recentClientsMax)
		require.Equal(t, 1, logged(named("late"), 1), "unknown clients hide none of the list")
		now = now.Add(time.Second)
	}
}
