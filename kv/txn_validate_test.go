package kv

import (
	"bytes"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

func opPut(key string) Op         { return Op{Kind: OpPut, Key: []byte(key), Value: []byte("v")} }
func opDelete(key, end string) Op { return Op{Kind: OpDelete, Key: []byte(key), End: []byte(end)} }
func opRange(key, end string) Op {
	return Op{Kind: OpRange, Range: &Range{Key: []byte(key), End: []byte(end)}}
}
func opTxn(then, otherwise []Op) Op { return Op{Kind: OpTxn, Txn: &Txn{Then: then, Else: otherwise}} }

func TestTxnIsRefusedWithRuleAndPlace(t *testing.T) {
	o := Options{KeyBytesMax: 4, ValueBytesMax: 4}
	deep := &Txn{}
	for range TxnDepthMax {
		deep = &Txn{Then: []Op{{Kind: OpTxn, Txn: deep}}}
	}
	wide := &Txn{Else: make([]Op, TxnCountMax)}
	for i := range wide.Else {
		wide.Else[i] = opTxn(nil, nil)
	}
	long := &Txn{
		Then: []Op{opPut("a")}, Else: []Op{opTxn([]Op{opPut("b"), opPut("c")}, nil)}, Compares: make([]Compare, 7),
	}
	for i := range long.Compares {
		long.Compares[i].Key = []byte("k")
	}
	require.EqualError(t, long.Validate(&o, 10), "invalid transaction.failure[0].transaction: "+
		"more than 10 compares and operations (kv.txn-operations-max), those of both branches and of nested transactions included")
	require.NoError(t, long.Validate(&o, 11))
	for _, c := range []struct {
		txn  *Txn
		rule TxnRule
		text string
	}{
		{nil, TxnFields, "Txn: missing"},
		{deep, TxnDepth, "Txn" + strings.Repeat(".Then[0].Txn", TxnDepthMax) +
			": nested deeper than 16 (no setting raises this limit)"},
		{wide, TxnCount, "Txn.Else[63].Txn: more than 64 transactions in one (no setting raises this limit)"},
		{&Txn{Compares: []Compare{{}}}, TxnFields, "Txn.Compares[0].Key: empty"},
		{&Txn{Compares: []Compare{{Key: []byte("k"), Target: 5}}}, TxnFields, "Txn.Compares[0].Target: unknown target"},
		{&Txn{Compares: []Compare{{Key: []byte("k"), Relation: 4}}}, TxnFields,
			"Txn.Compares[0].Relation: unknown relation"},
		{&Txn{Compares: []Compare{{Key: []byte("k"), Value: []byte("v")}}}, TxnFields,
			"Txn.Compares[0].Value: set on a compare of numbers"},
		{&Txn{Compares: []Compare{{Key: []byte("k"), Target: CompareValue, Number: 1}}}, TxnFields,
			"Txn.Compares[0].Number: set on a compare of values"},
		{&Txn{Then: []Op{{}}}, TxnFields, "Txn.Then[0].Kind: unknown kind of operation"},
		{&Txn{Then: []Op{opRange("a", ""), opPut("")}}, TxnFields, "Txn.Then[1].Key: empty"},
		{&Txn{Then: []Op{opPut("abcde")}}, TxnFields, "Txn.Then[0].Key: longer than 4 bytes (kv.key-bytes-max)"},
		{&Txn{Then: []Op{{Kind: OpRange}}}, TxnFields, "Txn.Then[0].Range: missing"},
		{&Txn{Then: []Op{{Kind: OpTxn}}}, TxnFields, "Txn.Then[0].Txn: missing"},
		{&Txn{Then: []Op{{Kind: OpPut, Key: []byte("k"), End: []byte("l")}}}, TxnFields,
			"Txn.Then[0].End: set on an operation other than a delete"},
		{&Txn{Else: []Op{opTxn(nil, []Op{opRange("", "")})}}, TxnFields, "Txn.Else[0].Txn.Else[0].Key: empty"},
		{&Txn{Then: []Op{opPut("a"), opPut("a")}}, TxnKeyWrittenTwice,
			`Txn: key "a" is written by two operations that take effect together`},
	} {
		err := c.txn.Validate(&o, 1<<10)
		var refused *TxnError
		require.ErrorAs(t, err, &refused)
		require.Equal(t, c.rule, refused.Rule)
		var invalid *InvalidError
		require.ErrorAs(t, err, &invalid)
		require.Equal(t, c.text, invalid.Field+": "+invalid.Reason)
	}
	page := &Txn{Then: []Op{opRange("abcd\x00", "abce\x00"), opDelete("abcd\x00", "\x00")}}
	require.NoError(t, page.Validate(&o, 1<<10), "a page starts right after the longest key")
}

func TestAKeyIsWrittenOnce(t *testing.T) {
	a, b := opPut("a"), opPut("b")
	for name, c := range map[string]struct {
		ops []Op
		ok  bool
	}{
		"different keys":                      {[]Op{a, b}, true},
		"overlapping deletes":                 {[]Op{opDelete("a", "c"), opDelete("b", "d"), opDelete("a", "")}, true},
		"a put and a delete":                  {[]Op{a, opDelete("a", "")}, false},
		"a delete and a put":                  {[]Op{opDelete("a", ""), a}, false},
		"a put at the end of a delete":        {[]Op{opDelete("a", "b"), b}, true},
		"a put in a deleted range":            {[]Op{b, opDelete("a", "c")}, false},
		"a put after a short delete":          {[]Op{opDelete("a", "c"), opDelete("aa", ""), b}, false},
		"a put in the range to the end":       {[]Op{b, opDelete("a", "\x00")}, false},
		"a put before the range to the end":   {[]Op{a, opDelete("b", "\x00")}, true},
		"a put in an empty range":             {[]Op{b, opDelete("c", "a"), opDelete("b", "b")}, true},
		"both branches of a nested one":       {[]Op{opTxn([]Op{a}, []Op{a})}, true},
		"put in one branch, deleted in other": {[]Op{opTxn([]Op{a}, []Op{opDelete("a", "b")})}, true},
		"a nested put and one outside":        {[]Op{opTxn(nil, []Op{a}), a}, false},
		"two nested puts":                     {[]Op{opTxn([]Op{a}, []Op{a}), opTxn([]Op{a}, nil)}, false},
		"a nested put, then a nested delete":  {[]Op{opTxn([]Op{a}, nil), opTxn([]Op{opDelete("a", "")}, nil)}, false},
		"twice within one branch of a nested": {[]Op{opTxn([]Op{a, a}, nil)}, false},
		"a delete of one operation hides none": {[]Op{
			opTxn([]Op{opDelete("a", "z")}, []Op{opPut("c")}), opDelete("b", "d"),
		}, false},
	} {
		for _, txn := range []*Txn{{Then: c.ops}, {Else: c.ops}} {
			err := txn.Validate(&Options{}, 1<<10)
			require.Equal(t, c.ok, err == nil, "%s: %v", name, err)
		}
	}
}

// The rule once more, as it is said: for each choice of branches, each pair of operations, each
// key.
func TestWrittenOnceIsTheRule(t *testing.T) {
	keys := []string{"a", "b", "c", "d", "e"}
	key := rapid.SampledFrom(keys)
	var ops func(t *rapid.T, depth int) []Op
	ops = func(t *rapid.T, depth int) []Op {
		list := make([]Op, rapid.IntRange(0, 3).Draw(t, "operations"))
		for i := range list {
			switch kind := rapid.IntRange(0, 5).Draw(t, "kind"); {
			case kind < 2:
				list[i] = opPut(key.Draw(t, "key"))
			case kind < 3 || depth == 0:
				list[i] = opDelete(key.Draw(t, "key"),
					rapid.SampledFrom(append([]string{"", "\x00"}, keys...)).Draw(t, "end"))
			default:
				list[i] = opTxn(ops(t, depth-1), ops(t, depth-1))
			}
		}
		return list
	}
	rapid.Check(t, func(t *rapid.T) {
		branch := ops(t, 2)
		err := checkOverlap(&Txn{Then: branch})
		wrong := ""
		for _, path := range branchPaths(branch) {
			for _, k := range keys {
				puts, deletes := 0, 0
				for _, op := range path {
					switch {
					case op.Kind == OpPut && string(op.Key) == k:
						puts++
					case op.Kind == OpDelete && selects(op.Key, op.End, k):
						deletes++
					}
				}
				if puts > 1 || puts > 0 && deletes > 0 {
					wrong = k
				}
			}
		}
		require.Equal(t, wrong != "", err != nil, "%s: %v", wrong, err)
	})
}

// branchPaths returns, for each choice of branches, the operations that take effect.
func branchPaths(ops []Op) [][]Op {
	all := [][]Op{nil}
	for _, op := range ops {
		parts := [][]Op{{op}}
		if op.Kind == OpTxn {
			parts = append(branchPaths(op.Txn.Then), branchPaths(op.Txn.Else)...)
		}
		var next [][]Op
		for _, path := range all {
			for _, part := range parts {
				next = append(next, append(path[:len(path):len(path)], part...))
			}
		}
		all = next
	}
	return all
}

func selects(key, end []byte, k string) bool {
	switch {
	case len(end) == 0:
		return string(key) == k
	case string(end) == "\x00":
		return k >= string(key)
	}
	return k >= string(key) && k < string(end)
}

func TestPrefixEnd(t *testing.T) {
	for prefix, end := range map[string]string{"a": "b", "a\xff": "b", "ab": "ac", "\xff\xff": "\x00", "": "\x00"} {
		require.Equal(t, end, string(PrefixEnd([]byte(prefix))), "%q", prefix)
	}
	prefix := []byte("k/")
	PrefixEnd(prefix)
	require.True(t, bytes.Equal([]byte("k/"), prefix), "the prefix is not changed")
}

func TestRangeValidate(t *testing.T) {
	o := &Options{KeyBytesMax: 2}
	for _, c := range []struct {
		r     Range
		field string
	}{
		{Range{}, "Key"},
		{Range{Key: []byte("abc")}, "Key"},
		{Range{Key: []byte("abcd"), End: []byte{0}}, "Key"},
		{Range{Key: []byte("a"), End: []byte("abcd")}, "End"},
		{Range{Key: []byte("a"), Limit: -1}, "Limit"},
		{Range{Key: []byte("a"), BytesMax: -1}, "BytesMax"},
	} {
		var invalid *InvalidError
		require.ErrorAs(t, c.r.Validate(o), &invalid)
		require.Equal(t, c.field, invalid.Field)
	}
	require.NoError(t, (&Range{Key: []byte("ab\x00"), End: []byte("b")}).Validate(o))
}

func TestLimitsValidate(t *testing.T) {
	limits := DefaultLimits()
	require.NoError(t, limits.Validate())
	for field, set := range map[string]func(*Limits){
		"HistoryMillis":    func(l *Limits) { l.HistoryMillis = LimitMillisMax + 1 },
		"TxnOperations":    func(l *Limits) { l.TxnOperations = 0 },
		"RequestKeys":      func(l *Limits) { l.RequestKeys = RequestKeysLimit + 1 },
		"RequestKeyMillis": func(l *Limits) { l.RequestKeyMillis = LimitMillisMax + 1 },
	} {
		l := DefaultLimits()
		set(&l)
		var invalid *InvalidError
		require.ErrorAs(t, l.Validate(), &invalid)
		require.Equal(t, fmt.Sprint("Limits.", field), invalid.Field)
	}
}

// A put that is not counted would bypass the storage quota.
func TestCostCountsThePutsOfTheDeepestTransaction(t *testing.T) {
	op := opPut("k")
	for range TxnDepthMax - 1 {
		op = opTxn([]Op{op}, nil)
	}
	require.Equal(t, 1, transaction(op).Cost().Puts)
}

func TestACompareTakesTheLongestValue(t *testing.T) {
	o := &Options{ValueBytesMax: 100}
	txn := Txn{Compares: []Compare{{Key: []byte("k"), Target: CompareValue, Value: make([]byte, o.ValueBytesMax)}}}
	require.NoError(t, txn.Validate(o, TxnOperationsLimit))
	o.ValueBytesMax--
	require.Error(t, txn.Validate(o, TxnOperationsLimit))
}
