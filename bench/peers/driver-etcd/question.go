package main

import "unicode/utf8"

// question is a line that is read. Text that is not UTF-8 comes in base64, in the field whose name ends in 64.
type question struct {
	Event string
	ID    uint64
	Node  int // whom to ask, from 1; 0: any
	Kind  string
	Stale bool

	Key     string
	Key64   []byte
	Value   string
	Value64 []byte

	IfExists   *bool   `json:"if_exists"`
	IfRevision *uint64 `json:"if_revision"`

	// Of a txn.
	If         []compare
	Then, Else []step
}

func (q *question) key() string   { return q.Key + string(q.Key64) }
func (q *question) value() string { return q.Value + string(q.Value64) }

func (q *question) isConditional() bool { return q.IfExists != nil || q.IfRevision != nil }

// observe puts a value into an answer.
func observe(a map[string]any, value []byte) {
	if utf8.Valid(value) {
		a["observed"] = string(value)
		return
	}
	a["observed64"] = value
}
