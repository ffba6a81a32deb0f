package transport

import (
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"

	"github.com/lockstepdb/lockstep/cluster"
)

// appendAfter returns an append of term that follows index, with one entry or as a commit notice.
func appendAfter(term, index uint64, withEntry bool) *raftpb.Message {
	m := &raftpb.Message{Type: raftpb.MsgApp.Enum(), Term: new(term), Index: new(index), Commit: new(index)}
	if withEntry {
		m.Entries = []*raftpb.Entry{{Term: new(term), Index: new(index + 1), Data: make([]byte, 400)}}
	}
	return m
}

func TestAStalledLinkQueuesAFullWindowOfAppends(t *testing.T) {
	q := newMessageQueue(bulkMessagesMax, bulkBytesMax)
	window := uint64(cluster.Config{}.WithDefaults().InflightMax)
	for i := range window {
		for _, m := range []*raftpb.Message{appendAfter(2, i, true), appendAfter(2, i+1, false)} {
			queued, _ := q.push(m)
			require.True(t, queued)
		}
	}
	index, bytes := uint64(0), 0
	for _, m := range q.queued {
		require.Equal(t, index, m.GetIndex())
		for _, e := range m.GetEntries() {
			index++
			require.Equal(t, index, e.GetIndex())
		}
		require.LessOrEqual(t, cluster.MessageSize(m), mergedBytesMax)
		bytes += cluster.MessageSize(m)
	}
	require.Equal(t, window, index)
	require.Equal(t, window, q.queued[len(q.queued)-1].GetCommit())
	require.Equal(t, bytes, q.queuedBytes())
}

func TestOnlyConsecutiveAppendsOfOneTermAreMerged(t *testing.T) {
	q := newMessageQueue(bulkMessagesMax, bulkBytesMax)
	for i := range uint64(mergeBacklogMin) {
		q.push(appendAfter(2, i, true))
	}
	require.Len(t, q.queued, mergeBacklogMin, "no backlog yet")
	q.push(appendAfter(3, mergeBacklogMin, true))
	q.push(appendAfter(3, mergeBacklogMin, true))
	q.push(appendAfter(3, mergeBacklogMin+2, true))
	require.Len(t, q.queued, mergeBacklogMin+3, "another term, a repetition and a gap")
	q.push(appendAfter(3, mergeBacklogMin+3, true))
	require.Len(t, q.queued, mergeBacklogMin+3)
}
