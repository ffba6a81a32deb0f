package shell

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/lockstepdb/lockstep/chaos/driver"
	"github.com/stretchr/testify/require"
)

// run starts a command as package cluster does, and returns its output and its process ID.
func run(t *testing.T, c Command, p driver.Place) (string, int) {
	line, environ := c.Line(p)
	child := exec.Command(line[0], line[1:]...)
	child.Env = environ
	out, err := child.CombinedOutput()
	require.NoError(t, err, "%s", out)
	return strings.TrimSpace(string(out)), child.Process.Pid
}

func TestACommandIsToldWhereToRun(t *testing.T) {
	p := driver.Place{ID: 2, Dir: filepath.Join(t.TempDir(), "a b"), Listen: driver.Addresses{HTTP: "l:1", Peer: "l:2"},
		Public: driver.Addresses{HTTP: "p:1", Peer: "p:2"},
		Founders: []driver.Founder{
			{ID: 1, Public: driver.Addresses{HTTP: "q:1", Peer: "q:2"}},
			{ID: 2, Public: driver.Addresses{HTTP: "p:1", Peer: "p:2"}},
		}}
	out, _ := run(t,
		`printf '%s\n' $NODE "$DIR" $LISTEN $PEER_LISTEN $ADDRESS $PEER_ADDRESS $ADDRESSES $PEERS $ADDRESS_1 $PEER_ADDRESS_2`, p)
	require.Equal(t, strings.Join([]string{
		"2", p.Dir, "l:1", "l:2", "p:1", "p:2", "1=q:1,2=p:1", "1=q:2,2=p:2", "q:1", "p:2",
	}, "\n"), out)
	require.DirExists(t, p.Dir)
}

// The store replaces the shell's process, whatever the command begins with.
func TestTheStoreTakesTheShellsPlace(t *testing.T) {
	self := filepath.Join(t.TempDir(), "self")
	require.NoError(t, os.WriteFile(self, []byte("#!/bin/sh\necho $$ $WORD\n"), 0o755))
	for _, c := range []string{self, "WORD=x " + self, "cd / && exec " + self} {
		out, pid := run(t, Command(c), driver.Place{Dir: t.TempDir()})
		require.Equal(t, fmt.Sprint(pid), strings.Fields(out)[0], c)
	}
}
