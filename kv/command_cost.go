package kv

// Cost estimates the resources that a command needs before it reaches the store, from the command
// alone. The encoded size is a poor measure: an operation of 7 bytes in the log takes 128 in
// memory. The cost of applying a command depends on the state, and is metered instead (see
// Machine.Work).
type Cost struct {
	// Operations is 1, plus a transaction's compares and operations, nested ones included.
	Operations int
	// Puts is the number of puts, counting both branches of a transaction.
	Puts int
	// Bytes is the approximate memory of the decoded command.
	Bytes int
	// Ranges counts the operations whose response may hold any number of keys.
	Ranges int
}

// operationBytes is the approximate memory of a decoded Op or Compare, without keys and values.
const operationBytes = 128

// Cost returns the command's cost, in time linear in its operations. The command need not be valid.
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

// Work returns the effort to validate, encode or decode the command, in the unit of Machine.Work.
func (cost Cost) Work() int { return cost.Operations*commandWork + cost.Bytes }
