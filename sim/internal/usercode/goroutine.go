package usercode

import (
	"bytes"
	"crypto/rand"
	"io"
	"path/filepath"
	"runtime"
	"strconv"
	"strings"
	"sync/atomic"
)

// Goroutine returns the id of the calling goroutine. It costs some microseconds.
func Goroutine() uint64 {
	var b [32]byte
	fields := bytes.Fields(b[:runtime.Stack(b[:], false)]) // goroutine 7 [running]:
	id, _ := strconv.ParseUint(string(fields[1]), 10, 64)
	return id
}

// stacksBytesMax bounds the dump of all goroutines in which Inspect searches.
const stacksBytesMax = 4 << 20

// Inspect returns the stack of another goroutine, its state, such as "chan receive", and the
// innermost line of the user's code, in the form of Stack.Place.
func Inspect(goroutine uint64) (stack, state, place string) {
	b := make([]byte, stacksBytesMax)
	header := "goroutine " + strconv.FormatUint(goroutine, 10) + " ["
	for one := range strings.SplitSeq(string(b[:runtime.Stack(b, true)]), "\n\n") {
		rest, ok := strings.CutPrefix(one, header)
		if !ok {
			continue
		}
		lines := strings.Split(rest, "\n") // the state, and then a function and its file in turn
		for i := 1; i+1 < len(lines) && place == ""; i += 2 {
			if !isLibrary(strings.TrimPrefix(lines[i], "created by ")) {
				file, _, _ := strings.Cut(lines[i+1], " +0x")
				place = " at " + filepath.Base(file)
			}
		}
		return one, rest[:strings.IndexAny(rest, ",]")], place
	}
	return "", "unknown", ""
}

// RandReader is a replacement of crypto/rand.Reader that gives one goroutine the simulator's random
// numbers, and all others real ones.
type RandReader struct {
	real     io.Reader
	diverted atomic.Pointer[diversion]
}

type diversion struct {
	goroutine uint64
	to        io.Reader
}

// InstallRandReader replaces crypto/rand.Reader permanently. It must be called from an init
// function: a later write of that variable would race with the goroutines that read it.
func InstallRandReader() { rand.Reader = &RandReader{real: rand.Reader} }

// Divert makes the calling goroutine read from another reader, until restore is called.
func (r *RandReader) Divert(to io.Reader) (restore func()) {
	r.diverted.Store(&diversion{Goroutine(), to})
	return func() { r.diverted.Store(nil) }
}

func (r *RandReader) Read(b []byte) (int, error) {
	if d := r.diverted.Load(); d != nil && d.goroutine == Goroutine() {
		return d.to.Read(b)
	}
	return r.real.Read(b)
}
