// Package defects has only tests. Each shows one defect or limit of the unchanged library
// github.com/shrtyk/raft-core v0.1.7, and passes for as long as the library has it. A failure
// after an upgrade suggests that the defect is fixed.
//
// The tests import nothing of Lockstep, so they also run in any other module. They use the
// library's nodes, storage and default settings, with fixed election timeouts, an in-memory network
// and virtual time. Only the tests of its gRPC server use a socket. TestNoOpRace needs -race.
//
// Paths and line numbers in the comments are the library's.
package defects
