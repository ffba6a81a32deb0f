package service

import (
	"log/slog"
	"net/netip"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstepdb/lockstep/cluster/server/access"
	_ "github.com/lockstepdb/lockstep/internal/testutil/assertions"
	"github.com/stretchr/testify/require"
)

func TestRepeatedLinesAreLimitedAndCounted(t *testing.T) {
	for name, log := range map[string]func(*RequestLog){
		"denial":  func(l *RequestLog) { l.Denied(Origin{}, FailInvalid) },
		"failure": func(l *RequestLog) { l.Failure(Origin{}, FailNoLeader) },
		"panic":   func(l *RequestLog) { l.Panic("id", OverEtcd, MethodGet, "bug", nil) },
		"other":   func(l *RequestLog) { l.Limited(slog.LevelWarn, "text") },
	} {
		synctest.Test(t, func(t *testing.T) {
			var out strings.Builder
			l := newRequestLog(slog.New(slog.NewTextHandler(&out, nil)), 1, time.Now())
			for range 601 {
				log(l)
				time.Sleep(100 * time.Millisecond)
			}
			require.Equal(t, repeatsPerMinute+1, strings.Count(out.String(), "\n"), name)
			require.Contains(t, out.String(), "suppressed=595\n", name)
			for range 100 {
				log(l)
			}
			l.Failure(Origin{}, FailStopping)
			require.Contains(t, out.String(), "reason=STOPPING", name)
		})
	}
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
		require.Equal(t, repeatsPerMinute, logged(named("noisy"), 1000))
		others := []Origin{named("quiet"), {Address: proxy}, {Address: proxy, Certificate: "new"},
			{Address: proxy, Method: MethodAuthenticate}, {Grant: named("noisy").Grant, Method: MethodWatch}}
		for _, o := range others {
			require.Equal(t, repeatsPerMinute, logged(o, 1000), "%+v", o)
		}
		lines := 0
		for i, address := 0, proxy.Next(); i < 10_000; i, address = i+1, address.Next() {
			lines += logged(Origin{Address: address}, 1)
		}
		require.Equal(t, subjectsMax-3+repeatsPerMinute, lines)
		require.Len(t, l.deniedUnknown.lines, subjectsMax+1)
		require.Equal(t, 1, logged(named("late"), 1), "unknown clients hide none of the list")
		now = now.Add(time.Minute)
	}
}
