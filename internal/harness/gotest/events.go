package gotest

import (
	"fmt"
	"path"
	"slices"
	"strconv"
	"strings"
	"time"
)

// simPrefix begins each line that the patched runtime prints.
const simPrefix = "\nlockstep sim: "

// An event is a line of overlay's _added/runtime/sim_events.go.
type event struct {
	kind      string // fail, leak, collect, delay, resume or step
	detail    string // the name of the test, what a goroutine waits for, or the kind of delay
	goroutine int
	time      time.Duration
	creation  frame   // the go statement
	stack     []frame // the innermost first, without those of package runtime
	offset    int     // in the test's own output
}

type frame struct {
	function, file string
	line           int
	ownName        string // the short name of the file if it is in the user's module, or ""
}

func (f frame) isOwn() bool { return f.ownName != "" }

// A Place is a line of code, in the user's module if the stack has one.
type Place struct {
	File string `json:"file"` // in the user's module, relative to the package or else the module
	Line int    `json:"line"`
	// Inside is the function of a library that the line calls or, in a library, is part of.
	Inside string `json:"inside,omitempty"`
	Own    bool   `json:"own"` // the line is in the user's module
}

func (p Place) String() string { return fmt.Sprintf("%s:%d", p.File, p.Line) }

// place returns the line of the event that means most to the user.
func (e event) place() Place {
	stack := append(slices.Clone(e.stack), e.creation)
	if i := slices.IndexFunc(e.stack, frame.isOwn); i >= 0 {
		p := Place{File: stack[i].ownName, Line: stack[i].line, Own: true}
		if i > 0 {
			p.Inside = stack[i-1].function
		}
		return p
	}
	f := stack[max(0, slices.IndexFunc(stack, func(f frame) bool { return !isPrimitive(f.function) }))]
	if f.isOwn() {
		return Place{File: f.ownName, Line: f.line, Own: true}
	}
	return Place{File: path.Base(f.file), Line: f.line, Inside: f.function}
}

// isPrimitive reports whether a function is too general to show what a goroutine is doing.
func isPrimitive(function string) bool {
	prefixes := []string{"sync.", "sync/", "time.", "context.", "syscall.", "internal/", "os.", "net."}
	return slices.ContainsFunc(prefixes, func(prefix string) bool { return strings.HasPrefix(function, prefix) })
}

// ownName returns the short name of a file in the user's module, or "" for any other file. With
// -trimpath, the path of a file begins with that of its module.
func (b *Binary) ownName(file string) string {
	inModule := strings.TrimPrefix(b.importPath, b.modulePath)
	for _, dir := range []string{b.dir, b.importPath, strings.TrimSuffix(b.dir, inModule), b.modulePath} {
		name, found := strings.CutPrefix(file, dir+"/")
		isDependency := strings.HasPrefix(name, "vendor/") || strings.Contains(name, "@")
		if found && dir != "" && !isDependency {
			return name
		}
	}
	return ""
}

// cutEvents separates the events from the rest of a run's output.
func (b *Binary) cutEvents(output string) (string, []event) {
	var rest strings.Builder
	var events []event
	frames := map[string]frame{} // by address
	for {
		before, after, found := strings.Cut(output, simPrefix)
		rest.WriteString(before)
		if !found {
			return rest.String(), events
		}
		line, next, _ := strings.Cut(after, "\n")
		switch words := strings.Split(line, "\t"); {
		case words[0] == "frame" && len(words) >= 5:
			f := frame{function: strings.ReplaceAll(words[2], "%2e", "."), file: strings.Join(words[4:], "\t")}
			f.line, _ = strconv.Atoi(words[3]) // 0 if the run was ended in mid-line
			f.ownName = b.ownName(f.file)
			frames[words[1]] = f
		case words[0] == "event" && len(words) >= 6:
			e := event{kind: words[1], detail: words[2], creation: frames[words[5]], offset: rest.Len()}
			e.goroutine, _ = strconv.Atoi(words[3])
			e.time, _ = time.ParseDuration(words[4] + "ns")
			for _, address := range words[6:] {
				if f := frames[address]; !isRuntime(f.function) {
					e.stack = append(e.stack, f)
				}
			}
			events = append(events, e)
		default:
			rest.WriteString(simPrefix)
			next = after
		}
		output = next
	}
}

// isRuntime reports whether a function belongs to the runtime or to its patches. A panic stays
// visible, since it explains the failure of a test.
func isRuntime(function string) bool {
	name := function[strings.LastIndex(function, "/")+1:]
	isPatch := strings.HasPrefix(name, "sync.sim") || strings.HasPrefix(name, "atomic.simPoint")
	return isPatch || (strings.HasPrefix(function, "runtime.") && function != panicFunction)
}

const panicFunction = "runtime.gopanic"
