package kv

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestReleaseGivesTheStateUp(t *testing.T) {
	m, err := New(Options{Shards: 4})
	require.NoError(t, err)
	put := Command{Kind: Put, Key: []byte("k"), Value: []byte("v")}
	_, _, err = m.Apply(1, AppendBatch(nil, BatchID{Node: 1, Epoch: 1, Sequence: 1}, []*Command{&put}), nil)
	require.NoError(t, err)
	m.Freeze(Meta{Index: 1})
	require.False(t, m.Released())
	m.Release()
	m.Release()
	require.True(t, m.Released())
	_, revision, found := m.Get([]byte("k"))
	require.False(t, found)
	require.Equal(t, uint64(1), revision)
	require.Equal(t, uint64(1), m.Applied())
}

// TestCheckerRefusesWhatARestorerRefuses: it takes the same snapshots, with every byte of one
// damaged in turn.
func TestCheckerRefusesWhatARestorerRefuses(t *testing.T) {
	m, err := New(Options{Shards: 4})
	require.NoError(t, err)
	commands := []*Command{{Kind: Put, Key: []byte("long"), Value: make([]byte, ChunkBytes+10)}}
	for i := range 20 {
		commands = append(commands, &Command{Kind: Put, Key: fmt.Append(nil, i), Value: []byte("v")})
	}
	_, _, err = m.Apply(1, AppendBatch(nil, BatchID{Node: 1, Epoch: 1, Sequence: 1}, commands), nil)
	require.NoError(t, err)
	s := m.Freeze(Meta{Index: 1, Term: 3, Cluster: []byte("members")})
	var chunks [][]byte
	for done := false; !done; {
		var chunk []byte
		chunk, done = s.Next(nil)
		chunks = append(chunks, chunk)
	}
	take := func(r *Restorer, err error) (*Machine, Meta, error) {
		require.NoError(t, err)
		for _, chunk := range chunks {
			if err := r.Add(chunk); err != nil {
				return nil, Meta{}, err
			}
		}
		return r.Finish()
	}
	machine, meta, err := take(NewChecker(Options{}))
	require.NoError(t, err)
	require.Nil(t, machine)
	require.Equal(t, s.Meta(), meta)
	for i, chunk := range chunks {
		for at := 0; at < len(chunk); at += 1 + len(chunk)/50 {
			chunk[at] ^= 1
			_, _, want := take(NewRestorer(Options{}))
			_, _, got := take(NewChecker(Options{}))
			require.Error(t, want)
			require.Equal(t, want, got, "byte %d of chunk %d", at, i)
			chunk[at] ^= 1
		}
	}

	chunks = chunks[:len(chunks)-1]
	_, _, err = take(NewChecker(Options{}))
	require.Error(t, err)

}
