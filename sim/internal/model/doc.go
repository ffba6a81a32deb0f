// Package model is the simulator's reference model of the state machine in package kv.
//
// Start with Store: initialize it with Init, give it each committed entry with Apply, and compare
// a node's state with Diff and a node's replies with the methods of CommandRecord. A Store keeps
// every version of every key, so it can be compared with a node at any earlier log index.
//
// The model implements docs/format/command.md a second time, with plain maps and slices and with
// no regard for speed. Of package kv it uses only the types, the codec and the validation of
// commands. It must share no other logic with kv, because a shared bug would go unnoticed.
package model
