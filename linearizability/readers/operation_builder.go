package readers

import "github.com/lockstepdb/lockstep/linearizability/history"

// operationBuilder pairs the invocation and completion events of Jepsen's processes into
// operations.
type operationBuilder struct {
	operations []history.Operation
	open       map[int32]int // maps a process to the index of its pending operation
	keys       map[string]string
}

func newOperationBuilder() operationBuilder {
	return operationBuilder{open: map[int32]int{}, keys: map[string]string{}}
}

// invoke adds an operation, whose outcome is unknown until it completes.
func (j *operationBuilder) invoke(e *event, o history.Operation) error {
	if i, busy := j.open[e.process]; busy {
		return failAt(e.line, "process %d invokes :%s while what it invoked in line %d has not completed",
			e.process, e.f, j.operations[i].Line)
	}
	o.Client, o.Line, o.Invoke = e.process, int32(e.line), e.at
	o.Outcome, o.Return = history.Unknown, history.Forever
	o.Key = j.internKey(o.Key)
	j.open[e.process] = len(j.operations)
	j.operations = append(j.operations, o)
	return nil
}

// complete returns the pending operation of the event's process, for the caller to fill in.
func (j *operationBuilder) complete(e *event) (*history.Operation, error) {
	i, busy := j.open[e.process]
	if !busy {
		return nil, failAt(e.line, "process %d completes :%s, but invoked nothing", e.process, e.f)
	}
	delete(j.open, e.process)
	return &j.operations[i], nil
}

// internKey returns the shared copy of a key.
func (j *operationBuilder) internKey(key string) string {
	if known, ok := j.keys[key]; ok {
		return known
	}
	j.keys[key] = key
	return key
}

// setOutcome sets the outcome and return time of an operation.
func setOutcome(o *history.Operation, outcome history.Outcome, at int64) {
	o.Outcome, o.Return = outcome, at
	if outcome == history.Unknown {
		o.Return = history.Forever
	}
}
