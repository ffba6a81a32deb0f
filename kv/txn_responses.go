package kv

// txnResponses are the responses of transactions, with what they read. Only the node that proposed them needs these: they are neither part of the state nor
// of a Result, and other nodes don't evaluate them.
type txnResponses struct {
	node, epoch uint64
	wanted      bool // of the batch being applied
	list        []*TxnResponse
}

// AnswerTxns asks for the responses of the transactions that a node proposed in an epoch. Writer only.
func (m *Machine) AnswerTxns(node, epoch uint64) { m.responses.node, m.responses.epoch = node, epoch }

// TxnResponses has one entry for each command of the batch that was applied last, nil for all but transactions that took effect, now or at an earlier
// attempt. It is empty unless AnswerTxns asked for the batch. It is valid until the next Apply, its responses beyond that. Writer only.
func (m *Machine) TxnResponses() []*TxnResponse { return m.responses.list }

func (a *txnResponses) reset() {
	clear(a.list)
	a.list = a.list[:0]
}

func (a *txnResponses) begin(id BatchID) {
	a.wanted = a.epoch != 0 && id.Node == a.node && id.Epoch == a.epoch
}

// collectResponse keeps the response of a command that was just applied.
func (m *Machine) collectResponse(c *Command, result *Result) {
	if !m.responses.wanted {
		return
	}
	var response *TxnResponse
	if c.Kind == Transaction && result.evaluated() {
		response = m.txn.response
	}
	m.txn.response = nil
	m.responses.list = append(m.responses.list, response)
}
