// Command lockstep-raft-core is lockstep with github.com/shrtyk/raft-core as its Raft library. It
// is experimental; see docs/raft-core.md.
//
// It is a module of its own, so that lockstep neither needs that library to build, nor contains the
// exception of package protoclash.
package main

import (
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/commands"
	_ "github.com/lockstepdb/lockstep/cmd/lockstep/lockstep-raft-core/raftcore"
)

func main() { commands.Main() }
