// Package protoclash lets one binary contain both Raft libraries. Each registers a file called
// raft.proto, at which protobuf panics before main. Their messages have different names.
// The exception must stay out of the binary lockstep, so this binary has its own module.
//
// Of the packages whose imports are initialized, Go initializes the first by import path. This one
// imports only os, which both libraries need too, and its path sorts before theirs.
package protoclash

import "os"

const policy = "GOLANG_PROTOBUF_REGISTRATION_CONFLICT"

var before, wasSet = os.LookupEnv(policy)

func init() { os.Setenv(policy, "ignore") }

// Restore ends the exception. A package that imports both libraries calls it from its init.
func Restore() {
	if wasSet {
		os.Setenv(policy, before)
	} else {
		os.Unsetenv(policy)
	}
}
