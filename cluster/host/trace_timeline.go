package host

import (
	"cmp"
	"slices"
	"time"
)

// marksMax bounds the pairs of log index and time in a timeline. A write that takes longer than
// about this many appends or commits gets no stages in its trace.
const marksMax = 4096

// timelineMark is the time at which all log entries up to index reached a stage.
type timelineMark struct {
	index uint64
	at    time.Time
}

// timeline records when log entries reached one stage of a write, such as durable or committed. It
// holds at most marksMax pairs of log index and time, by ascending index.
type timeline struct {
	marks     []timelineMark
	truncated bool // the oldest times were dropped to stay within marksMax
}

// add records that the log entries up to index reached the timeline's stage at the given time. It
// first forgets the times of index and above, since those entries were overwritten.
func (t *timeline) add(index uint64, at time.Time) {
	n := len(t.marks)
	for n > 0 && t.marks[n-1].index >= index {
		n--
	}
	t.marks = t.marks[:n]
	if n == marksMax {
		t.marks, t.truncated = t.marks[:copy(t.marks, t.marks[n/2:])], true
	}
	t.marks = append(t.marks, timelineMark{index, at})
}

// timeOf returns when the entry at index reached the stage, or the zero time if that is not known.
func (t *timeline) timeOf(index uint64) time.Time {
	i, _ := slices.BinarySearchFunc(t.marks, index, func(m timelineMark, index uint64) int {
		return cmp.Compare(m.index, index)
	})
	if i == len(t.marks) || i == 0 && t.truncated {
		return time.Time{}
	}
	return t.marks[i].at
}
