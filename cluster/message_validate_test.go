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
