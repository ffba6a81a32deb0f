package etcd

import (
	"bytes"
	"cmp"
	"math"
	"slices"
	"sort"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"

	"github.com/lockstepdb/lockstep/kv"
)

// rangeOf is what the store reads for a request; pageOf does the rest.
func rangeOf(q *pb.RangeRequest) kv.Range {
	r := kv.Range{Key: q.Key, End: q.RangeEnd, CountOnly: q.CountOnly, KeysOnly: q.KeysOnly && q.SortTarget != pb.RangeRequest_VALUE}
	switch {
	case q.Revision == 1: // the empty store's, which has no number of its own: a range that ends before it begins is as empty
		r.Key, r.End = []byte{2}, []byte{1}
	case q.Revision > 1:
		r.Revision = uint64(q.Revision) - 1
	}
	if filters(q) || q.Limit <= 0 {
		return r
	}
	switch limit := int(min(q.Limit, math.MaxInt32)); {
	case q.SortTarget == pb.RangeRequest_KEY:
		r.Limit, r.Reverse = limit, q.SortOrder == pb.RangeRequest_DESCEND
	case q.SortOrder == pb.RangeRequest_NONE: // etcd sorts one more key than it returns, and no other
		r.Limit = limit + 1
	}
	return r
}

func filters(q *pb.RangeRequest) bool {
	return q.MinModRevision != 0 || q.MaxModRevision != 0 || q.MinCreateRevision != 0 || q.MaxCreateRevision != 0
}

// pageOf filters and sorts what was read, in place.
func pageOf(q *pb.RangeRequest, r *kv.RangeResult) *Page {
	items, more := r.Items, r.More
	if filters(q) {
		items = slices.DeleteFunc(items, func(i kv.KeyValue) bool {
			created, changed := revisionOut(i.CreateRevision), revisionOut(i.ModRevision)
			return changed < q.MinModRevision || q.MaxModRevision != 0 && changed > q.MaxModRevision ||
				created < q.MinCreateRevision || q.MaxCreateRevision != 0 && created > q.MaxCreateRevision
		})
	}
	if asked := rangeOf(q); !asked.Reverse && (q.SortTarget != pb.RangeRequest_KEY || q.SortOrder == pb.RangeRequest_DESCEND) {
		items = sorted(q, items)
	}
	if q.Limit > 0 && int64(len(items)) > q.Limit {
		items, more = items[:q.Limit], true
	}
	if q.KeysOnly {
		for i := range items {
			items[i].Value = nil
			if q.SortTarget != pb.RangeRequest_VALUE { // etcd answers from its index then, which has no leases
				items[i].Lease = 0
			}
		}
	}
	return &Page{items: items, count: r.Count, more: more && !q.CountOnly}
}

// order compares two keys by what a request sorts by.
var order = map[pb.RangeRequest_SortTarget]func(a, b *kv.KeyValue) int{
	pb.RangeRequest_KEY:     func(a, b *kv.KeyValue) int { return bytes.Compare(a.Key, b.Key) },
	pb.RangeRequest_VERSION: func(a, b *kv.KeyValue) int { return cmp.Compare(a.Version, b.Version) },
	pb.RangeRequest_CREATE:  func(a, b *kv.KeyValue) int { return cmp.Compare(a.CreateRevision, b.CreateRevision) },
	pb.RangeRequest_MOD:     func(a, b *kv.KeyValue) int { return cmp.Compare(a.ModRevision, b.ModRevision) },
	pb.RangeRequest_VALUE:   func(a, b *kv.KeyValue) int { return bytes.Compare(a.Value, b.Value) },
}

// sorted orders the items. Keys that compare equal come in the order in which etcd returns them, since sort.Sort is what it uses.
func sorted(q *pb.RangeRequest, items []kv.KeyValue) []kv.KeyValue {
	by := byTarget{items, order[q.SortTarget]}
	if q.SortOrder == pb.RangeRequest_DESCEND {
		sort.Sort(sort.Reverse(by))
	} else {
		sort.Sort(by)
	}
	return by.items
}

type byTarget struct {
	items   []kv.KeyValue
	compare func(a, b *kv.KeyValue) int
}

func (b byTarget) Len() int           { return len(b.items) }
func (b byTarget) Less(i, j int) bool { return b.compare(&b.items[i], &b.items[j]) < 0 }
func (b byTarget) Swap(i, j int)      { b.items[i], b.items[j] = b.items[j], b.items[i] }

// after is where a range continues behind what was read.
func after(items []kv.KeyValue) []byte {
	return append(slices.Clip(items[len(items)-1].Key), 0)
}
