package history

import (
	"maps"
	"slices"
)

// Builder builds a History in memory from the same events that a Writer writes to a file. Events
// may arrive in any order, as long as each operation's invocation precedes its return. A Builder is
// not safe for concurrent use.
type Builder struct {
	origin  Origin
	marks   []Mark
	clients map[int32]string
	// chunks hold the operations, builderChunk in each chunk except the last. A single growing
	// slice would copy each operation several times.
	chunks [][]Operation
	count  int
	// These fields map the id of an operation to its index. In most histories the ids are first,
	// first+1, and so on, so that an id gives the index directly; dense counts those operations.
	// From the first id that breaks the sequence on, the map sparse is used.
	first    uint64
	dense    int
	sparse   map[uint64]int32
	returned []uint64         // a bit for each operation: set once it has returned
	markByID map[uint64]int32 // maps the id of a mark to its index in marks
}

// builderChunk is the number of operations for which a Builder allocates memory at once.
const builderChunk = 1 << 14

// NewBuilder returns a Builder for an empty history.
func NewBuilder(o Origin) *Builder { return &Builder{origin: o} }

// Invoke adds the invocation of an operation: the request fields of o, and Line. id must be unique
// among the operations. On error, which is a *RecordError, nothing is added.
func (b *Builder) Invoke(id uint64, o *Operation, at int64) error {
	if err := checkCall(o); err != nil {
		return err
	}
	if err := checkTime(at); err != nil {
		return err
	}
	if err := b.registerID(id, b.count); err != nil {
		return err
	}
	b.add(Operation{
		Client: o.Client, Line: o.Line, Kind: o.Kind, Stale: o.Stale, Key: o.Key, Value: o.Value,
		Condition: o.Condition, Invoke: at, Return: Forever, Transaction: o.Transaction,
	})
	return nil
}

func (b *Builder) add(o Operation) {
	if b.count%64 == 0 {
		b.returned = append(b.returned, 0)
	}
	switch {
	case b.count == 0:
		b.chunks = append(b.chunks, nil) // the first chunk grows: most histories are short
	case b.count%builderChunk == 0:
		b.chunks = append(b.chunks, make([]Operation, 0, builderChunk))
	}
	last := &b.chunks[len(b.chunks)-1]
	*last = append(*last, o)
	b.count++
}

// at returns the i-th operation that was added, from 0.
func (b *Builder) at(i int) *Operation { return &b.chunks[i/builderChunk][i%builderChunk] }

// registerID records that the operation with this id has index i.
func (b *Builder) registerID(id uint64, i int) error {
	if _, there := b.find(id); there {
		return recordErrorf("two operations have the id %d; take the ids of all clients from one counter", id)
	}
	if i == 0 {
		b.first = id
	}
	if i == b.dense && id-b.first == uint64(i) {
		b.dense++
		return nil
	}
	if b.sparse == nil {
		b.sparse = map[uint64]int32{}
	}
	b.sparse[id] = int32(i)
	return nil
}

// find returns the index of the operation with this id.
func (b *Builder) find(id uint64) (int, bool) {
	if id-b.first < uint64(b.dense) {
		return int(id - b.first), true
	}
	i, ok := b.sparse[id]
	return int(i), ok
}

// Return adds the return of an operation: the result fields of o. An operation that never gets a
// return has an unknown outcome. On error, which is a *RecordError, nothing is added.
func (b *Builder) Return(id uint64, o *Operation, at int64) error {
	i, ok := b.find(id)
	if !ok {
		return recordErrorf("operation %d returns and was not invoked; its invoke, with the same id, must come first", id)
	}
	if b.returned[i/64]&(1<<(i%64)) != 0 {
		return recordErrorf("operation %d returns twice; record a retry as a new operation with its own id", id)
	}
	if err := checkTime(at); err != nil {
		return err
	}
	done := *b.at(i)
	if at < done.Invoke {
		return recordErrorf("operation %d returns at %d, before it was invoked at %d; "+
			"take all times from one monotonic clock", id, at, done.Invoke)
	}
	done.Outcome, done.Existed, done.Observed, done.HasObserved = o.Outcome, o.Existed, o.Observed, o.HasObserved
	done.Revision, done.KeyRevision = o.Revision, o.KeyRevision
	if done.Transaction != nil && o.Transaction != nil {
		done.Transaction = done.Transaction.Answer(o.Transaction)
	}
	if err := checkResult(&done); err != nil {
		return err
	}
	if done.Outcome != Unknown {
		done.Return = at
	}
	// A get always observes a value, so normalize HasObserved to false for it.
	done.HasObserved = done.HasObserved && done.Kind != Get
	*b.at(i) = done
	b.returned[i/64] |= 1 << (i % 64)
	return nil
}

// Mark adds an annotated interval of time, such as a fault. If the method End is to end it later,
// m.To must be Forever and id must be unique among the marks; 0 means no id. On error, which is a
// *RecordError, nothing is added.
func (b *Builder) Mark(id uint64, m Mark) error {
	if err := checkMark(id, &m); err != nil {
		return err
	}
	if id != 0 {
		if _, there := b.markByID[id]; there {
			return recordErrorf("two marks have the number %d", id)
		}
		if b.markByID == nil {
			b.markByID = map[uint64]int32{}
		}
		b.markByID[id] = int32(len(b.marks))
	}
	b.marks = append(b.marks, m)
	return nil
}

// End sets the end of the annotated interval (see Builder.Mark) with this id to the time `at`. On
// error, which is a *RecordError, nothing is changed.
func (b *Builder) End(id uint64, at int64) error {
	i, ok := b.markByID[id]
	if !ok {
		return recordErrorf("mark %d ends and was not begun", id)
	}
	if err := checkTime(at); err != nil {
		return err
	}
	m := &b.marks[i]
	if m.To != Forever {
		return recordErrorf("mark %d ends twice", id)
	}
	if at < m.From {
		return recordErrorf("mark %d ends at %d, before it begins at %d", id, at, m.From)
	}
	m.To = at
	return nil
}

// Name names a client. On error, which is a *RecordError, nothing is changed.
func (b *Builder) Name(client int32, name string) error {
	if _, there := b.clients[client]; there {
		return recordErrorf("client %d is named twice", client)
	}
	if b.clients == nil {
		b.clients = map[int32]string{}
	}
	b.clients[client] = name
	return nil
}

// History returns the sorted history so far. The result is a copy, so the builder can still be
// used.
func (b *Builder) History() *History {
	h := &History{
		Origin: b.origin, Operations: slices.Concat(b.chunks...), Marks: slices.Clone(b.marks),
		Clients: maps.Clone(b.clients),
	}
	h.Sort()
	return h
}
