// Package invariant has the node's assertions:
//
//	invariant.Assert(applied <= commit, "applied index %d is committed (%d)", applied, commit)
//	invariant.Equal(b.used, sum, "the used bytes are the sum of all reservations")
//
// They are off in production, since an assertion that a log entry violates would end every replica,
// also after a restart. They are on in tests, in both simulators and in the nodes of chaos. Like
// pebble's package invariants it serves all of those, but it needs no second build.
//
// An assertion changes no state, and holds under every fault and for every input. Its text states
// what is true. Its arguments are evaluated in production too, so one that loops, allocates or can
// panic belongs under `if invariant.Enabled()`.
//
// Functions that only serve assertions are in files named invariants*.go. Other files call them as
// assertX, or trackX for bookkeeping. `make sim-mutants` mutates neither those files nor the calls.
package invariant

import (
	"fmt"
	"reflect"
	"strings"
	"sync"
	"sync/atomic"
)

// Variable is the environment variable with which a harness turns a process's assertions on or off.
// Only "true" and "false" count. It is not a setting, and releases without assertions ignore it.
const Variable = "OPTIONAL_LOCKSTEP_ASSERTIONS"

// OffNote is what a simulator prints if its user has turned them off.
const OffNote = "note: the nodes' assertions are off, because " + Variable + " is false"

// Prefix begins the message of each failed assertion.
const Prefix = "assertion failed: "

var (
	enabled    atomic.Bool
	configured sync.Once
)

// Configure turns the process's assertions on or off. Only the first call counts, so a benchmark
// can overrule the simulator.
func Configure(on bool) {
	configured.Do(func() { enabled.Store(on) })
}

// Suspend turns the process's assertions off until resume is called. It is for a simulated run,
// during which no other node runs in the process.
func Suspend() (resume func()) {
	before := enabled.Swap(false)
	return func() { enabled.Store(before) }
}

// Enabled reports whether assertions are on.
func Enabled() bool { return enabled.Load() }

// Violation is the value with which a failed assertion panics.
type Violation string

func (v Violation) Error() string { return Prefix + string(v) }

// Annotate returns the text with which an assertion fails. A simulator whose nodes share one
// process may replace it before they start, to add the node and the time.
var Annotate = func(text string) string { return text }

// Assert panics if assertions are on and the condition is false. The values must be numbers,
// booleans, strings or byte slices. It allocates nothing unless it panics.
func Assert(condition bool, format string, values ...any) {
	if !condition {
		fail(format, values...)
	}
}

// Equal panics if assertions are on and the values differ.
func Equal[T comparable](got, want T, claim string) {
	if got != want && Enabled() {
		panic(Violation(Annotate(fmt.Sprintf("%s: got %+v, want %+v", claim, got, want))))
	}
}

func fail(format string, values ...any) {
	if false {
		_ = fmt.Sprintf(format, values...) // makes vet check the callers' formats
	}
	if !Enabled() {
		return
	}
	copies := make([]any, len(values))
	for i, v := range values {
		copies[i] = clone(reflect.ValueOf(v))
	}
	panic(Violation(Annotate(fmt.Sprintf(format, copies...))))
}

// clone copies a value for package fmt. The original would escape to the heap there, so each call
// of Assert would allocate.
func clone(v reflect.Value) any {
	if !v.IsValid() {
		return nil
	}
	c := reflect.New(v.Type()).Elem()
	switch {
	case v.CanInt():
		c.SetInt(v.Int())
	case v.CanUint():
		c.SetUint(v.Uint())
	case v.CanFloat():
		c.SetFloat(v.Float())
	case v.Kind() == reflect.Bool:
		c.SetBool(v.Bool())
	case v.Kind() == reflect.String:
		c.SetString(strings.Clone(v.String()))
	case v.Kind() == reflect.Slice && v.Type().Elem().Kind() == reflect.Uint8:
		c.SetBytes(append([]byte{}, v.Bytes()...))
	default:
		return "a " + v.Type().String()
	}
	return c.Interface()
}
