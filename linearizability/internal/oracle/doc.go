// Package oracle tests the linearizability checker against a second reading of its specification.
// Its test files generate small histories, falsify some, and decide each by brute force.
//
// A model wrote the generator and the oracle from docs/format/history.md without seeing the
// checker. To keep them independent, settle a disagreement by that page, and share no code.
// To compare a million histories:
//
//	go test ./linearizability/internal/oracle -run Oracle -v -histories 1000000 -timeout 1h
package oracle
