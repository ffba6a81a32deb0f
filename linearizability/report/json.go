package report

import (
	"encoding/json"
	"io"
	"strconv"
	"unicode/utf8"

	"github.com/lockstepdb/lockstep/linearizability/history"
	"github.com/lockstepdb/lockstep/linearizability/verdict"
)

// Schema names the version of the JSON document. Within a version, fields may be added, but none is
// removed or changes its meaning.
const Schema = "lockstep-check/1"

// JSON writes the results for all histories as one document, which docs/format/check-report.md
// specifies.
func JSON(w io.Writer, all []Checked) error {
	if err := validateAll(all); err != nil {
		return err
	}
	d := document{Schema: Schema, Verdict: verdict.Linearizable, Histories: []historyReport{}}
	if len(all) == 0 {
		d.Verdict = verdict.Undecided
	}
	for _, c := range all {
		d.Verdict = d.Verdict.Worse(c.verdict())
		d.Histories = append(d.Histories, reportOf(c))
	}
	e := json.NewEncoder(w)
	e.SetIndent("", "  ")
	return e.Encode(d)
}

// document is the root of the JSON report.
type document struct {
	Schema    string          `json:"schema"`
	Verdict   verdict.Verdict `json:"verdict"`
	Histories []historyReport `json:"histories"`
}

// historyReport is the result for one history.
type historyReport struct {
	File   string `json:"file"`
	Format string `json:"format,omitempty"`
	Store  string `json:"store,omitempty"`
	Run    string `json:"run,omitempty"`
	// Seed is a string, because a JSON number (a double) can't hold every 64-bit seed.
	Seed           string                `json:"seed,omitempty"`
	Started        string                `json:"started,omitempty"`
	Revisions      string                `json:"revisions"`
	Torn           bool                  `json:"torn"`
	Untimed        bool                  `json:"untimed,omitempty"`
	Command        string                `json:"command,omitempty"`
	DurationNS     int64                 `json:"duration_ns"`
	Verdict        verdict.Verdict       `json:"verdict"`
	Reason         string                `json:"reason,omitempty"`
	Operations     int                   `json:"operations"`
	Checked        int                   `json:"checked"`
	Porcupine      verdict.Confirmation  `json:"porcupine,omitempty"`
	Confirmed      int                   `json:"confirmed"`
	Unchecked      []uncheckedCount      `json:"unchecked"`
	KeyCount       int                   `json:"key_count"`
	KeysByVerdict  keysByVerdict         `json:"keys_by_verdict"`
	KeysByTier     keysByTier            `json:"keys_by_tier"`
	Contradictions []contradictionReport `json:"contradictions"`
	Keys           []keyReport           `json:"keys"`
}

// keysByVerdict counts the keys of a history by verdict.
type keysByVerdict struct {
	Linearizable int `json:"linearizable"`
	Violation    int `json:"violation"`
	Undecided    int `json:"undecided"`
}

// keysByTier counts the keys of a history by the checking algorithm (tier) that reached their
// verdict.
type keysByTier struct {
	Witness   int `json:"witness"`
	Zones     int `json:"zones"`
	Search    int `json:"search"`
	None      int `json:"none"`
	Porcupine int `json:"porcupine,omitempty"`
}

// keyReport is the result for one key. Key64 replaces Key if the key is not valid UTF-8.
type keyReport struct {
	Key           *string              `json:"key,omitempty"`
	Key64         []byte               `json:"key64,omitempty"`
	Verdict       verdict.Verdict      `json:"verdict"`
	Tier          string               `json:"tier"`
	Porcupine     verdict.Confirmation `json:"porcupine,omitempty"`
	Operations    int                  `json:"operations"`
	Steps         int64                `json:"steps"`
	Reason        string               `json:"reason,omitempty"`
	Contradiction *contradictionReport `json:"contradiction,omitempty"`
	Order         []int32              `json:"order,omitempty"`
	PartialOrders [][]int32            `json:"partial_orders,omitempty"`
}

// contradictionReport is a verdict.Contradiction with its operations spelled out.
type contradictionReport struct {
	Kind       verdict.Kind      `json:"kind"`
	Sentence   string            `json:"sentence"`
	Operations []operationReport `json:"operations"`
	Stuck      *verdict.Stuck    `json:"stuck,omitempty"`
}

// operationReport is an operation with the field names of docs/format/history.md, plus its index
// and descriptions.
type operationReport struct {
	Index       int32   `json:"index"`
	Line        int32   `json:"line,omitempty"`
	Client      int32   `json:"client"`
	ClientName  string  `json:"client_name"`
	Call        string  `json:"call"`
	Result      string  `json:"result"`
	InvokeNS    int64   `json:"invoke_ns"`
	ReturnNS    *int64  `json:"return_ns"` // null: it never returned
	Kind        string  `json:"kind"`
	Outcome     string  `json:"outcome"`
	Stale       bool    `json:"stale,omitempty"`
	Key         *string `json:"key,omitempty"`
	Key64       []byte  `json:"key64,omitempty"`
	Value       *string `json:"value,omitempty"`
	Value64     []byte  `json:"value64,omitempty"`
	IfExists    *bool   `json:"if_exists,omitempty"`
	IfValue     any     `json:"if_value,omitempty"` // a string, or null for an absent key
	IfValue64   []byte  `json:"if_value64,omitempty"`
	IfRevision  *uint64 `json:"if_revision,omitempty"`
	Observed    any     `json:"observed,omitempty"` // a string, or null for an absent key
	Observed64  []byte  `json:"observed64,omitempty"`
	Existed     *bool   `json:"existed,omitempty"`
	Revision    uint64  `json:"revision,omitempty"`
	KeyRevision uint64  `json:"key_revision,omitempty"`
}

func reportOf(c Checked) historyReport {
	o, n := c.History.Origin, c.counts()
	r := historyReport{
		File: c.History.Origin.File, Format: o.Format, Store: o.Store, Run: o.Command, Started: o.Started,
		Revisions: revisionsName(o.Revisions), Torn: o.Torn, Untimed: o.Untimed, Command: c.Command,
		DurationNS: c.Nanoseconds, Verdict: c.verdict(), Reason: c.reason(), Operations: c.Result.Operations,
		Checked: c.Result.Checked, Unchecked: uncheckedOf(c), KeyCount: n.keys, Contradictions: []contradictionReport{},
		Keys: []keyReport{}, Porcupine: c.Result.Porcupine, Confirmed: c.Result.Confirmed,
		KeysByVerdict: keysByVerdict{
			n.verdicts[verdict.Linearizable], n.verdicts[verdict.Violation], n.verdicts[verdict.Undecided],
		},
		KeysByTier: keysByTier{
			n.tiers[verdict.Witness], n.tiers[verdict.Zones], n.tiers[verdict.Search], n.tiers[verdict.NoTier],
			n.tiers[verdict.Porcupine],
		},
	}
	if o.HasSeed {
		r.Seed = strconv.FormatUint(o.Seed, 10)
	}
	for i := range c.Result.Contradictions {
		r.Contradictions = append(r.Contradictions, contradictionOf(c.History, &c.Result.Contradictions[i]))
	}
	for i := range c.Result.Keys {
		r.Keys = append(r.Keys, keyOf(c.History, &c.Result.Keys[i]))
	}
	return r
}

func keyOf(h *history.History, k *verdict.KeyResult) keyReport {
	r := keyReport{Verdict: k.Verdict, Tier: k.Tier.String(), Operations: k.Operations, Steps: k.Steps,
		Reason: k.Reason, Order: k.Order, PartialOrders: k.Partial, Porcupine: k.Porcupine}
	r.Key, r.Key64 = textOf(k.Key)
	if k.Contradiction != nil {
		x := contradictionOf(h, k.Contradiction)
		r.Contradiction = &x
	}
	return r
}

func contradictionOf(h *history.History, x *verdict.Contradiction) contradictionReport {
	r := contradictionReport{Kind: x.Kind, Sentence: x.Sentence, Operations: []operationReport{}, Stuck: x.Stuck}
	for _, i := range x.Operations {
		r.Operations = append(r.Operations, operationOf(h, i))
	}
	return r
}

func operationOf(h *history.History, i int32) operationReport {
	o := &h.Operations[i]
	r := operationReport{
		Index: i, Line: o.Line, Client: o.Client, ClientName: h.ClientName(o.Client), Call: h.Call(o),
		Result: o.Result(), InvokeNS: o.Invoke, Kind: kindName(o.Kind), Outcome: outcomeName(o.Outcome), Stale: o.Stale,
		Revision: o.Revision, KeyRevision: o.KeyRevision,
	}
	if o.Return != history.Forever {
		r.ReturnNS = &o.Return
	}
	r.Key, r.Key64 = textOf(o.Key)
	if o.Kind == history.Put || o.Kind == history.Append {
		r.Value, r.Value64 = textOf(o.Value.Data)
	}
	if observesValue(o) {
		r.Observed, r.Observed64 = valueOf(o.Observed)
	}
	if o.Existed != history.NotSaid {
		r.Existed = new(o.Existed == history.Yes)
	}
	r.condition(o.Condition)
	return r
}

func (r *operationReport) condition(c history.Condition) {
	switch c.Kind {
	case history.MustNotExist:
		r.IfExists = new(false)
	case history.MustExist:
		r.IfExists = new(true)
	case history.ValueEquals:
		r.IfValue, r.IfValue64 = valueOf(c.Value)
	case history.RevisionEquals:
		r.IfRevision = &c.Revision
	}
}

// observesValue reports whether the result of an operation has the value that the key held.
func observesValue(o *history.Operation) bool {
	return o.Kind == history.Get && o.Outcome == history.Done || o.Outcome == history.ConditionFailed && o.HasObserved
}

// valueOf returns v for one of two JSON fields: as text if it is valid UTF-8, and otherwise as
// bytes, which JSON encodes in base64. An absent value becomes null.
func valueOf(v history.Value) (text any, bytes []byte) {
	if !v.Present {
		return json.RawMessage("null"), nil
	}
	if s, bytes := textOf(v.Data); s == nil {
		return nil, bytes
	}
	return v.Data, nil
}

// textOf returns s for one of two JSON fields: as text if it is valid UTF-8, and otherwise as
// bytes, which JSON encodes in base64.
func textOf(s string) (*string, []byte) {
	if utf8.ValidString(s) {
		return &s, nil
	}
	return nil, []byte(s)
}

func kindName(k history.Kind) string {
	names := [...]string{history.Get: "get", history.Put: "put", history.Delete: "delete", history.Append: "append",
		history.Transact: "transaction", history.Acquire: "acquire", history.Release: "release"}
	if k == 0 || int(k) >= len(names) {
		return "unknown"
	}
	return names[k]
}

func outcomeName(o history.Outcome) string {
	names := [...]string{
		history.Unknown: "unknown", history.Done: "done", history.ConditionFailed: "condition-failed",
		history.Refused: "refused",
	}
	if int(o) >= len(names) {
		return "unknown"
	}
	return names[o]
}

func revisionsName(r history.Revisions) string {
	return [...]string{history.NoRevisions: "none", history.Hints: "hints", history.Contract: "contract"}[r]
}
