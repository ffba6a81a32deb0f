package kv

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
)

func keyed(c *Command, key string) *Command {
	c.RequestKey = []byte(key)
	return c
}

// version2Limits returns the default limits without those that state version 3 added.
func version2Limits() Limits {
	return new(DefaultLimits()).upTo(2)
}

func TestVersion1RefusesWhatItDoesNotHave(t *testing.T) {
	m := newMachine(t, Options{})
	before := m.StateHash()
	limits := DefaultLimits()
	for _, c := range []*Command{
		transaction(opPut("k")), keyed(put("k", "v"), "r"), {Kind: Compact, Revision: 1},
		{Kind: SetLimits, Limits: &limits},
	} {
		require.Equal(t, Result{Status: NeedsUpgrade}, apply(t, m, c))
	}
	applyTimed(t, m, 1000)
	m.applied.Store(0)
	require.Equal(t, before, m.StateHash(), "nor does time pass")
	require.EqualValues(t, 1, m.Version())
	require.Zero(t, m.Limits())
}

func TestTheFirstUpgradeCounts(t *testing.T) {
	first, second := version2Limits(), version2Limits()
	second.TxnOperations = 1
	m, _ := newVersion2Machine(t, Options{}, first)
	require.Equal(t, OK, apply(t, m, &Command{Kind: Upgrade, Limits: &second}).Status)
	require.Equal(t, first, m.Limits())
	require.Equal(t, OK, apply(t, m, transaction(opPut("a"), opPut("b"))).Status)
	require.Equal(t, OK, apply(t, m, &Command{Kind: SetLimits, Limits: &second}).Status)
	require.Equal(t, second, m.Limits())
	require.Equal(t, Invalid, apply(t, m, transaction(opPut("a"), opPut("b"))).Status)
	require.Equal(t, Invalid, apply(t, m, &Command{Kind: SetLimits, Limits: &Limits{}}).Status)
}

func TestLogTime(t *testing.T) {
	m := newMachine(t, Options{})
	applyTimed(t, m, 500)
	limits := DefaultLimits()
	applyTimed(t, m, 700, &Command{Kind: Upgrade, Limits: &limits})
	require.Zero(t, m.LogTime(), "it starts with version 2")
	applyTimed(t, m, 700)
	applyTimed(t, m, 2000, put("k", "v"))
	require.EqualValues(t, 2700, m.LogTime())
	require.Panics(t, func() { AppendTimedBatch(nil, BatchID{}, 2001, nil) })
}

func TestARequestKeyTakesEffectOnce(t *testing.T) {
	limits := DefaultLimits()
	limits.RequestKeys, limits.RequestKeyMillis = 2, 1000
	m, _ := newVersion2Machine(t, Options{}, limits)
	first := apply(t, m, keyed(put("k", "v"), "1"))
	require.Equal(t, Result{Revision: 1, CreateRevision: 1, ModRevision: 1, Version: 1}, first)
	apply(t, m, put("k", "w"))
	first.Replayed = true
	require.Equal(t, first, apply(t, m, keyed(put("k", "v"), "1")))
	require.Equal(t, Result{Status: RequestKeyReused, Revision: 2}, apply(t, m, keyed(put("k", "x"), "1")))
	require.Equal(t, Result{Status: RequestKeyReused, Revision: 2}, apply(t, m, keyed(transaction(opPut("k")), "1")))

	failed := keyed(put("k", "x").when(MustNotExist), "2")
	require.Equal(t, ConditionFailed, applyTimed(t, m, 999, failed)[0].Status)
	apply(t, m, remove("k"))
	require.Equal(t, ConditionFailed, apply(t, m, failed).Status, "also what it was refused for is the first result")

	third := keyed(put("k", "x"), "3")
	require.Equal(t, Result{Status: RequestKeysFull, Revision: 3}, apply(t, m, third), "none is dropped early")
	require.True(t, apply(t, m, keyed(put("k", "v"), "1")).Replayed, "known ones still get their result")
	require.Equal(t, OK, applyTimed(t, m, 1, third)[0].Status, "the first one is 1,000 ms old")
	require.False(t, applyTimed(t, m, 999, keyed(put("k", "v"), "1"))[0].Replayed)
	require.Equal(t, 2, m.RequestKeys())
}

// Request keys are found by their numbers over many blocks, and all of them go.
func TestManyRequestKeys(t *testing.T) {
	limits := DefaultLimits()
	limits.RequestKeyMillis = 3000
	m, _ := newVersion2Machine(t, Options{}, limits)
	for i := range 10 {
		var commands []*Command
		for j := range 700 {
			commands = append(commands, keyed(put("k", fmt.Sprint(i)), fmt.Sprint(i, "/", j)))
		}
		for _, r := range applyTimed(t, m, 1000, commands...) {
			require.False(t, r.Replayed)
		}
		for _, r := range applyTimed(t, m, 0, commands...) {
			require.True(t, r.Replayed)
		}
		require.LessOrEqual(t, m.requests.count(), uint64(2100))
	}
	applyTimed(t, m, 2000)
	for range 3 {
		applyTimed(t, m, 1000)
	}
	require.Zero(t, m.requests.count())
	require.Nil(t, m.requests.byKey)
	apply(t, m, keyed(put("k", "v"), "last"))
	require.True(t, apply(t, m, keyed(put("k", "v"), "last")).Replayed)
}

func TestCompact(t *testing.T) {
	m, _ := newVersion2Machine(t, Options{}, Limits{TxnOperations: 1})
	apply(t, m, put("k", "v"))
	apply(t, m, put("k", "w"))
	require.Equal(t, Result{Status: FutureRevision, Revision: 2}, apply(t, m, &Command{Kind: Compact, Revision: 3}))
	require.Equal(t, Result{Revision: 2}, apply(t, m, &Command{Kind: Compact, Revision: 2}))
	require.Equal(t, Result{Status: Compacted, Revision: 2}, apply(t, m, &Command{Kind: Compact, Revision: 1}))
	require.EqualValues(t, 2, m.Compacted())
}

// What a snapshot keeps of the settings makes the same state again, also while the writer
// continues.
func TestSettingsSurviveASnapshot(t *testing.T) {
	limits := DefaultLimits()
	limits.RequestKeyMillis = 3000
	m, _ := newVersion2Machine(t, Options{}, limits)
	var commands []*Command
	for i := range 700 {
		commands = append(commands, keyed(put("k", fmt.Sprint(i)), fmt.Sprint("key ", i)))
	}
	applyTimed(t, m, 1000, commands...)
	applyTimed(t, m, 2000, keyed(transaction(opPut("k"), opDelete("a", "b")), "txn"),
		keyed(put("k", "v").when(MustNotExist), "failed"))
	digest := func(m *Machine) uint64 {
		var d digest
		d.start()
		m.settingsDigest(&d)
		return d.hash.Sum64()
	}
	want, capture := digest(m), m.captureSettings()
	for range 5 {
		applyTimed(t, m, 1000, keyed(put("k", "v"), fmt.Sprint(m.LogTime())))
	}
	require.NotEqual(t, want, digest(m))

	restored := newMachine(t, Options{})
	count, _, why := restored.restoreSettings(&cursor{data: capture.appendSettings(nil)}, 2)
	require.Empty(t, why)
	require.EqualValues(t, 702, count)
	var payload []byte
	for capture.requests.count() > 0 {
		chunk := capture.appendRequests(nil, 4096)
		require.LessOrEqual(t, len(chunk), 4096)
		payload = append(payload, chunk...)
	}
	c := &cursor{data: payload}
	for ; count > 0; count-- {
		require.Empty(t, restored.restoreRequest(c, m.Revision()))
	}
	require.Empty(t, c.rest())
	require.Equal(t, want, digest(restored))

	for name, damage := range map[string]func(b []byte) []byte{
		"cut off":       func(b []byte) []byte { return b[:len(b)-1] },
		"twice":         func(b []byte) []byte { return payload[:len("key 0")+requestOverheadBytes] },
		"empty":         func(b []byte) []byte { return append([]byte{0}, b[2:]...) },
		"later":         func(b []byte) []byte { b[2+7] = 1; return b },
		"unknown flags": func(b []byte) []byte { b[len(b)-1] = 4; return b },
		"status":        func(b []byte) []byte { b[len(b)-2] = 9; return b },
	} {
		good := appendOutcome(append([]byte{1, 'n'}, 0xb8, 0x0b, 0, 0, 0, 0, 0, 0), &storedResult{})
		require.NotEmpty(t, restored.restoreRequest(&cursor{data: damage(good)}, 1), name)
	}
	good := appendOutcome(append([]byte{1, 'n'}, 0xb8, 0x0b, 0, 0, 0, 0, 0, 0), &storedResult{})
	require.Empty(t, restored.restoreRequest(&cursor{data: good}, 1))
}
