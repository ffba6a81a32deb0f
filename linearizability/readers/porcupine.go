package readers

import (
	"bufio"
	"math"

	"github.com/lockstepdb/lockstep/linearizability/history"
)

// readPorcupine reads the kv files of porcupine's tests:
//
//	{:process 0, :type :invoke, :f :append, :key "3", :value "x 0 1 y"}
//
// The functions are get, put and append, keys and values are strings, there are no times, and a key
// that was never written reads as the empty string. These files use only :invoke and :ok; :fail and
// :info are interpreted as in Jepsen.
func readPorcupine(r *bufio.Reader, o Options) (*history.History, error) {
	k := porcupineReader{newOperationBuilder()}
	if _, err := readEvents(r, k.addEvent); err != nil {
		return nil, err
	}
	if len(k.operations) == 0 {
		return nil, failAt(0, "there is no operation in it")
	}
	return &history.History{
		Origin: history.Origin{
			Format: "porcupine-kv", File: o.File, Revisions: history.NoRevisions, Initial: history.Of(""),
			Untimed: true,
		},
		Operations: k.operations,
	}, nil
}

// porcupineReader builds operations from events that have a :key.
type porcupineReader struct{ operationBuilder }

// porcupineKinds maps the format's :f to a kind of operation.
var porcupineKinds = map[string]history.Kind{"get": history.Get, "put": history.Put, "append": history.Append}

// addEvent processes the next event.
func (k *porcupineReader) addEvent(e *event) error {
	kind, known := porcupineKinds[e.f]
	switch {
	case e.line > math.MaxInt32:
		return failAt(0, "more than %d lines", math.MaxInt32)
	case e.nemesis:
		return failAt(e.line, ":process is :nemesis, where a number was expected")
	case !known:
		return failAt(e.line, ":f is :%s, which is none of :get, :put, :append", e.f)
	case e.key == nil || e.key.kind != kindString:
		return failAt(e.line, "no :key that is a string")
	case e.phase == phaseInvoke:
		return k.addInvocation(e, kind)
	}
	return k.addCompletion(e, kind)
}

// addInvocation adds a pending operation of the given kind for the :invoke event e.
func (k *porcupineReader) addInvocation(e *event, kind history.Kind) error {
	o := history.Operation{Kind: kind, Key: e.key.text}
	switch {
	case kind != history.Get && e.value.kind != kindString:
		return failAt(e.line, ":%s of %s, where a string was expected", e.f, quoteShort(e.value.canonical()))
	case kind != history.Get:
		o.Value = history.Of(e.value.text)
	}
	return k.invoke(e, o)
}

// addCompletion records the event e (:ok, :fail or :info) as the outcome of its process's pending
// operation, which must have the given kind and the same key.
func (k *porcupineReader) addCompletion(e *event, kind history.Kind) error {
	o, err := k.complete(e)
	switch {
	case err != nil:
		return err
	case kind != o.Kind || e.key.text != o.Key:
		return failAt(e.line, "process %d completes :%s of %s, but invoked %s of %s in line %d",
			e.process, e.f, quoteShort(e.key.text), o.Call(), quoteShort(o.Key), o.Line)
	case e.phase == phaseInfo:
		setOutcome(o, history.Unknown, e.at)
		return nil
	case e.phase == phaseFail:
		setOutcome(o, history.Refused, e.at)
		return nil
	case e.value.kind != kindString:
		return failAt(e.line, ":%s is :ok with %s, where a string was expected", e.f, quoteShort(e.value.canonical()))
	case kind == history.Get:
		o.Observed = history.Of(e.value.text)
	case e.value.text != o.Value.Data:
		return failAt(e.line, "process %d completes :%s with %s, but invoked %s in line %d",
			e.process, e.f, quoteShort(e.value.text), o.Call(), o.Line)
	}
	setOutcome(o, history.Done, e.at)
	return nil
}
