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

// rangeOf converts a request to the range that the store reads. The store cannot filter by revision
// or sort by arbitrary fields, so pageOf does that afterwards.
func rangeOf(q *pb.RangeRequest) kv.Range {
	r := kv.Range{
		Key: q.Key, End: q.RangeEnd, CountOnly: q.CountOnly,
		KeysOnly: q.KeysOnly && q.SortTarget != pb.RangeRequest_VALUE,
	}
	switch {
	case q.Revision == 1:
		// etcd's revision 1 is the empty store, but revision 0 in a kv.Range means the newest. A
		// range that ends before it begins gives the same empty result.
		r.Key, r.End = []byte{2}, []byte{1}
	case q.Revision > 1:
		r.Revision = uint64(q.Revision) - 1
	}
	if hasRevisionFilter(q) || q.Limit <= 0 {
		return r
	}
	switch limit := int(min(q.Limit, math.MaxInt32)); {
	case q.SortTarget == pb.RangeRequest_KEY:
		r.Limit, r.Reverse = limit, q.SortOrder == pb.RangeRequest_DESCEND
	case q.SortOrder == pb.RangeRequest_NONE: // etcd sorts only the first limit+1 keys here
		r.Limit = limit + 1
	}
	return r
}

func hasRevisionFilter(q *pb.RangeRequest) bool {
	return q.MinModRevision != 0 || q.MaxModRevision != 0 || q.MinCreateRevision != 0 || q.MaxCreateRevision != 0
}

// pageOf applies a request's filters, sort order and limit to what the store read, in place.
func pageOf(q *pb.RangeRequest, r *kv.RangeResult) *Page {
	items, more := r.Items, r.More
	if hasRevisionFilter(q) {
		items = slices.DeleteFunc(items, func(i kv.KeyValue) bool {
			created, changed := etcdRevision(i.CreateRevision), etcdRevision(i.ModRevision)
			return changed < q.MinModRevision || q.MaxModRevision != 0 && changed > q.MaxModRevision ||
				created < q.MinCreateRevision || q.MaxCreateRevision != 0 && created > q.MaxCreateRevision
		})
	}
	if asked := rangeOf(q); !asked.Reverse &&
		(q.SortTarget != pb.RangeRequest_KEY || q.SortOrder == pb.RangeRequest_DESCEND) {
		items = sortItems(q, items)
	}
	if q.Limit > 0 && int64(len(items)) > q.Limit {
		items, more = items[:q.Limit], true
	}
	if q.KeysOnly {
		for i := range items {
			items[i].Value = nil
			// For a keys-only range that is not sorted by value, etcd reads only its index, which
			// has no leases.
			if q.SortTarget != pb.RangeRequest_VALUE {
				items[i].Lease = 0
			}
		}
	}
	return &Page{items: items, count: r.Count, more: more && !q.CountOnly}
}

// comparators has the comparison for each sort target.
var comparators = map[pb.RangeRequest_SortTarget]func(a, b *kv.KeyValue) int{
	pb.RangeRequest_KEY:     func(a, b *kv.KeyValue) int { return bytes.Compare(a.Key, b.Key) },
	pb.RangeRequest_VERSION: func(a, b *kv.KeyValue) int { return cmp.Compare(a.Version, b.Version) },
	pb.RangeRequest_CREATE:  func(a, b *kv.KeyValue) int { return cmp.Compare(a.CreateRevision, b.CreateRevision) },
	pb.RangeRequest_MOD:     func(a, b *kv.KeyValue) int { return cmp.Compare(a.ModRevision, b.ModRevision) },
	pb.RangeRequest_VALUE:   func(a, b *kv.KeyValue) int { return bytes.Compare(a.Value, b.Value) },
}

// sortItems sorts items in place. It uses sort.Sort because etcd does, so that items that compare
// equal come in the same order.
func sortItems(q *pb.RangeRequest, items []kv.KeyValue) []kv.KeyValue {
	by := itemSorter{items, comparators[q.SortTarget]}
	if q.SortOrder == pb.RangeRequest_DESCEND {
		sort.Sort(sort.Reverse(by))
	} else {
		sort.Sort(by)
	}
	return by.items
}

// itemSorter implements sort.Interface.
type itemSorter struct {
	items   []kv.KeyValue
	compare func(a, b *kv.KeyValue) int
}

func (b itemSorter) Len() int           { return len(b.items) }
func (b itemSorter) Less(i, j int) bool { return b.compare(&b.items[i], &b.items[j]) < 0 }
func (b itemSorter) Swap(i, j int)      { b.items[i], b.items[j] = b.items[j], b.items[i] }
