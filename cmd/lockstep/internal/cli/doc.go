// Package cli has what all commands of lockstep share. It imports no command.
//
// A client command calls AddClientFlags, runs its requests in WithClient, reports mistakes in its
// command line with Usagef, and prints with PrintResult.
//
//   - args.go and root.go validate command lines.
//   - client.go connects to a cluster, and outage.go reports while the cluster is unavailable.
//   - errors.go maps errors to exit codes.
//   - output.go prints results, and broken_pipe.go handles a reader of stdout that has exited.
//   - signals.go handles Ctrl-C and other stop signals.
package cli
