package gotest

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"

	"github.com/lockstepdb/lockstep/internal/lib/process"
	"github.com/lockstepdb/lockstep/internal/lib/quote"
)

// abortCode is the exit code of a run that the runtime has ended after an unsupported action.
const abortCode = 125

var (
	testLine    = regexp.MustCompile(`=== (?:RUN|CONT) +(\w+(?:/[^/\n]+)?)`)
	reportLines = regexp.MustCompile(simPrefix + `run 0x(\w+) took (\d+ns), sampled memory: (\w+), called GC: (\w+)\n` +
		simPrefix + `delays (\d+)(.*)\n`)
	unsupportedLine = regexp.MustCompile(simPrefix + `not simulated: (.*)\n`)
	// Go allows this for a timer or a sync.Cond from outside any bubble, but here all are in one.
	otherBubbleLine = regexp.MustCompile(`fatal error: .*synctest .* from outside bubble`)
)

// classify interprets the output of a process. exceeded is the limit at which it was ended, or "".
func (b *Binary) classify(text string, exit process.ExitStatus, exceeded string) Run {
	r := Run{Status: NotChecked, exceeded: exceeded != "", exitCode: exit.Code}
	r.readReport(text)
	output, events := b.cutEvents(reportLines.ReplaceAllString(text, ""))
	r.Output, r.events = output+formatLeaks(events), events
	r.anyPassed = strings.Contains(output, "--- PASS: ")
	// The lines of subtests are indented.
	hasResult := func(word string) bool {
		return strings.Count(output, "--- "+word+": ") > strings.Count(output, "    --- "+word+": ")
	}
	// A test that passes may still fail tests of its own, to check a library of assertions.
	if exit.Code != 0 || !hasResult("PASS") {
		isAborted := exit.Code == abortCode && unsupportedLine.MatchString(output)
		r.failures = b.findFailures(output, events, exit.Code > 0 && !r.exceeded && !isAborted)
	}
	r.findUnsupported(output)

	switch {
	case r.unsupported != "" && (r.unsupported != needsCollector || len(r.failures) > 0):
		r.Reason = r.unsupported + skipHint(output[:r.unsupportedAt])
	case r.exceeded:
		r.Ended = true
		r.Reason = fmt.Sprintf("%s, and was ended at %v of virtual time", exceeded, r.simulated.Round(time.Millisecond))
	case exit.Signal == syscall.SIGKILL:
		r.Reason = "was killed, perhaps for lack of memory"
	case exit.Code != 0:
		r.Status = Failed
	case r.Hash == "":
		r.Reason = "redirects stderr, or exits without package os"
	case hasResult("PASS") && !strings.Contains(output, "testing: warning: no tests to run"):
		r.Status = Passed
	case hasResult("FAIL"): // TestMain has ignored it
		r.Status = Failed
	default:
		r.Status = Skipped
	}
	return r
}

// readReport reads the lines that the runtime prints at the end of a run.
func (r *Run) readReport(text string) {
	report := reportLines.FindStringSubmatch(text)
	if report == nil {
		return
	}
	// The pattern and the runtime allow no errors here.
	r.Hash, r.SampledMemory, r.CalledGC = report[1], report[3] == "true", report[4] == "true"
	r.simulated, _ = time.ParseDuration(report[2])
	r.delays, _ = strconv.Atoi(report[5])
	for word := range strings.FieldsSeq(strings.ReplaceAll(report[6], "0x", "")) {
		keys, _ := parseKeyRange(word)
		r.keys = append(r.keys, keys)
	}
}

// needsCollector is the only unsupported action with which a test can pass.
const needsCollector = "calls runtime.GC, which runs no finalizer and clears no weak pointer"

// findUnsupported finds what a run did that is not simulated, and where.
func (r *Run) findUnsupported(output string) {
	r.unsupportedAt = len(output) + 1
	if at := strings.Index(output, simPrefix+"runtime.GC runs no finalizer\n"); at >= 0 {
		r.unsupported, r.unsupportedAt = needsCollector, at+1
	}
	if at := otherBubbleLine.FindStringIndex(output); at != nil && len(r.failures) > 0 {
		r.unsupported = "shares a timer, channel or sync.Cond between synctest.Test and other code"
		r.unsupportedAt = min(r.unsupportedAt, at[0])
	}
	if at := unsupportedLine.FindStringSubmatchIndex(output); at != nil {
		r.unsupported, r.unsupportedAt = output[at[2]:at[3]], min(r.unsupportedAt, at[0]+1)
	}
}

// skipHint says how to check the rest, if the last test that began in output is not the only one.
func skipHint(output string) string {
	started := testLine.FindAllStringSubmatch(output, -1)
	if started == nil {
		return ""
	}
	last, others := started[len(started)-1][1], "its other subtests"
	if !strings.Contains(last, "/") {
		others = "the other tests"
		if last == started[0][1] {
			return ""
		}
	}
	return "; for " + others + ", try -- -skip " + quote.Word(regexp.QuoteMeta(last)+"$")
}

// decide applies what depends on the search: which failure counts, and Match.
func (s *Search) decide(r *Run, calm func() (Run, error)) error {
	if r.Status == Passed && !s.KeepOutput {
		r.Output = ""
	}
	if len(r.failures) == 0 || r.Status == Passed || r.Status == Skipped {
		r.failures = nil
		if r.Status == Failed && !s.matches(*r) {
			r.Status = FailedOtherwise
		}
		return nil
	}
	counted := r.failures
	if r.Status == NotChecked && (s.Match == "" || !s.matches(*r)) {
		var err error
		counted, err = r.trustedFailures(calm)
		if err != nil {
			return err
		}
	}
	r.failure = r.failures[0]
	if len(counted) > 0 {
		isMatch := func(f failure) bool { return strings.Contains(f.message, singleSpaced(s.Match)) }
		r.Status, r.failure = Failed, counted[max(0, slices.IndexFunc(counted, isMatch))]
		if !s.matches(*r) {
			r.Status = FailedOtherwise
		}
	}
	r.Failure, r.Leaked = r.failure.message, r.failure.isLeak
	return nil
}

// trustedFailures returns the failures of an unchecked run that its unsupported action can't
// explain: those before the action, and those of tests that pass despite it on the calm machine.
func (r *Run) trustedFailures(runCalm func() (Run, error)) (trusted []failure, err error) {
	for _, f := range r.failures {
		if f.offset < r.unsupportedAt {
			trusted = append(trusted, f)
			continue
		}
		calm, err := runCalm()
		if err != nil {
			return nil, err
		}
		passes := strings.Contains(calm.Output, "--- PASS: "+f.test+" (")
		if f.test == "" {
			passes = calm.exitCode == 0
		}
		if passes && calm.unsupported == r.unsupported {
			trusted = append(trusted, f)
		}
	}
	return trusted, nil
}

func (s *Search) matches(r Run) bool {
	return s.Match == "" || strings.Contains(singleSpaced(r.Output), singleSpaced(s.Match))
}
