package history

import "math"

// The names of a transaction's enum values in the format. An empty name marks a value that the
// format does not support.
var (
	stepNames   = [...]string{Get: "get", Put: "put", Delete: "delete", Transact: "txn"}
	targetNames = [...]string{
		ModRevision: "revision", CreateRevision: "created", Version: "version", KeyValue: "value",
	}
	relationNames = [...]string{Equal: "=", NotEqual: "!=", Less: "<", Greater: ">"}
	failureNames  = [...]string{Compacted: "compacted", FutureRevision: "future-revision"}
)

const (
	// compactName is the value of the JSON field "kind" for a compaction. All other multi-key
	// operations have the kind "txn".
	compactName = "compact"
	// nestedMax bounds the nesting of transactions, so that no line can overflow the reader's
	// stack.
	nestedMax = 16
)

// txnLists holds the list-valued fields of the current line.
type txnLists struct {
	compares        []Compare
	then, otherwise []Step
	results         []StepResult
}

// scanList scans a list-valued field whose first byte, c, was already consumed.
func (s *scanner) scanList(f field, c byte) error {
	switch f {
	case fieldIf:
		return scanListOf(s, c, &s.lists.compares, (*scanner).scanCompare, 0)
	case fieldThen:
		return scanListOf(s, c, &s.lists.then, (*scanner).scanStep, 0)
	case fieldElse:
		return scanListOf(s, c, &s.lists.otherwise, (*scanner).scanStep, 0)
	}
	return scanListOf(s, c, &s.lists.results, (*scanner).scanStepResult, 0)
}

// errTxnInVersion1 rejects a multi-key operation in a file of version 1.
var errTxnInVersion1 = recordErrorf("a txn or compact needs version 2 of the format: Origin.Transactions asks for it")

// transaction returns the multi-key request in the current line. kind is the line's field "kind":
// "txn" or "compact".
func (s *scanner) transaction(kind string) *Transaction {
	if kind == compactName {
		return &Transaction{Kind: Compact, Revision: int64(min(s.values[fieldOldest].number, math.MaxInt64))}
	}
	t := &Transaction{Kind: Steps}
	if s.present.has(fieldIf) {
		t.Compares = s.lists.compares
	}
	if s.present.has(fieldThen) {
		t.Then = s.lists.then
	}
	if s.present.has(fieldElse) {
		t.Else = s.lists.otherwise
	}
	return t
}

// txnResult returns a copy of the transaction `asked`, filled in with the result in the current
// line.
func (s *scanner) txnResult(asked *Transaction) (*Transaction, error) {
	t := &Transaction{Answered: true}
	if s.present.has(fieldFailure) {
		f, err := s.enumValue(fieldFailure, failureNames[:])
		if err != nil {
			return nil, err
		}
		t.Failure = Failure(f)
	}
	if s.present.has(fieldOldest) {
		t.Oldest = int64(min(s.values[fieldOldest].number, math.MaxInt64))
	}
	t.Succeeded = s.present.has(fieldSucceeded) && s.values[fieldSucceeded].boolean
	t.ReadsUnavailable = s.present.has(fieldReadsUnavailable) && s.values[fieldReadsUnavailable].boolean
	if s.present.has(fieldResults) {
		t.Results = s.lists.results
	}
	t = asked.Answer(t)
	normalizeCounts(t.Ran(), t.Results)
	return t, nil
}

// Answer returns a copy of the request t, with its result fields taken from the parameter `answer`.
func (t *Transaction) Answer(answer *Transaction) *Transaction {
	w := *t
	w.Answered, w.Failure, w.Oldest, w.Succeeded = answer.Answered, answer.Failure, answer.Oldest, answer.Succeeded
	w.Results, w.ReadsUnavailable = answer.Results, answer.ReadsUnavailable
	return &w
}

// member describes a field of a nested JSON object, and where its value is stored. Exactly one of
// the pointers is set.
type member struct {
	name     string
	text     *string
	number   *int64
	boolean  *bool
	enum     *uint8 // receives an index into names
	names    []string
	compares *[]Compare
	steps    *[]Step
	pairs    *[]Pair
	results  *[]StepResult
}

// scanObject scans a JSON object after its opening brace. `members` lists the allowed members, and
// depth is the level of nesting of transactions. Bit i of present is set if the object has
// members[i].
func (s *scanner) scanObject(depth int, members []member) (present uint, err error) {
	c, err := s.next()
	if err != nil || c == '}' {
		return 0, err
	}
	for {
		if c != '"' {
			return present, recordErrorf("%q where '\"' belongs", c)
		}
		name, err := s.scanString()
		if err != nil {
			return present, err
		}
		i, packed := 0, false
		for ; i < len(members); i++ {
			if n := members[i].name; n == string(name) {
				break
			} else if members[i].text != nil && len(name) == len(n)+2 && string(name[:len(n)]) == n &&
				string(name[len(n):]) == "64" {
				packed = true
				break
			}
		}
		switch {
		case i == len(members):
			return present, recordErrorf("unknown field %s", Text(string(name)))
		case present&(1<<i) != 0:
			return present, recordErrorf("the field %s is there twice", name)
		}
		present |= 1 << i
		if err := s.expect(':'); err != nil {
			return present, err
		}
		if err := s.scanMemberValue(&members[i], packed, depth); err != nil {
			return present, withFieldName(members[i].name, err)
		}
		if c, err = s.next(); err != nil || c == '}' {
			return present, err
		}
		if c != ',' {
			return present, recordErrorf("%q where a comma or a brace belongs", c)
		}
		if c, err = s.next(); err != nil {
			return present, err
		}
	}
}

// withFieldName prefixes a *RecordError with the name of the field in which it occurred.
func withFieldName(name string, err error) error {
	if wrong, ok := err.(*RecordError); ok {
		return recordErrorf("%s: %s", name, wrong.Reason)
	}
	return err
}

// scanMemberValue scans the value of the JSON member p. If `packed` is set, the value is in base64.
// depth is the level of nesting of transactions.
func (s *scanner) scanMemberValue(p *member, packed bool, depth int) error {
	c, err := s.next()
	if err != nil {
		return err
	}
	switch {
	case p.text != nil || p.enum != nil:
		if c != '"' {
			return recordErrorf("%q where a string belongs", c)
		}
		text, err := s.scanString()
		if err == nil && packed {
			text, err = s.decodeBase64(text)
		}
		if err != nil {
			return err
		}
		if p.text != nil {
			*p.text = s.intern(p.name, text)
			return nil
		}
		for i, name := range p.names {
			if name != "" && name == string(text) {
				*p.enum = uint8(i)
				return nil
			}
		}
		return recordErrorf("unknown %s", Text(string(text)))
	case p.number != nil:
		var v scannedValue
		if err := s.scanUnsigned(&v, c); err != nil {
			return err
		}
		if v.number > math.MaxInt64 {
			return recordErrorf("a number above %d", int64(math.MaxInt64))
		}
		*p.number = int64(v.number)
		return nil
	case p.boolean != nil:
		*p.boolean = c == 't'
		return s.scanLiteral(c, "true", "false")
	case p.compares != nil:
		return scanListOf(s, c, p.compares, (*scanner).scanCompare, depth)
	case p.steps != nil:
		return scanListOf(s, c, p.steps, (*scanner).scanStep, depth)
	case p.pairs != nil:
		return scanListOf(s, c, p.pairs, (*scanner).scanPair, depth)
	}
	return scanListOf(s, c, p.results, (*scanner).scanStepResult, depth)
}

// intern converts text, from the JSON member `name`, to a string. If the scanner has interning
// tables, equal keys share their bytes, and so do equal values.
func (s *scanner) intern(name string, text []byte) string {
	switch {
	case s.keys == nil:
		return string(text)
	case name == "value":
		return s.allValues.intern(text)
	}
	return s.keys.intern(text)
}

// scanListOf scans a list of objects into items, each by the function `item`. The list's first
// byte, c, was already consumed. depth is the level of nesting of transactions.
func scanListOf[T any](s *scanner, c byte, items *[]T, item func(*scanner, *T, int) error, depth int) error {
	if c != '[' {
		return recordErrorf("%q where a list belongs", c)
	}
	if depth > nestedMax {
		return recordErrorf("more than %d transactions inside each other", nestedMax)
	}
	*items = nil
	c, err := s.next()
	if err != nil || c == ']' {
		return err
	}
	for {
		if c != '{' {
			return recordErrorf("%q where an object belongs", c)
		}
		var x T
		if err := item(s, &x, depth+1); err != nil {
			return err
		}
		*items = append(*items, x)
		if c, err = s.next(); err != nil || c == ']' {
			return err
		}
		if c != ',' {
			return recordErrorf("%q where a comma or a bracket belongs", c)
		}
		if c, err = s.next(); err != nil {
			return err
		}
	}
}

func (s *scanner) scanCompare(c *Compare, depth int) error {
	present, err := s.scanObject(depth, []member{
		{name: "key", text: &c.Key}, {name: "end", text: &c.End},
		{name: "target", enum: (*uint8)(&c.Target), names: targetNames[:]},
		{name: "is", enum: (*uint8)(&c.Relation), names: relationNames[:]}, {name: "number", number: &c.Number},
		{name: "value", text: &c.Value},
	})
	switch {
	case err != nil:
		return err
	case present&0b1101 != 0b1101:
		return recordErrorf("a comparison without key, target or is")
	case present&0b110000 != 0b10000 && c.Target != KeyValue:
		return recordErrorf("a comparison of a %s needs a number and nothing else", targetNames[c.Target])
	case present&0b110000 != 0b100000 && c.Target == KeyValue:
		return recordErrorf("a comparison of a value needs a value and nothing else")
	}
	return nil
}

func (s *scanner) scanStep(x *Step, depth int) error {
	var n Nested
	present, err := s.scanObject(depth, []member{
		{name: "kind", enum: (*uint8)(&x.Kind), names: stepNames[:]}, {name: "key", text: &x.Key},
		{name: "value", text: &x.Value}, {name: "end", text: &x.End}, {name: "limit", number: &x.Limit},
		{name: "revision", number: &x.Revision}, {name: "count_only", boolean: &x.CountOnly},
		{name: "keys_only", boolean: &x.KeysOnly}, {name: "reverse", boolean: &x.Reverse},
		{name: "previous", boolean: &x.Previous}, {name: "if", compares: &n.Compares}, {name: "then", steps: &n.Then},
		{name: "else", steps: &n.Else},
	})
	switch {
	case err != nil:
		return err
	case present&1 == 0:
		return recordErrorf("a step without kind")
	case x.Kind == Transact:
		x.Nested = &n
	case present&0b1110000000000 != 0:
		return recordErrorf("a %s with if, then or else", stepNames[x.Kind])
	}
	if x.Kind != Transact && present&0b10 == 0 || x.Kind == Put && present&0b100 == 0 {
		return recordErrorf("a %s without key or value", stepNames[x.Kind])
	}
	return checkStep(x)
}

func (s *scanner) scanPair(p *Pair, depth int) error {
	present, err := s.scanObject(depth, []member{
		{name: "key", text: &p.Key}, {name: "value", text: &p.Value}, {name: "revision", number: &p.Revision},
		{name: "version", number: &p.Version}, {name: "created", number: &p.Creation},
	})
	if err == nil && present&1 == 0 {
		return recordErrorf("a pair without key")
	}
	return err
}

func (s *scanner) scanStepResult(r *StepResult, depth int) error {
	present, err := s.scanObject(depth, []member{
		{name: "pairs", pairs: &r.Pairs}, {name: "count", number: &r.Count}, {name: "more", boolean: &r.More},
		{name: "deleted", number: &r.Deleted}, {name: "succeeded", boolean: &r.Succeeded},
		{name: "results", results: &r.Results},
	})
	if present&0b10 == 0 {
		r.Count = NotCounted
	}
	return err
}

// checkStep validates a step, but not the steps nested in it.
func checkStep(s *Step) error {
	zero := *s
	zero.Key, zero.End, zero.Kind = "", "", 0
	switch s.Kind {
	case Get:
		zero.Limit, zero.Revision, zero.CountOnly, zero.KeysOnly, zero.Reverse = 0, 0, false, false, false
	case Put:
		zero.Value, zero.Previous, zero.End = "", false, s.End
	case Delete:
		zero.Previous = false
	case Transact:
		zero.Nested, zero.Key, zero.End = nil, s.Key, s.End
		if s.Nested == nil {
			return recordErrorf("a txn inside another one without its steps")
		}
	default:
		return recordErrorf("a step of kind %d", s.Kind)
	}
	switch {
	case s.Lease != 0:
		return recordErrorf("a %s with a lease, which this format does not have", stepNames[s.Kind])
	case zero != Step{}:
		return recordErrorf("a %s with what it does not use: %s", stepNames[s.Kind], s)
	case s.Limit < 0 || s.Revision < 0:
		return recordErrorf("a get with a negative limit or revision")
	}
	return nil
}

// checkSteps validates steps, including nested ones. depth is their level of nesting.
func checkSteps(steps []Step, depth int) error {
	for i := range steps {
		if err := checkStep(&steps[i]); err != nil {
			return err
		}
		if n := steps[i].Nested; n != nil {
			if err := checkBranches(n.Compares, n.Then, n.Else, depth+1); err != nil {
				return err
			}
		}
	}
	return nil
}

func checkBranches(compares []Compare, then, otherwise []Step, depth int) error {
	if depth > nestedMax {
		return recordErrorf("more than %d transactions inside each other", nestedMax)
	}
	for i := range compares {
		c := &compares[i]
		switch {
		case c.Target == 0 || int(c.Target) >= len(targetNames) || c.Relation == 0 ||
			int(c.Relation) >= len(relationNames):
			return recordErrorf("the comparison %s, which this format does not have", c)
		case c.Target == KeyValue && c.Number != 0 || c.Target != KeyValue && c.Value != "" || c.Number < 0:
			return recordErrorf("the comparison %s with an operand that it does not use", c)
		}
	}
	if err := checkSteps(then, depth); err != nil {
		return err
	}
	return checkSteps(otherwise, depth)
}

// checkTransaction validates the request of a Transact.
func checkTransaction(o *Operation) error {
	t := o.Transaction
	switch {
	case t == nil:
		return recordErrorf("a txn without its steps")
	case o.Value != Absent || o.Condition != Condition{}:
		return recordErrorf("a txn with a value or condition of its own")
	case t.Kind == Compact:
		if t.Revision <= 0 || len(t.Compares)+len(t.Then)+len(t.Else) > 0 {
			return recordErrorf("a compact needs the oldest revision to keep, and no steps")
		}
		return nil
	case t.Kind != Steps:
		return recordErrorf("%s: this format has no leases", t.Call())
	case t.Revision != 0 || t.Lease != 0:
		return recordErrorf("a txn with a revision or lease of its own")
	case o.Stale && t.MayWrite():
		return recordErrorf("a stale txn that may write")
	}
	return checkBranches(t.Compares, t.Then, t.Else, 0)
}

// checkTxnResult validates the result of a Transact against its request.
func checkTxnResult(o *Operation) error {
	t := o.Transaction
	switch {
	case o.HasObserved || o.Observed != Absent || o.Existed != NotSaid || o.KeyRevision != 0:
		return recordErrorf("a txn with the result of an operation on one key")
	case o.Outcome == ConditionFailed:
		return recordErrorf("a txn whose condition failed: it is done, and did not succeed")
	case o.Outcome != Done:
		if o.Revision != 0 || t != nil && t.Answered {
			return recordErrorf("the outcome %s with a result", outcomeNames[o.Outcome])
		}
		return nil
	case t == nil || !t.Answered:
		return recordErrorf("a txn that is done without an answer")
	case int(t.Failure) >= len(failureNames):
		return recordErrorf("a failure of kind %d", t.Failure)
	case t.Failure != NoFailure && (t.Succeeded || len(t.Results) > 0):
		return recordErrorf("a txn that was refused as %s with results", failureNames[t.Failure])
	case t.Failure != Compacted && t.Oldest != 0 || t.Oldest < 0:
		return recordErrorf("the oldest revision with a result that is not compacted")
	case t.Failure != NoFailure:
		return nil
	case t.Kind == Compact:
		if len(t.Results) > 0 || t.Succeeded {
			return recordErrorf("a compact with results")
		}
		return nil
	}
	return checkResults(t.Ran(), t.Results, t.ReadsUnavailable)
}

// checkResults validates results against the steps that ran. unavailable is true if the response
// omits what the transaction read (Transaction.ReadsUnavailable), so that results may be empty.
func checkResults(ran []Step, results []StepResult, unavailable bool) error {
	if unavailable && len(results) == 0 {
		return nil
	}
	if len(ran) != len(results) {
		return recordErrorf("%d results for the %d steps that ran", len(results), len(ran))
	}
	for i := range ran {
		s, r := &ran[i], &results[i]
		switch {
		case s.Kind != Delete && r.Deleted != 0 || s.Kind != Transact && (r.Succeeded || len(r.Results) > 0) ||
			s.Kind != Get && (r.More || r.Count > 0) || len(r.Pairs) > 0 && s.Kind != Get && !s.Previous ||
			r.Count < NotCounted || r.Deleted < 0:
			return recordErrorf("the result %d does not fit its step, %s", i+1, s)
		case s.Kind == Transact:
			if err := checkResults(s.Nested.ran(r.Succeeded), r.Results, unavailable); err != nil {
				return err
			}
		}
	}
	return nil
}

// normalizeCounts resets a Count of NotCounted to 0 for all steps except Get. The scanner can't do
// that, because it does not know which steps ran.
func normalizeCounts(ran []Step, results []StepResult) {
	for i := range results {
		if i >= len(ran) {
			return // checkResults rejects the surplus results
		}
		if ran[i].Kind != Get && results[i].Count == NotCounted {
			results[i].Count = 0
		}
		if n := ran[i].Nested; n != nil {
			normalizeCounts(n.ran(results[i].Succeeded), results[i].Results)
		}
	}
}

// ran returns the steps that a nested transaction ran.
func (n *Nested) ran(succeeded bool) []Step {
	if succeeded {
		return n.Then
	}
	return n.Else
}

// appendTransaction appends the fields of a multi-key request.
func appendTransaction(line []byte, t *Transaction) []byte {
	if t.Kind == Compact {
		return appendUnsigned(line, `,"oldest":`, uint64(t.Revision))
	}
	return appendBranches(line, t.Compares, t.Then, t.Else)
}

func appendBranches(line []byte, compares []Compare, then, otherwise []Step) []byte {
	if len(compares) > 0 {
		line = append(line, `,"if":[`...)
		for i := range compares {
			c := &compares[i]
			line = appendField(openObject(line), "key", c.Key)
			if c.End != "" {
				line = appendText(line, "end", c.End)
			}
			line = appendWord(line, `,"target":`, targetNames[c.Target])
			line = appendWord(line, `,"is":`, relationNames[c.Relation])
			if c.Target == KeyValue {
				line = appendText(line, "value", c.Value)
			} else {
				line = appendSigned(line, `,"number":`, c.Number)
			}
			line = append(line, '}')
		}
		line = append(line, ']')
	}
	line = appendSteps(line, `,"then":[`, then)
	return appendSteps(line, `,"else":[`, otherwise)
}

func appendSteps(line []byte, name string, steps []Step) []byte {
	if len(steps) == 0 {
		return line
	}
	line = append(line, name...)
	for i := range steps {
		s := &steps[i]
		line = appendWord(openObject(line), `"kind":`, stepNames[s.Kind])
		if s.Kind == Transact {
			line = append(appendBranches(line, s.Nested.Compares, s.Nested.Then, s.Nested.Else), '}')
			continue
		}
		line = appendText(line, "key", s.Key)
		if s.End != "" {
			line = appendText(line, "end", s.End)
		}
		if s.Kind == Put {
			line = appendText(line, "value", s.Value)
		}
		if s.Limit != 0 {
			line = appendSigned(line, `,"limit":`, s.Limit)
		}
		if s.Revision != 0 {
			line = appendSigned(line, `,"revision":`, s.Revision)
		}
		for _, f := range [...]struct {
			set  bool
			text string
		}{
			{s.CountOnly, `,"count_only":true`}, {s.KeysOnly, `,"keys_only":true`}, {s.Reverse, `,"reverse":true`},
			{s.Previous, `,"previous":true`},
		} {
			if f.set {
				line = append(line, f.text...)
			}
		}
		line = append(line, '}')
	}
	return append(line, ']')
}

// appendTxnResult appends the fields of a multi-key result.
func appendTxnResult(line []byte, t *Transaction) []byte {
	if t.Failure != NoFailure {
		line = appendWord(line, `,"failure":`, failureNames[t.Failure])
		if t.Oldest != 0 {
			line = appendSigned(line, `,"oldest":`, t.Oldest)
		}
		return line
	}
	if t.Succeeded {
		line = append(line, `,"succeeded":true`...)
	}
	if t.ReadsUnavailable {
		line = append(line, `,"reads_unavailable":true`...)
	}
	if len(t.Results) > 0 {
		line = appendResults(append(line, ','), t.Ran(), t.Results)
	}
	return line
}

// appendResults appends results, which must match the steps that ran.
func appendResults(line []byte, ran []Step, results []StepResult) []byte {
	line = append(line, `"results":[`...)
	for i := range results {
		r := &results[i]
		line = openObject(line)
		if len(r.Pairs) > 0 {
			line = append(line, `"pairs":[`...)
			for j := range r.Pairs {
				p := &r.Pairs[j]
				line = appendField(openObject(line), "key", p.Key)
				if p.Value != "" {
					line = appendText(line, "value", p.Value)
				}
				if p.Revision != 0 {
					line = appendSigned(line, `,"revision":`, p.Revision)
				}
				if p.Version != 0 {
					line = appendSigned(line, `,"version":`, p.Version)
				}
				if p.Creation != 0 {
					line = appendSigned(line, `,"created":`, p.Creation)
				}
				line = append(line, '}')
			}
			line = append(line, ']')
		}
		if r.Count != NotCounted && ran[i].Kind == Get {
			line = appendSigned(appendComma(line), `"count":`, r.Count)
		}
		if r.More {
			line = append(appendComma(line), `"more":true`...)
		}
		if r.Deleted != 0 {
			line = appendSigned(appendComma(line), `"deleted":`, r.Deleted)
		}
		if r.Succeeded {
			line = append(appendComma(line), `"succeeded":true`...)
		}
		if len(r.Results) > 0 {
			line = appendResults(appendComma(line), ran[i].Nested.ran(r.Succeeded), r.Results)
		}
		line = append(line, '}')
	}
	return append(line, ']')
}

// openObject begins an object in a list.
func openObject(line []byte) []byte { return append(appendComma(line), '{') }

// appendComma appends a comma, except at the start of an object or list.
func appendComma(line []byte) []byte {
	if c := line[len(line)-1]; c == '{' || c == '[' {
		return line
	}
	return append(line, ',')
}
