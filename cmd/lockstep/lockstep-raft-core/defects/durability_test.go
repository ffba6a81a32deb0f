package defects

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/shrtyk/raft-core/api"
	"github.com/shrtyk/raft-core/storage"
	"github.com/stretchr/testify/require"
)

const (
	appendAB = `Term:1 Entries{Term:1 Cmd:"a"} Entries{Term:1 Cmd:"b"}`
	commitAB = "Term:1 PrevLogIndex:2 PrevLogTerm:1 LeaderCommitIndex:2"
)

// A restarted state machine needs its snapshot. The library counts it as applied, but neither
// delivers it nor calls FSM.Restore (raft/persistence.go:74). Its own tests load the snapshot from
// the Persister; the documentation does not ask an application to do so.
func TestLostSnapshot(t *testing.T) {
	withFollower(func(t *testing.T, n *node) {
		call(t, n.AppendEntries, appendAB)
		n.start()
		call(t, n.AppendEntries, commitAB)
		require.Equal(t, "1:a 2:b", n.apply(), "control: a restart without a snapshot")
		require.NoError(t, n.Snapshot(1, []byte("a")))
		n.start()
		call(t, n.AppendEntries, commitAB)
		require.Equal(t, "2:b", n.apply())
	})(t)
}

// Saves must reach the disk in the order of the changes. The library saves after it has released
// its lock (raft/raft.go:185, raft/rpc.go:129), and saved entries have no index.
func TestReorderedSave(t *testing.T) {
	t.Run("committed entries swap", withLeader(func(t *testing.T, c []*node) {
		c[0].nextSave <- delaySave
		go c[0].Submit([]byte("a"))
		advance(0)
		c[0].write("b")
		advance(time.Second)
		c[0].start()
		advance(time.Second)
		require.Equal(t, "2:b 3:a", c[0].apply())
		require.Equal(t, "2:a 3:b", c[1].apply())
	}, never, never))
	t.Run("older state erases a vote", withFollower(func(t *testing.T, n *node) {
		n.nextSave <- delaySave
		go call(t, n.AppendEntries, "Term:2")
		advance(0)
		require.True(t, call(t, n.RequestVote, "Term:3 CandidateId:1").VoteGranted)
		advance(time.Second)
		n.start()
		require.True(t, call(t, n.RequestVote, "Term:3 CandidateId:2").VoteGranted)
	}))
}

// A follower must save entries before it acknowledges them. A repeated append finds them in memory,
// and succeeds while the first still waits for the storage (raft/rpc.go:148).
func TestEarlyAcknowledgement(t *testing.T) {
	withFollower(func(t *testing.T, n *node) {
		go call(t, n.AppendEntries, appendAB)
		advance(0)
		require.True(t, call(t, n.AppendEntries, appendAB).Success)
		require.Empty(t, n.file("log.wal"))
		advance(time.Second)
		require.NotEmpty(t, n.file("log.wal"), "control: after the first append")
	})(t)
}

// A committed entry must be on a majority of disks. The leader counts itself before its save
// (raft/raft.go:182), and so applies an entry that is on one disk of three.
func TestUnsyncedLeader(t *testing.T) {
	withLeader(func(t *testing.T, c []*node) {
		c[2].isolated.Store(true)
		c[0].nextSave <- delaySave
		go c[0].Submit([]byte("value"))
		await(t, func() bool { return c[0].apply() == "2:value" })
		require.NotContains(t, c[0].file("log.wal"), "value")
		require.Contains(t, c[1].file("log.wal"), "value")
	}, never, never)(t)
}

// SaveStateAndSnapshot must be atomic. It renames three files (storage/wal_storage.go:410-421), and
// a crash before the last leaves the shortened log with its old first index.
func TestShiftedLog(t *testing.T) {
	withFollower(func(t *testing.T, n *node) {
		call(t, n.AppendEntries, appendAB+" LeaderCommitIndex:2")
		require.Equal(t, "1:a 2:b", n.apply())
		old := n.file("metadata.json")
		require.NoError(t, n.Snapshot(1, []byte("a")))
		n.stop()
		require.NoError(t, os.WriteFile(filepath.Join(n.dir, "metadata.json"), []byte(old), 0o600))
		n.start()
		call(t, n.AppendEntries, appendAB+" LeaderCommitIndex:2")
		require.Equal(t, "1:b 2:b", n.apply())
	})(t)
}

// A record that a crash left incomplete must be cut off. The storage skips it and then appends
// after it (storage/wal_storage.go:262 and 106), so the next start reads new records as its rest.
func TestTornTail(t *testing.T) {
	tearAndAppend := func(t *testing.T, n *node, tornCommand string) {
		call(t, n.AppendEntries, `Term:1 Entries{Term:1 Cmd:"`+tornCommand+`"}`)
		n.stop()
		require.NoError(t, os.Truncate(filepath.Join(n.dir, "log.wal"), 10))
		n.start()
		call(t, n.RequestVote, "Term:2 CandidateId:1")
		require.True(t, call(t, n.AppendEntries, `Term:2 Entries{Term:2 Cmd:"b"}`).Success)
		n.stop()
	}
	t.Run("start fails", withFollower(func(t *testing.T, n *node) {
		tearAndAppend(t, n, "a")
		_, err := storage.NewWALStorage(n.dir, quiet, n.config.Fsync)
		require.ErrorContains(t, err, "crc mismatch")
	}))
	t.Run("acknowledged entry is lost", withFollower(func(t *testing.T, n *node) {
		tearAndAppend(t, n, strings.Repeat("a", 100))
		n.start()
		require.False(t, call(t, n.AppendEntries, "Term:2 PrevLogIndex:1 PrevLogTerm:2").Success)
	}))
}

// A node must save a new term before it replies. It does not if the term arrives with a snapshot
// that it already has (raft/rpc.go:181-189). After a restart it follows a deposed leader.
func TestUnsavedTerm(t *testing.T) {
	withFollower(func(t *testing.T, n *node) {
		const snapshot, after = ` LastIncludedIndex:1 LastIncludedTerm:1 Data:"a"`, " PrevLogIndex:1 PrevLogTerm:1"
		const deposed = `Term:1 Entries{Term:1 Cmd:"old"}` + after
		call(t, n.InstallSnapshot, "Term:1"+snapshot)
		call(t, n.InstallSnapshot, "Term:2"+snapshot)
		require.True(t, call(t, n.AppendEntries, `Term:2 Entries{Term:2 Cmd:"new"}`+after).Success)
		require.False(t, call(t, n.AppendEntries, deposed).Success, "control: before the restart")
		n.start()
		require.True(t, call(t, n.AppendEntries, deposed).Success)
		require.NotContains(t, n.file("log.wal"), "new")
	})(t)
}

// A node must not act on state that it could not save or load.
func TestIgnoredSaveError(t *testing.T) {
	// A candidate wins although its term and its vote are not saved (raft/election.go:21).
	t.Run("election", inBubble(func(t *testing.T) {
		n := startCluster(t, early, never, never)[0]
		n.nextSave <- failSave
		await(t, n.leads)
		require.NoFileExists(t, filepath.Join(n.dir, "metadata.json"))
		require.Empty(t, n.Errors())
	}))
	// A voter stops, but its handler still grants the unsaved vote (raft/rpc.go:21-23).
	t.Run("vote", withFollower(func(t *testing.T, n *node) {
		require.NoError(t, os.RemoveAll(n.dir))
		require.True(t, call(t, n.RequestVote, "Term:2 CandidateId:1").VoteGranted)
		require.Len(t, n.Errors(), 1)
	}))
	// Submit reports that the command was not accepted, but keeps it (raft/raft.go:199).
	t.Run("submit", withLeader(func(t *testing.T, c []*node) {
		c[0].nextSave <- failSave
		require.False(t, c[0].Submit([]byte("a")).IsLeader)
		advance(time.Second)
		require.Equal(t, "2:a", c[1].apply())
	}, never, never))
	// Undecodable state counts as empty (raft/persistence.go:63). That needs a custom Persister.
	t.Run("undecodable state", withFollower(func(t *testing.T, n *node) {
		n.stop()
		n.build(undecodable{n.open()})
		require.NoError(t, n.Start())
		term, _ := n.State()
		require.Zero(t, term)
	}))
}

type undecodable struct{ api.Persister }

func (undecodable) ReadRaftState() ([]byte, error) { return []byte{0xff}, nil }
