package readers

import (
	"bufio"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"unicode/utf8"

	"github.com/lockstepdb/lockstep/linearizability/history"
)

var errNotInEtcdFormat = errors.New("etcd's format can't express it")

// WriteEtcdRun is the inverse of ReadEtcdRun: it writes client-N/operations.json below dir. The
// history must contain every write since the store was created, with etcd's revisions. persisted
// maps writes of unknown outcome, by index in the history, to revisions that are known from another
// source; etcd's tests add those, too.
//
// WriteEtcdRun omits operations that changed nothing and that the format can't express: refused
// operations, and reads that are stale, have no result, are reversed, or return only keys or
// counts. A write that the format can't express is an error, because no revision may be missing.
func WriteEtcdRun(dir string, h *history.History, persisted map[int]uint64) error {
	byClient := map[int32][]int{}
	w := etcdWriter{h: h, persisted: persisted}
	for i := range h.Operations {
		o := &h.Operations[i]
		if w.end = max(w.end, o.Invoke+1); o.Return != history.Forever {
			w.end = max(w.end, o.Return+1)
		}
		if o.Constrains() && (o.Outcome != history.Unknown || o.Writes()) {
			byClient[o.Client] = append(byClient[o.Client], i)
		}
	}
	for _, client := range slices.Sorted(maps.Keys(byClient)) {
		if err := w.write(filepath.Join(dir, fmt.Sprint("client-", client)), byClient[client]); err != nil {
			return err
		}
	}
	return nil
}

// etcdWriter holds the state of WriteEtcdRun across the files of all clients.
type etcdWriter struct {
	h         *history.History
	persisted map[int]uint64
	end       int64 // later than all events; the return time for unknown outcomes
	// stream is the ClientId under which operations are being written. In etcd's format a client
	// has at most one pending operation, so a new id is used after each operation of unknown
	// outcome.
	stream int64
}

func (w *etcdWriter) write(dir string, operations []int) error {
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return err
	}
	f, err := os.Create(filepath.Join(dir, "operations.json"))
	if err != nil {
		return err
	}
	defer f.Close()
	out := bufio.NewWriter(f)
	lines := json.NewEncoder(out)
	for _, i := range operations {
		o := &w.h.Operations[i]
		t := asTransaction(o)
		request, err := etcdRequestOf(t)
		if err != nil && o.Writes() {
			return fmt.Errorf("%s: %w", o.Call(), err)
		} else if err != nil {
			continue
		}
		record := etcdRecord{
			ClientID: &w.stream, Input: request, Call: &o.Invoke, Output: etcdResponseOf(o, t, request),
			Return: new(min(o.Return, w.end)),
		}
		if at := w.persisted[i]; at > 0 && o.Outcome == history.Unknown {
			record.Output = &etcdResponse{Persisted: true, PersistedRevision: int64(at)}
		}
		if err := lines.Encode(record); err != nil {
			return err
		}
		if o.Outcome == history.Unknown {
			w.stream++
		}
	}
	w.stream++
	return errors.Join(out.Flush(), f.Close())
}

// asTransaction converts a single-key operation to the transaction that etcd's clients send for it.
func asTransaction(o *history.Operation) *history.Transaction {
	if o.Kind == history.Transact {
		return o.Transaction
	}
	t := &history.Transaction{
		Kind: history.Steps, Then: []history.Step{{Kind: o.Kind, Key: o.Key, Value: o.Value.Data}},
		Succeeded: o.Outcome == history.Done,
	}
	var r history.StepResult
	switch {
	case o.Observed.Present:
		r.Pairs, r.Count = []history.Pair{{Key: o.Key, Value: o.Observed.Data, Revision: int64(o.KeyRevision)}}, 1
	case o.Kind == history.Delete && o.Existed == history.Yes:
		r.Deleted = 1
	}
	if t.Succeeded || o.HasObserved {
		t.Results = []history.StepResult{r}
	}
	if o.Condition.Kind == history.Always {
		return t
	}
	t.Compares = []history.Compare{
		{Key: o.Key, Target: history.ModRevision, Relation: history.Equal, Number: int64(o.Condition.Revision)},
	}
	if o.HasObserved {
		t.Else = []history.Step{{Kind: history.Get, Key: o.Key}}
	}
	switch o.Condition.Kind {
	case history.MustExist:
		// The format compares only for equality, so test for absence and swap the branches.
		t.Then, t.Else, t.Succeeded = t.Else, t.Then, !t.Succeeded
	case history.ValueEquals:
		t.Compares[0].Target = history.KeyValue
	}
	return t
}

func etcdRequestOf(t *history.Transaction) (*etcdRequest, error) {
	then, thenErr := etcdOperationsOf(t.Then)
	otherwise, elseErr := etcdOperationsOf(t.Else)
	// A transaction that failed, as with "compacted", can't be written. etcd's checker would need
	// the compaction that caused the failure, and a store that compacts automatically records no
	// such operation.
	if thenErr != nil || elseErr != nil || t.Kind != history.Steps || t.Failure != history.NoFailure ||
		t.ReadsUnavailable {
		return nil, errNotInEtcdFormat
	}
	if len(t.Compares) == 0 && len(t.Then) == 1 && t.Then[0].Kind == history.Get {
		return &etcdRequest{Type: "range", Range: &then[0].Range}, nil
	}
	txn := &etcdTxn{OperationsOnSuccess: then, OperationsOnFailure: otherwise}
	for _, c := range t.Compares {
		if c.Target != history.ModRevision || c.Relation != history.Equal || c.End != "" {
			return nil, errNotInEtcdFormat
		}
		txn.Conditions = append(txn.Conditions, etcdCondition{Key: c.Key, ExpectedRevision: c.Number})
	}
	return &etcdRequest{Type: "txn", Txn: txn}, nil
}

func etcdOperationsOf(steps []history.Step) ([]etcdOperation, error) {
	all := make([]etcdOperation, len(steps))
	for i, s := range steps {
		switch o, value := &all[i], etcdValueOf(s.Value); {
		case !utf8.ValidString(s.Key) || !utf8.ValidString(s.End) || !utf8.ValidString(value.Value):
			return nil, errNotInEtcdFormat
		case s.Kind == history.Get && !s.Reverse && !s.KeysOnly && !s.CountOnly:
			o.Type, o.Range = "range-operation", etcdRange{
				Start: s.Key, End: s.End, Limit: s.Limit, Revision: s.Revision,
			}
		case s.Kind == history.Put:
			o.Type, o.Put = "put-operation", etcdPut{Key: s.Key, Value: value, LeaseID: s.Lease}
		case s.Kind == history.Delete && s.End == "":
			o.Type, o.Delete.Key = "delete-operation", s.Key
		default:
			return nil, errNotInEtcdFormat
		}
	}
	return all, nil
}

func etcdResponseOf(o *history.Operation, t *history.Transaction, request *etcdRequest) *etcdResponse {
	if o.Outcome == history.Unknown {
		return &etcdResponse{Error: "outcome unknown"}
	}
	results := make([]etcdResult, len(t.Ran()))
	for i, r := range t.Results[:min(len(t.Results), len(results))] {
		// Only gets have pairs in etcd's format: it has no previous values for puts and deletes.
		if results[i].Deleted = r.Deleted; t.Ran()[i].Kind != history.Get {
			continue
		}
		results[i].Count = r.Count
		for _, p := range r.Pairs {
			results[i].KVs = append(results[i].KVs,
				etcdPair{Key: p.Key, Value: etcdValueOf(p.Value), ModRevision: p.Revision, Version: p.Version})
		}
	}
	if request.Range != nil && len(results) == 1 {
		return &etcdResponse{
			Revision: int64(o.Revision), Range: &etcdRangeResponse{KVs: results[0].KVs, Count: results[0].Count},
		}
	}
	return &etcdResponse{Revision: int64(o.Revision), Txn: &etcdTxnResponse{Failure: !t.Succeeded, Results: results}}
}
