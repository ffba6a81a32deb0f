// Package workload says what the clients of a benchmark ask for.
//
// Begin with New: a Workload is a mix of operations over a set of keys. Each goroutine that draws has a Source of its own, and
// the same seed draws the same operations. What is drawn is an Iteration, one or more steps that one client does in a row; Writer
// turns a step into an Operation with the bytes of its key and value.
package workload

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"

	"github.com/lockstepdb/lockstep/linearizability/history"
)

const (
	// StepsMax is how many steps an iteration has at most.
	StepsMax = 3
	// KeyBytesMin and ValueBytesMin leave room for what makes keys and values unique.
	KeyBytesMin, ValueBytesMin = 20, 16
	// KeyBytesMax and ValueBytesMax are what every store here takes.
	KeyBytesMax, ValueBytesMax = 1024, 1 << 20
	// KeysMax bounds the preloaded keys.
	KeysMax = 100_000_000
)

// Kinds of operations on several keys, beside those on one that histories have.
const (
	// List reads a range of keys, and NextPage the one after it, at the same revision.
	List = history.Transact + 1 + iota
	NextPage
	// Txn writes several keys if the first one exists, or does not.
	Txn
	// DeleteRange deletes a range of keys.
	DeleteRange
)

// Kinds are all that workloads have.
var Kinds = []history.Kind{history.Get, history.Put, history.Delete, List, NextPage, Txn, DeleteRange}

// Reads says that a kind of operation changes nothing.
func Reads(kind history.Kind) bool { return kind == history.Get || kind == List || kind == NextPage }

// Operation is one request.
type Operation struct {
	Kind  history.Kind // one of Kinds
	Key   []byte       // the first one
	Value []byte       // of a Put
	// End is the key after the last one of a range that has Count keys.
	End   []byte
	Count int
	// Revision is that of the store at which a NextPage is read.
	Revision uint64
	// Puts of a Txn. It takes effect if the first of their keys exists, or with New if it does not.
	Puts []KeyValue
	New  bool
	// Client tells apart who asks. Each client does one operation at a time.
	Client int32
}

// KeyValue is a key that is written.
type KeyValue struct{ Key, Value []byte }

// Step is an operation without its bytes.
type Step struct {
	Kind   history.Kind
	Key    uint64 // the first one
	Count  int    // how many keys there are; 0: one
	Serial uint64 // of a Put or Txn: makes its values unique
	New    bool   // of a Txn: its keys do not exist
	// Insert says that the key is a new one. Workload.Begin chooses it.
	Insert bool
}

// Iteration is what one client does in a row.
type Iteration struct {
	Steps [StepsMax]Step
	Count int
}

// Mix is how often each kind of iteration is drawn. The shares add up to 1.
type Mix struct {
	Name, Text string
	// Read gets a key, Update puts one that may be there, Insert puts a new one, Modify gets a key and then puts it, Cycle puts a
	// new key, gets it and deletes it.
	Read, Update, Insert, Modify, Cycle float64
	// List reads a range, Pages three that follow each other, Txn compares a key and writes several, and Clear writes several new ones in a
	// transaction and deletes their range. Each has Span keys; with Varied a List has from 1 to Span.
	List, Pages, Txn, Clear float64
	Span                    int
	Varied                  bool
	// Keys is how keys are chosen, unless a run says otherwise.
	Keys Distribution
}

// Mixes are those that have a name. The letters are the core workloads of YCSB (Cooper et al., "Benchmarking Cloud Serving Systems
// with YCSB", 2010).
var Mixes = []Mix{
	{Name: "put", Text: "writes only", Update: 1, Keys: Uniform},
	{Name: "get", Text: "reads only", Read: 1, Keys: Uniform},
	{Name: "mixed", Text: "put, get and delete a key of one's own", Cycle: 1, Keys: Uniform},
	{Name: "a", Text: "YCSB A: half reads, half updates", Read: .5, Update: .5, Keys: Zipfian},
	{Name: "b", Text: "YCSB B: 95% reads, 5% updates", Read: .95, Update: .05, Keys: Zipfian},
	{Name: "c", Text: "YCSB C: reads only", Read: 1, Keys: Zipfian},
	{Name: "d", Text: "YCSB D: 95% reads of the newest, 5% inserts", Read: .95, Insert: .05, Keys: Latest},
	{Name: "e", Text: "YCSB E: 95% ranges of up to 100 keys, 5% inserts", List: .95, Insert: .05, Span: 100, Varied: true, Keys: Zipfian},
	{Name: "f", Text: "YCSB F: half reads, half read-modify-writes", Read: .5, Modify: .5, Keys: Zipfian},
	{Name: "list", Text: "ranges of 1,000 keys", List: 1, Span: 1000, Keys: Uniform},
	{Name: "list-10k", Text: "ranges of 10,000 keys", List: 1, Span: 10_000, Keys: Uniform},
	{Name: "pages", Text: "three pages of 100 keys at one revision", Pages: 1, Span: 100, Keys: Uniform},
	{Name: "txn", Text: "transactions that compare a key and put three", Txn: 1, Span: 3, Keys: Uniform},
	{Name: "clear", Text: "100 new keys in a transaction, then their range deleted", Clear: 1, Span: 100, Keys: Uniform},
}

// MixNames are their names.
func MixNames() []string {
	var names []string
	for _, m := range Mixes {
		names = append(names, m.Name)
	}
	return names
}

// Steps is how many operations an iteration has on average.
func (m *Mix) Steps() float64 {
	return m.Read + m.Update + m.Insert + 2*m.Modify + 3*m.Cycle + m.List + 3*m.Pages + m.Txn + 2*m.Clear
}

// Writes says that the mix changes the store.
func (m *Mix) Writes() bool { return m.Read+m.List+m.Pages < 1 }

// Several says that it has operations on several keys, which not every store has.
func (m *Mix) Several() bool { return m.Span > 0 }

// least is how many keys must be there.
func (m *Mix) least() int {
	switch {
	case m.Pages > 0:
		return 3 * m.Span
	case m.List+m.Txn > 0:
		return m.Span
	}
	return 1
}

// Options of New.
type Options struct {
	// Mix is a name in Mixes.
	Mix string
	// Distribution is how keys are chosen; empty: as the mix has it.
	Distribution Distribution
	// Keys are there before the run: the caller sees to it, with Source.Put.
	Keys int
	// Prefix is what keys begin with, up to 8 bytes. Runs with the same one share their keys.
	Prefix               string
	KeyBytes, ValueBytes int
}

// Workload is a mix over a set of keys. It is safe for concurrent use.
type Workload struct {
	o       Options
	mix     Mix
	zipfian zipfian // over the keys that are there at first
	inserts inserts
	// cycled counts the keys of cycles, which are gone in the end. They have numbers of their own.
	cycled atomic.Uint64
	// sources counts those of this workload and of all that Another has made.
	sources *atomic.Uint64
	filler  []byte
}

// New makes a workload.
func New(o Options) (*Workload, error) {
	at := slices.Index(MixNames(), o.Mix)
	if at < 0 {
		return nil, fmt.Errorf("unknown workload %q: use %s", o.Mix, strings.Join(MixNames(), ", "))
	}
	w := &Workload{o: o, mix: Mixes[at], sources: new(atomic.Uint64)}
	if o.Distribution == "" {
		w.o.Distribution = w.mix.Keys
	}
	if err := w.check(); err != nil {
		return nil, err
	}
	w.inserts.from(o.Keys)
	w.zipfian = w.o.Distribution.zipfian(o.Keys)
	w.filler = filler(o.ValueBytes)
	return w, nil
}

// Another is the same workload for another store. Its keys are counted anew, and no value is written by both.
func (w *Workload) Another() *Workload {
	a := &Workload{o: w.o, mix: w.mix, zipfian: w.zipfian, sources: w.sources, filler: w.filler}
	a.inserts.from(w.o.Keys)
	return a
}

func (w *Workload) check() error {
	o := &w.o
	switch {
	case !slices.Contains(Distributions, o.Distribution):
		return fmt.Errorf("unknown distribution %q: use one of %v", o.Distribution, Distributions)
	case o.Keys < w.mix.least() && o.Keys > 0:
		return fmt.Errorf("%d keys are too few for the workload %s: it takes %d or more", o.Keys, o.Mix, w.mix.least())
	case o.Keys < 1 || o.Keys > KeysMax:
		return fmt.Errorf("%d keys are not from 1 to %d", o.Keys, KeysMax)
	case o.KeyBytes < KeyBytesMin || o.KeyBytes > KeyBytesMax:
		return fmt.Errorf("keys of %d bytes are not from %d to %d", o.KeyBytes, KeyBytesMin, KeyBytesMax)
	case o.ValueBytes < ValueBytesMin || o.ValueBytes > ValueBytesMax:
		return fmt.Errorf("values of %d bytes are not from %d to %d", o.ValueBytes, ValueBytesMin, ValueBytesMax)
	case len(o.Prefix) > prefixBytesMax:
		return errors.New("the prefix of keys is longer than 8 bytes")
	}
	return nil
}

// Begin is called before a step is carried out, and End after it. An insert gets its key when it begins, so that no key is lost with
// steps that are drawn and then dropped, and others read it once it is written.
func (w *Workload) Begin(s Step) Step {
	if s.Insert {
		s.Key = w.inserts.begin()
	}
	return s
}

// End tells whether a step that Begin has returned was done.
func (w *Workload) End(s Step, done bool) {
	if s.Insert {
		w.inserts.end(s.Key, done)
	}
}

// Mix that was asked for.
func (w *Workload) Mix() *Mix { return &w.mix }

// Options as they were given, with the distribution filled in.
func (w *Workload) Options() Options { return w.o }
