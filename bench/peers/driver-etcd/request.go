package main

import "unicode/utf8"

// request is one line from the harness. Bytes that are not valid UTF-8 arrive as base64, in the
// field whose name ends in 64.
type request struct {
	Event string
	ID    uint64
	Node  int // the node to send to, from 1; 0 for any
	Kind  string
	Stale bool

	Key     string
	Key64   []byte
	Value   string
	Value64 []byte

	IfExists   *bool   `json:"if_exists"`
	IfRevision *uint64 `json:"if_revision"`

	// These fields are set if Kind is "txn".
	If         []compare
	Then, Else []step
}

func (q *request) key() string   { return q.Key + string(q.Key64) }
func (q *request) value() string { return q.Value + string(q.Value64) }

func (q *request) isConditional() bool { return q.IfExists != nil || q.IfRevision != nil }

// setObserved stores the value that a read returned in the response a.
func setObserved(a map[string]any, value []byte) {
	if utf8.Valid(value) {
		a["observed"] = string(value)
		return
	}
	a["observed64"] = value
}
