// Package exit gives all commands the same exit codes and the same form of error: one line that
// states what went wrong and what to do next.
//
// A command returns the result of New or Wrap. main prints the error on stderr and exits with the
// code from CodeOf. Any other error is a plain Failure, with code 1.
package exit

import (
	"errors"
	"fmt"
	"strings"
)

// Code is the process's exit code. The numbers are part of the command line's contract: scripts
// test them.
type Code int

// The exit codes. Table explains them; those from 64 on follow sysexits.h.
const (
	OK          Code = 0
	Failure     Code = 1
	Undecided   Code = 2
	Threshold   Code = 3
	Usage       Code = 64
	BadData     Code = 65
	Unavailable Code = 69
	Internal    Code = 70
)

// Row is one line of the table that `lockstep help exit-codes` prints.
type Row struct {
	Code    Code
	Name    string
	Meaning string
}

// Table lists all codes in ascending order.
func Table() []Row {
	return []Row{
		{OK, "ok", "the command succeeded"},
		{Failure, "failure",
			"the command failed, a condition did not hold, a key is absent, or a check found a violation"},
		{Undecided, "undecided", "the outcome is unknown, or something was not checked"},
		{Threshold, "threshold missed", "a measurement is worse than the given limit"},
		{Usage, "usage", "a command, flag, argument or setting is wrong"},
		{BadData, "bad data", "a file or directory is damaged, belongs to another cluster, or has an unknown format"},
		{Unavailable, "unavailable", "no node responds, no leader is known, an address is in use, " +
			"or a node's certificate has expired; nothing was changed"},
		{Internal, "internal", "a bug in lockstep"},
	}
}

// Error is a failure with its exit code and a hint for the user.
type Error struct {
	Code Code
	// Err is what went wrong.
	Err error
	// Hint is what the user can do about the failure. It may be empty.
	Hint string
}

// New returns an error whose text is formatted as by fmt.Errorf. hint may be
// empty.
func New(code Code, hint, format string, args ...any) *Error {
	return &Error{Code: code, Err: fmt.Errorf(format, args...), Hint: hint}
}

// Wrap gives err an exit code and a hint, unless err has a code already. It returns nil if
// err is nil.
func Wrap(code Code, hint string, err error) error {
	if err == nil {
		return nil
	}
	if already := (*Error)(nil); errors.As(err, &already) {
		return err
	}
	return &Error{Code: code, Err: err, Hint: hint}
}

// Error returns the failure and the hint as one line.
func (e *Error) Error() string {
	s := e.Err.Error()
	if e.Hint != "" {
		s += "; " + e.Hint
	}
	return OneLine(s)
}

func (e *Error) Unwrap() error { return e.Err }

// CodeOf returns the exit code for err.
func CodeOf(err error) Code {
	if err == nil {
		return OK
	}
	if e := (*Error)(nil); errors.As(err, &e) {
		return e.Code
	}
	return Failure
}

// OneLine joins the lines of s, so that an error that quotes a message of several lines stays one
// line.
func OneLine(s string) string {
	return strings.Join(strings.FieldsFunc(s, func(r rune) bool { return r == '\n' || r == '\r' }), " ")
}
