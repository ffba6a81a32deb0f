package kv

// txnResponses collects the responses of transactions, including the values that they read. Only
// the node that proposed a transaction needs its response. Responses are therefore part of neither
// the state nor a Result, and other nodes skip the reads.
type txnResponses struct {
	// node and epoch identify the proposer whose batches get responses.
	node, epoch uint64
	wanted      bool // whether the current batch is from that proposer
	list        []*TxnResponse
}

// AnswerTxns makes Apply compute the responses of the transactions in batches whose BatchID has the
// given node and epoch, which identify one run of the proposing node. Writer only.
func (m *Machine) AnswerTxns(node, epoch uint64) { m.responses.node, m.responses.epoch = node, epoch }

// TxnResponses returns one element for each command of the last applied batch. An element is nil
// unless its command is a transaction that took effect, in this batch or at an earlier attempt. The
// slice is empty unless AnswerTxns selected the batch. It is valid until the next Apply; the
// responses stay valid after that. Writer only.
func (m *Machine) TxnResponses() []*TxnResponse { return m.responses.list }

func (r *txnResponses) reset() {
	clear(r.list)
	r.list = r.list[:0]
}

func (r *txnResponses) begin(id BatchID) {
	r.wanted = r.epoch != 0 && id.Node == r.node && id.Epoch == r.epoch
}

// collectResponse records the response of the command that was just applied.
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
