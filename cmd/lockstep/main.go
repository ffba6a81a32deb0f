// Command lockstep is the entire product in one binary: a node (serve), a local cluster (up), the
// client commands, and the tools for testing. `lockstep help` lists the commands, and `lockstep
// help exit-codes` explains their exit codes.
//
// Package commands has the list of commands. Each command is implemented, with its flags and help,
// in a package below internal:
//   - kv has `kv` and `lease`.
//   - admin has `status`, `member`, `transfer-leader`, `backup`, `restore`, `export`, `wal`,
//     `token` and `healthcheck`. Package etcddb reads and writes etcd's files for it.
//   - up has `up` and `down`, and build has `version`.
//   - bench, certs, chaos, check, config, lock, serve and sim each have the command of that name.
//
// Package cli has what the commands share. The scripts in testdata/script test the command line.
package main

//go:generate go test -run TestCommandReference -update

import "github.com/lockstepdb/lockstep/cmd/lockstep/internal/commands"

func main() { commands.Main() }
