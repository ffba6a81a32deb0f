package cluster

import (
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"
)

func TestAnAppendWithDecreasingTermsIsInvalid(t *testing.T) {
	isValid := func(logTerm uint64, terms ...uint64) bool {
		m := &raftpb.Message{
			Type: raftpb.MsgApp.Enum(), From: new(uint64(2)), To: new(uint64(1)),
			Term: new(uint64(5)), Index: new(uint64(10)), LogTerm: new(logTerm),
		}
		for i, term := range terms {
			m.Entries = append(m.Entries, &raftpb.Entry{Index: new(uint64(11 + i)), Term: new(term)})
		}
		return isValidMessage(m, 1)
	}
	require.True(t, isValid(3, 3, 4, 4))
	require.False(t, isValid(3, 2), "below the term of the entry before the append")
	require.False(t, isValid(3, 4, 3), "within the append")
}

// Nodes of ba2f9cc3 know these types, first bytes and links, and plans name raft's types.
func TestKindsKeepTheirBytesAndLinks(t *testing.T) {
	links := map[Link][]string{}
	for number := range raftpb.MsgForgetLeader + 1 {
		if k := KindOf(&raftpb.Message{Type: number.Enum()}); k != MsgUnknown {
			require.Equal(t, number.String(), k.String())
			require.False(t, k.IsOwn())
			links[k.Link()] = append(links[k.Link()], k.String())
		}
	}
	require.Equal(t, []string{"MsgApp", "MsgAppResp"}, links[BulkLink])
	require.Equal(t, []string{"MsgSnap"}, links[SnapshotLink])
	require.Len(t, links[ControlLink], 9)

	for first := range 256 {
		m := &raftpb.Message{
			Type: raftpb.MessageType(13).Enum(), From: new(uint64(2)), To: new(uint64(1)), Context: []byte{byte(first)},
		}
		want, isKnown := map[int]MessageKind{1: MsgHealth, 2: MsgProgress}[first]
		require.Equal(t, want, KindOf(m))
		require.Equal(t, isKnown, want.IsOwn() && want.Link() == ControlLink)
		require.Equal(t, isKnown, isValidMessage(m, 1), "a later release's kind is dropped")
	}
}
