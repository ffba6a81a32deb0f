package main

import (
	"fmt"
	"maps"
	"slices"
)

// state is an object at one resourceVersion. The zero state is that of an object that does not exist.
type state struct {
	version int64
	digest  string
}

func (s state) String() string {
	if s == (state{}) {
		return "absent"
	}
	return fmt.Sprintf("%s at version %d", s.digest, s.version)
}

type eventKind string

const (
	added    eventKind = "ADDED"
	modified eventKind = "MODIFIED"
	deleted  eventKind = "DELETED" // with the last content and a new version
	bookmark eventKind = "BOOKMARK"
	// relisted is no event of Kubernetes: the watch was refused with 410 Gone, and continued from a list.
	relisted eventKind = "relisted"
)

type event struct {
	kind eventKind
	name string
	state
	list *list // if relisted
}

type list struct {
	version      int64
	acknowledged int64 // the highest version of a write that had returned when the list began
	objects      map[string]state
	items        int // more than objects if one came twice
}

// history is what clients saw of one resource.
type history struct {
	resource
	// writes are all that took effect, in order for each object. A delete has version 0: its response does not state one.
	writes map[string][]event
	events []event // of a watch from before the first write until after the last
	lists  []list
}

// verdict is what verify found.
type verdict struct {
	Resource string `json:"resource"`
	Objects  int    `json:"objects"`
	Writes   int    `json:"writes"`
	Events   int    `json:"events"`
	// Relisted are writes that the watcher got from a list, after the API server had rebuilt its cache.
	Relisted   int      `json:"relisted"`
	Lists      int      `json:"lists"`
	Violations []string `json:"violations"` // the first violationsMax
}

const violationsMax = 20

func (v *verdict) violate(format string, args ...any) {
	if len(v.Violations) < violationsMax {
		v.Violations = append(v.Violations, fmt.Sprintf(format, args...))
	}
}

// verifier holds the watch and the lists against the writes.
type verifier struct {
	*history
	verdict
	names []string
	// deletes bound the version of each delete: exactly by its event, or by the ends of the gap in the watch that it fell into.
	deletes map[string]versions
}

type versions struct{ first, last int64 }

func (h *history) verify() verdict {
	v := verifier{history: h, names: slices.Sorted(maps.Keys(h.writes)), deletes: map[string]versions{},
		verdict: verdict{Resource: h.name, Objects: len(h.writes), Violations: []string{}}}
	v.checkWrites()
	v.checkWatch()
	for i := range h.lists {
		v.checkList(&h.lists[i])
	}
	return v.verdict
}

// checkWrites demands a version of its own for each change, above the object's last one.
func (v *verifier) checkWrites() {
	taken := map[int64]bool{}
	for _, name := range v.names {
		var last int64
		for _, w := range v.writes[name] {
			v.Writes++
			if w.kind != deleted && (w.version <= last || taken[w.version]) {
				v.violate("%s changed without a new version: %v", name, w.state)
			}
			last, taken[w.version] = w.version, true
		}
	}
}

// checkWatch demands each write once, in the order of versions, and nothing else.
func (v *verifier) checkWatch() {
	due := maps.Clone(v.writes)
	var position int64
	var relists []*list
	for _, e := range v.events {
		if e.version < position || e.version == position && e.kind != bookmark && e.kind != relisted {
			v.violate("out of order: %s %s at version %d came after version %d", e.kind, e.name, e.version, position)
		}
		switch e.kind {
		case bookmark:
		case relisted:
			if !v.cached {
				v.violate("the store could not continue the watch after version %d", position)
			}
			v.skip(due, position, e.list)
			relists = append(relists, e.list)
		default:
			v.Events++
			i := slices.IndexFunc(due[e.name], func(w event) bool {
				return w.kind == e.kind && w.digest == e.digest && (w.version == e.version || w.kind == deleted)
			})
			if i < 0 {
				v.violate("event without a write: %s %s, %v", e.kind, e.name, e.state)
				break
			}
			v.lost(due[e.name][:i])
			due[e.name] = due[e.name][i+1:]
			if e.kind == deleted {
				v.deletes[e.name] = versions{e.version, e.version}
			}
		}
		position = e.version
	}
	for _, name := range v.names {
		v.lost(due[name])
	}
	for _, l := range relists {
		v.checkList(l)
	}
}

func (v *verifier) lost(writes []event) {
	for _, w := range writes {
		v.violate("lost event: %s %s, %v", w.kind, w.name, w.state)
	}
}

// skip removes the writes between the watcher's position and the list from which it continued.
func (v *verifier) skip(due map[string][]event, position int64, l *list) {
	for name, writes := range due {
		_, listed := l.objects[name]
		for _, w := range writes {
			if w.kind == deleted && !listed {
				v.deletes[name] = versions{position + 1, l.version}
			} else if w.version <= position || w.version > l.version {
				break
			}
			due[name] = due[name][1:]
			v.Relisted++
		}
	}
}

// checkList demands exactly the objects of the list's version.
func (v *verifier) checkList(l *list) {
	v.Lists++
	if l.version < l.acknowledged {
		v.violate("stale list: it has version %d, and began after version %d was acknowledged", l.version, l.acknowledged)
	}
	known := 0
	for _, name := range v.names {
		got, listed := l.objects[name]
		if listed {
			known++
		}
		var want state
		for _, w := range v.writes[name] {
			if w.version > l.version {
				break
			}
			if d := v.deletes[name]; w.kind != deleted {
				want = w.state
			} else if d.last <= l.version || d.first <= l.version && !listed {
				want = state{}
			}
		}
		if got != want {
			v.violate("wrong list at version %d: %s is %v, and should be %v", l.version, name, got, want)
		}
	}
	if known != l.items {
		v.violate("wrong list at version %d: %d objects are repeated or were never written", l.version, l.items-known)
	}
}
