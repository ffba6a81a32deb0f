package kv

import (
	"bytes"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// Disk space is planned by the estimate: it is never too small, and not much too large.
func TestTheEstimateOfASnapshot(t *testing.T) {
	const (
		n         = 1000
		headBytes = 1024 // header, settings and trailer
	)
	long := strings.Repeat("k", 120)
	for name, commands := range map[string]func(i int) []*Command{
		"keys":         func(i int) []*Command { return []*Command{put(fmt.Sprint(long, i), long)} },
		"large writes": func(int) []*Command { return []*Command{put("k", strings.Repeat(long, 20))} },
		"small writes": func(int) []*Command { return []*Command{put("k", "v")} },
		"deletes":      func(int) []*Command { return []*Command{put(long, ""), remove(long)} },
		"compacted": func(i int) []*Command {
			return []*Command{put("k", long), {Kind: Compact, Revision: uint64(i + 1)}}
		},
		"leases": func(i int) []*Command {
			return []*Command{{Kind: GrantLease, Lease: uint64(i + 1), TTLMillis: 60_000}}
		},
		"request keys": func(i int) []*Command {
			return []*Command{keyed(remove("k"), fmt.Sprint(long, i))}
		},
		"sessions": func(i int) []*Command {
			all := []*Command{{Kind: OpenSession, Nonce: [NonceBytes]byte{byte(i), byte(i >> 8), 1}}}
			for sequence := range uint64(4) {
				all = append(all, remove("k").in(uint64(i+1), sequence+1, 0))
			}
			return all
		},
	} {
		t.Run(name, func(t *testing.T) {
			m, limits := newMachine(t, Options{SessionsMax: n / 2}), DefaultLimits()
			apply(t, m, &Command{Kind: Upgrade, Version: 3, Limits: &limits})
			for i := range n {
				for _, c := range commands(i) {
					apply(t, m, c)
				}
			}
			chunks := snapshotOf(m, "")
			restored, _ := restore(t, chunks, m.Options())
			written := int64(len(bytes.Join(chunks, nil)))
			for _, estimate := range []int64{m.SnapshotBytes(), restored.SnapshotBytes()} {
				require.GreaterOrEqual(t, estimate+headBytes, written)
				require.LessOrEqual(t, estimate, written*5/4)
			}
		})
	}
}

func TestASnapshotWithoutHistory(t *testing.T) {
	m := sampleHistory(t)
	want, _ := restore(t, snapshotOf(m, ""), Options{})
	want.compact(want.Revision())
	floor := m.Compacted()

	s := m.FreezeWithoutHistory(Meta{Index: m.Applied(), Term: 1})
	require.Less(t, s.Bytes(), m.SnapshotBytes())
	for _, c := range []*Command{put("a", "later"), put("c", "later"), remove("b"), put("z", "new")} {
		apply(t, m, c)
	}
	got, _ := restore(t, chunksOf(s), Options{})
	m.Thaw()
	require.Equal(t, want.StateHash(), got.StateHash())
	require.Equal(t, floor, m.Compacted(), "the machine keeps its own")
}
