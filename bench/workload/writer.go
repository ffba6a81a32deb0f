package workload

import (
	"math/rand/v2"
	"strconv"

	"github.com/lockstepdb/lockstep/linearizability/history"
)

const (
	prefixBytesMax = 8
	serialDigits   = 16
	// fillerSpare is the number of extra bytes in the random text that fills values. They let each
	// value copy the text from a different offset.
	fillerSpare = 4096
	letters     = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_"
)

// newFiller returns random text that compresses poorly. It is the same in every run.
func newFiller(bytes int) []byte {
	r := rand.New(rand.NewPCG(1, 2))
	text := make([]byte, bytes+fillerSpare)
	for i := range text {
		text[i] = letters[r.IntN(len(letters))]
	}
	return text
}

// Writer formats steps as operations. It reuses its buffers, so only its latest operation is valid.
type Writer struct {
	workload *Workload
	key      []byte
	end      []byte
	value    []byte
	puts     []KeyValue
	client   int32
}

// Writer returns a Writer for the client with the given number.
func (w *Workload) Writer(client int32) *Writer {
	k, v := w.o.KeyBytes, w.o.ValueBytes
	buffer := make([]byte, k+v+k)
	writer := &Writer{workload: w, key: buffer[:k:k], value: buffer[k : k+v : k+v], end: buffer[k+v:], client: client}
	if w.mix.Txn+w.mix.Clear > 0 {
		for range w.mix.Span {
			writer.puts = append(writer.puts, KeyValue{make([]byte, w.o.KeyBytes), make([]byte, w.o.ValueBytes)})
		}
	}
	return writer
}

// Write formats a step as an operation, and sends nothing. The operation's buffers are valid until
// the next call. A key is the workload's prefix and a zero-padded number. A value is a unique
// serial number in hexadecimal, followed by random filler. Both are text, because some stores
// accept nothing else.
func (w *Writer) Write(s Step) Operation {
	w.formatKey(w.key, s.Key)
	o := Operation{Kind: s.Kind, Key: w.key, Client: w.client, Count: s.Count}
	switch s.Kind {
	case history.Put:
		w.formatValue(w.value, s.Serial)
		o.Value = w.value
	case List, NextPage, DeleteRange:
		w.formatKey(w.end, s.Key+uint64(s.Count))
		o.End = w.end
	case Txn:
		o.Puts, o.New = w.puts[:s.Count], s.New
		for i, put := range o.Puts {
			w.formatKey(put.Key, s.Key+uint64(i))
			w.formatValue(put.Value, s.Serial+uint64(i))
		}
	}
	return o
}

func (w *Writer) formatKey(key []byte, n uint64) {
	formatPadded(key[copy(key, w.workload.o.Prefix):], n, 10)
}

func (w *Writer) formatValue(value []byte, serial uint64) {
	formatPadded(value[:serialDigits], serial, 16)
	copy(value[serialDigits:], w.workload.filler[serial%fillerSpare:])
}

// formatPadded writes n right-aligned into field, padded with zeros.
func formatPadded(field []byte, n uint64, base int) {
	var digits [20]byte
	text := strconv.AppendUint(digits[:0], n, base)
	zeros := len(field) - len(text)
	for i := range zeros {
		field[i] = '0'
	}
	copy(field[zeros:], text)
}
