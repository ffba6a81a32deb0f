// Package mutant is the run-time part of command mutate. Instrumented code calls it at each mutated
// place, with the mutant's number from 1. It decides which mutant is active, and records which ones
// would have changed the execution.
//
// Only a process with one running goroutine may record.
package mutant

import (
	"cmp"
	"maps"
	"os"
	"slices"
	"strconv"
)

// Variable holds the number of the active mutant, or Record. It lacks the prefix LOCKSTEP_, which a
// node would take for a setting.
const Variable = "ACTIVE_MUTANT"

// Record is the value of Variable with which no mutant is active, and Decisive has results.
const Record = -1

var (
	active, _ = strconv.Atoi(os.Getenv(Variable))
	decisive  = map[int]bool{}
)

// Decisive returns the mutants that would have changed a decision or a value since the last call.
// It may name a mutant that would have changed nothing, but omits none.
func Decisive() []int {
	defer clear(decisive)
	return slices.Sorted(maps.Keys(decisive))
}

// Operand returns the value of an operand of a condition, or replacement if the mutant is active.
// matters reports whether the operands after this one leave the condition's result to it.
func Operand[T ~bool](number int, value T, replacement bool, matters func() bool) T {
	switch {
	case bool(value) == replacement:
	case active == number:
		return T(replacement)
	case active == Record && !decisive[number] && holdsOrPanics(matters):
		decisive[number] = true
	}
	return value
}

// Boundary returns the result of a comparison with the operator <, <=, > or >=. An active mutant
// inverts the result for equal values. matters is as for Operand.
func Boundary[T cmp.Ordered](number int, a, b T, operator string, matters func() bool) bool {
	switch {
	case a == b:
		includes := len(operator) == 2
		return Operand(number, includes, !includes, matters)
	case operator[0] == '<':
		return a < b
	}
	return a > b
}

// Statement executes a call or an assignment, unless the mutant is active. targets returns the
// values that an assignment overwrites. It is nil if the statement may have other effects.
func Statement(number int, targets func() any, execute func()) {
	if active == number {
		return
	}
	if active != Record || decisive[number] {
		execute()
		return
	}
	var before any
	unknown := targets == nil || holdsOrPanics(func() bool { before = targets(); return false })
	execute()
	if unknown || holdsOrPanics(func() bool { return targets() != before }) {
		decisive[number] = true
	}
}

// holdsOrPanics evaluates an expression that the original code does not evaluate here. It may
// dereference nil, or compare slices.
func holdsOrPanics(condition func() bool) (result bool) {
	defer func() { result = recover() != nil || result }()
	return condition()
}
