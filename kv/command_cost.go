package kv

// Cost is what a command costs before it reaches the store, as far as that follows from the
// command alone. Its size in the log says little about this: an operation of 7 bytes there takes
// 128 in memory. What applying it costs depends on the state, and is metered (see Machine.Work).
type Cost struct {
	// Operations is 1, plus a transaction's compares and operations, nested ones included.
	Operations int
	// Puts counts those of both branches.
	Puts int
	// Bytes is about the memory of the decoded command.
	Bytes int
	// Ranges counts the operations whose response may hold any number of keys.
	Ranges int
}

// operationBytes is about the memory of a decoded Op or Compare, without keys and values.
const operationBytes = 128

// Cost takes time by the number of operations. The command need not be valid.
func (c *Command) Cost() Cost {
	cost := Cost{Operations: 1, Puts: int(bit(c.Kind == Put)), Bytes: len(c.Key) + len(c.Value)}
	cost.addTxn(c.Txn, 1)
	return cost
}

func (cost *Cost) addTxn(t *Txn, depth int) {
	if t == nil || depth > TxnDepthMax {
		return
	}
	operations := len(t.Compares) + len(t.Then) + len(t.Else)
	cost.Operations += operations
	cost.Bytes += operations * operationBytes
	for i := range t.Compares {
		c := &t.Compares[i]
		cost.Bytes += len(c.Key) + len(c.End) + len(c.Value)
	}
	for _, branch := range [...][]Op{t.Then, t.Else} {
		for i := range branch {
			op := &branch[i]
			key, end, r := op.keys()
			cost.Bytes += len(key) + len(end) + len(op.Value)
			cost.Puts += int(bit(op.Kind == OpPut))
			lists := op.Kind == OpRange && !r.CountOnly && r.Limit != 1 || op.PreviousValue
			cost.Ranges += int(bit(lists && len(end) > 0))
			cost.addTxn(op.Txn, depth+1)
		}
	}
}

// Work is what checking, encoding or decoding the command takes, in the unit of Machine.Work.
func (cost Cost) Work() int { return cost.Operations*commandWork + cost.Bytes }
